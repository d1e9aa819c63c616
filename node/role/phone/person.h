/* person: the simulated user of a phone without an agent. The person answers, talks and hangs up,
 * and tries a key once in a preserved call, as real people do.
 *
 * A person is just a set of deadlines; the phone asks which key is due. While a phone is driven by
 * hand, its person does nothing. */
#ifndef NODE_ROLE_PHONE_PERSON_H
#define NODE_ROLE_PHONE_PERSON_H

#include "node/base/rand.h"
#include "node/base/topology.h"

struct person {
    bool by_hand;    /* an operator controls the phone until it is idle again */
    bool sip_caller; /* a SIP device called, and is still the other party */
    bool fickle;     /* the caller keeps `hangup_at`, also if the call is answered */
    struct instant answer_at;
    struct instant try_at; /* when to press `try_key`, which a preserved call must refuse */
    enum key try_key;
    struct instant hangup_at;
};

/* A random duration between 0.5 and 1.5 times `mean`. */
struct duration person_draw(struct rand_state *r, struct duration mean);
/* Clear all deadlines, because the phone is idle. */
void person_reset(struct person *p);
void person_dialled(struct person *p, struct rand_state *r, const struct topology_traffic *t,
                    struct instant now);
void person_rings(struct person *p, struct rand_state *r, const struct topology_traffic *t,
                  struct instant now);
/* The call is connected: the calling party will end it. */
void person_connected(struct person *p, struct rand_state *r, const struct topology_traffic *t,
                      struct instant now, bool incoming);
/* The call lost its CallManager: both parties end it within their talk times. */
void person_preserved(struct person *p, struct rand_state *r, const struct topology_traffic *t,
                      struct instant now);
struct instant person_deadline(const struct person *p);
/* Take the key that is due; KEY_NONE if there is none. */
enum key person_due(struct person *p, struct instant now);

#endif
