/* sip_dialog: one dialog between the edge and a device (RFC 3261, section 12): what identifies it,
 * and where its requests go.
 *
 * Source: docs/development/protocol/sip-edge.md, "Dialogs". */
#ifndef NODE_EDGE_SIP_SIP_DIALOG_H
#define NODE_EDGE_SIP_SIP_DIALOG_H

#include "node/edge/sip/sip_edge.h"

/* A zeroed dialog is empty. */
struct sip_dialog {
    char tag[SIP_TAG_LEN]; /* ours; set before the dialog begins */
    uint64_t identity;     /* a hash of the Call-ID and the device's tag; 0: not known yet */
    struct sip_stored call_id;
    struct sip_stored from, to; /* the values for our requests, with their tags */
    struct sip_stored target;   /* their Request-URI */
    struct sip_stored routes;   /* their Route lines */
    struct sip_stored strict;   /* the URI of a first proxy that routes strictly; not in `routes` */
    uint32_t cseq, remote_cseq; /* of the last request of each side */
    /* Our requests go where the device's come from. Its Contact may name a port on which it does
     * not listen. */
    struct wire_path path;
    bool cut; /* the connection of `path` has closed, and the device has no other yet */
};

/* How a message names a dialog. */
struct sip_dialog_id {
    struct sip_text call_id, our_tag, their_tag;
};

/* The next four return false if the store is exhausted; the dialog must be dropped then. */

/* Begin a dialog with the device's INVITE. */
bool sip_dialog_accept(struct sip_dialog *d, struct sip_edge *e, const struct sip_input *invite);
/* Begin a dialog for an INVITE of ours, from the number `from`, over the phone's flow. Also returns
 * false if the phone has none. */
bool sip_dialog_open(struct sip_dialog *d, struct sip_edge *e, struct device_id phone,
                     const char *from);
/* Complete such a dialog with the 2xx. */
bool sip_dialog_confirm(struct sip_dialog *d, struct sip_edge *e, const struct sip_message *ok);
/* Make an empty dialog that of a 2xx for which no call waits. */
bool sip_dialog_adopt(struct sip_dialog *d, struct sip_edge *e, const struct sip_input *ok);
/* Release its texts. */
void sip_dialog_drop(struct sip_dialog *d, struct sip_edge *e);

bool sip_dialog_matches(const struct sip_dialog *d, struct sip_dialog_id id);
/* Take the CSeq, the path and any new Contact of a request that matches. Returns false, and changes
 * nothing, if it is out of order. */
bool sip_dialog_take(struct sip_dialog *d, struct sip_edge *e, const struct sip_input *request);
/* Take the Contact of a target refresh, or of a phone that has moved. It may be empty. */
void sip_dialog_retarget(struct sip_dialog *d, struct sip_edge *e, struct sip_text uri);
/* Send its requests over this path from now on. */
void sip_dialog_follow(struct sip_dialog *d, const struct wire_path *path);

/* Write our Contact and Allow. */
void sip_dialog_contact(const struct sip_dialog *d, const struct sip_edge *e, struct sip_writer *w);
/* The dialog's next request; the caller sets the CSeq of an ACK. Its texts are in `w`.
 * `content` may be NULL. */
struct sip_request sip_dialog_request(struct sip_dialog *d, const struct sip_edge *e,
                                      enum sip_method method, const struct sip_content *content,
                                      struct sip_writer *w);

#endif
