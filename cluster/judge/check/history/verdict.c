#include "cluster/judge/check/history/verdict.h"

#include <stdio.h>
#include <string.h>

const char *check_verdict_text(enum verdict verdict)
{
    static const char *const words[VERDICTS] = {"inconclusive", "pass", "fail", "does not apply"};
    return words[verdict];
}

void check_report(struct check_result *result, enum verdict verdict, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    vsnprintf(result->observed, sizeof result->observed, format, args);
    va_end(args);

    result->verdict = verdict;
    result->stood_still = false;
}

__attribute__((format(printf, 2, 0))) static void report_wrong(struct check_result *result,
                                                               const char *format, va_list args)
{
    char all[CHECK_OBSERVED_LEN], wrong[CHECK_OBSERVED_LEN];
    vsnprintf(all, sizeof all, format, args);
    snprintf(wrong, sizeof wrong, "%s", result->example.finding);

    for (const char *clause = all; *clause != '\0';) {
        const char *end = strstr(clause, "; ");
        const size_t length = end != NULL ? (size_t)(end - clause) : strlen(clause);
        const size_t used = strlen(wrong);

        if (length > 0 && strncmp(clause, "0 ", 2) != 0) {
            snprintf(wrong + used, sizeof wrong - used, "%s%.*s", used > 0 ? "; " : "", (int)length,
                     clause);
        }
        clause += end != NULL ? length + strlen("; ") : length;
    }
    check_report(result, VERDICT_FAIL, "%s", wrong);
}

void check_fail(struct check_result *result, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    report_wrong(result, format, args);
    va_end(args);
}

void check_if_failed(struct check_result *result, const char *format, ...)
{
    if (result->verdict != VERDICT_FAIL) {
        return;
    }

    va_list args;
    va_start(args, format);
    report_wrong(result, format, args);
    va_end(args);
}

const char *check_device_text(const struct history *h, struct device_id id,
                              char ret[CHECK_DEVICE_LEN])
{
    struct device_info info;
    if (!topology_device(h->topology, id, &info)) {
        return "an unknown device";
    }

    const bool is_phone = info.kind == DEVICE_KIND_PHONE;
    snprintf(ret, CHECK_DEVICE_LEN, "%s%s", is_phone ? "phone " : "",
             is_phone ? info.number : info.name);
    return ret;
}

struct check_example check_example_of(const struct event *e)
{
    return (struct check_example){
        .at_us = e->at.us, .proc = e->proc, .device = e->device, .call = e->call};
}

bool check_note(struct check_example *example, struct check_example found)
{
    if (example->at_us != 0 && example->at_us <= found.at_us) {
        return false;
    }

    *example = found;
    return true;
}

void check_vexpect(struct check_example *example, struct check_example found, const char *format,
                   va_list args)
{
    if (check_note(example, found)) {
        vsnprintf(example->finding, sizeof example->finding, format, args);
    }
}

void check_expect(struct check_example *example, struct check_example found, const char *format,
                  ...)
{
    va_list args;
    va_start(args, format);
    check_vexpect(example, found, format, args);
    va_end(args);
}

bool check_note_if(struct check_example *example, bool violates, const struct event *e)
{
    if (violates) {
        (void)check_note(example, check_example_of(e));
    }
    return violates;
}

enum verdict check_verdict_of(uint64_t good, uint64_t bad)
{
    if (bad > 0) {
        return VERDICT_FAIL;
    }
    return good > 0 ? VERDICT_PASS : VERDICT_INCONCLUSIVE;
}

enum verdict check_verdict(struct check_result *result, uint64_t good, uint64_t bad)
{
    result->cases.judged = good + bad;
    return check_verdict_of(good, bad);
}

enum verdict check_pass_if(struct check_result *result, bool ok)
{
    result->cases.judged = 1;
    return ok ? VERDICT_PASS : VERDICT_FAIL;
}

enum verdict check_share(struct check_result *result, uint64_t good, uint64_t bad)
{
    bool enough = result->at_least > 0 && good > 0 &&
                  good * PROMISE_ALL >= (good + bad) * (uint64_t)result->at_least;
    const enum verdict strictly = check_verdict(result, good, bad);
    return enough ? VERDICT_PASS : strictly;
}

int64_t check_at_most(const struct check_result *result, int64_t usual_us)
{
    return result->at_most_us > 0 ? result->at_most_us : usual_us;
}
