/* audit_step: what a process sends and logs while it handles one message.
 *
 * A rule reads the state before the message, and says which reply is due. Such a rule concerns one
 * process at one moment, so it holds under any fault. */
#ifndef CLUSTER_SIM_AUDIT_AUDIT_STEP_H
#define CLUSTER_SIM_AUDIT_AUDIT_STEP_H

#include "cluster/sim/audit/audit_rule.h"
#include "proto/world.h"

#define AUDIT_STEP_ANY REASON_COUNT

struct audit_step {
    uint64_t number;
    uint64_t sent[MSG_COUNT], logged[EVENT_COUNT]; /* by kind: the last step that did */
    enum reason reasons[MSG_COUNT];                /* of the first message of a kind in that step */

    const char *rule; /* NULL: no reply is due */
    struct audit_case about;
    enum msg_kind reply;
    enum reason reason;
};

void audit_step_begin(struct audit_step *s);
void audit_step_send(struct audit_step *s, const struct msg *msg);
void audit_step_log(struct audit_step *s, const struct event *e);
/* Judge the reply that was due. */
void audit_step_end(struct audit_step *s);

/* This step must send `reply`, with this reason or with AUDIT_STEP_ANY. At most one is due. */
void audit_step_expect(struct audit_step *s, struct audit_case c, enum msg_kind reply,
                       enum reason reason, const char *rule);
bool audit_step_has_sent(const struct audit_step *s, enum msg_kind kind);
bool audit_step_has_logged(const struct audit_step *s, enum event_kind kind);

#endif
