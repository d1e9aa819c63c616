#include "cluster/lab/breaking/lapses.h"

#include "cluster/terminal/memory_text.h"
#include "cluster/terminal/tick.h"
#include "node/base/design.h"
#include "node/base/proc_set.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define FILE_NAME "lapses.json"

/* An array of {"fault", "procs", "at_us"}, the oldest first. */
static json_t *load(const struct cluster *c)
{
    char path[WORKDIR_PATH_MAX];
    workdir_path(c, path, sizeof path, FILE_NAME);
    json_t *list = json_load_file(path, 0, NULL);
    if (json_is_array(list)) {
        return list;
    }

    json_decref(list);
    return json_array();
}

static json_int_t number_at(const json_t *list, size_t index, const char *key)
{
    return json_integer_value(json_object_get(json_array_get(list, index), key));
}

int lapses_note(const struct cluster *c, uint32_t fault, uint64_t procs)
{
    json_t *list = load(c);
    if (json_array_size(list) >= LAPSES_MAX) {
        json_array_remove(list, 0);
    }
    json_array_append_new(list, json_pack("{s:I, s:I, s:I}", "fault", (json_int_t)fault, "procs",
                                          (json_int_t)procs, "at_us", (json_int_t)tick_now_us()));
    char *text = json_dumps(list, JSON_INDENT(1));
    json_decref(list);
    memory_need(text != NULL);

    char path[WORKDIR_PATH_MAX];
    workdir_path(c, path, sizeof path, FILE_NAME);
    const enum err err = workdir_write(path, text, strlen(text));
    free(text);
    if (err != ERR_OK) {
        return outcome_errno(OUTCOME_IO, errno, "cannot write %s", path);
    }
    return OUTCOME_DONE;
}

void lapses_forget(const struct cluster *c)
{
    char path[WORKDIR_PATH_MAX];
    workdir_path(c, path, sizeof path, FILE_NAME);
    (void)unlink(path);
}

uint64_t lapses_of(const struct cluster *c, uint32_t fault)
{
    json_t *list = load(c);
    uint64_t procs = 0;
    for (size_t i = 0; i < json_array_size(list); i++) {
        if (number_at(list, i, "fault") == fault) {
            procs |= (uint64_t)number_at(list, i, "procs");
        }
    }

    json_decref(list);
    return procs & proc_set_all(&c->topology);
}

const char *lapses_text(const struct cluster *c, uint32_t fault, uint64_t procs,
                        char ret[LAPSES_TEXT_LEN])
{
    char names[DESIGN_NAMES_LEN];
    design_names(&c->topology, procs, " and ", names);

    if (fault == LAPSES_LATE) {
        snprintf(ret, LAPSES_TEXT_LEN, "a change of the faults reached %s late", names);
    } else {
        snprintf(ret, LAPSES_TEXT_LEN,
                 "fault %u was not in effect all the time: its rules were missing at %s", fault,
                 names);
    }
    return ret;
}

json_t *lapses_json(const struct cluster *c, int64_t from_us)
{
    json_t *list = load(c);
    bool some = false;
    uint32_t fault = LAPSES_LATE;
    for (size_t i = 0; i < json_array_size(list) && fault == LAPSES_LATE; i++) {
        if (number_at(list, i, "at_us") >= from_us) {
            some = true;
            fault = (uint32_t)number_at(list, i, "fault");
        }
    }
    json_decref(list);
    if (!some) {
        return NULL;
    }

    char text[LAPSES_TEXT_LEN];
    return json_pack("{s:s, s:b}", "observed", lapses_text(c, fault, lapses_of(c, fault), text),
                     "if_failed", fault == LAPSES_LATE);
}
