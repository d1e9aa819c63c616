#include "cluster/web/live/access.h"

#include <limits.h>
#include <stdio.h>
#include <string.h>

#define DIGITS "0123456789"
#define PLAIN  "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ_:-" DIGITS

/* In a pattern, WORD matches a name or a number, SIDES the sides of a partition, TIME a wall-clock
 * time, RUN the name of a recorded run, and SCENARIO a name that cannot be a path. */
static const struct access_command commands[] = {
    {"kill WORD --how WORD --no-wait", ACCESS_BREAK, true},
    {"kill WORD --service WORD --no-wait", ACCESS_BREAK, true},
    {"start WORD --no-wait", ACCESS_BREAK, true},
    {"partition SIDES --no-wait", ACCESS_BREAK, true},
    {"partition SIDES --one-way --no-wait", ACCESS_BREAK, true},
    {"partition SIDES --net private --no-wait", ACCESS_BREAK, true},
    {"raft timeout WORD", ACCESS_BREAK, true},
    {"raft snapshot WORD --no-wait", ACCESS_BREAK, true},
    {"raft add WORD --no-wait", ACCESS_BREAK, true},
    {"raft remove WORD --no-wait", ACCESS_BREAK, true},
    {"forward WORD WORD --node WORD --no-wait", ACCESS_BREAK, true},
    {"forward WORD --node WORD --read WORD", ACCESS_BREAK, true}, /* it may add to the log */
    {"phone WORD register", ACCESS_BREAK, true},
    {"heal --no-wait", ACCESS_BREAK, true},
    {"scenario run SCENARIO --here", ACCESS_BREAK, true},
    {"chaos --here --duration WORD", ACCESS_BREAK, true},
    {"tcd --tail 100 --before TIME", ACCESS_READ, true},
    {"tcd --tail 100 --before TIME --run RUN", ACCESS_READ, false},
    {"tcd --tail 1 --check", ACCESS_READ, true},
    {"tcd --tail 1 --check --run RUN", ACCESS_READ, false},
    {"tcd --call WORD", ACCESS_READ, true},
    {"tcd --call WORD --run RUN", ACCESS_READ, false},
    {"impact --last", ACCESS_READ, true},
    {"scenario list", ACCESS_READ, false},
    {"scenario list --here", ACCESS_READ, true},
    {"explain", ACCESS_READ, false},
};

static bool made_of(const char *text, const char *characters)
{
    return text[0] != '\0' && text[0] != '-' && text[strspn(text, characters)] == '\0';
}

/* The name of a run begins with its date; the rest may be any cluster name. */
bool access_is_run(const char *name)
{
    return strspn(name, DIGITS) > 0 && strchr(name, '/') == NULL && strlen(name) <= NAME_MAX;
}

static bool is(const char *text, size_t length, const char *word)
{
    return strlen(word) == length && memcmp(text, word, length) == 0;
}

static bool fits(const char *part, size_t length, const char *word)
{
    if (is(part, length, "WORD")) {
        return made_of(word, PLAIN ".+*#");
    }
    if (is(part, length, "SCENARIO")) {
        return made_of(word, PLAIN);
    }
    if (is(part, length, "SIDES")) {
        return made_of(word, PLAIN ". ,/");
    }
    if (is(part, length, "TIME")) {
        return made_of(word, PLAIN ".");
    }
    if (is(part, length, "RUN")) {
        return access_is_run(word);
    }
    return is(part, length, word);
}

static bool matches(const char *pattern, const json_t *words)
{
    size_t n = 0;
    for (; *pattern != '\0'; n++) {
        const size_t length = strcspn(pattern, " ");
        const char *word = json_string_value(json_array_get(words, n));
        if (word == NULL || !fits(pattern, length, word)) {
            return false;
        }

        pattern += length;
        if (*pattern == ' ') {
            pattern++;
        }
    }
    return n == json_array_size(words);
}

const struct access_command *access_command(const json_t *words)
{
    for (size_t i = 0; i < sizeof commands / sizeof commands[0]; i++) {
        if (matches(commands[i].pattern, words)) {
            return &commands[i];
        }
    }
    return NULL;
}

void access_forms(const json_t *words, char ret[ACCESS_FORMS_LEN])
{
    const char *verb = json_string_value(json_array_get(words, 0));
    ret[0] = '\0';

    for (size_t i = 0; i < sizeof commands / sizeof commands[0] && verb != NULL; i++) {
        const char *pattern = commands[i].pattern;
        const size_t used = strlen(ret);
        if (is(pattern, strcspn(pattern, " "), verb)) {
            snprintf(ret + used, ACCESS_FORMS_LEN - used, "%s`%s`", used > 0 ? " or " : "",
                     pattern);
        }
    }
}

/* Compare in constant time, so that the duration does not reveal how much of the token matches. */
static bool has_token(const struct settings *s, const char *token)
{
    unsigned differs = token == NULL || strlen(token) != SETTINGS_TOKEN_LEN - 1;
    const char *given = differs ? s->token : token;
    for (size_t i = 0; i < SETTINGS_TOKEN_LEN; i++) {
        differs |= (unsigned char)(given[i] ^ s->token[i]);
    }
    return differs == 0;
}

/* Any other Host may be an attacker's domain that resolves to the loopback (DNS rebinding). */
static bool names_loopback(const struct settings *s, const char *host)
{
    const size_t length = strcspn(host, ":");
    return is(host, length, "localhost") || is(host, length, "127.0.0.1") ||
           is(host, length, s->address);
}

static bool is_foreign(const struct access_headers *v)
{
    if (v->origin != NULL) {
        const char *after_scheme = strstr(v->origin, "://");
        if (after_scheme == NULL || v->host == NULL || strcmp(after_scheme + 3, v->host) != 0) {
            return true;
        }
    }

    return v->fetch_site != NULL && strcmp(v->fetch_site, "same-origin") != 0 &&
           strcmp(v->fetch_site, "none") != 0;
}

struct access_answer access_admit(const struct settings *s, const struct access_headers *v,
                                  enum access_need need)
{
    const bool local = settings_is_loopback(s) && v->host != NULL && names_loopback(s, v->host);
    const bool is_open = need == ACCESS_NOTHING || (need == ACCESS_METRICS && local);

    if (need != ACCESS_NOTHING && is_foreign(v)) {
        return (struct access_answer){403, "requests from other origins are refused"};
    }
    if (need == ACCESS_BREAK && s->read_only) {
        return (struct access_answer){403, "this page was started with --read-only"};
    }
    if (!is_open && !has_token(s, v->token)) {
        return (struct access_answer){
            401, "this needs the page's token; `rehome open` has the address with it"};
    }
    return (struct access_answer){0, NULL};
}
