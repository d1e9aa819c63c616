#include "cluster/lab/state/stored_changes.h"

#include "cluster/terminal/memory_text.h"
#include "cluster/terminal/text.h"
#include "node/base/directory.h"
#include "node/runtime/cti_password.h"
#include "node/runtime/sip_secrets.h"

#include <unistd.h>

#define NAMES_SHOWN 4
#define LINE_LEN    (NAMES_SHOWN * (NAME_LEN + 2) + 64)

/* -- Tables. Each is an object by name, in the order of the file. A row is an object too: each key
 * is the word for a difference in its value. -- */

static const char *name_or_empty(const struct topology *t, struct proc_id id)
{
    return proc_id_some(id) ? topology_name(t, id) : "";
}

static const char *own_place(const struct topology *t, uint16_t place)
{
    return place > 0 ? t->places[place - 1].name : "";
}

static void add_row(json_t *table, const char *name, json_t *row)
{
    memory_need(json_object_set_new_nocheck(table, name, row) == 0);
}

static void list_servers(const struct topology *t, json_t *table)
{
    for (uint32_t i = 0; i < t->procs_n; i++) {
        const struct topology_proc *p = &t->procs[i];
        add_row(table, p->name,
                json_pack("{s:[i,s], s:[i,b,b,b,b,i,i,i,i,s]}", "moved", (int)p->host, p->place,
                          "changed", (int)p->kind, p->publisher, p->spare, p->callmanager,
                          p->ctimanager, (int)p->capacity, (int)p->side, (int)p->pair,
                          (int)p->guessed, name_or_empty(t, p->ctimanager_node)));
    }
}

static void list_groups(const struct topology *t, json_t *table)
{
    for (uint32_t i = 0; i < t->groups_n; i++) {
        json_t *members = json_array();
        for (uint32_t m = 0; m < t->groups[i].members_n; m++) {
            json_array_append_new(members, json_string(topology_name(t, t->groups[i].members[m])));
        }
        add_row(table, t->groups[i].name, json_pack("{s:o}", "changed", members));
    }
}

static void list_phones(const struct topology *t, json_t *table)
{
    struct device_info d;
    for (struct device_id id = {1}; topology_device(t, id, &d); id.v++) {
        if (d.kind == DEVICE_KIND_PHONE) {
            add_row(table, d.name,
                    json_pack("{s:[s,s,s], s:s, s:[s,i]}", "moved", t->groups[d.group].name,
                              own_place(t, d.place), topology_name(t, d.fleet), "renumbered",
                              d.number, "changed", topology_sip_user(t, id),
                              (int)t->phones[id.v - 1].protocol));
        }
    }
}

static void list_gateways(const struct topology *t, json_t *table)
{
    for (uint32_t i = 0; i < t->gateways_n; i++) {
        const struct topology_gateway *g = &t->gateways[i];
        json_t *servers = json_array();
        for (uint32_t k = 0; k < g->cvp_n; k++) {
            json_array_append_new(servers, json_string(g->cvp[k]));
        }

        add_row(table, g->name,
                json_pack("{s:[s,s,s], s:[i,I,i,b,o]}", "moved", t->groups[g->group].name,
                          own_place(t, g->place), topology_name(t, g->fleet), "changed",
                          (int)g->channels, (json_int_t)g->sip.ip, (int)g->sip.port, g->trunk,
                          servers));
    }
}

static void list_numbers(const struct topology *t, json_t *table)
{
    for (uint32_t i = 0; i < t->dialled_n; i++) {
        const struct topology_dialled *d = &t->dialled[i];
        add_row(table, d->number,
                json_pack("{s:[s,i], s:[s,s]}", "moved", t->groups[d->group].name, (int)d->pair,
                          "changed", t->skills[d->skill].name, d->name));
    }
}

static void list_skills(const struct topology *t, json_t *table)
{
    for (uint32_t i = 0; i < t->skills_n; i++) {
        add_row(table, t->skills[i].name,
                json_pack("{s:I}", "renumbered", (json_int_t)t->skills[i].number));
    }
}

