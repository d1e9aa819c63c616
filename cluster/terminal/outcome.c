#include "cluster/terminal/outcome.h"

#include "cluster/terminal/advice.h"
#include "cluster/terminal/memory_text.h"
#include "cluster/terminal/wrap.h"
#include "node/base/nearest.h"

#include <errno.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define LINE_LEN    512
#define UNDO_BESIDE "        undo: "

#define CAPTURES_MAX 8 /* one within the other */

/* The last one takes the errors. */
static struct capture {
    char *text;
    size_t size;
} captures[CAPTURES_MAX];
static size_t captures_n;

static struct {
    bool on;
    char typed[ADVICE_MAX];
} held;

static void put_held_advice(void)
{
    if (held.typed[0] != '\0') {
        fprintf(stderr, "  next:  %s\n", held.typed);
        held.typed[0] = '\0';
    }
}

void outcome_hold_advice(void)
{
    if (!held.on) {
        held.on = atexit(put_held_advice) == 0;
    }
}

void outcome_capture(char *ret, size_t size)
{
    if (ret == NULL) {
        ASSERT(captures_n > 0);
        captures_n--;
    } else {
        ASSERT(captures_n < CAPTURES_MAX);
        captures[captures_n++] = (struct capture){ret, size};
    }
}

/* Print a message of any length on stderr, wrapped to the terminal. */
__attribute__((format(printf, 2, 0))) static void put_line(const char *before, const char *format,
                                                           va_list args)
{
    char *text = NULL;
    size_t size = 0;
    FILE *out = memory_text(&text, &size);
    fputs(before, out);
    vfprintf(out, format, args);
    memory_text_end(out);

    wrap_line(stderr, text);
    free(text);
}

int outcome_error(enum outcome code, const char *next, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    if (captures_n > 0) {
        const struct capture *kept = &captures[captures_n - 1];
        vsnprintf(kept->text, kept->size, format, args);
        va_end(args);
        return (int)code;
    }

    fflush(stdout);
    put_held_advice();
    put_line("rehome: ", format, args);
    if (next != NULL) {
        (void)advice_typed(next, held.typed);
    }
    if (!held.on) {
        put_held_advice();
    }
    va_end(args);
    return (int)code;
}

int outcome_errno(enum outcome code, int error, const char *format, ...)
{
    char *text = NULL;
    va_list args;
    va_start(args, format);
    memory_need(vasprintf(&text, format, args) >= 0);
    va_end(args);

    const char *next = error == ENOSPC ? OUTCOME_MAKE_ROOM : NULL;
    (void)outcome_error(code, next, "%s: %s", text, strerror(error));
    free(text);
    return (int)code;
}

void outcome_need(int code)
{
    if (code != OUTCOME_DONE) {
        exit(code);
    }
}

void outcome_progress(const char *format, ...)
{
    va_list args;
    va_start(args, format);
    put_line("", format, args);
    va_end(args);
}

/* Not wrapped: a command with a line break could not be pasted. */
void outcome_advice(const char *label, const char *commands)
{
    char typed[ADVICE_MAX];
    fprintf(stderr, "%-6s %s\n", label, advice_typed(commands, typed));
}

void outcome_done(const char *undo, const char *format, ...)
{
    char text[LINE_LEN];
    char typed[ADVICE_MAX];
    va_list args;
    va_start(args, format);
    vsnprintf(text, sizeof text, format, args);
    va_end(args);

    advice_typed(undo != NULL ? undo : "", typed);
    if (typed[0] == '\0') {
        outcome_progress("%s", text);
    } else if (strlen(text) + strlen(typed) + strlen(UNDO_BESIDE) <= WRAP_COLUMNS) {
        outcome_progress("%s" UNDO_BESIDE "%s", text, typed);
    } else {
        outcome_progress("%s", text);
        outcome_advice("undo:", undo);
    }
}

enum outcome outcome_of(enum reason reason)
{
    if (reason == REASON_NONE) {
        return OUTCOME_DONE;
    }
    if (reason == REASON_NO_QUORUM || reason == REASON_ROLLED_BACK || reason == REASON_NOT_ACTIVE ||
        reason == REASON_NODE_LOST || reason == REASON_SERVICE_LOST ||
        reason == REASON_PROVIDER_LOST || reason == REASON_NO_CONTROLLER ||
        reason == REASON_NOT_MEMBER) {
        return OUTCOME_UNREACHABLE;
    }
    if (reason == REASON_TIMEOUT || reason == REASON_THROTTLED || reason == REASON_FULL) {
        return OUTCOME_TIMEOUT;
    }
    return OUTCOME_NO;
}

enum outcome outcome_of_file(enum err err)
{
    if (err == ERR_OK) {
        return OUTCOME_DONE;
    }
    if (err == ERR_CORRUPT || err == ERR_VERSION || err == ERR_TRUNCATED) {
        return OUTCOME_DATA;
    }
    return err == ERR_TIMEOUT ? OUTCOME_TIMEOUT : OUTCOME_IO;
}

const char *outcome_meaning(int code)
{
    switch (code) {
#define MEANING(name, number, text) \
    case number:                    \
        return text;
        OUTCOME_MAP(MEANING)
#undef MEANING
    default:
        return NULL;
    }
}

int outcome_no_such(const char *kind, const struct nearest *near)
{
    if (near->best == NULL) {
        return outcome_error(OUTCOME_USAGE, NULL, "there is no %s '%s'", kind, near->word);
    }
    return outcome_error(OUTCOME_USAGE, NULL, "there is no %s '%s'; the nearest name is '%s'", kind,
                         near->word, near->best);
}

int outcome_no_near(const char *kind, const struct nearest *near, const char *next)
{
    if (nearest_likely(near) != NULL) {
        return outcome_no_such(kind, near);
    }
    return outcome_error(OUTCOME_USAGE, next, "there is no %s '%s'", kind, near->word);
}
