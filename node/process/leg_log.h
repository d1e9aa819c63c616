/* leg_log: holds ended legs until their last media reports and their wrap-up data have arrived, and
 * then writes them to the fleet's call log.
 *
 * A leg is never held past its deadline; its line omits any data that has not arrived by then. */
#ifndef NODE_PROCESS_LEG_LOG_H
#define NODE_PROCESS_LEG_LOG_H

#include "node/station/station_env.h"

#define LEG_LOG_MAX 4096 /* when full, the oldest leg is logged as it is */

struct leg_log_wait {
    struct leg_entry entry;
    struct instant until;
    bool used;
    bool wrapup; /* wrap-up data may still come */
};

struct leg_log {
    struct leg_log_wait *waits; /* LEG_LOG_MAX slots */
    uint32_t high;              /* all slots from this index on are free */
    uint64_t written;
    void *context;
    void (*write)(void *context, const struct leg_entry *entry); /* may be NULL */
};

/* `waits` has room for LEG_LOG_MAX, and need not be cleared. */
void leg_log_init(struct leg_log *l, struct leg_log_wait *waits);
/* Hold an entry until `until`, for its media and, if `wrapup`, its wrap-up data. */
void leg_log_add(struct leg_log *l, const struct leg_entry *entry, struct instant until,
                 bool wrapup);
void leg_log_media(struct leg_log *l, const struct media_report *report);
void leg_log_wrapup(struct leg_log *l, struct device_id device, struct call_id call,
                    const char *text);
/* Log the legs that are due at `now`; INSTANT_NEVER logs all of them. */
void leg_log_flush(struct leg_log *l, struct instant now);
/* Lines that wait for media or wrap-up. */
uint32_t leg_log_waiting(const struct leg_log *l);

#endif