static void list_agents(const struct topology *t, json_t *table)
{
    struct agent_info a;
    for (uint32_t i = 0; topology_agent(t, i, &a); i++) {
        char id[NUMBER_LEN];
        snprintf(id, sizeof id, "%u", a.id.v);
        add_row(table, id,
                json_pack("{s:[s,i], s:s}", "moved", a.number, (int)a.pair, "changed",
                          t->skills[a.skill].name));
    }
}

static const struct {
    const char *what;
    void (*list)(const struct topology *t, json_t *table);
} tables[] = {{"servers", list_servers},   {"groups", list_groups},   {"phones", list_phones},
              {"gateways", list_gateways}, {"numbers", list_numbers}, {"skills", list_skills},
              {"agents", list_agents}};

/* The names of `a` that are in `b` too, or that are not. */
static json_t *names_of(json_t *a, const json_t *b, bool in_b)
{
    json_t *names = json_array();
    for (void *at = json_object_iter(a); at != NULL; at = json_object_iter_next(a, at)) {
        const char *name = json_object_iter_key(at);
        if ((json_object_get(b, name) != NULL) == in_b) {
            json_array_append_new(names, json_string(name));
        }
    }
    return names;
}

static json_t *names_that_differ(const json_t *common, const json_t *was, const json_t *is,
                                 const char *how)
{
    json_t *names = json_array();
    for (size_t i = 0; i < json_array_size(common); i++) {
        json_t *name = json_array_get(common, i);
        const json_t *a = json_object_get(json_object_get(was, json_string_value(name)), how);
        const json_t *b = json_object_get(json_object_get(is, json_string_value(name)), how);
        if (a != NULL && !json_equal(a, b)) {
            json_array_append(names, name);
        }
    }
    return names;
}

static void add_unnamed(json_t *changes, const char *what, const char *how)
{
    json_array_append_new(changes,
                          json_pack("{s:s, s:s, s:[]}", "what", what, "how", how, "names"));
}

static void compare_tables(const char *what, json_t *was, json_t *is, json_t *changes)
{
    static const char *const hows[] = {"moved", "renumbered", "changed"};
    json_t *common = names_of(is, was, true);
    json_t *old_order = names_of(was, is, true);

    stored_changes_add(changes, what, "added", names_of(is, was, false));
    stored_changes_add(changes, what, "removed", names_of(was, is, false));
    for (size_t i = 0; i < sizeof hows / sizeof hows[0]; i++) {
        stored_changes_add(changes, what, hows[i], names_that_differ(common, was, is, hows[i]));
    }
    if (!json_equal(common, old_order)) {
        add_unnamed(changes, what, "reordered");
    }

    json_decref(common);
    json_decref(old_order);
}

/* -- Settings. An effective file has one canonical form, so their text can be compared. -- */

/* The lines of a top-level key; the caller frees them. Empty if the file lacks the key. */
static char *section_of(const char *text, const char *key)
{
    char line[NAME_LEN];
    snprintf(line, sizeof line, "\n%s:", key); /* the first line holds the name */
    const char *begin = strstr(text, line);
    if (begin == NULL) {
        return memory_string("");
    }

    const char *end = begin;
    do {
        end = strchrnul(end + 1, '\n');
    } while (end[0] != '\0' && (end[1] == ' ' || end[1] == '-'));

    char *section = strndup(begin, (size_t)(end - begin));
    memory_need(section != NULL);
    return section;
}

static void compare_settings(const char *was_text, const char *is_text, json_t *changes)
{
    static const char *const keys[] = {"profile",  "srnd_timers", "monitors", "traffic",
                                       "policies", "raft",        "networks", "cti_server",
                                       "branches", "links",       "guessed"};
    for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++) {
        char *was = section_of(was_text, keys[i]);
        char *is = section_of(is_text, keys[i]);
        if (strcmp(was, is) != 0) {
            add_unnamed(changes, keys[i], "changed");
        }
        free(was);
        free(is);
    }
}

