#include "cluster/site/assumption_notes.h"

#include "cluster/terminal/memory_text.h"
#include "node/base/guess.h"
#include "node/base/utf8.h"

#include <iconv.h>
#include <stdlib.h>
#include <string.h>

#define FIRST_LINE "# assumed:"
#define NEXT_LINE  "#   "
#define COLUMNS    100
#define UTF8_MARK  "\xef\xbb\xbf"

/* YAML also breaks lines at U+2028 and U+2029, and refuses the other three. */
static bool is_unsafe(uint32_t code)
{
    return utf8_is_control(code) || code == 0x2028 || code == 0x2029 || code == 0xfeff ||
           code == 0xfffe || code == 0xffff;
}

void assumption_notes_clean(char *text)
{
    char *to = text;
    while (*text != '\0') {
        const size_t length = utf8_length(text);
        if (length == 0) {
            *to++ = '?';
            text++;
            continue;
        }

        if (is_unsafe(utf8_code(text, length))) {
            *to++ = ' ';
        } else {
            memmove(to, text, length);
            to += length;
        }
        text += length;
    }
    *to = '\0';
}

void assumption_notes_write(FILE *f, const char *sentence)
{
    char *text = memory_string(sentence);
    assumption_notes_clean(text);

    size_t column = strlen(FIRST_LINE);
    char *rest = NULL;
    fputs(FIRST_LINE, f);
    for (char *word = strtok_r(text, " ", &rest); word != NULL; word = strtok_r(NULL, " ", &rest)) {
        const char *gap = " ";
        if (column + 1 + strlen(word) > COLUMNS) {
            gap = "\n" NEXT_LINE;
            column = strlen(NEXT_LINE) - 1;
        }
        fprintf(f, "%s%s", gap, word);
        column += 1 + strlen(word);
    }

    fputc('\n', f);
    free(text);
}

static const char *skip_blanks(const char *text)
{
    return text + strspn(text, " \t");
}

static const char *next_line(const char *line)
{
    line += strcspn(line, "\r\n");
    line += *line == '\r';
    line += *line == '\n';
    return line;
}

/* What follows `mark` at the start of the line; NULL if the line begins otherwise. */
static const char *after(const char *mark, const char *line)
{
    line = skip_blanks(line);
    return strncmp(line, mark, strlen(mark)) == 0 ? line + strlen(mark) : NULL;
}

static void put_words(FILE *f, const char *line)
{
    for (line = skip_blanks(line); strchr("\r\n", *line) == NULL; line = skip_blanks(line)) {
        const size_t length = strcspn(line, " \t\r\n");
        fprintf(f, "%s%.*s", ftell(f) > 0 ? " " : "", (int)length, line);
        line += length;
    }
}

/* Add the sentence that begins at `words` and goes on in the following lines. */
static void add_sentence(json_t *sentences, const char *words)
{
    char *text = NULL;
    size_t length = 0;
    FILE *f = memory_text(&text, &length);
    for (; words != NULL; words = after(NEXT_LINE, next_line(words))) {
        put_words(f, words);
    }
    memory_text_end(f);

    assumption_notes_clean(text);
    if (text[0] != '\0') {
        json_array_append_new(sentences, json_string(text));
    }
    free(text);
}

json_t *assumption_notes_parse(const char *text)
{
    if (strncmp(text, UTF8_MARK, strlen(UTF8_MARK)) == 0) {
        text += strlen(UTF8_MARK);
    }

    json_t *sentences = json_array();
    for (const char *line = text; *line != '\0'; line = next_line(line)) {
        const char *words = after(FIRST_LINE, line);
        if (words != NULL) {
            add_sentence(sentences, words);
        }
    }
    return sentences;
}

/* Whether it is the sentence of import_assumptions.c for a guess that is not in `guessed`. */
static bool is_answered(const char *sentence, uint32_t guessed)
{
    static const char *const signs[GUESSES] = {
        [GUESS_ROLE] = ASSUMPTION_NOTES_ROLE,     [GUESS_CTIMANAGER] = ASSUMPTION_NOTES_CTIMANAGER,
        [GUESS_PLACES] = ASSUMPTION_NOTES_PLACES, [GUESS_GATEWAYS] = ASSUMPTION_NOTES_GATEWAYS,
        [GUESS_AGENTS] = ASSUMPTION_NOTES_AGENTS, [GUESS_TRAFFIC] = ASSUMPTION_NOTES_TRAFFIC};

    for (enum guess guess = 0; guess < GUESSES; guess++) {
        if (signs[guess] != NULL && strstr(sentence, signs[guess]) != NULL) {
            return !guess_has(guessed, guess);
        }
    }
    return false;
}

json_t *assumption_notes_parse_open(const char *text, const struct topology *t)
{
    json_t *sentences = assumption_notes_parse(text);
    if (strstr(text, ASSUMPTION_NOTES_HEAD) == NULL) {
        return sentences;
    }

    uint32_t guessed = t->guessed;
    for (uint32_t i = 0; i < t->procs_n; i++) {
        guessed |= t->procs[i].guessed;
    }

    for (size_t n = json_array_size(sentences); n > 0; n--) {
        if (is_answered(json_string_value(json_array_get(sentences, n - 1)), guessed)) {
            json_array_remove(sentences, n - 1);
        }
    }
    return sentences;
}

/* The bytes of the file and a NUL; the caller frees them. */
static char *read_all(const char *path, size_t *ret_length)
{
    char *bytes = NULL;
    FILE *copy = memory_text(&bytes, ret_length);
    FILE *file = fopen(path, "re");
    if (file != NULL) {
        char block[BUFSIZ];
        for (size_t n = 0; (n = fread(block, 1, sizeof block, file)) > 0;) {
            fwrite(block, 1, n, copy);
        }
        fclose(file);
    }

    memory_text_end(copy);
    return bytes;
}

/* The text as UTF-8, as far as it is valid; the caller frees it. */
static char *from_utf16(char *bytes, size_t length)
{
    size_t room = 2 * length;
    char *text = memory_new(room + 1, 1);
    char *end = text;

    iconv_t converter = iconv_open("UTF-8", "UTF-16");
    if ((intptr_t)converter != -1) {
        (void)iconv(converter, &bytes, &length, &end, &room);
        iconv_close(converter);
    }
    return text;
}

json_t *assumption_notes_read(const char *path, const struct topology *t)
{
    size_t length = 0;
    char *text = read_all(path, &length);
    if (strncmp(text, "\xff\xfe", 2) == 0 || strncmp(text, "\xfe\xff", 2) == 0) {
        char *bytes = text;
        text = from_utf16(bytes, length);
        free(bytes);
    }

    json_t *sentences = assumption_notes_parse_open(text, t);
    free(text);
    return sentences;
}
