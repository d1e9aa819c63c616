/* call_leg: one leg of a call at a phone or gateway, with its media; the CallManager controls it.
 *
 *   IDLE -> DIALING -> RINGBACK | QUEUED -> CONNECTED <-> HOLDING | HELD -> IDLE
 *   IDLE -> RINGING -> CONNECTED
 *
 * A leg never stays in ENDED: a leg that ends writes its entry and is IDLE again. An established
 * leg (CONNECTED, HOLDING, HELD) survives its CallManager as a preserved one: its media flows, and
 * it can only be hung up. */
#ifndef NODE_STATION_CALL_LEG_H
#define NODE_STATION_CALL_LEG_H

#include "node/station/station_env.h"

struct call_leg {
    struct call_id call;
    struct call_id moved_from; /* its call before a transfer or conference */
    struct call_id consult_of; /* in a consultation: the call that is on hold for it */
    struct proc_id server;     /* the CallManager that controls the leg */
    uint32_t line;             /* the device's own id for the leg */
    enum leg state;            /* LEG_IDLE: free */
    bool incoming, preserved, transferred;
    bool begin_traced;                 /* CALL_BEGIN has been traced */
    bool silent;                       /* no media arrives from the other party */
    struct device_id peer, peer2;      /* its media peers */
    struct endpoint peer_at, peer2_at; /* where they take media, if they are SIP devices */
    bool pcma, pcma2;                  /* they take PCMA instead of PCMU */
    bool sip_peer;                     /* `peer` is a SIP device */
    uint32_t media_open;               /* streams whose last report is still to come */
    struct instant begin, answer;      /* answer is NEVER before the first CONNECTED */
    struct instant hold_since;         /* when the leg last became HOLDING */
    int64_t held_us;
    uint64_t received;
    int64_t gap_us;
    char from[NUMBER_LEN], to[NUMBER_LEN];
};

/* Whether the leg is CONNECTED, HOLDING or HELD. Its media would continue without a CallManager. */
bool call_leg_established(const struct call_leg *leg);
/* Begin a leg: RINGING if `incoming`, otherwise DIALING. */
void call_leg_begin(struct call_leg *leg, struct instant now, struct proc_id server, uint32_t line,
                    bool incoming, const char *from, const char *to);
/* The line that follows a device's last one. It is never 0, which means "none" in messages. */
uint32_t call_leg_next_line(uint32_t last);
/* Whether the leg may go from its present state to `state`. */
bool call_leg_may(const struct call_leg *leg, enum leg state);
/* Apply a station_call: its state, call id and media peers. ENDED ends the leg. */
void call_leg_apply(struct call_leg *leg, struct station_env *env, struct instant now,
                    struct device_id device, const struct msg_station_call *m);
/* Stop the media, queue a notice, pass the log entry to `env->ended`, and free the leg. */
void call_leg_end(struct call_leg *leg, struct station_env *env, struct instant now,
                  struct device_id device, enum reason reason);
/* Preserve the leg: its CallManager is gone, but its media continues. */
void call_leg_preserve(struct call_leg *leg, struct station_env *env, struct device_id device,
                       enum reason reason);
/* Count a media report. Returns true if the leg must end, because its other party has fallen
 * silent. A real phone may be muted or on hold, so its silence ends only a preserved leg, which no
 * CallManager would end. */
bool call_leg_media(struct call_leg *leg, const struct media_report *report);
/* Log what a person does. A node may not have given the leg a call yet. */
void call_leg_trace_dial(struct station_env *env, struct device_id device, const char *number);
void call_leg_trace_hangup(const struct call_leg *leg, struct station_env *env,
                           struct device_id device, enum reason reason);
/* Fill in the leg's call log entry as of `now`. */
void call_leg_entry(const struct call_leg *leg, struct device_id device, struct instant now,
                    struct leg_entry *ret_record);

#endif
