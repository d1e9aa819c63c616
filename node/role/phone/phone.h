/* phone: one phone: its registration, one line and one consultation, and the person behind it.
 *
 * Sans-I/O: events in, effects through the fleet's world. docs/development/protocol/station.md,
 * "Loss of the CallManager", describes how idle and busy phones fail over. */
#ifndef NODE_ROLE_PHONE_PHONE_H
#define NODE_ROLE_PHONE_PHONE_H

#include "node/role/phone/person.h"
#include "node/role/phone/srst.h"
#include "node/station/call_leg.h"
#include "node/station/station.h"

#define PHONE_LEGS 2

struct phone {
    struct station station;
    struct call_leg legs[PHONE_LEGS];
    struct person person;
    struct srst srst;
    struct agent_id agent; /* if set, the agent role works the phone, except in a preserved call */
    uint32_t lines;        /* the last line id that was given to a leg */
    struct call_id left;   /* the call of the last leg that the phone ended */
    char number[NUMBER_LEN];
};

void phone_init(struct phone *p, const struct station_env *env, struct device_id device);
void phone_start(struct phone *p, struct station_env *env, struct instant now);
/* Give up the registration and ask for a new one. Refused with OUT_OF_SERVICE or BUSY. */
enum reason phone_register(struct phone *p, struct station_env *env, struct instant now);
void phone_link_up(struct phone *p, struct station_env *env, struct instant now,
                   struct proc_id node);
void phone_link_down(struct phone *p, struct station_env *env, struct instant now,
                     struct proc_id node);
void phone_message(struct phone *p, struct station_env *env, struct instant now,
                   struct proc_id peer, const struct msg *msg);
/* Apply the state of a call from whoever serves the phone: its CallManager, or its SRST router. */
void phone_call(struct phone *p, struct station_env *env, struct instant now, struct proc_id peer,
                const struct msg_station_call *m);
void phone_keepalive(struct phone *p, struct station_env *env, struct instant now, bool standby,
                     bool forgive);
/* Give up the CallManager, and register anew (station_lose). */
void phone_give_up(struct phone *p, struct station_env *env, struct instant now,
                   enum reason reason);
/* Handle a media report. Returns false if no leg of this phone is in the report's call. */
bool phone_media(struct phone *p, struct station_env *env, struct instant now,
                 const struct media_report *report);
struct instant phone_deadline(const struct phone *p);
void phone_tick(struct phone *p, struct station_env *env, struct instant now);

/* Whether a CallManager or an SRST router takes its calls. */
bool phone_is_served(const struct phone *p);
bool phone_idle(const struct phone *p);
/* The active leg: the consultation if there is one, else the call; NULL if the phone is idle. */
const struct call_leg *phone_leg(const struct phone *p);
/* Dial. Refused (and nothing has changed) with OUT_OF_SERVICE, BUSY or BAD_REQUEST. */
enum reason phone_dial(struct phone *p, struct station_env *env, struct instant now,
                       const char *number);
/* Press a key. NONE means that it was sent to the CallManager, and a NOTICE_KEY or NOTICE_LEG
 * follows; HANGUP takes effect at once. Any other result is a refusal by the phone itself. */
enum reason phone_key(struct phone *p, struct station_env *env, struct instant now, enum key key,
                      const char *number);

#endif
