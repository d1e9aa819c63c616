#include "cluster/live/access.h"

#include <limits.h>
#include <string.h>

#define DIGITS "0123456789"
#define PLAIN  "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ_:-" DIGITS

/* WORD stands for a name or a number, SIDES for those of a cut, TIME for one of the wall, RUN for a
 * recorded run. */
static const struct access_command commands[] = {
    {"kill WORD --how WORD --no-wait", ACCESS_BREAK, true},
    {"kill WORD --service WORD --no-wait", ACCESS_BREAK, true},
    {"start WORD --no-wait", ACCESS_BREAK, true},
    {"partition SIDES --no-wait", ACCESS_BREAK, true},
    {"partition SIDES --one-way --no-wait", ACCESS_BREAK, true},
    {"partition SIDES --net private --no-wait", ACCESS_BREAK, true},
    {"heal --no-wait", ACCESS_BREAK, true},
    {"scenario run WORD --here", ACCESS_BREAK, true},
    {"chaos --here --duration WORD", ACCESS_BREAK, true},
    {"tcd --tail 100 --before TIME", ACCESS_READ, true},
    {"tcd --tail 100 --before TIME --run RUN", ACCESS_READ, false},
    {"tcd --tail 1 --check", ACCESS_READ, true},
    {"tcd --tail 1 --check --run RUN", ACCESS_READ, false},
    {"tcd --call WORD", ACCESS_READ, true},
    {"tcd --call WORD --run RUN", ACCESS_READ, false},
    {"impact --last", ACCESS_READ, true},
    {"scenario list", ACCESS_READ, false},
    {"explain", ACCESS_READ, false},
};

static bool made_of(const char *text, const char *characters)
{
    return text[0] != '\0' && text[0] != '-' && text[strspn(text, characters)] == '\0';
}

/* The name of a run begins with its date, and may go on with any name of a cluster. */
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
    return is(part, length, "WORD")    ? made_of(word, PLAIN)
           : is(part, length, "SIDES") ? made_of(word, PLAIN " ,/")
           : is(part, length, "TIME")  ? made_of(word, PLAIN ".")
           : is(part, length, "RUN")   ? access_is_run(word)
                                       : is(part, length, word);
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
        pattern += length + (pattern[length] == ' ');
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

/* In a time that does not tell how much of it is right. */
static bool has_token(const struct settings *s, const char *token)
{
    unsigned differs = token == NULL || strlen(token) != SETTINGS_TOKEN_LEN - 1;
    const char *given = differs ? s->token : token;
    for (size_t i = 0; i < SETTINGS_TOKEN_LEN; i++) {
        differs |= (unsigned char)(given[i] ^ s->token[i]);
    }
    return differs == 0;
}

/* Any other name may be one that a stranger's DNS points at the loopback. */
static bool names_loopback(const struct settings *s, const char *host)
{
    const size_t length = strcspn(host, ":");
    return is(host, length, "localhost") || is(host, length, "127.0.0.1") ||
           is(host, length, s->address);
}

static bool is_foreign(const struct access_visitor *v)
{
    const char *after_scheme = v->origin != NULL ? strstr(v->origin, "://") : NULL;
    return (v->origin != NULL &&
            (after_scheme == NULL || v->host == NULL || strcmp(after_scheme + 3, v->host) != 0)) ||
           (v->fetch_site != NULL && strcmp(v->fetch_site, "same-origin") != 0 &&
            strcmp(v->fetch_site, "none") != 0);
}

struct access_answer access_admit(const struct settings *s, const struct access_visitor *v,
                                  enum access_need need)
{
    const bool near = settings_is_loopback(s) && v->host != NULL && names_loopback(s, v->host);
    if (need != ACCESS_NOTHING && is_foreign(v)) {
        return (struct access_answer){403, "requests from other origins are refused"};
    }
    if (need == ACCESS_BREAK && s->read_only) {
        return (struct access_answer){403, "this page was started with --read-only"};
    }
    if ((need == ACCESS_BREAK || (need == ACCESS_READ && !near)) && !has_token(s, v->token)) {
        return (struct access_answer){
            401, "this needs the page's token; `rehome open` has the address with it"};
    }
    return (struct access_answer){0, NULL};
}
