/* loss: the failures that a site can have, listed from its file. */
#ifndef CLUSTER_STUDY_IMPACT_LOSS_H
#define CLUSTER_STUDY_IMPACT_LOSS_H

#include "cluster/study/impact/links.h"

#define LOSS_ID_LEN    (2 * NAME_LEN)
#define LOSS_TITLE_LEN (4 * NAME_LEN)

/* X(NAME, word, heading) */
#define LOSS_MAP(X)                         \
    X(SERVER, server, "Servers")            \
    X(SERVICE, service, "Services")         \
    X(GATEWAY, gateway, "Gateways")         \
    X(CVP, cvp, "CVP servers")              \
    X(NETWORK, network, "Visible networks") \
    X(PRIVATE, private, "Private networks") \
    X(PLACE, place, "Places")               \
    X(WAN, wan, "Links to places")          \
    X(PLANNED, planned, "Planned switches") \
    X(LINK, link, "Links between places")   \
    X(PAIR, pair, "Two servers")

#define LOSS_ENUM(name, word, heading) LOSS_##name,
enum loss_kind { LOSS_MAP(LOSS_ENUM) };
#undef LOSS_ENUM

/* How a server is lost. LOSS_HOWS has the words of `--how`, in this order. */
enum loss_how { LOSS_BY_POWER, LOSS_BY_CRASH, LOSS_BY_HANG };
#define LOSS_HOWS "power|crash|hang"

struct loss {
    enum loss_kind kind;
    uint64_t procs; /* the processes that die or are cut off; for a private network, its two ends */
    enum service service;
    bool silent; /* no connection is closed, so only missed heartbeats reveal the loss */
    bool hangs;  /* it is silent, but the hosts still acknowledge TCP */
    /* The cut leaves devices together with a CallManager of their group. */
    bool island;
    bool several; /* it cuts more than one link, so it takes more than one failure */
    /* One cable may have several names, such as that of each end. This is a duplicate; reports show
     * the entry `same_as`. */
    bool alias;
    char same_as[LOSS_ID_LEN];
    /* LOSS_LINK: 1 + index into the topology's links; or 0, and the network `net` between the data
     * centre `place` and all others. Its `procs` are empty unless it cuts off a whole place. */
    uint32_t link;
    enum cut_net net;
    uint16_t place;
    uint64_t parted, unpaired; /* lose a peer on the visible network, and on the private one */
    uint64_t beyond;           /* stand elsewhere, and reached a peer only through the lost place */
    uint32_t twins;            /* further branches that have an equal loss (branches.h) */
    uint32_t phones, gateways, agents; /* in the place that is lost or cut off */
    /* Gateways that are lost with their place while others remain. */
    uint32_t rerouted;
    char entry[NAME_LEN];       /* a lost gateway or CVP server; `procs` is then empty */
    uint32_t alike;             /* further entries that it stands for */
    char id[LOSS_ID_LEN];       /* "sub1", "sub1:ctimanager", "wan:Leeds" */
    char title[LOSS_TITLE_LEN]; /* "the CTI Manager of sub1" */
};

/* Where the carrier can still send callers. */
struct loss_channels {
    uint32_t gateways;
    int64_t left;    /* their channels */
    int64_t lacking; /* for the traffic; 0 if the loss closes no gateway, or all */
};

struct loss_list {
    struct loss *at; /* grouped by kind; the caller frees it */
    uint32_t n;
};

struct loss_list loss_list(const struct topology *t, enum loss_how how);
const char *loss_how_word(enum loss_how how);
const char *loss_word(enum loss_kind kind);
const char *loss_heading(enum loss_kind kind);
bool loss_is_cut(const struct loss *loss);
/* Whether `n` phones are all those of the fleets. The stand-in of a real SIP phone is none. */
bool loss_is_all_phones(const struct topology *t, int64_t n);
/* Whether the group has phones or gateways in one of these fleets. */
bool loss_group_is_in(const struct topology *t, uint32_t group, uint64_t fleets);
/* The processes that the loss disables; with a service, the nodes that cannot provide it. A CTI
 * Manager needs the CallManager of its node. */
uint64_t loss_takes(const struct loss *loss, enum service service);
/* Whether the carrier sees that the gateway takes no calls. */
bool loss_closes(const struct loss *loss, const struct topology_gateway *g);
struct loss_channels loss_channels_of(const struct loss *loss, const struct topology *t);
/* Whether the process is a fleet of a lost place. Its devices fall silent, but the fleet is only
 * paused, because its call log is the source of the figures. */
bool loss_pauses(const struct loss *loss, const struct topology *t, struct proc_id id);
/* The two sets of processes that a network loss separates. */
void loss_parts(const struct loss *loss, const struct topology *t, uint64_t *ret_from,
                uint64_t *ret_to);
/* Who no longer reaches whom; empty unless the loss is a cut or has processes `beyond`. */
void loss_apart(const struct loss *loss, const struct topology *t, struct links_apart *ret);
/* The cuts that make the loss. Returns their number. */
uint32_t loss_cuts(const struct loss *loss, const struct topology *t,
                   struct cut ret[LINKS_CUTS_MAX]);

#endif
