/* sip_codecs: lists of audio codecs, and the choice of one for a call.
 *
 * The two edges of a call never talk to each other. Each knows the list of its own device and that
 * of the far party, and both reach the same choice from the two.
 *
 * Source: RFC 3264, RFC 4733; docs/development/protocol/sip-edge.md, "Codecs". */
#ifndef NODE_EDGE_SIP_SIP_CODECS_H
#define NODE_EDGE_SIP_SIP_CODECS_H

#include "node/edge/sip/sip_text.h"
#include "proto/msg.h"

#define SIP_CODECS_TYPES   128  /* payload types of RTP; a list has each at most once */
#define SIP_CODECS_UNKNOWN "-"  /* the list of a party that has not described itself yet */
#define SIP_CODECS_NONE    "-c" /* the list of a phone that has refused every codec */

struct sip_codec {
    uint32_t type;
    struct sip_text name;   /* opus/48000/2 */
    struct sip_text params; /* of its "a=fmtp" line */
};

/* In the order of preference. Its texts point into what it was read from. */
struct sip_codecs {
    bool complete; /* the party has no other codec; an answer shows only some */
    bool offered;  /* it has made an offer, which shows whether it has DTMF */
    bool pinned;   /* the party chose these payload types, and did not just repeat ours */
    bool fleet;    /* the party is a device of a fleet */
    uint32_t n;
    struct sip_codec at[SIP_CODECS_TYPES];
};

void sip_codecs_clear(struct sip_codecs *list);
/* Append a codec. Skips a payload type that the list has, a malformed codec, and a format that is
 * neither voice nor DTMF. A static payload type needs no name. */
void sip_codecs_add(struct sip_codecs *list, struct sip_codec codec);
/* The first codec that is not DTMF; NULL if there is none. */
const struct sip_codec *sip_codecs_voice(const struct sip_codecs *list);

/* The text of proto/audio.h. A list that is too long for it loses its last codecs, but G.711 and
 * DTMF go last. `ret` may be the text that the list was read from. */
void sip_codecs_read(const char *text, struct sip_codecs *ret);
void sip_codecs_write(const struct sip_codecs *list, char ret[CODECS_LEN]);

/* What to offer the device with the list `own`: the chosen codec and DTMF, as `far` takes them.
 * Returns false if the two share no codec; the offer then has all that `far` may take. */
bool sip_codecs_offer(const struct sip_codecs *own, const struct sip_codecs *far,
                      struct sip_codecs *ret);
/* Remove the codecs that `other` does not have. */
void sip_codecs_intersect(struct sip_codecs *list, const struct sip_codecs *other);
/* Add to `own` what the device's answer to `offer` shows. Returns whether that is anything new. */
bool sip_codecs_learn(struct sip_codecs *own, const struct sip_codecs *far,
                      const struct sip_codecs *offer, const struct sip_codecs *answer);
/* Whether a device that has given this answer already does what the offer `next` would ask. */
bool sip_codecs_settled(const struct sip_codecs *offer, const struct sip_codecs *answer,
                        const struct sip_codecs *next);

#endif
