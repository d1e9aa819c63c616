#include "cluster/web/page/page.h"

#include "node/base/err.h"

#include <stdarg.h>
#include <string.h>

/* page_fragments.html, embedded by the build. */
extern const char page_fragments_html[];

/* U+FFFE and U+FFFF are valid UTF-8, but XML forbids them. */
static bool is_noncharacter(const char *c)
{
    return strncmp(c, "\xef\xbf\xbe", 3) == 0 || strncmp(c, "\xef\xbf\xbf", 3) == 0;
}

void page_text(FILE *f, const char *text)
{
    for (const char *c = text; *c != '\0'; c++) {
        if (is_noncharacter(c)) {
            fputs("&#xfffd;", f);
            c += 2;
            continue;
        }

        switch (*c) {
        case '&':
            fputs("&amp;", f);
            break;
        case '<':
            fputs("&lt;", f);
            break;
        case '>':
            fputs("&gt;", f);
            break;
        case '"':
            fputs("&quot;", f);
            break;
        case '\'':
            fputs("&#39;", f);
            break;
        default:
            if ((unsigned char)*c >= 0x20) {
                fputc(*c, f);
            }
        }
    }
}

void page_fragment_of(FILE *f, const char *html, const char *name,
                      const char *const values_or_null[])
{
    char marker[64];
    snprintf(marker, sizeof marker, "<!-- %s -->\n", name);
    const char *found = strstr(html, marker);
    ASSERT(found != NULL);

    for (const char *c = found + strlen(marker); *c != '\0'; c++) {
        if (*c == '$') {
            c++;
            ASSERT(values_or_null != NULL && *c >= '1' && *c <= '9');
            page_text(f, values_or_null[*c - '1']);
        } else if (*c != '\n') {
            fputc(*c, f);
        } else if (c[1] == '\n' || c[1] == '\0') {
            return;
        } else if (c[-1] != '>' || c[1] != '<') {
            fputc(' ', f);
        }
    }
}

void page_fragment(FILE *f, const char *name)
{
    page_fragment_of(f, page_fragments_html, name, NULL);
}

void page_printf(FILE *f, const char *format, ...)
{
    char text[1024];
    va_list args;
    va_start(args, format);
    vsnprintf(text, sizeof text, format, args);
    va_end(args);

    page_text(f, text);
}

void page_prose(FILE *f, const char *text)
{
    for (;;) {
        const char *opening = strchr(text, '`');
        const char *closing = opening != NULL ? strchr(opening + 1, '`') : NULL;
        if (closing == NULL) {
            page_text(f, text);
            return;
        }

        page_printf(f, "%.*s", (int)(opening - text), text);
        fputs("<code>", f);
        page_printf(f, "%.*s", (int)(closing - opening - 1), opening + 1);
        fputs("</code>", f);
        text = closing + 1;
    }
}
