/* sim_reads: the messages that confirm a linearizable read, as events for the classroom. They
 * travel between the members, beside libraft's connections, so nobody can tamper with one. */
#ifndef CLUSTER_SIM_SIM_READS_H
#define CLUSTER_SIM_SIM_READS_H

#include "node/base/event.h"
#include "proto/codec.h"

/* Write the message's type and fields as the event's text, "read_round round=3", and its term, if
 * it has one, as value2. Returns false for a message that does not serve a read. */
bool sim_reads_describe(const struct msg *msg, struct event *e);
/* The same for the next such message of a batch of the members' link; false at its end. */
bool sim_reads_describe_next(struct codec_batch *batch, struct event *e);

#endif
