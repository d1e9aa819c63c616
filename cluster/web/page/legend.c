#include "cluster/web/page/legend.h"

#include "cluster/web/page/page.h"

#include <string.h>

void legend_add(struct legend *l, enum legend_shape shape, const char *colour, const char *text)
{
    for (const struct legend_entry *e = l->at; e < l->at + l->n; e++) {
        if (e->shape == shape && strcmp(e->text, text) == 0) {
            return;
        }
    }

    ASSERT(l->n < LEGEND_MAX);
    l->at[l->n++] = (struct legend_entry){shape, colour, text};
}

void legend_write(FILE *f, const struct legend *l)
{
    static const char *const classes[LEGEND_SHAPES] = {"as-area", "as-band", "as-line",
                                                       "as-dashes"};

    fputs("<div class=legend>", f);
    for (enum legend_shape shape = 0; shape < LEGEND_SHAPES; shape++) {
        for (const struct legend_entry *e = l->at; e < l->at + l->n; e++) {
            if (e->shape == shape) {
                fprintf(f, "<span><i class=%s style=\"color:%s\"></i>", classes[shape], e->colour);
                page_text(f, e->text);
                fputs("</span>", f);
            }
        }
    }
    fputs("</div>", f);
}
