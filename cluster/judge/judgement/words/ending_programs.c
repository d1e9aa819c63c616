#include "cluster/judge/judgement/words/ending_programs.h"

#include "cluster/judge/judgement/clients_json.h"
#include "cluster/judge/text/json_text.h"
#include "cluster/judge/text/page_time.h"
#include "node/base/plural.h"

static long long number_at(const json_t *object, const char *key)
{
    return (long long)json_integer_value(json_object_get(object, key));
}

/* The absence that never ended, or else the longest. */
static const json_t *worst_absence(const json_t *absences)
{
    const json_t *worst = json_array_get(absences, 0);
    for (size_t i = 1; i < json_array_size(absences); i++) {
        const json_t *a = json_array_get(absences, i);
        if (json_is_null(json_object_get(a, "back_ms")) ||
            number_at(a, "back_ms") > number_at(worst, "back_ms")) {
            worst = a;
        }
    }
    return worst;
}

static void add_absence(json_t *text, const json_t *absences)
{
    const json_t *a = worst_absence(absences);
    json_text_add(text, "lost %s", json_text_at(a, "from"));
    if (json_array_size(absences) > 1) {
        json_text_add(text, " (the worst of %zu losses)", json_array_size(absences));
    }
    if (json_is_integer(json_object_get(a, "noticed_ms"))) {
        json_text_add(text, ", noticed after %lld ms", number_at(a, "noticed_ms"));
    }

    if (json_is_integer(json_object_get(a, "back_ms"))) {
        json_text_add(text, ", back at %s after %lld ms, took %s snapshot", json_text_at(a, "to"),
                      number_at(a, "back_ms"), number_at(a, "snapshots") > 0 ? "a" : "no");
    } else {
        json_text_add(text, ", never came back");
    }
    json_text_add(text, ", missed %lld call and %lld agent events",
                  number_at(a, "missed_call_events"), number_at(a, "missed_agent_events"));
}

static json_t *tell_client(const json_t *c)
{
    const json_t *absences = json_object_get(c, "absences");
    const char *name = json_text_at(c, "client");
    const uint64_t sessions = (uint64_t)number_at(c, "sessions");
    json_t *text = json_string("");

    json_text_add(text, "CTI client %s: ", name[0] != '\0' ? name : "(no ClientID)");
    if (json_array_size(absences) > 0) {
        add_absence(text, absences);
    } else if (sessions > 0) {
        json_text_add(text, "had %llu %s, and lost no side", (unsigned long long)sessions,
                      plural_of(sessions, "session", "sessions"));
    } else {
        json_text_add(text, "was always refused");
    }

    const json_t *agent = json_object_get(c, "agent");
    if (json_is_true(json_object_get(agent, "logged_out"))) {
        const bool out = json_is_true(json_object_get(agent, "still_out"));
        json_text_add(text, ". Its agent %lld was logged out, and %s", number_at(agent, "id"),
                      out ? "never came back" : "logged in again");
    }

    json_text_add(text, ".");
    return text;
}

static json_t *tell_judge(const struct program *p)
{
    const char *last = run_programs_last_line(p);
    json_t *text = json_string("");
    json_text_add(text, "Your check `%s` passed%s%s", p->command, last[0] != '\0' ? ": " : ".",
                  last);
    return text;
}

static json_t *tell_program(const struct judged *j, const struct program *p)
{
    const struct effects *faults = &j->figures.effects;
    char ran[PAGE_TIME_LEN];
    json_t *text = json_string("");

    json_text_add(text, "Your program `%s` ", p->command);
    if (p->stopped) {
        json_text_add(text, "ran to the end.");
        return text;
    }

    const bool early = faults->ordered_n > 0 && p->ended_us < faults->at[0].fault.from_us;
    json_text_add(text, "exited with %d after %s%s.", p->exit,
                  page_time(p->ended_us - p->began_us, ran),
                  early ? ", before the first fault" : "");
    if (run_programs_last_line(p)[0] != '\0') {
        json_text_add(text, " Its last line: %s", run_programs_last_line(p));
    }
    return text;
}

json_t *ending_programs_json(const struct judged *j)
{
    json_t *list = json_array();
    struct program p;
    for (size_t i = 0; run_programs_at(j->programs, "judges", i, &p); i++) {
        if (!p.stopped && p.exit == 0) {
            json_array_append_new(list, tell_judge(&p));
        }
    }
    for (size_t i = 0; run_programs_at(j->programs, "with", i, &p); i++) {
        json_array_append_new(list, tell_program(j, &p));
    }

    json_t *clients = clients_json_of(j);
    const size_t n = json_array_size(clients);
    for (size_t i = 0; i < n && i < ENDING_PROGRAMS_CLIENTS_MAX; i++) {
        json_array_append_new(list, tell_client(json_array_get(clients, i)));
    }
    if (n > ENDING_PROGRAMS_CLIENTS_MAX) {
        json_array_append_new(list, json_sprintf("verdict.json has all %zu CTI clients.", n));
    }

    json_decref(clients);
    return list;
}
