/* runfile: one recorded run in one SQLite file, merged from the files of all processes.
 *
 *   table event    every line of every events.jsonl
 *   table leg      every line of every calls.log
 *   table leg_line for each leg: the fleet's incarnation, the line number, the wall clock
 *   table tcd      Termination_Call_Detail as it stands at the end
 *   table sip      the lines of every sip.jsonl at the end, if the site has SIP devices
 *   table source   how far each file was read
 *   table meta     key, value: scenario, seed, topology (the text of the effective
 *                  file), default_reads, promises (a JSON list), from_us, until_us, trimmed
 *                  (trimmed.h)
 *
 * Lines and the place up to which they were read go into one transaction, so a reader that dies
 * resumes where it stopped. The last line of a file may be torn: it is read when it is whole. */
#ifndef CLUSTER_JUDGE_STORE_RUNFILE_H
#define CLUSTER_JUDGE_STORE_RUNFILE_H

#include "cluster/judge/check/history/history.h"
#include "cluster/judge/check/promise/promise.h"

#include <jansson.h>
#include <sqlite3.h>

#define RUNFILE_NAME           "run.db"
#define RUNFILE_LATE           ".late"
#define RUNFILE_META_LEN       512
#define RUNFILE_META_LOGGERS   "loggers"       /* how many loggers' records were copied */
#define RUNFILE_META_REHEARSED "rehearsed_us"  /* runfile_scenario: from_us */
#define RUNFILE_META_EXACT     "exact"         /* 1: the run was played in virtual time */
#define RUNFILE_META_DELIVERED "delivered_us"  /* runfile_scenario: delivered_us */
#define RUNFILE_META_READS     "default_reads" /* `raft.reads` if the topology does not say */
#define RUNFILE_META_SITE      "site"          /* runfile_scenario: site */
#define RUNFILE_META_BUILD     "build"         /* runfile_scenario: build */
#define RUNFILE_META_FROM      "from_us"       /* these three are the limits of load.h */
#define RUNFILE_META_UNTIL     "until_us"
#define RUNFILE_META_PART      "part_until_us"
/* Of a live page's file: "BEGAN_US ID", the cluster's last start and the last event before it. */
#define RUNFILE_META_LIFE "life"

/* The version of a file whose start was trimmed. An earlier release would misjudge it. */
#define RUNFILE_VERSION_TRIMMED 2

struct runfile;

/* Open or create. `topology` is borrowed.
 * Errors   ERR_IO       not readable or writable
 *          ERR_CORRUPT  not a run file, or damaged
 *          ERR_VERSION  a run file of another version */
MUST_CHECK enum err runfile_open(const char *path, const struct topology *topology,
                                 struct runfile **ret_runfile);
/* Open one that exists, to read it: nothing is changed, no file is made beside it.
 * Errors   ERR_IO       not readable
 *          ERR_CORRUPT  not a run file
 *          ERR_VERSION  a run file of another version */
MUST_CHECK enum err runfile_open_read_only(const char *path, struct runfile **ret_runfile);
void runfile_free(struct runfile **runfile);

/* Read what was added to the event files and call logs of the topology's processes since the last
 * time. `procs` holds their folders. `*ret_lines` (may be NULL) counts the new lines.
 * Errors   ERR_IO  a file or the run file failed; lines already read are kept */
MUST_CHECK enum err runfile_follow(struct runfile *runfile, const char *procs, uint64_t *ret_lines);
/* Add one event or leg that comes from no file. */
MUST_CHECK enum err runfile_event(struct runfile *runfile, const struct event *event);
MUST_CHECK enum err runfile_leg(struct runfile *runfile, const struct history_leg *leg);
/* Write a copy of the run file to a new file. */
MUST_CHECK enum err runfile_copy(struct runfile *runfile, const char *path);
/* Copy the call records of the controller sides in `dir`, a cluster's folder, replacing the earlier
 * copies. A database is skipped if the file icm.db.late marks it as older than the events beside
 * it. */
MUST_CHECK enum err runfile_records(struct runfile *runfile, const char *dir);
/* The same for the records that an SQL clause such as trimmed_records chooses. */
MUST_CHECK enum err runfile_records_where(struct runfile *runfile, const char *dir,
                                          const char *clause);

/* The description of a run: the scenario by its name and in words (NULL: none) and what it
 * promises, the seed of the traffic, when the scenario began if the cluster had been up before (0:
 * it had not), and when it was last seen that all calls were over and all records delivered (0: not
 * checked). */
struct runfile_scenario {
    const char *scenario, *title;
    const json_t *errors; /* {name: last error} of the processes that are down; may be NULL */
    /* The outcome of the steps; NULL: all completed. {"unjudged": bool, "missed": [{"title",
     * "observed", and after a timeout "from_us" and "until_us"}]}, with "left_out": n if the run
     * played a list of faults, "at_most": {key of timings: ms}, and "lesson": {"title",
     * "steps"}. */
    const json_t *steps;
    const char *site;  /* NULL: the topology's name */
    const char *build; /* of the programs that played it; may be NULL */
    const struct promise *promises;
    size_t promises_n;
    uint64_t seed;
    int64_t from_us, delivered_us;
};
/* Replaces what was kept before. Errors ERR_IO. */
MUST_CHECK enum err runfile_rehearsal_keep(struct runfile *runfile,
                                           const struct runfile_scenario *rehearsal);
MUST_CHECK enum err runfile_meta_set(struct runfile *runfile, const char *key, const char *value);
/* "" if there is no such key. */
const char *runfile_meta(struct runfile *runfile, const char *key,
                         char ret_value[RUNFILE_META_LEN]);
/* The value as a number; `none` if there is no such key. */
int64_t runfile_meta_number(struct runfile *runfile, const char *key, int64_t none);
/* A value of any length, which the caller frees; NULL if there is no such key. */
char *runfile_meta_copy(struct runfile *runfile, const char *key);
/* Store the text of a topology file in the run file, unless it has one already, so that a reader
 * needs no other file. ERR_IO: either file failed. */
MUST_CHECK enum err runfile_topology_keep(struct runfile *runfile, const char *path);
/* The topology of the run, as the text of its file, which the caller frees; NULL: not recorded. */
char *runfile_topology(struct runfile *runfile);
/* How the run confirmed its reads. The text of its topology may not say: where that names no way,
 * a run before 2.0.0 used an entry. */
enum topology_reads runfile_topology_reads(struct runfile *runfile);
/* Read the promises of the run's scenario. false: the release that recorded it did not store
 * them. */
bool runfile_promises(struct runfile *runfile, struct promise ret_promises[PROMISES_MAX],
                      size_t *ret_n);
/* How the steps went (runfile_scenario: steps), as a new reference; NULL if all completed or none
 * was awaited. */
json_t *runfile_steps(struct runfile *runfile);
/* The `errors` of runfile_scenario, as a new reference; NULL if the run read no logs. */
json_t *runfile_errors(struct runfile *runfile);
/* The user's programs (run_programs.h), as a new reference; NULL if the run had none. */
json_t *runfile_programs(struct runfile *runfile);
MUST_CHECK enum err runfile_programs_keep(struct runfile *runfile, const json_t *programs);
/* The number of complete lines that could not be parsed. */
uint64_t runfile_unparsed_lines(const struct runfile *runfile);
/* For the loader; owned by the run file. */
sqlite3 *runfile_db(struct runfile *runfile);

#endif
