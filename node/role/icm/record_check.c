#include "node/role/icm/record_check.h"

#define YEAR_2000_US    INT64_C(946684800000000)
#define YEAR_2200_US    INT64_C(7258118400000000)
#define DISPOSITION_MAX 53 /* of a row that was cut, under the policy cut_row: partial */

static bool of_pair(const struct topology *t, uint32_t pair, struct agent_id agent)
{
    struct agent_info info;
    return topology_agent_by_id(t, agent, &info) && info.pair == pair;
}

static bool of_cluster(const struct topology *t, struct call_id call)
{
    const struct topology_proc *p = topology_proc_of(t, call_id_owner(call));
    return p != NULL && p->kind == PROC_NODE;
}

/* A pinned record was written under another topology, so this one cannot judge its ids. */
static const char *check_common(const struct topology *t, uint32_t pair, uint32_t peripheral,
                                struct agent_id agent, int64_t wall_us, bool pinned)
{
    if (peripheral != pair) {
        return "a record of another pair";
    }
    if (!pinned && agent_id_some(agent) && !of_pair(t, pair, agent)) {
        return "record with an unknown agent";
    }
    if (wall_us < YEAR_2000_US || wall_us >= YEAR_2200_US) {
        return "record with an implausible time";
    }
    return NULL;
}

static const char *check_tcd(const struct topology *t, uint32_t pair,
                             const struct msg_record_tcd *m)
{
    const char *wrong = check_common(t, pair, m->peripheral, m->agent, m->wall_us, m->pinned);
    if (wrong != NULL) {
        return wrong;
    }

    struct device_info device;
    if (m->icr_call_key == 0 || !tcd_key_fits(m->icr_call_key) || m->leg == 0) {
        return "a record without a key";
    }
    if (m->disposition == 0 || m->disposition > DISPOSITION_MAX) {
        return "record with an invalid disposition";
    }
    if (!m->pinned && !topology_device(t, m->device, &device)) {
        return "record with an unknown device";
    }
    if (!m->pinned && !of_cluster(t, m->call)) {
        return "record with an invalid call id";
    }
    return NULL;
}

/* A logout or a state record, which must name an agent. */
static const char *check_agent_record(const struct topology *t, uint32_t pair, uint32_t peripheral,
                                      struct agent_id agent, int64_t wall_us, bool pinned)
{
    if (!agent_id_some(agent)) {
        return "record with an unknown agent";
    }
    return check_common(t, pair, peripheral, agent, wall_us, pinned);
}

const char *record_check_wrong(const struct topology *t, uint32_t pair, const struct msg *msg)
{
    if (msg->kind == MSG_RECORD_TCD) {
        return check_tcd(t, pair, &msg->record_tcd);
    }
    if (msg->kind == MSG_RECORD_LOGOUT) {
        const struct msg_record_logout *m = &msg->record_logout;
        return check_agent_record(t, pair, m->peripheral, m->agent, m->wall_us, m->pinned);
    }

    ASSERT(msg->kind == MSG_RECORD_STATE);
    const struct msg_record_state *m = &msg->record_state;
    return check_agent_record(t, pair, m->peripheral, m->agent, m->wall_us, m->pinned);
}
