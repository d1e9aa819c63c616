#include "node/runtime/sip_log.h"

#include "node/base/err.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"

#include <fcntl.h>
#include <inttypes.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>
#include <unistd.h>

#define HEAD_MAX   512 /* of a line, before its text */
#define ESCAPE_LEN 6   /* \u00ff */
#define USER_MAX   256 /* how far to look for the @ of a URI */
#define BLANK      'x'

struct sip_log {
    const char *dir, *process;
    struct incarnation incarnation;
    int file; /* -1: not open */
    off_t size;
    bool torn;             /* the file may end in a part of a line */
    struct instant second; /* when `in_second` began to count */
    uint32_t in_second;
    uint64_t skipped; /* since the last line */
    char text[SIP_LOG_TEXT_MAX];
    char line[HEAD_MAX + ESCAPE_LEN * SIP_LOG_TEXT_MAX];
};

struct sip_log *sip_log_new(const char *dir, const char *process, struct incarnation incarnation)
{
    struct sip_log *log = memory_new(1, sizeof *log);
    log->dir = dir;
    log->process = process;
    log->incarnation = incarnation;
    log->file = -1;
    return log;
}

void sip_log_free(struct sip_log **log)
{
    if (*log != NULL && (*log)->file >= 0) {
        close((*log)->file);
    }
    free(*log);
    *log = NULL;
}

/* -- Credentials. -- */

/* The length of `prefix` if the text begins with it, in any case; otherwise 0. */
static size_t prefix_of(const char *at, const char *end, const char *prefix)
{
    const size_t n = strlen(prefix);
    return (size_t)(end - at) >= n && strncasecmp(at, prefix, n) == 0 ? n : 0;
}

static bool separates(char c)
{
    return c == ' ' || c == '\t' || c == '\r' || c == '\n' || c == ',' || c == ':' || c == ';';
}

/* Blank one word of a header, unless it is known to be harmless. A phone may send anything there,
 * even its password. The length stays, because a capture must keep its framing. */
static void blank_word(char *at, const char *end)
{
    static const char *const harmless[] = {
        "username=", "realm=", "nonce=", "cnonce=", "nc=", "qop=", "algorithm=", "uri="};
    for (size_t i = 0; i < sizeof harmless / sizeof harmless[0]; i++) {
        if (prefix_of(at, end, harmless[i]) > 0) {
            return;
        }
    }
    if (at + prefix_of(at, end, "Digest") == end) {
        return;
    }

    for (at += prefix_of(at, end, "response="); at < end; at++) {
        if (*at != '"') {
            *at = BLANK;
        }
    }
}

static void blank_words(char *at, const char *end)
{
    while (at < end) {
        char *word = at;
        const bool is_uri = prefix_of(at, end, "uri=") > 0;
        while (at < end && (!separates(*at) || (is_uri && (*at == ':' || *at == ';')))) {
            at++;
        }

        blank_word(word, at);
        if (at < end) {
            at++;
        }
    }
}

static bool is_one_of(const char *at, const char *end, char a, char b)
{
    return at < end && (*at == a || *at == b);
}

/* Refused messages are kept too, so the header may be indented, or follow a bare CR. */
static void blank_credentials(char *text, size_t length)
{
    const char *end = text + length;
    bool secret = false;

    for (char *line = text; line < end;) {
        const bool folded = is_one_of(line, end, ' ', '\t');
        while (is_one_of(line, end, ' ', '\t')) {
            line++;
        }

        char *next = line;
        while (next < end && !is_one_of(next, end, '\r', '\n')) {
            next++;
        }
        next += next < end && *next == '\r';
        next += next < end && *next == '\n';

        const size_t name = max(prefix_of(line, next, "Authorization"),
                                prefix_of(line, next, "Proxy-Authorization"));
        secret = name > 0 || (secret && folded);
        if (secret) {
            blank_words(line + name, next);
        }
        line = next;
    }
}

/* Blank the password of the URI whose user begins at `at`, as in sip:desk:s3cret@host. */
static void blank_password(char *at, const char *end)
{
    char *colon = NULL;
    for (; at < end && strchr("@ <>\"\r\n", *at) == NULL; at++) {
        if (*at == ':' && colon == NULL) {
            colon = at;
        }
    }

    if (colon != NULL && at < end && *at == '@') {
        memset(colon + 1, BLANK, (size_t)(at - colon - 1));
    }
}

