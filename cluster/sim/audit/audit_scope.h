/* audit_scope: which rules of the audit judge a run. */
#ifndef CLUSTER_SIM_AUDIT_AUDIT_SCOPE_H
#define CLUSTER_SIM_AUDIT_AUDIT_SCOPE_H

enum audit_scope {
    AUDIT_NONE,
    AUDIT_SAFETY, /* those that hold with any site, timers, load and faults */
    AUDIT_RAFT,   /* also those on Raft and its member layer that need no calm */
    AUDIT_ALL     /* also those that assume a drawn site or a supplied scenario */
};

#endif
