/* replica_timers: the waits that a replica derives from the election timeout. */
#ifndef NODE_REPLICA_REPLICA_TIMERS_H
#define NODE_REPLICA_REPLICA_TIMERS_H

#define REPLICA_STAGGER_DIVISOR    8  /* voters campaign this fraction of the timeout apart */
#define REPLICA_CATCH_UP_ELECTIONS 4  /* for which a promotion may block other changes */
#define REPLICA_INSTALL_ELECTIONS  20 /* until an InstallSnapshot counts as failed */
#define REPLICA_REPEAT_ELECTIONS   3  /* of pause, after which a repeated vote is traced again */
#define REPLICA_LOST_LOG_ELECTIONS 4  /* until a follower's log counts as lost */

#endif
