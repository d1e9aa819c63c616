#include "cluster/judge/judgement/clients_json.h"

#include "cluster/judge/text/json_text.h"

static json_t *milliseconds(int64_t us)
{
    return us == TIMINGS_NONE ? json_null() : json_integer(us / 1000);
}

static json_t *client_json(const struct topology *t, const struct clients_one *c)
{
    struct device_info phone;
    const bool desktop = device_id_some(c->phone) && topology_device(t, c->phone, &phone);

    return json_pack("{s:o, s:o, s:i, s:i, s:i, s:i, s:i, s:o, s:b, s:[]}", "client",
                     json_text_of(c->name), "phone", json_text_of(desktop ? phone.number : NULL),
                     "pair", (int)c->pair, "version", (int)c->version, "sessions", (int)c->sessions,
                     "refused", (int)c->refused, "snapshots", (int)c->snapshots, "back_ms",
                     milliseconds(c->longest_us), "still_out", c->stranded, "absences");
}

/* What became of the agent at a desktop's phone; null for another client. */
static json_t *agent_json(const struct effects *all, struct device_id phone)
{
    struct agent_info agent;
    if (!device_id_some(phone) || phone.v > all->state.devices_n ||
        !topology_agent_by_device(all->state.topology, phone, &agent)) {
        return json_null();
    }

    const struct effects_device *d = &all->by_device[phone.v];
    const bool logged_out = d->was_logged_out[EFFECTS_ANY];
    return json_pack("{s:I, s:b, s:b}", "id", (json_int_t)agent.id.v, "logged_out", logged_out,
                     "still_out", logged_out && d->logged_out);
}

static json_t *absence_json(const struct judged *j, const struct clients_absence *a)
{
    const struct topology *t = j->run.history.topology;
    const int64_t fault_at = j->timings.fault_at;
    const int64_t zero_us = fault_at != TIMINGS_NONE ? fault_at : j->run.history.begin_us;

    return json_pack("{s:I, s:s, s:s?, s:o, s:o, s:i, s:i, s:i, s:i}", "at_ms",
                     (json_int_t)(a->lost_us - zero_us) / 1000, "from", topology_name(t, a->from),
                     "to", proc_id_some(a->to) ? topology_name(t, a->to) : NULL, "noticed_ms",
                     milliseconds(a->noticed), "back_ms", milliseconds(a->back), "refused",
                     (int)a->refused, "snapshots", (int)a->snapshots, "missed_call_events",
                     (int)a->missed_calls, "missed_agent_events", (int)a->missed_agents);
}

json_t *clients_json_of(const struct judged *j)
{
    const struct clients *all = &j->figures.clients;
    json_t *list = json_array();
    for (uint32_t i = 0; i < all->n; i++) {
        json_t *client = client_json(j->run.history.topology, &all->at[i]);
        json_object_set_new(client, "agent", agent_json(&j->figures.effects, all->at[i].phone));
        json_array_append_new(list, client);
    }

    for (uint32_t i = 0; i < all->absences_n; i++) {
        const json_t *client = json_array_get(list, all->absences[i].client);
        json_array_append_new(json_object_get(client, "absences"),
                              absence_json(j, &all->absences[i]));
    }
    return list;
}
