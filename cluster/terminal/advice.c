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
#define LOWER_CASE  "abcdefghijklmnopqrstuvwxyz"
#define PLAIN_CHARS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-+./:,@%="

static char own_name[ADVICE_MAX / 2] = NAME;

/* The cluster that advice is about. */
struct aim {
    char cluster_option[OPTION_LEN]; /* " --cluster NAME", or empty */
    char up_options[ADVICE_MAX];
};

static struct aim current;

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

static void take_aim(const char *cluster_or_null, const char *again, struct aim *ret)
{
    ret->cluster_option[0] = '\0';
    if (cluster_or_null != NULL) {
        snprintf(ret->cluster_option, sizeof ret->cluster_option, CLUSTER);
        (void)advice_add(ret->cluster_option, sizeof ret->cluster_option, cluster_or_null);
    }

    const size_t skipped = begins_with(again, UP) ? strlen(UP) : strlen(again);
    snprintf(ret->up_options, sizeof ret->up_options, "%s", again + skipped);
}

void advice_about(const char *cluster_or_null, const char *again)
{
    take_aim(cluster_or_null, again, &current);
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

/* Two blanks separate alternatives. A sentence has a command in backquotes, or before a comma. */
static bool ends_command(const char *at)
{
    return *at == '\0' || *at == ';' || *at == '\n' || *at == '`' || begins_with(at, "  ") ||
           begins_with(at, " &&") || begins_with(at, ", ");
}

static bool begins_with_words(const char *text, const char *words)
{
    const size_t length = strlen(words);
    return begins_with(text, words) && (text[length] == ' ' || ends_command(text + length));
}

/* Whether the rest of the command has this option, which begins with a blank. */
static bool has_option(const char *rest, const char *option)
{
    for (const char *at = rest; !ends_command(at); at = skip_token(at)) {
        if (begins_with_words(at, option)) {
            return true;
        }
    }
    return false;
}

static bool is_one_of(const char *subcommand, const char *const *list)
{
    while (*list != NULL && !begins_with_words(subcommand, *list)) {
        list++;
    }
    return *list != NULL;
}

/* Whether the command has an argument before its options. */
static bool has_subject(const char *subcommand)
{
    const char *rest = subcommand + strspn(subcommand, LOWER_CASE);
    if (begins_with_words(rest, " --all-checks")) {
        rest += strlen(" --all-checks");
    }
    return !ends_command(rest) && rest[1] != '-';
}

/* A command that is not listed here is taken to act on a cluster, which is the safe mistake. */
static bool acts_on_cluster(const char *subcommand)
{
    static const char *const never[] = {"bench", "explain",  "shrink", "sim",
                                        "sweep", "topology", NULL};
    static const char *const only_here[] = {"chaos", "scenario", NULL};
    static const char *const unless_given[] = {"check", "impact", "open", "pcap", "report", NULL};

    if (subcommand[0] == '-' || is_one_of(subcommand, never) || has_option(subcommand, " --help") ||
        has_option(subcommand, " --run") || has_option(subcommand, " --sim") ||
        has_option(subcommand, " --lessons")) {
        return false;
    }
    if (begins_with_words(subcommand, "runs")) {
        return begins_with_words(subcommand, "runs trim");
    }
    if (is_one_of(subcommand, only_here)) {
        return has_option(subcommand, " --here");
    }
    return !is_one_of(subcommand, unless_given) || !has_subject(subcommand);
}

/* Append the options of an `up` that are known to belong to the cluster, and return the rest. An
 * `up` with another topology is left alone: with --cluster it would edit this cluster. */
static const char *aim_up(const struct aim *aim, const char *rest, char ret[ADVICE_MAX])
{
    const char *after = rest;
    if (!ends_command(rest)) {
        if (!begins_with_words(rest, aim->up_options)) {
            return rest;
        }
        after += strlen(aim->up_options);
    }

    const bool is_named = has_option(aim->up_options, CLUSTER) || has_option(after, CLUSTER);
    const bool is_other = has_option(after, " --topology");
    text_add(ret, ADVICE_MAX, "%s%s", aim->up_options,
             is_named || is_other ? "" : aim->cluster_option);
    return after;
}

/* Append the subcommand and what aims it, and return the rest of the text. */
static const char *aim_command(const struct aim *aim, const char *subcommand, char ret[ADVICE_MAX])
{
    const char *rest = subcommand + strspn(subcommand, LOWER_CASE);
    text_add(ret, ADVICE_MAX, " %.*s", (int)(rest - subcommand), subcommand);

    if (begins_with_words(subcommand, "up")) {
        return aim_up(aim, rest, ret);
    }
    if (acts_on_cluster(subcommand) && !has_option(rest, CLUSTER)) {
        text_add(ret, ADVICE_MAX, "%s", aim->cluster_option);
    }
    return rest;
}

static const char *rewrite(const struct aim *aim, const char *text, const char *program,
                           char ret[ADVICE_MAX])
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
        at_word_start = *text == ' ' || *text == '\n' || *text == '`';

        if (command) {
            subcommand = text + sizeof NAME;
            word = subcommand;
            text_add(ret, ADVICE_MAX, "%s", program);
            text = aim_command(aim, subcommand, ret);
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
    return rewrite(&current, text, NAME, ret);
}

const char *advice_aimed_at(const char *cluster, const char *text, char ret[ADVICE_MAX])
{
    struct aim other;
    take_aim(cluster, "", &other);
    return rewrite(&other, text, NAME, ret);
}

const char *advice_typed(const char *text, char ret[ADVICE_MAX])
{
    return rewrite(&current, text, own_name, ret);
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
