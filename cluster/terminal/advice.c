#include "cluster/terminal/advice.h"

#include "cluster/terminal/memory_text.h"
#include "cluster/terminal/text.h"
#include "node/base/utf8.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define NAME        "rehome"
#define UP          NAME " up"
#define CLUSTER     " --cluster"
#define OPTION_LEN  256
#define CALLED      "REHOME_CALLED" /* set by the wrapper at the root of a checkout */
#define PLAIN_CHARS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-+./:,@%="

static char own_name[ADVICE_MAX / 2] = NAME;
static char cluster_option[OPTION_LEN]; /* " --cluster NAME", or empty */
static char up_options[ADVICE_MAX];

static bool begins_with(const char *text, const char *start)
{
    return strncmp(text, start, strlen(start)) == 0;
}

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

void advice_about(const char *cluster_or_null, const char *again)
{
    cluster_option[0] = '\0';
    if (cluster_or_null != NULL) {
        snprintf(cluster_option, sizeof cluster_option, CLUSTER);
        (void)advice_add(cluster_option, sizeof cluster_option, cluster_or_null);
    }

    snprintf(up_options, sizeof up_options, "%s", begins_with(again, UP) ? again + strlen(UP) : "");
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

/* Two blanks separate alternatives. */
static bool ends_command(const char *at)
{
    return *at == '\0' || *at == ';' || *at == '\n' || begins_with(at, "  ") ||
           begins_with(at, " &&");
}

static bool lacks_cluster(const char *subcommand)
{
    static const char *const unrelated[] = {
        "-",   "bench",    "explain", "impact", "runs prune", "scenario list", "scenario show",
        "sim", "topology", "up"};
    for (size_t i = 0; i < sizeof unrelated / sizeof unrelated[0]; i++) {
        if (begins_with(subcommand, unrelated[i])) {
            return false;
        }
    }

    for (const char *at = subcommand; !ends_command(at); at = skip_token(at)) {
        if (begins_with(at, CLUSTER " ")) {
            return false;
        }
    }
    return true;
}

/* What is inserted after the subcommand. */
static const char *aim_of(const char *subcommand)
{
    if (begins_with(subcommand, "up") && ends_command(subcommand + strlen("up"))) {
        return up_options;
    }
    return lacks_cluster(subcommand) ? cluster_option : "";
}

static const char *rewrite(const char *text, const char *program, char ret[ADVICE_MAX])
{
    bool at_word_start = true;
    const char *word = text;
    const char *subcommand = NULL;
    ret[0] = '\0';

    while (*text != '\0') {
        bool command = at_word_start && begins_with(text, NAME " ") &&
                       (subcommand == NULL || !is_argument(text, word, subcommand));
        if (at_word_start) {
            word = text;
        }
        at_word_start = *text == ' ' || *text == '\n';

        if (command) {
            subcommand = text + sizeof NAME;
            word = subcommand;
            text = subcommand + strspn(subcommand, "abcdefghijklmnopqrstuvwxyz");
            text_add(ret, ADVICE_MAX, "%s %.*s%s", program, (int)(text - subcommand), subcommand,
                     aim_of(subcommand));
        } else {
            const char *next = skip_token(text);
            text_add(ret, ADVICE_MAX, "%.*s", (int)(next - text), text);
            text = next;
        }
    }
    return ret;
}

const char *advice_aimed(const char *text, char ret[ADVICE_MAX])
{
    return rewrite(text, NAME, ret);
}

const char *advice_typed(const char *text, char ret[ADVICE_MAX])
{
    return rewrite(text, own_name, ret);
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
    memory_text_end(out);

    size_t used = strlen(command);
    bool fits = used + 1 + len < size;
    if (fits) {
        snprintf(command + used, size - used, " %s", text);
    }
    free(text);
    return fits;
}
