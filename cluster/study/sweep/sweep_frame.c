#include "cluster/study/sweep/sweep_frame.h"

#include "cluster/terminal/memory_text.h"
#include "cluster/web/page/page_style.h"

#include <ctype.h>
#include <string.h>

/* Embedded by the build. */
extern const char sweep_style_css[];

void sweep_frame_head(FILE *out, const char *title)
{
    page_fragment(out, "head");
    page_text(out, title);
    fputs("</title>", out);
    page_style_write(out);
    fprintf(out, "<style>%s</style></head><body><main>", sweep_style_css);
}

/* The link holds the picture once more, so that saving it needs neither a script nor a file. */
char *sweep_frame_chart(FILE *out, struct graph *g, const char *file)
{
    char *svg = NULL;
    size_t length = 0;
    FILE *picture = memory_text(&svg, &length);
    graph_write(g, GRAPH_WIDE, picture);
    memory_text_end(picture);

    SWEEP_FRAME_PUT(out, "narrow-chart", g->title, g->subtitle);
    graph_write(g, GRAPH_NARROW, out);
    graph_deinit(g);

    fprintf(out, "</div>%s<figcaption><a download=\"%s\" href=\"data:image/svg+xml,", svg, file);
    for (size_t i = 0; i < length; i++) {
        const unsigned char byte = (unsigned char)svg[i];
        fprintf(out, isalnum(byte) || byte == '.' || byte == '-' ? "%c" : "%%%02X", byte);
    }
    fputs("\">Save as SVG</a></figcaption></figure>", out);
    return svg;
}

/* On a narrow screen, a name such as election_spread may break only between its words. */
void sweep_frame_setting(FILE *out, const char *name)
{
    fputs("<th class=setting>", out);
    while (*name != '\0') {
        const size_t length = strcspn(name + 1, "._") + 1;
        page_printf(out, "%.*s", (int)length, name);
        name += length;
        fputs(*name != '\0' ? "<wbr>" : "", out);
    }
}
