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
    {{"log"}, "logs @", "NAME", NULL, NULL},
    {{"tail", "lines"}, "logs @ | tail", "NAME", NULL, NULL},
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

#define OPTION(option, what, ...) {{__VA_ARGS__}, option, "--" option " " what}
static const struct synonym_option options[] = {
    /* Output. */
    OPTION("json", "prints one JSON object", "o", "output", "format", "write_out", "yaml"),
    OPTION("output", "names the file to write", "out", "file", "save", "report"),
    OPTION("report", "names the folder for the results",
           "o", "out", "output", "dir", "store", "results"),
    OPTION("junit", "writes a file for a CI server", "xml", "junit_xml", "junitxml"),
    OPTION("quiet", "leaves out the progress", "silent", "s", "no_progress"),
    OPTION("all-checks", "lists every check", "verbose", "v"),
    OPTION("print", "prints the file, and plays nothing", "dry_run", "plan"),
    OPTION("tail", "shows only the newest", "n", "lines", "last", "limit"),
    OPTION("last", "shows only the newest events", "n", "lines", "tail", "limit"),
    OPTION("follow", "goes on printing", "f", "watch", "stream"),

    /* Time. */
    OPTION("duration", "is the length of a run", "time_limit", "time", "timeout", "length", "for"),
    OPTION("stop-after", "ends a range of seeds in time",
           "time_limit", "time", "timeout", "duration", "max_time", "deadline"),
    OPTION("for", "is the length of a fault", "duration", "time", "timeout", "time_limit", "t"),
    OPTION("timeout", "limits a wait", "time_limit", "duration", "deadline", "for", "t"),
    OPTION("no-wait", "returns at once", "d", "detach", "async", "background"),

    /* Faults and runs. */
    OPTION("faults", "chooses the kinds of fault", "nemesis", "nemeses", "failures", "kinds"),
    OPTION("trigger", "chooses the fault of a scenario", "nemesis", "fault", "how"),
    OPTION("how", "chooses the way to fail", "signal", "s", "mode", "nemesis", "fault"),
    OPTION("rate", "sets how often", "interval", "nemesis_interval", "frequency"),
    OPTION("latency", "delays a link", "delay", "rtt"),
    OPTION("seeds", "chooses the runs, or a part of them",
           "shard", "split", "test_count", "count", "runs", "trials", "iterations", "repeat"),
    OPTION("from", "takes the results of other folders",
           "merge", "combine", "join", "resume", "continue"),
    OPTION("jobs", "sets how many at a time",
           "parallel", "workers", "threads", "concurrency", "cores", "cpus"),

    /* The cluster. */
    OPTION("topology", "names the file of a site",
           "f", "c", "file", "config", "nodes", "nodes_file", "site"),
    OPTION("backend", "chooses where the processes run", "driver", "provider", "runtime"),
    OPTION("cluster", "chooses a cluster", "name", "context", "project", "project_name"),
    OPTION("node", "chooses a node", "endpoint", "endpoints", "host", "server", "member"),
    OPTION("read", "chooses the kind of read", "consistency", "serializable"),
    OPTION("destroy", "also removes the state", "v", "volumes", "purge", "rm", "clean"),
    OPTION("yes", "asks no question", "y", "force"),
    OPTION("listen", "sets the address of the page", "port", "bind", "address", "p"),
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

static bool has_word(const char *const *words, const char *typed)
{
    while (*words != NULL && !is_word(*words, typed)) {
        words++;
    }
    return *words != NULL;
}

const struct synonym_option *synonym_option_nth(size_t nth)
{
    return nth < sizeof options / sizeof options[0] ? &options[nth] : NULL;
}

const struct synonym_option *synonym_option_of(const char *word,
                                               const struct synonym_option *after_or_null)
{
    size_t nth = after_or_null != NULL ? (size_t)(after_or_null - options) + 1 : 0;
    for (const struct synonym_option *s; (s = synonym_option_nth(nth)) != NULL; nth++) {
        if (has_word(s->words, word)) {
            return s;
        }
    }
    return NULL;
}

const struct synonym *synonym_of(const char *word, const struct synonym *after_or_null)
{
    size_t nth = after_or_null != NULL ? (size_t)(after_or_null - synonyms) + 1 : 0;
    for (const struct synonym *s; (s = synonym_nth(nth)) != NULL; nth++) {
        if (has_word(s->words, word)) {
            return s;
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
