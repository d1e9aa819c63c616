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
        path += len + (path[len] == ':' ? 1 : 0);
    }
    return false;
}

/* Scripts call it by its whole path, and look for `rehome` in what it says. */
static bool is_read_by_people(void)
{
    return isatty(STDOUT_FILENO) != 0 && isatty(STDERR_FILENO) != 0;
}

void advice_begin(const char *called)
{
    const char *wrapper = getenv(CALLED);
    char typed[sizeof own_name + 1] = "";
    called = wrapper != NULL ? wrapper : called;
    bool plain = called == NULL || strchr(called, '/') == NULL || is_on_path(called) ||
                 (called[0] == '/' && !is_read_by_people());
    if (!plain && advice_add(typed, sizeof typed, called)) {
        snprintf(own_name, sizeof own_name, "%s", typed + 1);
    }
    (void)unsetenv(CALLED); /* it is not how others are called that are started from here */
}

/* The end of what is read as one: a quoted part, a character behind a backslash, a character. */
static const char *behind(const char *text)
{
    const char *end = *text == '\'' || *text == '"' ? strchr(text + 1, *text) : NULL;
    return end != NULL ? end + 1 : text + (*text == '\\' && text[1] != '\0' ? 2 : 1);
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
    ret[0] = '\0';
    bool begins = true; /* a word */
    const char *word = text, *subcommand = NULL;
    while (*text != '\0' && n + 1 < ADVICE_MAX) {
        bool command = begins && strncmp(text, NAME " ", sizeof NAME) == 0 &&
                       (subcommand == NULL || !is_argument(text, word, subcommand));
        word = begins ? text : word;
        subcommand = command ? text + sizeof NAME : subcommand;
        const char *next = command ? text + sizeof NAME - 1 : behind(text);
        n += (size_t)snprintf(ret + n, ADVICE_MAX - n, "%.*s",
                              command ? (int)sizeof own_name : (int)(next - text),
                              command ? own_name : text);
        begins = *text == ' ' || *text == '\n';
        text = next;
    }
    return ret;
}

/* Text without controls, those of eight bits included. */
static bool is_shown(const char *word)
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

/* As 'it'\''s', or, where bytes do not show, as $'\351'. */
static void quote(const char *word, FILE *out)
{
    bool shown = is_shown(word);
    fputs(shown ? "'" : "$'", out);
    for (const char *c = word; *c != '\0'; c++) {
        unsigned char byte = (unsigned char)*c;
        if (!shown && (byte < 0x20 || byte >= 0x7f || byte == '\\' || byte == '\'')) {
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
    size_t len = 0, used = strlen(command);
    FILE *out = memory_text(&text, &len);
    if (plain) {
        fputs(word, out);
    } else {
        quote(word, out);
    }
    memory_end(out);
    bool fits = used + 1 + len < size;
    if (fits) {
        snprintf(command + used, size - used, " %s", text);
    }
    free(text);
    return fits;
}