/* A name in another case is another device, although commands find it by either. */
static void note_new_epochs(const struct stored_edit *edit, json_t *changes)
{
    json_t *names = json_array();
    struct device_info was;
    for (struct device_id id = {1}; topology_device(&edit->last->topology, id, &was); id.v++) {
        const struct device_id is = directory_named(edit->topology, was.name);
        if (device_id_some(is) && strcmp(topology_device_name(edit->topology, is), was.name) != 0) {
            json_array_append_new(names, json_string(was.name));
        }
    }
    stored_changes_add(changes, "epochs", "removed", names);
}

static json_t *phones_with_new_secrets(const char *keys, const struct topology *t)
{
    struct sip_secrets *stored = sip_secrets_peek(keys, t);
    json_t *names = json_array();

    for (struct device_id id = {1}; id.v <= t->phones_n; id.v++) {
        char was[SIP_SECRET_LEN];
        sip_secrets_of(stored, id, was);
        if (was[0] != '\0' && directory_secret(t, id)[0] != '\0' &&
            strcmp(was, directory_secret(t, id)) != 0) {
            json_array_append_new(names, json_string(topology_device_name(t, id)));
        }
    }
    sip_secrets_free(&stored);
    return names;
}

void stored_changes_secrets(const struct stored_edit *edit, json_t *changes)
{
    char keys[WORKDIR_PATH_MAX];
    workdir_path(edit->last, keys, sizeof keys, "keys");
    stored_changes_add(changes, "sip_secrets", "changed",
                       phones_with_new_secrets(keys, edit->topology));

    const char *is = edit->topology->cti.password;
    char was[CTI_PASSWORD_LEN];
    char file[WORKDIR_PATH_MAX];
    workdir_path(edit->last, file, sizeof file, "keys/" CTI_PASSWORD_FILE);
    if (is[0] != '\0' && access(file, F_OK) == 0 && cti_password_load(keys, was) == ERR_OK &&
        strcmp(was, is) != 0) {
        add_unnamed(changes, "cti_password", "changed");
    }
}

json_t *stored_changes_find(const struct stored_edit *edit, const char *kept_text)
{
    json_t *changes = json_array();
    for (size_t i = 0; i < sizeof tables / sizeof tables[0]; i++) {
        json_t *was = json_object();
        json_t *is = json_object();
        tables[i].list(&edit->last->topology, was);
        tables[i].list(edit->topology, is);

        compare_tables(tables[i].what, was, is, changes);
        json_decref(was);
        json_decref(is);
    }

    note_new_epochs(edit, changes);
    compare_settings(kept_text, edit->text, changes);
    return changes;
}

void stored_changes_add(json_t *changes, const char *what, const char *how, json_t *names)
{
    if (json_array_size(names) > 0) {
        json_array_append_new(
            changes, json_pack("{s:s, s:s, s:O}", "what", what, "how", how, "names", names));
    }
    json_decref(names);
}

const json_t *stored_changes_names(const json_t *changes, const char *what, const char *how)
{
    for (size_t i = 0; i < json_array_size(changes); i++) {
        const json_t *change = json_array_get(changes, i);
        if (strcmp(json_string_value(json_object_get(change, "what")), what) == 0 &&
            strcmp(json_string_value(json_object_get(change, "how")), how) == 0) {
            return json_object_get(change, "names");
        }
    }
    return NULL;
}

static void print_one(const json_t *change)
{
    const json_t *names = json_object_get(change, "names");
    const size_t n = json_array_size(names);
    char line[LINE_LEN] = "";
    for (size_t i = 0; i < n && i < NAMES_SHOWN; i++) {
        text_add(line, sizeof line, "%s %s", i == 0 ? ":" : ",",
                 json_string_value(json_array_get(names, i)));
    }
    if (n > NAMES_SHOWN) {
        text_add(line, sizeof line, " and %zu more", n - NAMES_SHOWN);
    }

    outcome_progress("  %s %s%s", json_string_value(json_object_get(change, "what")),
                     json_string_value(json_object_get(change, "how")), line);
}

void stored_changes_print(const char *cluster, const json_t *changes)
{
    if (json_array_size(changes) == 0) {
        return;
    }

    outcome_progress("the kept cluster '%s' follows its topology:", cluster);
    for (size_t i = 0; i < json_array_size(changes); i++) {
        print_one(json_array_get(changes, i));
    }
}
