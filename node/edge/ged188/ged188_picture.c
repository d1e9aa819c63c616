#include "node/edge/ged188/ged188_picture.h"

#define NO_SEAT UINT32_MAX

void ged188_picture_clear(struct ged188_picture *p)
{
    for (uint32_t i = 0; i < p->count; i++) {
        p->seats[i] = (struct ged188_seat){.state = GED188_AGENT_UNKNOWN};
    }
}

static uint32_t seat_at(const struct ged188_picture *p, const char *number)
{
    const struct topology *t = p->topology;
    const struct device_id device =
        number != NULL ? topology_number(t, number) : (struct device_id){0};
    if (device.v == 0 || device.v > t->phones_n) {
        return NO_SEAT;
    }

    const uint32_t agent = t->phones[device.v - 1].agent;
    return agent > p->first && agent - p->first <= p->count ? agent - p->first - 1 : NO_SEAT;
}

static uint32_t seat_in(const struct ged188_picture *p, const struct ged188_message *m,
                        enum ged188_tag tag)
{
    return seat_at(p, ged188_text(m, tag));
}

/* LCS_NULL removes the call. Returns whether that changed anything. */
static bool connect(struct ged188_seat *s, uint32_t call, enum ged188_connection_state state)
{
    uint32_t i = 0;
    while (i < s->calls_n && s->calls[i].call != call) {
        i++;
    }

    const bool known = i < s->calls_n;
    if (state == GED188_LCS_NULL) {
        if (known) {
            s->calls[i] = s->calls[--s->calls_n];
        }
        return known;
    }
    if (i == GED188_PICTURE_CALLS_MAX || (known && s->calls[i].state == state)) {
        return false;
    }

    s->calls[i] = (struct ged188_connection){call, state};
    s->calls_n += !known;
    return true;
}

static void set_call(struct ged188_picture *p, const struct ged188_message *m, enum ged188_tag tag,
                     enum ged188_connection_state state)
{
    const uint32_t seat = seat_in(p, m, tag);
    if (seat != NO_SEAT && connect(&p->seats[seat], m->connection_call_id, state)) {
        p->changed(p->context, seat, m->type);
    }
}

static void end_call(struct ged188_picture *p, uint32_t call, uint32_t type)
{
    for (uint32_t i = 0; i < p->count; i++) {
        if (p->seats[i].calls_n > 0 && connect(&p->seats[i], call, GED188_LCS_NULL)) {
            p->changed(p->context, i, type);
        }
    }
}

/* After a transfer or conference, the listed parties replace both calls. */
static void join_calls(struct ged188_picture *p, const struct ged188_message *m)
{
    end_call(p, m->primary_call_id, m->type);
    end_call(p, m->secondary_call_id, m->type);

    uint32_t call = GED188_NONE32;
    struct ged188_item item;
    for (uint32_t at = 0; ged188_next(m, &at, &item);) {
        if (item.tag == GED188_TAG_PARTY_CALL_ID) {
            call = item.number;
        }

        const uint32_t seat =
            item.tag == GED188_TAG_PARTY_DEVICE_ID ? seat_at(p, item.bytes) : NO_SEAT;
        if (seat != NO_SEAT && connect(&p->seats[seat], call, GED188_LCS_CONNECT)) {
            p->changed(p->context, seat, m->type);
        }
    }
}

static void rename_call(struct ged188_picture *p, const struct ged188_message *m)
{
    for (uint32_t i = 0; m->new_connection_call_id != m->connection_call_id && i < p->count; i++) {
        for (uint32_t k = 0; k < p->seats[i].calls_n; k++) {
            if (p->seats[i].calls[k].call == m->connection_call_id) {
                p->seats[i].calls[k].call = m->new_connection_call_id;
            }
        }
    }
}

static void set_state(struct ged188_picture *p, uint32_t seat, const struct ged188_message *m)
{
    if (seat != NO_SEAT && p->seats[seat].state != m->agent_state) {
        p->seats[seat].state = m->agent_state;
        p->seats[seat].code = m->event_reason_code;
        p->changed(p->context, seat, m->type);
    }
}

void ged188_picture_event(struct ged188_picture *p, const struct ged188_message *m)
{
    switch (m->type) {
    case GED188_AGENT_STATE_EVENT:
        set_state(p, seat_in(p, m, GED188_TAG_AGENT_EXTENSION), m);
        break;
    case GED188_CALL_ORIGINATED_EVENT:
        set_call(p, m, GED188_TAG_CALLING_DEVICE_ID, GED188_LCS_INITIATE);
        break;
    case GED188_CALL_DELIVERED_EVENT:
        set_call(p, m, GED188_TAG_ALERTING_DEVICE_ID, GED188_LCS_ALERTING);
        break;
    case GED188_CALL_ESTABLISHED_EVENT:
        set_call(p, m, GED188_TAG_ANSWERING_DEVICE_ID, GED188_LCS_CONNECT);
        break;
    case GED188_CALL_HELD_EVENT:
        set_call(p, m, GED188_TAG_HOLDING_DEVICE_ID, GED188_LCS_HOLD);
        break;
    case GED188_CALL_RETRIEVED_EVENT:
        set_call(p, m, GED188_TAG_RETRIEVING_DEVICE_ID, GED188_LCS_CONNECT);
        break;
    case GED188_CALL_CONNECTION_CLEARED_EVENT:
        set_call(p, m, GED188_TAG_RELEASING_DEVICE_ID, GED188_LCS_NULL);
        break;
    case GED188_CALL_CLEARED_EVENT:
    case GED188_END_CALL_EVENT:
        end_call(p, m->connection_call_id, m->type);
        break;
    case GED188_CALL_TRANSFERRED_EVENT:
    case GED188_CALL_CONFERENCED_EVENT:
        join_calls(p, m);
        break;
    case GED188_CALL_DATA_UPDATE_EVENT:
        rename_call(p, m);
        break;
    default:
        break;
    }
}

void ged188_picture_answer(struct ged188_picture *p, uint32_t seat, const struct ged188_message *m)
{
    if (m->type == GED188_QUERY_AGENT_STATE_CONF) {
        set_state(p, seat, m);
        return;
    }

    struct ged188_seat *s = &p->seats[seat];
    bool changed = s->calls_n > 0;
    s->calls_n = 0;

    uint32_t call = GED188_NONE32;
    struct ged188_item item;
    for (uint32_t at = 0; ged188_next(m, &at, &item);) {
        if (item.tag == GED188_TAG_CALL_CONNECTION_CALL_ID) {
            call = item.number;
        } else if (item.tag == GED188_TAG_CALL_STATE && item.number <= GED188_LCS_FAIL) {
            changed |= connect(s, call, (enum ged188_connection_state)item.number);
        }
    }

    if (changed) {
        p->changed(p->context, seat, m->type);
    }
}
