/* excuse: the reasons for which any check may leave a case unjudged.
 *
 * disturbance.h finds them for a process, and calm.h for a device or a call. The comment of each
 * row is a sound history that would be a false alarm without that reason. A check words a reason
 * of its own only where its subject has one, as a record that is not yet due. */
#ifndef CLUSTER_JUDGE_CHECK_HISTORY_EXCUSE_H
#define CLUSTER_JUDGE_CHECK_HISTORY_EXCUSE_H

#define EXCUSE_MAP(X)                                                                              \
    /* sub1 is killed while it serves 1001. The user presses hold, and nothing happens. */         \
    X(DOWN, "a process that it needs was down")                                                    \
    /* The fleet hangs for 2 s, so every talk has a gap of 2 s. */                                 \
    X(HUNG, "a process that it needs was hung")                                                    \
    /* sub1 is cut off from sub2. 1001 at sub1 dials 1060 at sub2, which never rings. */           \
    X(CUT, "a network was cut")                                                                    \
    /* A link to sub1 delays each packet by 800 ms, so an answer takes more than a second. */      \
    X(DEGRADED, "a link, disk, processor or clock was degraded")                                   \
    /* pgb took over 200 ms ago and does not monitor 1001 yet, so its desktop misses a ring. */    \
    X(RECOVERING, "the cluster was starting or recovering")                                        \
    /* 1001 goes home to sub1, and sub2 offers it a call in that moment. */                        \
    X(MOVED, "the device was moving, or had no serving node")                                      \
    /* The fleet's kernel drops the datagrams of a talk, and the phone hangs up on the silence. */ \
    X(MEDIA_DROPPED, "the fleet was overloaded, and dropped media")                                \
    /* The caller hangs up just as the agent presses hold, so nobody is held. */                   \
    X(CROSSED, "another act or call crossed it")                                                   \
    /* A SIP phone hangs up. It logs no act, so the call seems to end without a cause. */          \
    X(OUTSIDER, "a SIP device, a CTI client or an operator took part")                             \
    /* A fleet of release 1.3.0 logs no hang-up, so each call seems to end by itself. */           \
    X(UNLOGGED, "the run lacks the events that would show it")                                     \
    /* The run ends 1 s after sub1 was killed, and its phones have 5 s to move. */                 \
    X(RUN_ENDED, "the run ended before the bound")

#define EXCUSE_ENUM(name, text) EXCUSE_##name,
enum excuse { EXCUSE_NONE, EXCUSE_MAP(EXCUSE_ENUM) };
#undef EXCUSE_ENUM

#endif
