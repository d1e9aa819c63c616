/* topology_schema: every key of a topology file, with its description for users.
 *
 * The schema (topology_raw) defines the keys and their types; a test keeps the two consistent.
 * `rehome explain` and docs/reference/topology.md are made from this list. */
#ifndef NODE_CONFIG_TOPOLOGY_SCHEMA_H
#define NODE_CONFIG_TOPOLOGY_SCHEMA_H

/* X(parent key, key, meaning); top-level keys have the parent "". */
#define TOPOLOGY_KEY_MAP(X)                                                                       \
    X("", "name", "the name of the site, and by default of the cluster that `up` starts")         \
    X("", "profile",                                                                              \
      "the timers; `lab` (the default) notices a loss in seconds, `srnd` as slowly as Cisco's "   \
      "products, and `slow` suits emulated machines")                                             \
    X("", "nodes", "the servers of the Unified CM cluster")                                       \
    X("nodes", "name", "a word, a full host name or an IPv4 address")                             \
    X("nodes", "role", "exactly one node is the publisher")                                       \
    X("nodes", "host", "the last octet of its address")                                           \
    X("nodes", "services", "what the server runs; `tftp` has no effect")                          \
    X("nodes", "member", "with `false` it is a spare until `rehome raft add`")                    \
    X("nodes", "place", "the building or data centre where it stands")                            \
    X("nodes", "capacity", "how many phones it can carry, for `rehome impact`")                   \
    X("nodes", "guessed", "what is only guessed about it")                                        \
    X("", "peripheral_gateways", "the sides of the Peripheral Gateways")                          \
    X("peripheral_gateways", "name", "the name of a PG side")                                     \
    X("peripheral_gateways", "side", "a PG has one side or both")                                 \
    X("peripheral_gateways", "host", "the last octet of its address")                             \
    X("peripheral_gateways", "pair", "the number that both sides share, from 5000")               \
    X("peripheral_gateways", "ctimanager", "the node whose CTI Manager this side uses")           \
    X("peripheral_gateways", "place", "where it stands")                                          \
    X("peripheral_gateways", "guessed", "what is only guessed about it")                          \
    X("", "controllers", "the sides of the central controller, which a site with a PG needs")     \
    X("controllers", "name", "the name of a controller side")                                     \
    X("controllers", "side", "a controller has one side or both")                                 \
    X("controllers", "host", "the last octet of its address")                                     \
    X("controllers", "place", "where it stands")                                                  \
    X("controllers", "guessed", "what is only guessed about it")                                  \
    X("", "desktop_servers", "the Finesse servers, one or two for each PG pair")                  \
    X("desktop_servers", "name", "the name of a desktop server")                                  \
    X("desktop_servers", "host", "the last octet of its address")                                 \
    X("desktop_servers", "pair", "the PG pair whose agents sign in there")                        \
    X("desktop_servers", "place", "where it stands; agents prefer the server in their place")     \
    X("", "admin_servers",                                                                        \
      "the administration servers (AW). If you list any, desktop servers work only while they "   \
      "reach one")                                                                                \
    X("admin_servers", "name", "the name of an administration server")                            \
    X("admin_servers", "host", "the last octet of its address")                                   \
    X("admin_servers", "place", "where it stands")                                                \
    X("", "fleets", "the processes that play the simulated phones, gateways and agents")          \
    X("fleets", "name", "the name of a fleet")                                                    \
    X("fleets", "host", "the last octet of its address")                                          \
    X("fleets", "place", "where its devices stand")                                               \
    X("", "recorders", "the process that records the events of a run")                            \
    X("recorders", "name", "the name of the recorder")                                            \
    X("recorders", "host", "the last octet of its address")                                       \
    X("", "groups", "the CallManager groups, which say where a device may register")              \
    X("groups", "name", "the name of a group")                                                    \
    X("groups", "members", "its nodes, in the order of preference")                               \
    X("", "phones", "ranges of phones")                                                           \
    X("phones", "first", "the number of the first phone, such as 1001 or +442079460000")          \
    X("phones", "count", "how many phones")                                                       \
    X("phones", "number", "the number of a single phone, in place of `first` and `count`")        \
    X("phones", "group", "their CallManager group")                                               \
    X("phones", "fleet", "the fleet that plays them (default: the first)")                        \
    X("phones", "name", "the name of the first phone; the others count on from its last digits")  \
    X("phones", "place", "where they stand (default: with their fleet)")                          \
    X("phones", "protocol",                                                                       \
      "which protocol's timers they follow in the profile `srnd` (default: `sccp`)")              \
    X("phones", "sip", "makes them real SIP phones (docs/reference/sip.md); may be empty: `{}`")  \
    X("sip", "user", "the login of the first phone (default: its number)")                        \
    X("sip", "secret", "their password (default: a random one for each)")                         \
    X("", "gateways", "voice gateways, through which callers come in")                            \
    X("gateways", "name", "the name of a voice gateway")                                          \
    X("gateways", "channels",                                                                     \
      "how many calls it carries, up to 10000; for a real SIP trunk, the limit is per node")      \
    X("gateways", "group", "its CallManager group")                                               \
    X("gateways", "fleet", "the fleet that plays it (default: the first)")                        \
    X("gateways", "place", "where it stands (default: with its fleet)")                           \
    X("gateways", "sip", "makes it a real SIP trunk (docs/reference/sip.md)")                     \
    X("sip", "address", "the address of its peer, such as 127.0.0.9:5070")                        \
    X("gateways", "trunk", "with `true` it does not register (docs/reference/places.md)")         \
    X("gateways", "cvp", "the names of the CVP servers behind it, which make it a trunk")         \
    X("", "skills", "the skill groups into which agents are divided")                             \
    X("skills", "name", "the name of a skill group")                                              \
    X("skills", "number", "its number in the call records")                                       \
    X("", "dialled", "numbers that callers dial")                                                 \
    X("dialled", "number", "a number that callers dial, such as 0800123")                         \
    X("dialled", "group", "the CallManager group of its CTI route point")                         \
    X("dialled", "skill", "the skill group that answers")                                         \
    X("dialled", "pair", "the PG pair that routes its calls")                                     \
    X("dialled", "name", "the name of its route point (default: RP and the number)")              \
    X("", "agents", "ranges of agents")                                                           \
    X("agents", "first", "the id of the first agent, without a leading zero")                     \
    X("agents", "count", "how many agents")                                                       \
    X("agents", "phone", "the first agent's phone number; the others get the next phones")        \
    X("agents", "skill", "their skill group")                                                     \
    X("agents", "spread",                                                                         \
      "with `true` they are spread over all skill groups, starting with `skill`")                 \
    X("agents", "pair", "the PG pair that they log in to")                                        \
    X("", "branches", "places without servers (docs/reference/places.md)")                        \
    X("branches", "name",                                                                         \
      "a new place; or an existing place, if this item adds no phones or gateway")                \
    X("branches", "count", "how many equal branches; their names end with 1, 2 and so on")        \
    X("branches", "first", "the number of the first phone of the first branch")                   \
    X("branches", "phones", "how many phones each branch has")                                    \
    X("branches", "channels", "gives each branch a gateway with this many channels")              \
    X("branches", "group", "the CallManager group of these devices")                              \
    X("branches", "fleet", "the fleet that plays them (default: the first)")                      \
    X("branches", "links", "the data centres to which each branch has a WAN link")                \
    X("branches", "srst", "with `true` its router serves phones that reach no node")              \
    X("branches", "srst_delay",                                                                   \
      "how long the router takes to accept a phone (default: a third of `phone_keepalive`)")      \
    X("branches", "connection_monitor",                                                           \
      "how long a phone in SRST waits before it returns (default: `fallback_watch`)")             \
    X("", "links", "WAN links, for `rehome impact` (docs/reference/places.md)")                   \
    X("links", "name", "the name of a link")                                                      \
    X("links", "between", "its two places; at least one has servers")                             \
    X("links", "carries", "the networks on the link (default: `both`)")                           \
    X("", "devices", "a CSV file beside this one, with a row for each further device")            \
    X("", "traffic", "the calls that the fleets make. Rates and percentages are 0 by default")    \
    X("traffic", "seed", "the seed of the random calls, unless the run has its own")              \
    X("traffic", "agent_calls_per_second",                                                        \
      "the rate of calls to dialled numbers, such as 8 or 0.5")                                   \
    X("traffic", "phone_calls_per_second", "the rate of calls between phones without agents")     \
    X("traffic", "talk", "the mean time that people talk (default: 5s)")                          \
    X("traffic", "wrapup", "the mean time that an agent works on after a call (default: 3s)")     \
    X("traffic", "ring", "the mean time until somebody answers (default: 1s)")                    \
    X("traffic", "patience", "the mean time until a waiting caller gives up (default: 20s)")      \
    X("traffic", "hold_percent", "the share of calls that agents put on hold")                    \
    X("traffic", "transfer_percent", "the share of calls that agents try to transfer")            \
    X("traffic", "conference_percent", "the share of calls in which agents try a conference")     \
    X("traffic", "fickle_percent",                                                                \
      "the share of callers who hang up at any moment, and of calls that agents let ring")        \
    X("", "policies",                                                                             \
      "behaviour that differs between Cisco's releases (docs/reference/policies.md)")             \
    X("policies", "fallback", "how devices go home when their server is back")                    \
    X("policies", "control", "which calls a PG side controls after taking over")                  \
    X("policies", "login", "whether agents log in again by themselves")                           \
    X("policies", "cut_row", "the CallDisposition of a record that was cut by a failure")         \
    X("policies", "partition", "whether a node without a quorum goes on serving")                 \
    X("policies", "pg_counts_once",                                                               \
      "with `true` the controller's device majority counts PG pairs, not their sides")            \
    X("", "networks",                                                                             \
      "the addresses of a cluster on separate machines (docs/reference/machines.md)")             \
    X("networks", "visible", "the network of all servers, such as 192.168.56.0/24")               \
    X("networks", "private", "the network between the sides of a pair")                           \
    X("", "monitors",                                                                             \
      "how fast a PG side starts to monitor its devices, if the profile's rates do not fit")      \
    X("monitors", "route_points_per_s", "route points per second")                                \
    X("monitors", "phones_per_s", "agents' phones per second")                                    \
    X("", "srnd_timers",                                                                          \
      "the timers of the real site, for `rehome impact` and the profile `srnd`")                  \
    X("srnd_timers", "phone_keepalive",                                                           \
      "the interval of a phone's keepalives to its node (default: 30s)")                          \
    X("srnd_timers", "standby_keepalive",                                                         \
      "the interval of keepalives to the backup, in whole periods of `phone_keepalive` "          \
      "(default: 60s)")                                                                           \
    X("srnd_timers", "fallback_watch",                                                            \
      "how long a node must be back before its phones return (default: 120s)")                    \
    X("srnd_timers", "phone_misses", "how many keepalives a hung node may miss (default: 3)")     \
    X("srnd_timers", "tcp_retries", "how long a phone retransmits to a dead host (default: 25s)") \
    X("srnd_timers", "sip_keepalive",                                                             \
      "the keepalive interval of phones with `protocol: sip` (default: 120s)")                    \
    X("srnd_timers", "sip_timeout",                                                               \
      "how long a phone with `protocol: sip` waits for an answer (default: 32s)")                 \
    X("srnd_timers", "registrations_per_s",                                                       \
      "how fast one CallManager registers phones (default: 100)")                                 \
    X("srnd_timers", "jtapi_heartbeat",                                                           \
      "the heartbeat interval between a PG side and its CTI Manager (default: 30s)")              \
    X("srnd_timers", "desktop_heartbeat",                                                         \
      "the heartbeat interval of desktops and their servers (default: 5s)")                       \
    X("srnd_timers", "cti_misses",                                                                \
      "how many JTAPI or desktop heartbeats may be missed (default: 3)")                          \
    X("srnd_timers", "private_heartbeat",                                                         \
      "the heartbeat interval between the sides of a pair (default: 100ms)")                      \
    X("srnd_timers", "private_misses", "how many private heartbeats may be missed (default: 5)")  \
    X("srnd_timers", "visible_heartbeat",                                                         \
      "the heartbeat interval on the visible network (default: 400ms)")                           \
    X("srnd_timers", "visible_misses", "how many visible heartbeats may be missed (default: 5)")  \
    X("srnd_timers", "node_down_after",                                                           \
      "how long the nodes wait for a silent node (default: 600ms)")                               \
    X("srnd_timers", "pg_hold_down",                                                              \
      "the least time that a PG side waits after its CTI Manager returns (default: 30s)")         \
    X("srnd_timers", "desktop_recovery",                                                          \
      "how long a desktop server needs after a PG failover (default: 35s)")                       \
    X("srnd_timers", "sign_ins_per_s",                                                            \
      "how fast one desktop server signs agents in (default: 40)")                                \
    X("srnd_timers", "login_retry", "the time before each try of `login: retry` (default: 60s)")  \
    X("srnd_timers", "login_tries", "how many tries `login: retry` makes (default: 3)")           \
    X("", "raft", "the settings of Raft, in every profile (docs/reference/raft.md)")              \
    X("raft", "election_timeout",                                                                 \
      "the least time that a follower waits for its leader (default: 150ms; 3s in `slow`)")       \
    X("raft", "election_spread",                                                                  \
      "the longest random time that is added to the timeout (default: `election_timeout`)")       \
    X("raft", "heartbeat",                                                                        \
      "the interval of an idle leader's messages (default: 30ms, 600ms in `slow`, but at most a"  \
      " fifth of `election_timeout`)")                                                            \
    X("raft", "pre_vote", "with `false` a candidate raises its term without asking first")        \
    X("raft", "fast_failover",                                                                    \
      "with `false` followers wait for their timeout even if the leader's connection closes")     \
    X("raft", "reads",                                                                            \
      "the leader confirms a linearizable read by ReadIndex (default), or by a new `entry`")      \
    X("raft", "voters", "how many nodes may vote, up to 7 (default: 5)")                          \
    X("raft", "snapshot_every",                                                                   \
      "entries between two snapshots, unless they fill 2 MiB first (default: 1024, and 10 s)")    \
    X("raft", "snapshot_keeps",                                                                   \
      "entries before a snapshot that stay in the log (default: 64, or `snapshot_every` if that " \
      "is less)")                                                                                 \
    X("raft", "commands_per_entry",                                                               \
      "how many commands one entry may hold; 1 turns batching off (default: no limit)")           \
    X("raft", "entries_in_flight",                                                                \
      "how many entries a follower may leave unconfirmed; 1 turns pipelining off (default: 32)")  \
    X("", "cti_server",                                                                           \
      "the GED-188 server for CTI clients at every PG side. `cti_server: {}` turns it on")        \
    X("cti_server", "password", "the clients' password, which is optional only on the loopback")  \
    X("cti_server", "drives", "ranges of agents that clients control instead of a fleet")         \
    X("drives", "first", "the id of the first agent")                                             \
    X("drives", "count", "how many agents")                                                       \
    X("cti_server", "own_clients", "rehome's own CTI clients, which the first fleet runs")        \
    X("own_clients", "all_events", "how many clients watch all agents of each PG pair, up to 16") \
    X("own_clients", "desktops", "with `true` each agent of `drives` gets a desktop client")      \
    X("own_clients", "misbehaving",                                                               \
      "with `true` each pair gets a slow, a mute and a garbling client")                          \
    X("", "guessed", "what is only guessed about the site")

#endif
