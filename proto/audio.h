/* audio: the field `codecs` of the messages about calls, which lists the codecs of one party.
 *
 *   -cop|9 G722/8000|0 PCMU/8000|101 telephone-event/8000 0-16
 *
 * A hyphen and marks come first. Each codec follows with its payload type, its name as in SDP, and
 * its parameters. Only the SIP edge takes a list apart (node/edge/sip/sip_codecs.h). An empty
 * list means PCMU.
 *
 * Source: docs/development/protocol/sip-edge.md, "Codecs". */
#ifndef PROTO_AUDIO_H
#define PROTO_AUDIO_H

#include <string.h>

#define AUDIO_PCMU "|0 PCMU/8000"
#define AUDIO_PCMA "|8 PCMA/8000"
/* A fleet ignores digits, but takes them, because some phones report an error otherwise. */
#define AUDIO_FLEET "-cf" AUDIO_PCMU AUDIO_PCMA "|101 telephone-event/8000 0-16"

/* Whether a fleet must send PCMA to a party with these codecs. */
static inline bool audio_needs_pcma(const char *codecs)
{
    return codecs[0] != '\0' && strstr(codecs, AUDIO_PCMU) == NULL &&
           strstr(codecs, AUDIO_PCMA) != NULL;
}

#endif
