/* time_out: the values of the order OP_VERB_TIME_OUT. */
#ifndef PROTO_TIME_OUT_H
#define PROTO_TIME_OUT_H

enum time_out {
    TIME_OUT_NOW,
    TIME_OUT_WITH_LEADER, /* not now, but when the leader's connection closes */
    TIME_OUT_UNOPPOSED,   /* now, and no voter refuses because it has just heard a leader */
    TIME_OUT_SILENCE      /* do not stand, but forget the leader, as after a timeout of silence */
};

#endif
