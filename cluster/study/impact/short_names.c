#include "cluster/study/impact/short_names.h"

#include "cluster/lab/breaking/target.h"
#include "cluster/web/page/page.h"
#include "node/base/memory.h"

#include <ctype.h>
#include <string.h>

static bool is_in_label(char c)
{
    return isalnum((unsigned char)c) || c == '-' || c == '_';
}

/* The length of the word at `text`. A full stop that ends a sentence is no part of it. */
static size_t word_length(const char *text)
{
    size_t n = 0;
    while (is_in_label(text[n]) || (n > 0 && text[n] == '.' && is_in_label(text[n + 1]))) {
        n++;
    }
    return n;
}

/* How many bytes of a word remain. */
static size_t kept_length(const struct topology *t, const char *word, size_t length)
{
    const char *dot = memchr(word, '.', length);
    if (dot == NULL || length >= NAME_LEN) {
        return length;
    }

    char label[NAME_LEN];
    snprintf(label, sizeof label, "%.*s", (int)(dot - word), word);
    const char *full = target_in_full(label, t);
    const bool same = strlen(full) == length && memcmp(full, word, length) == 0;
    return same ? strlen(label) : length;
}

void short_names_apply(const struct topology *t, char *text)
{
    char *to = text;
    while (*text != '\0') {
        const size_t length = word_length(text);
        if (length == 0) {
            *to++ = *text++;
            continue;
        }

        const size_t kept = kept_length(t, text, length);
        memmove(to, text, kept);
        to += kept;
        text += length;
    }
    *to = '\0';
}

void short_names_write(FILE *f, const struct topology *t, const char *text)
{
    char *copy = memory_string(text);
    short_names_apply(t, copy);
    page_text(f, copy);
    free(copy);
}
