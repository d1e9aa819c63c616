#include "cluster/judge/check/invariant/acts.h"

#include "node/base/event_values.h"

#define DIALS   ACTS_BIT(ACTS_DIALS)
#define TALKS   ACTS_BIT(ACTS_TALKS)
#define HOLDS   ACTS_BIT(ACTS_HOLDS)
#define IS_HELD ACTS_BIT(ACTS_IS_HELD)
#define MUTES   ACTS_BIT(ACTS_MUTES)
#define ENDS    ACTS_BIT(ACTS_ENDS)
#define LEAVES  (ENDS | MUTES)

#define IN(state)   ACTS_BIT(LEG_##state)
#define SHOWS(name) ACTS_BIT(AGENT_STATE_##name)
#define ANY         UINT32_MAX
#define IDLE        (SHOWS(READY) | SHOWS(NOT_READY))
#define WRAP_UP     (SHOWS(WORK_READY) | SHOWS(WORK_NOT_READY))

#define PHONE(change) ACTS_##change, AGENT_REQUEST_NONE
#define ASKS(request) ACTS_NO_CHANGE, AGENT_REQUEST_##request

/* A ring is in no row, because a caller may wait in a queue for any time. service_arrival.c judges
 * where a call rings, and service_causes.c that it has a caller. */
/* clang-format off */
static const struct acts_row keys[KEY_COUNT] = {
/*   must: own, other           may: own, other             old: own, other */
[KEY_DIAL] = {"dial", IN(IDLE),
    {DIALS, 0},                 {0, 0},                     {0, 0}},
[KEY_ANSWER] = {"answer", IN(RINGING),
    {TALKS, TALKS},             {IS_HELD, HOLDS},           {TALKS, 0}},
[KEY_HOLD] = {"hold", IN(CONNECTED),
    {HOLDS, IS_HELD},           {0, 0},                     {HOLDS, 0}},
[KEY_RETRIEVE] = {"retrieve", IN(HOLDING),
    {TALKS, TALKS},             {IS_HELD | LEAVES, LEAVES}, {TALKS, 0}},
[KEY_TRANSFER] = {"transfer", IN(CONNECTED),
    {HOLDS | DIALS, IS_HELD},   {0, 0},                     {DIALS, 0}},
[KEY_CONFERENCE] = {"conference", IN(CONNECTED),
    {HOLDS | DIALS, IS_HELD},   {0, 0},                     {DIALS, 0}},
[KEY_TRANSFER_COMPLETE] = {"completed transfer", IN(HOLDING),
    {ENDS, TALKS},              {MUTES, MUTES | IS_HELD},   {0, TALKS}},
[KEY_CONFERENCE_COMPLETE] = {"completed conference", IN(HOLDING),
    {TALKS, TALKS},             {LEAVES, MUTES},            {0, TALKS}},
[KEY_TRANSFER_BLIND] = {"blind transfer", IN(CONNECTED),
    {0, 0},                     {LEAVES, MUTES},            {0, 0}},
[KEY_HANGUP] = {"hang-up", ANY,
    {ENDS, ENDS},               {MUTES, MUTES | TALKS},     {0, 0}},
};

static const struct acts_desktop_row desktop[] = {
    /* cause            from                   shows                               must */
    {PHONE(DIALS),      ANY,                   SHOWS(CALL_INITIATED),              false},
    {PHONE(RINGS),      ANY,                   SHOWS(RESERVED),                    false},
    {PHONE(TALKS),      ANY,                   SHOWS(TALKING),                     true},
    {PHONE(IS_HELD),    ANY,                   SHOWS(TALKING),                     false},
    {PHONE(HOLDS),      ANY,                   SHOWS(HELD),                        true},
    {PHONE(ENDS),       ANY,                   WRAP_UP,                            true},
    {PHONE(ENDS),       ~WRAP_UP,              IDLE,                               false},
    {ASKS(LOGIN),       SHOWS(LOGGED_OFF),     SHOWS(NOT_READY),                   true},
    {ASKS(LOGOUT),      IDLE | WRAP_UP,        SHOWS(LOGGED_OFF),                  true},
    {ASKS(READY),       IDLE | WRAP_UP,        SHOWS(READY),                       true},
    {ASKS(NOT_READY),   IDLE | WRAP_UP,        SHOWS(NOT_READY),                   true},
    {ASKS(WRAPUP_DONE), SHOWS(WORK_READY),     SHOWS(READY) | SHOWS(RESERVED),     true},
    {ASKS(WRAPUP_DONE), SHOWS(WORK_NOT_READY), SHOWS(NOT_READY) | SHOWS(RESERVED), true},
};
/* clang-format on */

const struct acts_row *acts_of_key(enum key key)
{
    return (unsigned)key < KEY_COUNT && keys[key].name != NULL ? &keys[key] : NULL;
}

const struct acts_desktop_row *acts_desktop_rows(size_t *ret_n)
{
    *ret_n = sizeof desktop / sizeof desktop[0];
    return desktop;
}

bool acts_is_act(const struct event *e)
{
    return (e->kind == EVENT_KEY_PRESSED || e->kind == EVENT_PERSON_ACTED) &&
           acts_of_key(event_key(e)) != NULL;
}

bool acts_is_transfer(const struct event *e)
{
    return acts_is_act(e) &&
           (event_key(e) == KEY_TRANSFER_BLIND || event_key(e) == KEY_TRANSFER_COMPLETE);
}

static enum acts_change change_to(enum leg state)
{
    if (state == LEG_CONNECTED) {
        return ACTS_TALKS;
    }
    if (state == LEG_HOLDING) {
        return ACTS_HOLDS;
    }
    return state == LEG_HELD ? ACTS_IS_HELD : ACTS_NO_CHANGE;
}

enum acts_change acts_change_of(const struct history *h, const struct event *e)
{
    if (!call_id_some(e->call) || history_kind(h, e->proc) != PROC_FLEET) {
        return ACTS_NO_CHANGE;
    }

    switch ((int)e->kind) {
    case EVENT_CALL_BEGIN:
        return event_is_ring(e) ? ACTS_RINGS : ACTS_DIALS;
    case EVENT_CALL_STATE:
        return change_to(event_call_state_leg(e));
    case EVENT_MEDIA_END:
        return ACTS_MUTES;
    case EVENT_CALL_END:
        return ACTS_ENDS;
    case EVENT_CALL_PRESERVED:
        return ACTS_IS_PRESERVED;
    default:
        return ACTS_NO_CHANGE;
    }
}

const char *acts_change_text(enum acts_change change)
{
    static const char *const words[ACTS_CHANGES] = {[ACTS_NO_CHANGE] = "stay as it is",
                                                    [ACTS_DIALS] = "begin a call",
                                                    [ACTS_RINGS] = "ring",
                                                    [ACTS_TALKS] = "be connected",
                                                    [ACTS_HOLDS] = "hold the call",
                                                    [ACTS_IS_HELD] = "be put on hold",
                                                    [ACTS_MUTES] = "stop its audio",
                                                    [ACTS_ENDS] = "end the call",
                                                    [ACTS_IS_PRESERVED] = "preserve the call"};
    return words[change];
}
