#include "node/edge/ged188/ged188_agents.h"

#include "node/base/minmax.h"
#include "node/base/plant.h"
#include "node/edge/ged188/ged188_tell.h"

#include <stdio.h>
#include <string.h>

#define ID_LEN    sizeof "4294967295"
#define ID_DIGITS 10

static const enum ged188_agent_state ciscos[AGENT_STATE_COUNT] = {
    [AGENT_STATE_LOGGED_OFF] = GED188_AGENT_LOGOUT,
    [AGENT_STATE_LOGGED_ON] = GED188_AGENT_LOGIN,
    [AGENT_STATE_NOT_READY] = GED188_AGENT_NOT_READY,
    [AGENT_STATE_READY] = GED188_AGENT_AVAILABLE,
    [AGENT_STATE_TALKING] = GED188_AGENT_TALKING,
    [AGENT_STATE_WORK_NOT_READY] = GED188_AGENT_WORK_NOT_READY,
    [AGENT_STATE_WORK_READY] = GED188_AGENT_WORK_READY,
    [AGENT_STATE_BUSY_OTHER] = GED188_AGENT_BUSY_OTHER,
    [AGENT_STATE_RESERVED] = GED188_AGENT_RESERVED,
    [AGENT_STATE_CALL_INITIATED] = GED188_AGENT_TALKING,
    [AGENT_STATE_HELD] = GED188_AGENT_HOLD,
    [AGENT_STATE_RETRIEVED] = GED188_AGENT_TALKING,
    [AGENT_STATE_TRANSFERRED] = GED188_AGENT_TALKING,
    [AGENT_STATE_CONFERENCED] = GED188_AGENT_TALKING,
    [AGENT_STATE_UNKNOWN] = GED188_AGENT_UNKNOWN};

const struct topology_agent *ged188_agents_row(const struct ged188_server *s,
                                               const struct ged188_agent *a)
{
    return &s->topology->agents[a - s->agents];
}

struct ged188_agent *ged188_agents_at(struct ged188_server *s, struct device_id device)
{
    const struct topology *t = s->topology;
    const uint32_t place =
        device.v >= 1 && device.v <= t->phones_n ? t->phones[device.v - 1].agent : 0;
    return place != 0 && t->agents[place - 1].pair == s->pair ? &s->agents[place - 1] : NULL;
}

bool ged188_agents_obeys(const struct ged188_server *s, const struct ged188_agent *a,
                         const struct ged188_session *session)
{
    return (session->agent == 0 || a == &s->agents[session->agent - 1]) &&
           topology_driven(s->topology, ged188_agents_row(s, a)->id);
}

static struct device_id phone_of_id(const struct topology *t, uint64_t id)
{
    struct agent_info info;
    const bool known =
        id <= UINT32_MAX && topology_agent_by_id(t, (struct agent_id){(uint32_t)id}, &info);
    return known ? info.device : (struct device_id){0};
}

static struct device_id phone_named(const struct topology *t, enum ged188_tag tag, const char *text)
{
    if (tag == GED188_TAG_AGENT_EXTENSION || tag == GED188_TAG_AGENT_INSTRUMENT) {
        return topology_number(t, text);
    }

    uint64_t id = 0;
    size_t n = 0;
    for (; n < ID_DIGITS && text[n] >= '0' && text[n] <= '9'; n++) {
        id = id * 10 + (uint64_t)(text[n] - '0');
    }
    return text[n] == '\0' ? phone_of_id(t, id) : (struct device_id){0};
}

enum ged188_status ged188_agents_named(struct ged188_server *s, const struct ged188_message *m,
                                       struct ged188_agent **ret)
{
    static const enum ged188_tag tags[] = {GED188_TAG_AGENT_ID, GED188_TAG_AGENT_ID_LONG,
                                           GED188_TAG_AGENT_EXTENSION, GED188_TAG_AGENT_INSTRUMENT};
    *ret = NULL;
    for (size_t i = 0; i < sizeof tags / sizeof tags[0]; i++) {
        const char *text = ged188_text(m, tags[i]);
        if (text == NULL || text[0] == '\0') {
            continue;
        }

        struct ged188_agent *a = ged188_agents_at(s, phone_named(s->topology, tags[i], text));
        if (a == NULL) {
            return GED188_E_INVALID_AGENT_DATA;
        }
        if (*ret != NULL && a != *ret) {
            return GED188_E_INCONSISTENT_AGENT_DATA;
        }
        *ret = a;
    }
    if (*ret != NULL) {
        return GED188_E_NO_ERROR;
    }