/* A malformed message may have a digest outside its header, as after a fold without its blank. */
static void blank_responses(char *text, size_t length)
{
    const size_t name = strlen("response");
    const char *end = text + length;
    for (char *at = text; (at = memchr(at, '=', (size_t)(end - at))) != NULL; at++) {
        if ((size_t)(at - text) < name || prefix_of(at - name, end, "response=") == 0) {
            continue;
        }

        const char *stop = at;
        while (stop < end && !separates(*stop)) {
            stop++;
        }
        blank_word(at - name, stop);
    }
}

static void blank_passwords(char *text, size_t length)
{
    const char *end = text + length;
    for (char *at = text; (at = memchr(at, ':', (size_t)(end - at))) != NULL; at++) {
        const size_t before = (size_t)(at - text);
        const bool scheme = (before >= 3 && prefix_of(at - 3, end, "sip:") > 0) ||
                            (before >= 4 && prefix_of(at - 4, end, "sips:") > 0);
        if (scheme) {
            blank_password(at + 1, at + min(length - before, (size_t)USER_MAX));
        }
    }
}

/* -- The file. -- */

static size_t put_escaped(char *line, const char *text, size_t length)
{
    static const char digits[] = "0123456789abcdef";
    char *at = line;

    for (size_t i = 0; i < length; i++) {
        const unsigned char c = (unsigned char)text[i];
        if (c == '\r' || c == '\n') {
            *at++ = '\\';
            *at++ = c == '\r' ? 'r' : 'n';
        } else if (c == '"' || c == '\\') {
            *at++ = '\\';
            *at++ = (char)c;
        } else if (c < ' ' || c > '~') {
            const char escape[ESCAPE_LEN] = {'\\', 'u', '0', '0', digits[c >> 4], digits[c & 15]};
            memcpy(at, escape, sizeof escape);
            at += sizeof escape;
        } else {
            *at++ = (char)c;
        }
    }
    return (size_t)(at - line);
}

static size_t make_line(struct sip_log *log, const struct sip_log_message *m)
{
    char from[ENDPOINT_TEXT_LEN], to[ENDPOINT_TEXT_LEN];
    const size_t length = min(m->length, sizeof log->text);
    memcpy(log->text, m->bytes, length);
    blank_credentials(log->text, length);
    blank_responses(log->text, length);
    blank_passwords(log->text, length);

    const int head =
        snprintf(log->line, HEAD_MAX,
                 "%s{\"wall_us\":%" PRId64 ",\"process\":\"%s\",\"incarnation\":%" PRIu64
                 ",\"skipped\":%" PRIu64 ",\"from\":\"%s\",\"to\":\"%s\",\"tcp\":%s,\"text\":\"",
                 log->torn ? "\n" : "", m->wall_us, log->process, log->incarnation.v, log->skipped,
                 endpoint_text(m->from, from), endpoint_text(m->to, to), m->tcp ? "true" : "false");
    ASSERT(head > 0 && head < HEAD_MAX - 4);

    size_t n = (size_t)head + put_escaped(log->line + head, log->text, length);
    log->line[n++] = '"';
    log->line[n++] = '}';
    log->line[n++] = '\n';
    return n;
}

/* Have a file open that is not full; false if that fails. */
static bool make_room(struct sip_log *log)
{
    char path[PATH_MAX], older[PATH_MAX];
    if (log->file >= 0 && log->size < SIP_LOG_FILE_MAX) {
        return true;
    }

    snprintf(path, sizeof path, "%s/" SIP_LOG_FILE, log->dir);
    snprintf(older, sizeof older, "%s/" SIP_LOG_OLDER_FILE, log->dir);
    if (log->file >= 0) {
        close(log->file);
        (void)rename(path, older); /* if it fails, the full file is opened again and not written */
    }

    log->file = open(path, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600);
    if (log->file < 0) {
        return false;
    }
    log->size = lseek(log->file, 0, SEEK_END);
    log->torn = log->size > 0;
    return log->size < SIP_LOG_FILE_MAX;
}

void sip_log_write(struct sip_log *log, const struct sip_log_message *m)
{
    if (instant_reached(m->at, instant_add(log->second, duration_ms(1000)))) {
        log->second = m->at;
        log->in_second = 0;
    }
    if (log->in_second++ >= SIP_LOG_PER_SECOND || !make_room(log)) {
        log->skipped++;
        return;
    }

    /* Without a buffer, so that a kill loses nothing: the last messages matter most. */
    const size_t n = make_line(log, m);
    const ssize_t written = write(log->file, log->line, n);
    log->size += max(written, (ssize_t)0);
    log->torn = written != (ssize_t)n;
    log->skipped = log->torn ? log->skipped + 1 : 0;
}
