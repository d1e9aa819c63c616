#include "cluster/judge/figures/fault_words.h"

#include "node/base/wiped.h"

#include <stdio.h>
#include <string.h>

#define AMOUNTS_LEN 128
#define CLAUSE_MAX  (2 * FAULT_WORDS_TARGET_LEN + 2 * EVENT_TEXT_LEN + FAULT_WORDS_LEN)

uint64_t fault_words_core(uint64_t first, uint64_t second)
{
    return second == 0 || members_count(first) <= members_count(second) ? first : second;
}

/* Whether the part is all processes outside the core. A simulation has no recorder. */
static bool is_rest(const struct topology *t, const uint64_t parts[2], int part)
{
    const uint64_t left_out = proc_set_all(t) & ~parts[0] & ~parts[1];
    return parts[1] != 0 && (left_out & ~design_kind(t, PROC_RECORDER)) == 0 &&
           parts[part] != fault_words_core(parts[0], parts[1]);
}

/* Append "sub1,pga", or the words `rest`. */
static void add_part(const struct topology *t, const uint64_t parts[2], int part, const char *rest,
                     char text[FAULT_WORDS_TARGET_LEN])
{
    size_t n = strlen(text);
    if (is_rest(t, parts, part)) {
        snprintf(text + n, FAULT_WORDS_TARGET_LEN - n, "%s", rest);
        return;
    }

    const char *separator = "";
    PROC_SET_EACH (id, parts[part]) {
        snprintf(text + n, FAULT_WORDS_TARGET_LEN - n, "%s%s", separator, topology_name(t, id));
        n = strlen(text);
        separator = ",";
    }
}

const char *fault_words_target(const struct topology *t, const uint64_t parts[2],
                               char ret[FAULT_WORDS_TARGET_LEN])
{
    ret[0] = '\0';
    add_part(t, parts, 0, "rest", ret);

    if (parts[1] != 0) {
        memcpy(ret + strlen(ret), " / ", sizeof " / ");
        add_part(t, parts, 1, "rest", ret);
    }
    return ret;
}

/* " (80 ms, 20 ms of jitter, 1% loss)"; empty if the run has recorded none. */
static const char *amounts_of(const struct site_fault *f, char ret[AMOUNTS_LEN])
{
    const struct fault_amounts *a = &f->amounts;
    const bool cpu = f->kind == FAULT_STARVE_CPU, memory = f->kind == FAULT_STARVE_MEMORY;
    const struct {
        double value;
        const char *unit;
    } all[] = {{cpu || memory ? 0 : (double)a->amount / 1e3, " ms"},
               {cpu ? (double)a->amount / 1e3 : 0, "% of a processor"},
               {memory ? (double)a->amount : 0, " bytes"},
               {a->jitter_us / 1e3, " ms of jitter"},
               {a->loss_ppm / 1e4, "% loss"},
               {a->rate_kbit, " kbit/s"}};

    ret[0] = '\0';
    for (size_t i = 0; i < sizeof all / sizeof all[0]; i++) {
        if (all[i].value != 0) {
            /* A further amount overwrites the closing bracket. */
            const size_t n = ret[0] != '\0' ? strlen(ret) - 1 : 0;
            snprintf(ret + n, AMOUNTS_LEN - n, "%s%.14g%s)", n > 0 ? ", " : " (", all[i].value,
                     all[i].unit);
        }
    }
    return ret;
}

const char *fault_words_how(const struct site_fault *f, char ret[FAULT_WORDS_LEN])
{
    char amounts[AMOUNTS_LEN];
    if (amounts_of(f, amounts)[0] == '\0') {
        return f->detail;
    }

    snprintf(ret, FAULT_WORDS_LEN, "%s%s%s", fault_word(f->kind),
             f->net == FAULT_NET_PRIVATE ? " private" : "", amounts);
    return ret;
}

/* What happened to the target of a fault that has only one; NULL: see its detail. */
static const char *predicate(const struct site_fault *f)
{
    switch ((int)f->kind) {
    case FAULT_CRASH:
        return f->outside ? "died" : "was killed";
    case FAULT_POWER:
        if (strcmp(f->detail, WIPED_FAULT_TEXT) == 0) {
            return "was lost";
        }
        /* An orderly shutdown looks like a power cut if its last events were not fetched. */
        return f->outside ? "was turned off" : "lost its power";
    case FAULT_STOP:
        return "was stopped";
    case FAULT_HANG:
        return f->outside ? "stood still" : "was made to hang";
    case FAULT_UNPLUG:
        return "was unplugged";
    case FAULT_ROT:
        return "was killed, and its log damaged";
    case FAULT_REMOVE:
        return "was removed";
    case FAULT_REPLACE:
        return "was replaced";
    default:
        return NULL;
    }
}

static void write_network(const struct topology *t, const struct site_fault *f,
                          char ret[CLAUSE_MAX])
{
    const int core = fault_words_core(f->parts[0], f->parts[1]) == f->parts[0] ? 0 : 1;
    char one[FAULT_WORDS_TARGET_LEN] = "";
    char other[FAULT_WORDS_TARGET_LEN] = "";
    add_part(t, f->parts, core, "", one);
    add_part(t, f->parts, 1 - core, "the rest", other);
    const char *others = other[0] != '\0' ? other : "the rest";

    if (f->kind == FAULT_SLOW) {
        char amounts[AMOUNTS_LEN];
        snprintf(ret, CLAUSE_MAX, "the %s%snetwork between %s and %s was slowed%s",
                 fault_net_word(f->net), f->net != FAULT_NET_NONE ? " " : "", one, others,
                 amounts_of(f, amounts));
        return;
    }

    snprintf(ret, CLAUSE_MAX, "%s %s cut off from %s%s%s", one,
             members_count(f->parts[core]) > 1 ? "were" : "was", others,
             f->net == FAULT_NET_PRIVATE ? " on the private network" : "",
             f->one_way ? ", one way" : "");
}

const char *fault_words_clause(const struct topology *t, const struct site_fault *f,
                               char ret[FAULT_WORDS_LEN])
{
    const struct fault_row *row = fault_row(f->kind);
    char target[FAULT_WORDS_TARGET_LEN];
    char clause[CLAUSE_MAX];
    fault_words_target(t, f->parts, target);

    if (fault_has_parts(f->kind)) {
        write_network(t, f, clause);
    } else if (row->target == FAULT_TARGET_SERVICE) {
        snprintf(clause, sizeof clause, "the %s of %s was %s",
                 service_meaning(fault_service(f->detail)), target, row->done);
    } else if (f->entry[0] != '\0') {
        snprintf(clause, sizeof clause, "%s lost its power", f->entry);
    } else if (predicate(f) != NULL) {
        snprintf(clause, sizeof clause, "%s %s", target, predicate(f));
    } else {
        snprintf(clause, sizeof clause, "%s got the fault '%s'", target, fault_words_how(f, ret));
    }

    if (snprintf(ret, FAULT_WORDS_LEN, "%s", clause) >= FAULT_WORDS_LEN) {
        memcpy(ret + FAULT_WORDS_LEN - sizeof "...", "...", sizeof "...");
    }
    return ret;
}