    /* The guide has no value for "no ICMAgentID", so the field counts only without a name. */
    if (m->type != GED188_QUERY_AGENT_STATE_REQ || m->icm_agent_id == GED188_NONE32) {
        return GED188_E_REQUIRED_DATA_MISSING;
    }
    *ret = ged188_agents_at(s, phone_of_id(s->topology, m->icm_agent_id));
    return *ret != NULL ? GED188_E_NO_ERROR : GED188_E_INVALID_AGENT_DATA;
}

void ged188_agents_add_names(const struct ged188_server *s, const struct ged188_agent *a,
                             struct ged188_message *m)
{
    const struct topology_agent *row = ged188_agents_row(s, a);
    const char *number = topology_device_number(s->topology, row->phone);
    char id[ID_LEN];
    snprintf(id, sizeof id, "%u", row->id.v);

    ged188_add_text(m, GED188_TAG_AGENT_EXTENSION, number);
    ged188_add_text(m, GED188_TAG_AGENT_ID, id);
    ged188_add_text(m, GED188_TAG_AGENT_INSTRUMENT, number);
}

void ged188_agents_describe(const struct ged188_server *s, const struct ged188_agent *a,
                            enum ged188_type type, struct ged188_message *ret)
{
    const struct topology *t = s->topology;
    const struct topology_agent *row = ged188_agents_row(s, a);
    const uint32_t skill = row->skill < t->skills_n ? t->skills[row->skill].number : GED188_NONE32;

    ged188_init(ret, type);
    ret->peripheral_id = s->pair;
    ret->agent_state = ret->skill_group_state = a->state;
    ret->state_duration = (uint32_t)(instant_since(s->now, a->since).us / GED188_SECOND_US);
    ret->skill_group_number = ret->skill_group_id = skill;
    ret->event_reason_code = min(a->code, (uint32_t)UINT16_MAX);
    ret->icm_agent_id = row->id.v;
    ret->agent_availability_status = a->state == GED188_AGENT_AVAILABLE ? 1 : 0;
    ged188_agents_add_names(s, a, ret);

    if (type == GED188_QUERY_AGENT_STATE_CONF) {
        ged188_add_number(ret, GED188_TAG_SKILL_GROUP_NUMBER, skill);
        ged188_add_number(ret, GED188_TAG_SKILL_GROUP_ID, skill);
        ged188_add_number(ret, GED188_TAG_SKILL_GROUP_PRIORITY, 0);
        ged188_add_number(ret, GED188_TAG_SKILL_GROUP_STATE, a->state);
    }
}

static void tell_service(struct ged188_server *s, struct device_id phone, bool in_service)
{
    struct ged188_message m;
    ged188_tell_system(s,
                       in_service ? GED188_SYS_INSTRUMENT_BACK_IN_SERVICE
                                  : GED188_SYS_INSTRUMENT_OUT_OF_SERVICE,
                       &m);
    m.event_device_type = GED188_DEVID_AGENT_DEVICE;
    ged188_add_text(&m, GED188_TAG_TEXT, topology_device_number(s->topology, phone));
    ged188_add_text(&m, GED188_TAG_EVENT_DEVICE_ID, topology_device_number(s->topology, phone));
    ged188_tell_all(s, &m, GED188_BRIDGES | GED188_DEVICE, phone, NULL);
}

void ged188_agents_wrap(struct ged188_server *s, uint32_t nth, struct call_id call)
{
    ASSERT(nth < s->topology->agents_n);
    s->agents[nth].wrapping = call;
}

void ged188_agents_set(struct ged188_server *s, uint32_t nth, enum agent_state state, uint32_t code,
                       bool in_service, struct instant since)
{
    ASSERT(nth < s->topology->agents_n && state < AGENT_STATE_COUNT);
    struct ged188_agent *a = &s->agents[nth];
    const struct device_id phone = s->topology->agents[nth].phone;
    if (a->in_service != in_service) {
        a->in_service = in_service;
        tell_service(s, phone, in_service);
    }

    a->since = instant_min(since, s->now);
    if (a->state == ciscos[state] && a->code == code) {
        return;
    }

    a->state = ciscos[state];
    a->code = code;
    if (PLANTED(UNTOLD_STATE) && state == AGENT_STATE_RESERVED) {
        return;
    }

    struct ged188_message m;
    ged188_agents_describe(s, a, GED188_AGENT_STATE_EVENT, &m);
    ged188_tell_all(s, &m, GED188_BRIDGES | GED188_DEVICE, phone, NULL);
}
