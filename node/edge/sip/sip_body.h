/* sip_body: finds the content of one type in a message's body, which may have several parts
 * (RFC 5621). */
#ifndef NODE_EDGE_SIP_SIP_BODY_H
#define NODE_EDGE_SIP_SIP_BODY_H

#include "node/edge/sip/sip_message.h"

#define SIP_BODY_DEPTH_MAX 4 /* of parts within parts; deeper ones are not understood */

enum sip_body_found {
    SIP_BODY_NONE, /* no body, or only content with handling=optional */
    SIP_BODY_FOUND,
    SIP_BODY_UNSUPPORTED, /* other content is required, or the parts are malformed: answer 415 */
};

/* Find the first content of this type. `ret` points into the message, and is empty unless the
 * result is FOUND. */
enum sip_body_found sip_body_find(const struct sip_message *m, const char *type,
                                  struct sip_text *ret);

#endif
