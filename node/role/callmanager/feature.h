/* feature: what a connected party may do to a call: hold, retrieve, consult, transfer, confer. */
#ifndef NODE_ROLE_CALLMANAGER_FEATURE_H
#define NODE_ROLE_CALLMANAGER_FEATURE_H

#include "node/role/callmanager/call.h"

/* Each returns NONE on success. Otherwise it returns the reason and changes nothing. */
enum reason feature_hold(struct callmanager *cm, struct call *call, struct party *p,
                         const char *number);
enum reason feature_retrieve(struct callmanager *cm, struct call *call, struct party *p,
                             const char *number);
/* The first step of a transfer or conference: hold the call and dial the consultation. */
enum reason feature_consult(struct callmanager *cm, struct call *call, struct party *p,
                            const char *number);
/* Complete a transfer or conference. `call` is either the held call or the consultation. */
enum reason feature_transfer(struct callmanager *cm, struct call *call, struct party *p,
                             const char *number);
enum reason feature_conference(struct callmanager *cm, struct call *call, struct party *p,
                               const char *number);
enum reason feature_transfer_blind(struct callmanager *cm, struct call *call, struct party *p,
                                   const char *number);

#endif
