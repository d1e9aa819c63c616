/* topology_schema: every key of a topology file, with its description for users.
 *
 * The schema (topology_raw) defines the keys and their types; a test keeps the two consistent.
 * `rehome explain` and docs/reference/topology.md are made from this list. */
#ifndef NODE_CONFIG_TOPOLOGY_SCHEMA_H
#define NODE_CONFIG_TOPOLOGY_SCHEMA_H

/* X(parent key, key, meaning); top-level keys have the parent "". */
#define TOPOLOGY_KEY_MAP(X)                                                                        \
    X("", "name", "the name of the site, and by default of the cluster that `up` starts")          \
    X("", "profile",                                                                               \
      "how quickly a cluster notices a loss: `lab` in seconds, `srnd` in the times of the design " \
      "guide, `slow` in tens of seconds, for emulated machines")                                   \
    X("", "nodes", "the servers of the Unified CM cluster")                                        \
    X("nodes", "name", "the name of the server: a word, its full host name, or its address")       \
    X("nodes", "role", "the publisher takes configuration; there is one")                          \
    X("nodes", "host", "the last number of its address; no other process has it")                  \
    X("nodes", "services", "the services that the server runs, if any; `tftp` has no effect")      \
    X("nodes", "member", "with `false` it is a spare until `rehome raft add`")                     \
    X("nodes", "place", "the building or data centre where it stands, for `rehome impact`")        \
    X("nodes", "capacity", "how many phones it can carry, for `rehome impact`")                    \
    X("nodes", "guessed", "what is only guessed about it; delete a word to confirm it")            \
    X("", "peripheral_gateways", "the sides of the Peripheral Gateways")                           \
    X("peripheral_gateways", "name", "the name of a PG side")                                      \
    X("peripheral_gateways", "side", "A or B; a PG may have only one side")                        \
    X("peripheral_gateways", "host", "the same as for a node")                                     \
    X("peripheral_gateways", "pair", "the same number for both sides, from 5000")                  \
    X("peripheral_gateways", "ctimanager",                                                         \
      "the node whose CTI Manager this side uses, and never another")                              \
    X("peripheral_gateways", "place", "the same as for a node")                                    \
    X("peripheral_gateways", "guessed", "the same as for a node")                                  \
    X("", "controllers",                                                                           \
      "the central controller, which routes calls and keeps their records; a PG needs it")         \
    X("controllers", "name", "the name of a side of the central controller")                       \
    X("controllers", "side", "a controller has one side, or A and B")                              \
    X("controllers", "host", "the same as for a node")                                             \
    X("controllers", "place", "the same as for a node")                                            \
    X("controllers", "guessed", "the same as for a node")                                          \
    X("", "desktop_servers", "Finesse servers, one or two for a PG pair; both are active")         \
    X("desktop_servers", "name", "the name of a desktop server")                                   \
    X("desktop_servers", "host", "the same as for a node")                                         \
    X("desktop_servers", "pair", "the PG pair whose agents sign in there")                         \
    X("desktop_servers", "place",                                                                  \
      "the same as for a node; agents prefer the server in their place")                           \
    X("", "admin_servers",                                                                         \
      "administration servers (AW); if there are any, a desktop server needs one")                 \
    X("admin_servers", "name", "the name of an administration server")                             \
    X("admin_servers", "host", "the same as for a node")                                           \
    X("admin_servers", "place", "the same as for a node")                                          \
    X("", "fleets", "where simulated phones and gateways live; these need one")                    \
    X("fleets", "name", "a process in which phones, gateways and agents live")                     \
    X("fleets", "host", "the same as for a node")                                                  \
    X("fleets", "place",                                                                           \
      "where its devices stand; they are lost or cut off together with that place")                \
    X("", "recorders", "the processes that record the run")                                        \
    X("recorders", "name", "the process that records events, for the report")                      \
    X("recorders", "host", "the same as for a node")                                               \
    X("", "groups", "CallManager groups")                                                          \
    X("groups", "name", "a CallManager group")                                                     \
    X("groups", "members", "its nodes, in the order of preference")                                \
    X("", "phones", "ranges of phones")                                                            \
    X("phones", "first",                                                                           \
      "the number of the first phone, such as 1001 or +442079460000; the others follow")           \
    X("phones", "count", "how many phones")                                                        \
    X("phones", "number", "the number of a single phone, in place of `first` and `count`")         \
    X("phones", "group", "their CallManager group")                                                \
    X("phones", "fleet", "the fleet that they live in (default: the first)")                       \
    X("phones", "name", "the name of the first phone; the others count on from its last digits")   \
    X("phones", "place", "where they stand, if not where their fleet does")                        \
    X("phones", "protocol", "whose timers simulated phones follow in `srnd` (default: `sccp`)")    \
    X("phones", "sip", "makes them real SIP phones (docs/reference/sip.md); may be empty: `{}`")   \
    X("sip", "user", "the login of the first phone (default: its number)")                         \
    X("sip", "secret", "their password (default: a random one for each)")                          \
    X("", "gateways", "voice gateways, through which callers come in")                             \
    X("gateways", "name", "the name of a voice gateway")                                           \
    X("gateways", "channels",                                                                      \
      "how many calls it can carry (a real SIP trunk: at each node), at most 10000")               \
    X("gateways", "group", "its CallManager group")                                                \
    X("gateways", "fleet", "the fleet that it lives in (default: the first)")                      \
    X("gateways", "place", "the same as for phones")                                               \
    X("gateways", "sip", "makes it a real SIP trunk (docs/reference/sip.md)")                      \
    X("sip", "address", "the address of its peer, such as 127.0.0.9:5070")                         \
    X("gateways", "trunk", "with `true` it does not register (docs/reference/places.md)")          \
    X("gateways", "cvp", "the names of up to 4 CVP servers behind it; makes it a trunk")           \
    X("", "skills", "skill groups")                                                                \
    X("skills", "name", "a skill group")                                                           \
    X("skills", "number", "its number in the call records")                                        \
    X("", "dialled", "numbers that callers dial")                                                  \
    X("dialled", "number", "a number that callers dial, such as 0800123")                          \
    X("dialled", "group", "the CallManager group of its CTI route point")                          \
    X("dialled", "skill", "the skill group that answers")                                          \
    X("dialled", "pair", "the PG pair that routes its calls")                                      \
    X("dialled", "name", "the name of its route point (default: RP and the number)")               \
    X("", "agents", "ranges of agents")                                                            \
    X("agents", "first", "the number of the first agent; the others follow")                       \
    X("agents", "count", "how many agents")                                                        \
    X("agents", "phone", "the phone of the first agent; the others have those after it")           \
    X("agents", "skill", "their skill group")                                                      \
    X("agents", "spread", "with `true` they take all skill groups in turn, from theirs on")        \
    X("agents", "pair", "the PG pair that they log in to")                                         \
    X("", "branches", "places without servers (docs/reference/places.md)")                         \
    X("branches", "name", "a new place, or without devices one that the file has already")         \
    X("branches", "count", "how many equal branches; their names end with 1, 2 and so on")         \
    X("branches", "first", "the number of the first phone of the first branch")                    \
    X("branches", "phones", "how many phones each branch has")                                     \
    X("branches", "channels", "gives each branch a gateway with so many channels")                 \
    X("branches", "group", "the CallManager group of these devices")                               \
    X("branches", "fleet", "the fleet that they live in (default: the first)")                     \
    X("branches", "links", "the places with servers to which each branch has a WAN link")          \
    X("branches", "srst",                                                                          \
      "with `true` its router serves the simulated phones that have lost all nodes")               \
    X("branches", "srst_delay",                                                                    \
      "in `srnd`, how long the router takes to accept them (default: a third of "                  \
      "`phone_keepalive`)")                                                                        \
    X("branches", "connection_monitor",                                                            \
      "in `srnd`, their wait to return (default: `fallback_watch`)")                               \
    X("", "links", "WAN links, for `rehome impact` (docs/reference/places.md)")                    \
    X("links", "name", "the name of a link")                                                       \
    X("links", "between", "its two places; at least one has servers")                              \
    X("links", "carries", "which networks it carries (default: both)")                             \
    X("", "devices", "a CSV file beside this one, with a row for each further device")             \
    X("", "traffic", "the calls")                                                                  \
    X("traffic", "seed", "the seed of the random calls, unless the run has its own")               \
    X("traffic", "agent_calls_per_second",                                                         \
      "calls to dialled numbers, such as 8 or 0.5, less the share of real SIP trunks")             \
    X("traffic", "phone_calls_per_second",                                                         \
      "attempts to call between idle phones without agents, less the share of real SIP phones")    \
    X("traffic", "talk", "how long people talk, on average, such as 5s")                           \
    X("traffic", "wrapup", "how long an agent works on after a call, on average")                  \
    X("traffic", "ring", "how long people take to answer, on average")                             \
    X("traffic", "patience", "how long a caller waits for an agent, on average")                   \
    X("traffic", "hold_percent",                                                                   \
      "how many incoming calls of a fleet's agents are put on hold once")                          \
    X("traffic", "transfer_percent", "in how many of those calls the agent tries a transfer")      \
    X("traffic", "conference_percent", "in how many of those calls the agent tries a conference")  \
    X("", "policies", "behaviour that differs between releases (docs/reference/policies.md)")      \
    X("policies", "fallback", "how devices go home when their server is back")                     \
    X("policies", "control", "which calls a PG side controls after taking over")                   \
    X("policies", "login", "whether agents log in again by themselves")                            \
    X("policies", "cut_row", "the CallDisposition of a record that was cut by a failure")          \
    X("policies", "partition",                                                                     \
      "whether a node without a quorum goes on serving (docs/reference/policies.md)")              \
    X("policies", "pg_counts_once",                                                                \
      "with `true` the controller's device majority counts PG pairs, not their sides")             \
    X("", "networks", "only for machines with addresses of their own (docs/vagrant.md)")           \
    X("networks", "visible", "the network of the servers")                                         \
    X("networks", "private", "the network between the sides of a pair")                            \
    X("", "monitors", "only if a CTI Manager is quicker or slower than the profile says")          \
    X("monitors", "route_points_per_s",                                                            \
      "how many route points a CTI Manager confirms a second, for each PG side")                   \
    X("monitors", "phones_per_s", "how many phones")                                               \
    X("", "srnd_timers",                                                                           \
      "the timers of the real site, for `rehome impact` and the profile `srnd`")                   \
    X("srnd_timers", "phone_keepalive",                                                            \
      "between a phone's keepalives to its server (default: 30s)")                                 \
    X("srnd_timers", "standby_keepalive",                                                          \
      "the same to its backup, in whole periods of `phone_keepalive` (default: 60s)")              \
    X("srnd_timers", "fallback_watch",                                                             \
      "how long a phone watches its home before it returns (default: 120s)")                       \
    X("srnd_timers", "phone_misses", "keepalives that a hung server may miss (default: 3)")        \
    X("srnd_timers", "tcp_retries", "the longest a phone sends to a dead host (default: 25s)")     \
    X("srnd_timers", "sip_keepalive", "the keepalive of `protocol: sip` (default: 120s)")          \
    X("srnd_timers", "sip_timeout", "how long such a phone waits for an answer (default: 32s)")    \
    X("srnd_timers", "registrations_per_s", "that one CallManager accepts (default: 100)")         \
    X("srnd_timers", "jtapi_heartbeat", "between a PG side and its CTI Manager (default: 30s)")    \
    X("srnd_timers", "desktop_heartbeat", "of desktops and desktop servers (default: 5s)")         \
    X("srnd_timers", "cti_misses", "how many of those two may be missed (default: 3)")             \
    X("srnd_timers", "private_heartbeat", "between the sides of a pair (default: 100ms)")          \
    X("srnd_timers", "private_misses", "how many may be missed (default: 5)")                      \
    X("srnd_timers", "visible_heartbeat", "between other servers (default: 400ms)")                \
    X("srnd_timers", "visible_misses", "how many may be missed (default: 5)")                      \
    X("srnd_timers", "node_down_after", "until the nodes give up a silent node (default: 600ms)")  \
    X("srnd_timers", "pg_hold_down",                                                               \
      "a PG side waits after its CTI Manager returns, up to eight times as long after repeated "   \
      "losses (default: 30s)")                                                                     \
    X("srnd_timers", "desktop_recovery",                                                           \
      "of a desktop server after a PG fail-over (default: 35s)")                                   \
    X("srnd_timers", "sign_ins_per_s", "that one desktop server accepts (default: 40)")            \
    X("srnd_timers", "login_retry", "between the tries of `login: retry` (default: 60s)")          \
    X("srnd_timers", "login_tries", "how many tries it makes (default: 3)")                        \
    X("", "raft", "the settings of Raft, in every profile (docs/reference/raft.md)")               \
    X("raft", "election_timeout",                                                                  \
      "the least time that a follower waits for its leader (default: 150ms; 3s in `slow`)")        \
    X("raft", "election_spread",                                                                   \
      "a random time up to this is added (default: `election_timeout`)")                           \
    X("raft", "heartbeat",                                                                         \
      "between an idle leader's messages (default: 30ms, 600ms in `slow`, but at most a fifth "    \
      "of `election_timeout`)")                                                                    \
    X("raft", "pre_vote", "with `false` a candidate raises its term without asking first")         \
    X("raft", "fast_failover",                                                                     \
      "with `false` followers wait for their timeout even if the leader's connection closes")      \
    X("raft", "voters", "how many nodes may vote, up to 7 (default: 5)")                           \
    X("raft", "snapshot_every",                                                                    \
      "entries between two snapshots, unless they fill 2 MiB first (default: 1024)")               \
    X("raft", "snapshot_keeps",                                                                    \
      "entries before a snapshot that stay in the log (default: 64, or `snapshot_every` if that "  \
      "is less)")                                                                                  \
    X("", "cti_server", "serves CTI clients by GED-188 at every PG side; may be empty: `{}`")      \
    X("cti_server", "password", "what a client must send; only the loopback works without one")    \
    X("cti_server", "drives", "ranges of agents that clients may control, and no fleet does")      \
    X("drives", "first", "the number of the first agent")                                          \
    X("drives", "count", "how many agents")                                                        \
    X("cti_server", "own_clients", "rehome's own CTI clients, which the first fleet runs")         \
    X("own_clients", "all_events", "how many follow all agents, for each PG pair; up to 16")       \
    X("own_clients", "desktops", "a desktop works as each agent of `drives`")                      \
    X("own_clients", "misbehaving", "adds a slow, a mute and a garbling client to each pair")      \
    X("", "guessed",                                                                               \
      "what is only guessed about the site; `rehome impact` asks about it where it matters")

#endif
