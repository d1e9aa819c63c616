#include "cluster/control/terminal/advice.h"

#include "cluster/control/terminal/memory.h"
#include "node/base/utf8.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define NAME        "rehome"
#define CALLED      "REHOME_CALLED" /* set by the wrapper at the root of a checkout */
#define PLAIN_CHARS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-+./:,@%="

static char own_name[ADVICE_MAX / 2] = NAME;

/* Whether a shell finds the program by its name alone. */
static bool is_on_path(const char *program)
{
    const char *path = getenv("PATH");
    size_t folder = (size_t)(strrchr(program, '/') - program);

    while (path != NULL && *path != '\0') {
        size_t len = strcspn(path, ":");
        if (len == folder && strncmp(path, program, len) == 0) {
            return true;
        }
        path += len;
        if (*path == ':') {
            path++;
        }
    }

    return false;
}

/* Scripts invoke the program by its absolute path, yet search its output for plain `rehome`. */
static bool is_read_by_people(void)
{
    return isatty(STDOUT_FILENO) != 0 && isatty(STDERR_FILENO) != 0;
}

void advice_begin(const char *called)
{
    const char *wrapper = getenv(CALLED);
    if (wrapper != NULL) {
        called = wrapper;
    }
    bool plain = called == NULL || strchr(called, '/') == NULL || is_on_path(called) ||
                 (called[0] == '/' && !is_read_by_people());

    char typed[sizeof own_name + 1] = "";
    if (!plain && advice_add(typed, sizeof typed, called)) {
        snprintf(own_name, sizeof own_name, "%s", typed + 1);
    }

    (void)unsetenv(CALLED); /* child processes are invoked under other names */
}

/* Skip one token: a quoted string, a backslash with the next character, or a single character. */
static const char *skip_token(const char *text)
{
    if (*text == '\'' || *text == '"') {
        const char *closing = strchr(text + 1, *text);
        if (closing != NULL) {
            return closing + 1;
        }
    }

    bool escaped = *text == '\\' && text[1] != '\0';
    return escaped ? text + 2 : text + 1;
}

/* Whether the word at `at` follows a subcommand or an option, as in `rehome bench rehome`. */
static bool is_argument(const char *at, const char *word_before, const char *subcommand)
{
    return (word_before == subcommand || word_before[0] == '-') && at[-1] == ' ' &&
           isalnum((unsigned char)at[-2]);
}

const char *advice_typed(const char *text, char ret[ADVICE_MAX])
{
    size_t n = 0;
    bool at_word_start = true;
    const char *word = text;
    const char *subcommand = NULL;
    ret[0] = '\0';

    while (*text != '\0' && n + 1 < ADVICE_MAX) {
        bool command = at_word_start && strncmp(text, NAME " ", sizeof NAME) == 0 &&
                       (subcommand == NULL || !is_argument(text, word, subcommand));
        if (at_word_start) {
            word = text;
        }
        at_word_start = *text == ' ' || *text == '\n';

        if (command) {
            subcommand = text + sizeof NAME;
            n += (size_t)snprintf(ret + n, ADVICE_MAX - n, "%s", own_name);
            text += strlen(NAME);
        } else {
            const char *next = skip_token(text);
            n += (size_t)snprintf(ret + n, ADVICE_MAX - n, "%.*s", (int)(next - text), text);
            text = next;
        }
    }
    return ret;
}

/* Whether the word is valid UTF-8 without control characters (C0, DEL or C1). */
static bool is_printable(const char *word)
{
    for (size_t len = 0; *word != '\0'; word += len) {
        const unsigned char *c = (const unsigned char *)word;
        len = utf8_length(word);
        if (len == 0 || c[0] < 0x20 || c[0] == 0x7f || (c[0] == 0xc2 && c[1] < 0xa0)) {
            return false;
        }
    }
    return true;
}

/* Quote a word as 'it'\''s', or as $'\351' if it has unprintable bytes. */
static void quote(const char *word, FILE *out)
{
    bool printable = is_printable(word);

    fputs(printable ? "'" : "$'", out);
    for (const char *c = word; *c != '\0'; c++) {
        unsigned char byte = (unsigned char)*c;
        if (!printable && (byte < 0x20 || byte >= 0x7f || byte == '\\' || byte == '\'')) {
            fprintf(out, "\\%03o", byte);
        } else if (byte == '\'') {
            fputs("'\\''", out);
        } else {
            fputc(byte, out);
        }
    }
    fputc('\'', out);
}

bool advice_add(char *command, size_t size, const char *word)
{
    bool plain = word[0] != '\0' && word[0] != '=' && word[strspn(word, PLAIN_CHARS)] == '\0';

    char *text = NULL;
    size_t len = 0;
    FILE *out = memory_text(&text, &len);
    if (plain) {
        fputs(word, out);
    } else {
        quote(word, out);
    }
    memory_end(out);

    size_t used = strlen(command);
    bool fits = used + 1 + len < size;
    if (fits) {
        snprintf(command + used, size - used, " %s", text);
    }
    free(text);
    return fits;
}
