#include "node/config/lookalike.h"

#include "node/base/utf8.h"

#include <string.h>

/* Where in a line a character matters. */
enum where {
    ANYWHERE,
    AT_FRONT,  /* before the first word */
    AT_VALUE,  /* where a value begins */
    AFTER_KEY, /* before the first colon */
};

static const struct kind {
    uint32_t first, last;
    enum where where;
    const char *what, *write;
} kinds[] = {
    {'\t', '\t', AT_FRONT, "a tab", "blanks"},
    {'`', '`', AT_FRONT, "a mark of Markdown", "nothing"},
    {0xa0, 0xa0, ANYWHERE, "a no-break space (U+00A0)", "a blank"},
    {0xad, 0xad, ANYWHERE, "a soft hyphen (U+00AD)", "nothing"},
    {0x2000, 0x200a, ANYWHERE, "a space of another width (U+2000 to U+200A)", "a blank"},
    {0x200b, 0x200b, ANYWHERE, "a zero-width space (U+200B)", "nothing"},
    {0x200e, 0x200f, ANYWHERE, "a direction mark (U+200E, U+200F)", "nothing"},
    {0x2028, 0x2029, ANYWHERE, "a line separator (U+2028, U+2029)", "a new line"},
    {0x202a, 0x202e, ANYWHERE, "a direction mark (U+202A to U+202E)", "nothing"},
    {0x202f, 0x202f, ANYWHERE, "a narrow no-break space (U+202F)", "a blank"},
    {0x2060, 0x2060, ANYWHERE, "a word joiner (U+2060)", "nothing"},
    {0x3000, 0x3000, ANYWHERE, "an ideographic space (U+3000)", "a blank"},
    {0xfeff, 0xfeff, ANYWHERE, "a byte-order mark (U+FEFF)", "nothing"},
    {0x2018, 0x201b, AT_VALUE, "a typographic quotation mark", "'"},
    {0x201c, 0x201f, AT_VALUE, "a typographic quotation mark", "\""},
    {0xab, 0xab, AT_VALUE, "a typographic quotation mark", "\""},
    {0xbb, 0xbb, AT_VALUE, "a typographic quotation mark", "\""},
    {0x2010, 0x2015, AT_VALUE, "a typographic dash", "-"},
    {0x2212, 0x2212, AT_VALUE, "a minus sign (U+2212)", "-"},
    {0xff1a, 0xff1a, AFTER_KEY, "a wide colon (U+FF1A)", ": and a blank"},
    {0xff01, 0xff5e, AT_VALUE, "a wide character (U+FF01 to U+FF5E)", "it in ASCII"},
};

static const struct kind *kind_of(uint32_t code)
{
    for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++) {
        if (code >= kinds[i].first && code <= kinds[i].last) {
            return &kinds[i];
        }
    }
    return NULL;
}

bool lookalike_find(const char *line, size_t length, struct lookalike *ret)
{
    bool fits[] = {[ANYWHERE] = true, [AT_FRONT] = true, [AT_VALUE] = true, [AFTER_KEY] = true};
    const char *end = line + length;
    size_t n = 0;

    for (size_t column = 0; line < end; line += n, column++) {
        n = utf8_length(line);
        if (n == 0 || n > (size_t)(end - line)) {
            return false; /* invalid UTF-8 is reported elsewhere */
        }

        const struct kind *kind = kind_of(utf8_code(line, n));
        if (kind != NULL && fits[kind->where]) {
            *ret = (struct lookalike){.column = column, .what = kind->what, .write = kind->write};
            return true;
        }

        /* Update which positions still apply to the next character. */
        bool blank = *line == ' ' || *line == '\t';
        fits[AT_FRONT] = fits[AT_FRONT] && blank;
        fits[AT_VALUE] = (fits[AT_VALUE] && blank) || strchr(":-,[{", *line) != NULL;
        fits[AFTER_KEY] = fits[AFTER_KEY] && *line != ':';
    }
    return false;
}
