#include "cluster/terminal/synonym.h"

#include "cluster/terminal/advice.h"
#include "cluster/terminal/text.h"

#include <string.h>

/* clang-format off */
static const struct synonym synonyms[] = {
    /* Faults. */
    {{"crash", "kill", "break", "sigkill", "fail"}, "kill @", "TARGET", "crash", "break"},
    {{"stop", "sigterm", "terminate"}, "kill @ --how stop", "TARGET", "stop", "break, how: stop"},
    {{"hang", "pause", "freeze", "suspend", "sigstop"},
     "kill @ --how hang", "TARGET", "hang", "break, how: hang"},
    {{"unplug", "isolate", "disconnect"},
     "kill @ --how unplug", "TARGET", "unplug", "break, how: unplug"},
    {{"power", "poweroff"}, "kill @ --how power", "TARGET", "power", "break, how: power"},
    {{"restart", "reboot"}, "kill @ --for 1s", "TARGET", "crash", NULL},
    {{"start", "restart", "unpause", "resume", "reconnect"}, "start @", "TARGET", NULL, "heal"},
    {{"undo", "repair", "fix"}, "heal", NULL, NULL, "heal"},
    {{"cut", "partition", "split", "netsplit", "network"},
     "partition @", "A / B", "partition", "cut"},
    {{"delay", "latency", "packet", "loss", "netem", "flaky"},
     "slow @ --latency 80ms --loss 1%", "A / B", "slow", NULL},
    {{"skew", "bump", "strobe", "time"}, "clock @ --skew +3s", "TARGET", "clock", NULL},
    {{"rot", "corrupt", "bitflip"}, "disk @ --rot", "TARGET", "rot", NULL},
    {{"cpu", "stress", "throttle"}, "starve @ --cpu 2%", "TARGET", "starve_cpu", NULL},
    {{"memory", "oom"}, "starve @ --memory 0", "TARGET", "starve_memory", NULL},

    /* Raft. */
    {{"write", "put", "set", "forward"}, "forward NUMBER TO", NULL, NULL, "write"},
    {{"read", "get"}, "forward NUMBER", NULL, NULL, "read"},
    {{"del", "delete"}, "forward NUMBER off", NULL, NULL, NULL},
    {{"leader", "term", "quorum"}, "raft", NULL, NULL, NULL},
    {{"elect", "election", "timeout", "time_out", "campaign"},
     "raft timeout @", "NODE", NULL, "time_out"},
    {{"lead", "move_leader", "transfer", "stepdown"}, "raft transfer @", "NODE", NULL, "lead"},
    {{"member", "membership"}, "raft members", NULL, "remove", NULL},
    {{"join", "grow"}, "raft add @", "NODE", NULL, "add"},
    {{"leave"}, "raft remove @", "NODE", "remove", "remove"},
    {{"compact", "compaction", "defrag", "snapshot"}, "raft snapshot", NULL, NULL, "snapshot"},
    {{"snapshot", "save", "dump"}, "raft backup FILE", NULL, NULL, NULL},

    /* The cluster. */
    {{"create", "compose", "launch", "deploy"}, "up", NULL, NULL, NULL},
    {{"stop", "halt", "shutdown"}, "down", NULL, NULL, NULL},
    {{"destroy", "rm", "clean", "reset", "teardown"}, "down --destroy", NULL, NULL, NULL},
    {{"ps", "ls", "list", "info", "inspect", "health", "endpoint", "nodes"},
     "status", NULL, NULL, NULL},
    {{"top", "stats", "monitor"}, "watch", NULL, NULL, NULL},
    {{"log", "tail"}, "logs @", "NAME", NULL, NULL},
    {{"alarm"}, "faults", NULL, NULL, NULL},
    {{"call", "dial"}, "phone NUMBER dial NUMBER", NULL, NULL, NULL},
    {{"new", "init"}, "topology new @", "site.yaml", NULL, NULL},
    {{"sleep", "wait"}, NULL, NULL, NULL, "look_on"},

    /* Runs and pages. */
    {{"run", "test", "play", "exercise"}, "scenario run @", "NAME", NULL, NULL},
    {{"test", "nemesis", "fuzz"}, "chaos", NULL, NULL, NULL},
    {{"demo"}, "scenario run subscriber-fails", NULL, NULL, NULL},
    {{"test_all"}, "scenario run all", NULL, NULL, NULL},
    {{"analyze", "verify", "judge"}, "check", NULL, NULL, NULL},
    {{"minimize", "minimise", "reduce", "bisect"}, "shrink @", "RUN", NULL, NULL},
    {{"history"}, "check --export-history", NULL, NULL, NULL},
    {{"replay"}, "report --replay", NULL, NULL, NULL},
    {{"serve", "ui", "web", "dashboard"}, "open", NULL, NULL, NULL},
    {{"lesson", "course", "classroom", "tutorial", "learn"}, "open --sim", NULL, NULL, NULL},
};
/* clang-format on */

const struct synonym *synonym_nth(size_t nth)
{
    return nth < sizeof synonyms / sizeof synonyms[0] ? &synonyms[nth] : NULL;
}

static bool is_word(const char *known, const char *typed)
{
    while (*known != '\0' && (*known == *typed || (*known == '_' && *typed == '-'))) {
        known++;
        typed++;
    }
    return *known == '\0' && *typed == '\0';
}

const struct synonym *synonym_of(const char *word, const struct synonym *after_or_null)
{
    size_t nth = after_or_null != NULL ? (size_t)(after_or_null - synonyms) + 1 : 0;
    for (const struct synonym *s; (s = synonym_nth(nth)) != NULL; nth++) {
        for (const char *const *known = s->words; *known != NULL; known++) {
            if (is_word(*known, word)) {
                return s;
            }
        }
    }
    return NULL;
}

const char *synonym_fault(const char *word)
{
    const struct synonym *s = synonym_of(word, NULL);
    return s != NULL ? s->fault : NULL;
}

const char *synonym_step(const char *word)
{
    const struct synonym *s = synonym_of(word, NULL);
    return s != NULL ? s->step : NULL;
}

void synonym_add_command(const struct synonym *s, const char *typed_or_null, char *text,
                         size_t size)
{
    const char *place = strstr(s->command, " @");
    if (place == NULL) {
        text_add(text, size, "rehome %s", s->command);
        return;
    }

    text_add(text, size, "rehome %.*s", (int)(place - s->command), s->command);
    (void)advice_add(text, size, typed_or_null != NULL ? typed_or_null : s->argument);
    text_add(text, size, "%s", place + strlen(" @"));
}

void synonym_describe(const struct synonym *s, char ret[SYNONYM_TEXT_LEN])
{
    ret[0] = '\0';
    if (s->command != NULL) {
        synonym_add_command(s, NULL, ret, SYNONYM_TEXT_LEN);
    }
    if (s->fault != NULL) {
        text_add(ret, SYNONYM_TEXT_LEN, "; in a list of faults, %s", s->fault);
    }
    if (s->step != NULL) {
        text_add(ret, SYNONYM_TEXT_LEN, "%sin a scenario, {step: %s}",
                 s->command != NULL ? "; " : "", s->step);
    }
}
