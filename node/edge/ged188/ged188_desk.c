#include "node/edge/ged188/ged188_desk.h"

#include "node/base/rona.h"

#include <stdio.h>

#define CLICK_MS 300 /* for a step that takes no thought */

static struct duration about(struct duration mean, struct rand_state *rand)
{
    return (struct duration){rand_between(rand, mean.us / 2, mean.us + mean.us / 2)};
}

static bool wraps_up(const struct ged188_seat *s)
{
    return s->state == GED188_AGENT_WORK_READY || s->state == GED188_AGENT_WORK_NOT_READY;
}

struct duration ged188_desk_pause(const struct ged188_picture *p, struct rand_state *rand)
{
    const struct topology_traffic *traffic = &p->topology->traffic;
    const struct ged188_seat *s = &p->seats[0];
    const struct duration pause =
        rona_pause_after(p->topology, p->topology->agents[p->first].phone, s->code);

    if (s->calls_n == 0 && s->state == GED188_AGENT_NOT_READY && pause.us > 0) {
        return pause;
    }
    if (s->calls_n == 0) {
        return about(wraps_up(s) ? traffic->wrapup_mean : duration_ms(CLICK_MS), rand);
    }
    return about(s->calls[0].state == GED188_LCS_CONNECT ? traffic->talk_mean : traffic->ring_mean,
                 rand);
}

static bool change_state(const struct ged188_seat *s, struct agent_id agent,
                         struct ged188_message *ret)
{
    const bool out = s->state == GED188_AGENT_LOGOUT;
    if (!out && !wraps_up(s) && s->state != GED188_AGENT_LOGIN &&
        s->state != GED188_AGENT_NOT_READY) {
        return false;
    }

    char id[NUMBER_LEN];
    snprintf(id, sizeof id, "%u", agent.v);

    ged188_init(ret, GED188_SET_AGENT_STATE_REQ);
    ret->agent_state = out ? GED188_AGENT_LOGIN : GED188_AGENT_AVAILABLE;
    ged188_add_text(ret, GED188_TAG_AGENT_ID, id);
    return true;
}

static void handle_call(struct ged188_connection c, const char *number, bool hold,
                        struct ged188_message *ret)
{
    if (c.state == GED188_LCS_HOLD) {
        ged188_init(ret, GED188_RETRIEVE_CALL_REQ);
        ret->held_connection_call_id = c.call;
        ged188_add_text(ret, GED188_TAG_HELD_CONNECTION_DEVICE_ID, number);
        return;
    }

    if (c.state == GED188_LCS_ALERTING) {
        ged188_init(ret, GED188_ANSWER_CALL_REQ);
    } else {
        ged188_init(ret, hold ? GED188_HOLD_CALL_REQ : GED188_CLEAR_CONNECTION_REQ);
    }
    ret->connection_call_id = c.call;
    ged188_add_text(ret, GED188_TAG_CONNECTION_DEVICE_ID, number);
}

bool ged188_desk_step(const struct ged188_picture *p, struct rand_state *rand,
                      struct ged188_message *ret)
{
    const struct topology *t = p->topology;
    const struct topology_agent *agent = &t->agents[p->first];
    const char *number = topology_device_number(t, agent->phone);
    const struct ged188_seat *s = &p->seats[0];

    if (s->calls_n > 0) {
        handle_call(s->calls[0], number, rand_below(rand, 100) < t->traffic.hold_percent, ret);
    } else if (!change_state(s, agent->id, ret)) {
        return false;
    }

    ret->peripheral_id = agent->pair;
    ged188_add_text(ret, GED188_TAG_AGENT_INSTRUMENT, number);
    return true;
}

bool ged188_desk_note(const struct ged188_picture *p, struct rand_state *rand,
                      struct ged188_message *ret)
{
    const struct topology_agent *agent = &p->topology->agents[p->first];
    if (p->seats[0].calls_n == 0) {
        return false;
    }

    static const char named[] = "user.desk\0rehome";
    char value[NUMBER_LEN];
    snprintf(value, sizeof value, "%u", (unsigned)rand_below(rand, 1000000));

    ged188_init(ret, GED188_SET_CALL_DATA_REQ);
    ret->peripheral_id = agent->pair;
    ret->connection_call_id = p->seats[0].calls[0].call;
    ged188_add_text(ret, GED188_TAG_CONNECTION_DEVICE_ID,
                    topology_device_number(p->topology, agent->phone));
    ged188_add_text(ret, (enum ged188_tag)(GED188_TAG_CALL_VARIABLE_1 + rand_below(rand, 2)),
                    value);
    ged188_add_bytes(ret, GED188_TAG_NAMED_VARIABLE, named, sizeof named);
    return true;
}
