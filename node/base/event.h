/* event: the vocabulary of the spine: what happened, and why, in one list.
 *
 * Every process traces these; the run file holds them; the judges see nothing else. A kind uses the
 * fields that its row names, the others are zero and are not written. Media are intervals here,
 * never packets. event_values.h gives `value` and `value2` their names and types. */
#ifndef NODE_BASE_EVENT_H
#define NODE_BASE_EVENT_H

#include "node/base/fault.h"
#include "node/base/id.h"
#include "node/base/time.h"
#include "node/base/vocabulary.h"

#define EVENT_TEXT_LEN 64

/* X(NAME, word, explanation). The explanation says what `value`, `value2`, `peer`, `text` mean
 * where they are used. */
#define EVENT_MAP(X)                                                                               \
    X(PROCESS_START, process_start,                                                                \
      "a process started; value: its pid; value2: which clock at_us is of, a new one each boot")   \
    X(PROCESS_STOP, process_stop, "a process stops cleanly; text: why, if it stopped itself")      \
    X(FAULT, fault,                                                                                \
      "a fault was injected; text: what; epoch: its id; value2: its kind; peer: its target")       \
    X(HEAL, heal,                                                                                  \
      "a fault was undone; text: what; epoch: its id; value2: its kind; peer: its target")         \
    X(LINK_UP, link_up, "a session with peer is up; text: the link")                               \
    X(LINK_DOWN, link_down,                                                                        \
      "a session with peer is down; text: the link; reason: why; value: for how many us peer was " \
      "silent")                                                                                    \
    X(SERVICE_START, service_start,                                                                \
      "a service started; value: its incarnation; value2: the revision of its rules; text: which") \
    X(SERVICE_CRASH, service_crash, "a service crashed; text: which")                              \
    X(SERVICE_STOP, service_stop,                                                                  \
      "a service stopped cleanly; text: which; reason: its node is a spare")                       \
    X(MESSAGE_REJECTED, message_rejected,                                                          \
      "messages or callers were turned away; text: where, why; peer: whose; value: how many")      \
    X(RAFT_STATE, raft_state, "this node's Raft state; value: state; value2: term")                \
    X(RAFT_SERVING, raft_serving,                                                                  \
      "a new leader passed its barrier and serves; value: applied so far; value2: term")           \
    X(RAFT_SNAPSHOT, raft_snapshot,                                                                \
      "text: a snapshot was taken, installed, or loaded at a start; value: its index; reason: "    \
      "it was taken by order, or as the log was full")                                             \
    X(STATE_HASH, state_hash, "the registry's hash: value: at index; value2: the hash")            \
    X(LEASE_GOT, lease_got, "this node holds a lease again")                                       \
    X(LEASE_LOST, lease_lost, "this node has no lease any more")                                   \
    X(NODE_DOWN, node_down, "the registry declared peer dead; value: its incarnation")             \
    X(REGISTER_SENT, register_sent, "a device asks peer to serve it; value: its counter")          \
    X(REGISTERED, registered, "a device got the acknowledgement of peer; value: its counter")      \
    X(REGISTER_ACKED, register_acked, "a CallManager acknowledged a device; value: its counter")   \
    X(REGISTER_REFUSED, register_refused, "peer refused a registration")                           \
    X(OWNER_CHANGED, owner_changed,                                                                \
      "the registry gave a device to peer; value: Raft index; value2: device state")               \
    X(LOOKUP_ASKED, lookup_asked,                                                                  \
      "a client asks peer, linearizably, for rows of the registry; value: number of the question") \
    X(LOOKED_UP, looked_up,                                                                        \
      "the answer had this row of a device; peer: its owner; value: number of the question; "      \
      "value2: device state")                                                                      \
    X(DEVICE_LOST, device_lost, "a device lost its CallManager; value: 1 if in a call")            \
    X(DRAIN, drain,                                                                                \
      "a gateway was released to go home to peer; it takes no new call, and goes after its last "  \
      "one")                                                                                       \
    X(FALLBACK, fallback, "a device goes home to peer")                                            \
    X(FALLBACK_ENDED, fallback_ended, "a device that was released to peer stays where it was")     \
    X(CALL_BEGIN, call_begin,                                                                      \
      "a leg began at a device; text: number; value: 1 dialled, 2 rang, 3 route point")            \
    X(CALL_STATE, call_state,                                                                      \
      "a leg changed; value: the leg state; value2: the call that it left for this one")           \
    X(CALL_PRESERVED, call_preserved, "a call lost its CallManager, its media stays")              \
    X(CALL_END, call_end, "a leg ended; reason: why; value: talk time in us")                      \
    X(KEY_REFUSED, key_refused, "a button was refused; value: the button; reason: why")            \
    X(KEY_TAKEN, key_taken,                                                                        \
      "a CallManager does what a device asked for under an epoch; value: the button")              \
    X(MEDIA_BEGIN, media_begin, "a device exchanges media with another; value: the other device")  \
    X(MEDIA_END, media_end, "media ended; value: datagrams received; value2: longest gap in us")   \
    X(PROVIDER_UP, provider_up, "a PG side opened its provider at peer")                           \
    X(PROVIDER_DOWN, provider_down, "a PG side lost its provider at peer; reason: why")            \
    X(CTI_APPLIED, cti_applied,                                                                    \
      "a PG applied events up to value of the provider value2; text: how many")                    \
    X(CTI_GAP, cti_gap, "a PG saw a gap: expected value, got value2")                              \
    X(MONITORS, monitors, "value of value2 monitors are confirmed")                                \
    X(PG_ACTIVE, pg_active, "a PG side is active; value: the epoch; value2: monitors confirmed")   \
    X(PG_STANDBY, pg_standby, "a PG side is not active; reason: why")                              \
    X(PG_GRANTED, pg_granted,                                                                      \
      "the controller accepts peer as active side; value: the epoch; value2: us until on disk; "   \
      "reason: the sides were weighed")                                                            \
    X(PG_REFUSED, pg_refused, "the controller refuses peer as active side; value: the epoch")      \
    X(PG_SYNCED, pg_synced, "a standby PG side holds the state of peer; value: inputs so far")     \
    X(AGENT_STATE, agent_state,                                                                    \
      "an agent changed state; value: agent; value2: state; text: reason code")                    \
    X(AGENT_AFTER, agent_after,                                                                    \
      "an agent in a call asked for another state after it; value: agent; value2: state")          \
    X(AGENT_LOGOUT, agent_logout,                                                                  \
      "an agent was logged out; value: agent; value2: reason code; epoch: of the login")           \
    X(ROUTE_REQUESTED, route_requested, "a route was asked for; text: the dialled number")         \
    X(ROUTED, routed,                                                                              \
      "a route was answered; value: agent; value2: how; device: the agent's phone")                \
    X(TCD_WRITTEN, tcd_written,                                                                    \
      "OPC wrote a record; value: ICRCallKey * 2^16 + leg * 2^8 + segment; value2: disposition; "  \
      "text: partial")                                                                             \
    X(TCD_STORED, tcd_stored,                                                                      \
      "the logger stored a record; value: its id as above; value2: RecoveryKey; text: hash of "    \
      "the content")                                                                               \
    X(TCD_DUPLICATE, tcd_duplicate,                                                                \
      "the logger saw a record again and changed nothing; value: its id")                          \
    X(WRAPUP_ENTERED, wrapup_entered,                                                              \
      "an agent entered wrap-up data; value: agent; text: the data")                               \
    X(CONFIG_WRITTEN, config_written,                                                              \
      "configuration or user data changed; text: name=value; value: Raft index")                   \
    X(WRITE_REFUSED, write_refused,                                                                \
      "a write of configuration or user data was refused; text: name=value; reason: why")          \
    X(LOOP_LATE, loop_late,                                                                        \
      "the process found its own loop late; value: by how many us; value2: for how many of them "  \
      "the machine did not let it run")                                                            \
    X(CLOCK_STEPPED, clock_stepped,                                                                \
      "the wall clock was set, or the machine slept; value: by how many us it stepped")            \
    X(MDS_STATE, mds_state, "this controller side's state in its pair; value: state")              \
    X(RECOVERED, recovered,                                                                        \
      "a logger holds what peer held when they met; value: how many rows came")                    \
    X(MEDIA_DROPPED, media_dropped,                                                                \
      "media that a fleet could not take in; value: datagrams that its kernel had no room for; "   \
      "value2: talks that it had none for")                                                        \
    X(RAFT_ASK, raft_ask,                                                                          \
      "a candidate asks peer; text: pre-vote or vote; value: its last index; value2: the term")    \
    X(RAFT_VOTE, raft_vote,                                                                        \
      "a node answers peer; text: pre-vote or vote, and the answer; value: its number; value2: "   \
      "the term")                                                                                  \
    X(RAFT_PROGRESS, raft_progress,                                                                \
      "how the leader serves peer; value: probe, pipeline or snapshot; value2: entries that peer " \
      "has not confirmed")                                                                         \
    X(RAFT_CAUGHT_UP, raft_caught_up,                                                              \
      "peer was behind, and now stores all that is committed; value: entries that it lacked; "     \
      "value2: us that it took")                                                                   \
    X(RAFT_TRUNCATED, raft_truncated,                                                              \
      "the leader peer overwrote entries that were never committed; value: the first index; "      \
      "value2: how many")                                                                          \
    X(RAFT_MEMBERS, raft_members,                                                                  \
      "the members by this node's log; value: voters; value2: standbys; bit n is the nth node; "   \
      "epoch: index of the entry")                                                                 \
    X(RAFT_LOG, raft_log,                                                                          \
      "the position of a node's log; value: stored; value2: committed; text: applied; epoch: "     \
      "compacted; reason: a simulation under load does not log every change")                      \
    X(DESKTOP_OPEN, desktop_open,                                                                  \
      "peer, a PG side or a desktop server, has accepted an agent's desktop; value: agent")        \
    X(RAFT_ENTRY, raft_entry,                                                                      \
      "a node's log now ends with this entry; value: index; value2: term, or 0 if the log begins " \
      "after it; epoch: its kind; text: content; device: the first that it registers")             \
    X(RAFT_FOLLOWER, raft_follower,                                                                \
      "what the leader knows of peer's log; value: match index; value2: next index")               \
    X(RAFT_VOTED, raft_voted,                                                                      \
      "a node's vote in the term value2 went to peer, if any; value: 1 while it asks for "         \
      "pre-votes")                                                                                 \
    X(RAFT_TIMEOUT, raft_timeout, "an operator made this node's election timer expire")            \
    X(RAFT_TIMER, raft_timer,                                                                      \
      "a simulated node set its election timer; value: us until it expires, 0 if it has none")     \
    X(RAFT_SENT, raft_sent,                                                                        \
      "a simulated node sent peer a Raft message; epoch: its number; text: its fields; value: us " \
      "until it is due, 0 if a cut holds it; value2: term")                                        \
    X(RAFT_RECEIVED, raft_received,                                                                \
      "a simulated node received a Raft message of peer; epoch: its number; text: its fields; "    \
      "value2: term")                                                                              \
    X(RAFT_TAMPERED, raft_tampered,                                                                \
      "a Raft message to peer was dropped, delayed or duplicated (text); epoch: its number; "      \
      "value: us until it, or its copy, is due; value2: the number of the copy")                   \
    X(SIP_RECEIVED, sip_received,                                                                  \
      "a node received a SIP message from a device; text: its method or status; value: the "       \
      "sender's "                                                                                  \
      "endpoint; value2: 1 by TCP")                                                                \
    X(SIP_SENT, sip_sent,                                                                          \
      "a node sent a device a SIP message; text: its method or status; value: the receiver's "     \
      "endpoint; value2: 1 by TCP")                                                                \
    X(SIP_TRUNK, sip_trunk,                                                                        \
      "a SIP trunk began or ceased to answer OPTIONS; value: 1 if it answers")                     \
    X(CLIENT_OPENED, client_opened,                                                                \
      "a PG side opened a CTI client's session; text: its ClientID; value: its endpoint; "         \
      "value2: CallMsgMask * 2^32 + services; epoch: version; device: its agent's phone")          \
    X(CLIENT_REFUSED, client_refused,                                                              \
      "a PG side refused a CTI client and hung up; text: its ClientID; value: its endpoint; "      \
      "value2: Cisco's status")                                                                    \
    X(CLIENT_CLOSED, client_closed,                                                                \
      "a CTI client's session ended; text: why; value: its endpoint; value2: messages sent to "    \
      "it; epoch: Cisco's status")                                                                 \
    X(CLIENT_SNAPSHOT, client_snapshot,                                                            \
      "a CTI client asked for the state of a call or a device; value: its endpoint; value2: the "  \
      "type of its request")                                                                       \
    X(CLIENTS_TOLD, clients_told,                                                                  \
      "a PG side sent an event to every open session that asks for it; value: its message "        \
      "type; value2: to how many; epoch: an agent's new state, in Cisco's numbers")                \
    X(OWN_CLIENT_SESSION, own_client_session,                                                      \
      "one of rehome's own CTI clients (value) got or lost a session at the active side peer; "    \
      "value2: 1 if it got one; text: why it lost it")                                             \
    X(OWN_CLIENT_KNOWS, own_client_knows,                                                          \
      "what an own CTI client (value) now knows of the agent at a phone; value2: the state, in "   \
      "Cisco's numbers; epoch: how many calls; text: the message that told it")                    \
    X(OWN_CLIENT_SYNCED, own_client_synced,                                                        \
      "peer confirmed the heartbeat of an own CTI client (value); value2: us since it was sent")   \
    X(OWN_CLIENT_WRONGED, own_client_wronged,                                                      \
      "peer broke the protocol towards an own CTI client (value); value2: the type of the "        \
      "message; text: how")                                                                        \
    X(SRST_ENTERED, srst_entered,                                                                  \
      "a phone reaches no node, and its branch router serves it; text: the place")                 \
    X(SRST_LEFT, srst_left,                                                                        \
      "a phone leaves its branch router for a node; value: us that it stayed")                     \
    X(SRST_CALL, srst_call,                                                                        \
      "a branch router connected a call; device: the caller; value: the called phone, or 0 for "   \
      "the public network; text: the number")                                                      \
    X(GATEWAY_OPEN, gateway_open,                                                                  \
      "a gateway or one of its CVP servers was lost or is back; value: 1 if callers get through")  \
    X(CALLER_KEPT, caller_kept,                                                                    \
      "a call failed before the answer, and its gateway keeps the caller for another one; "        \
      "value: us until the caller gives up")                                                       \
    X(DESKTOP_SERVER, desktop_server,                                                              \
      "a desktop server is in service with the PG side peer; without a peer it is not; reason: "   \
      "why")                                                                                       \
    X(PG_HANDING_OVER, pg_handing_over,                                                            \
      "the active PG side began (value: 1) or called off (value: 0) a planned switch to peer")     \
    X(CLIENT_SERVED, client_served,                                                                \
      "an active side begins to send events to a CTI client; value: its endpoint; value2: "        \
      "CallMsgMask * 2^32 + AgentStateMask; epoch: services; device: its agent's phone")           \
    X(CLIENT_SENT, client_sent,                                                                    \
      "a CTI client was sent an event; value: its endpoint; value2: the message type; epoch: the " \
      "agent's state in Cisco's numbers, or the sum of the hashes of the call's variables")        \
    X(CALL_VARIABLE, call_variable,                                                                \
      "a CTI client set a variable of a call; text: which; epoch: the hash of its field")          \
    X(CLAIMED, claimed,                                                                            \
      "a node serves a device, under the policy islands; value: its counter; value2: 1 if Raft "   \
      "has not committed that")                                                                    \
    X(CLAIM_ENDED, claim_ended, "a node no longer serves a device; reason: why")                   \
    X(DUPLICATE, duplicate,                                                                        \
      "a node met peer, and both had the device; value: the counter here; value2: that at peer")   \
    X(RESTORE_SENT, restore_sent,                                                                  \
      "a node asks the registry to record a device that it serves; value: its counter")            \
    X(RESET_SENT, reset_sent,                                                                      \
      "a node tells a device that it serves to register again; reason: why")                       \
    X(RAFT_ERA, raft_era,                                                                          \
      "a node starts in the era that a recovery or a restore began; value: its first index; "      \
      "value2: its first term; epoch: the one that it gave every device")                          \
    X(RAFT_EMPTY, raft_empty, "a node starts without a log or a vote from an earlier start")       \
    X(LINK_STALLED, link_stalled,                                                                  \
      "peer has not acknowledged a message for 200 ms or more; text: the link")                    \
    X(LINK_RESUMED, link_resumed, "peer answers again after link_stalled; text: the link")         \
    X(LEG_TRACKED, leg_tracked,                                                                    \
      "the active PG side tracks a leg, and owes a record; value: its id, as in tcd_written")      \
    X(LEG_PASSED, leg_passed,                                                                      \
      "a call went on from a route point, so no record is owed there; value: its id")              \
    X(SIP_REFUSED, sip_refused,                                                                    \
      "a node refused a SIP message; text: its user, and why; value: the sender's endpoint; "      \
      "value2: the status of the response, or 0 if it got none")                                   \
    X(CALL_RETURNED, call_returned,                                                                \
      "an agent's phone did not take a routed call, so the caller is back at the route point "     \
      "value; reason: why")                                                                        \
    X(TALK_SHARED, talk_shared,                                                                    \
      "a node told the others of a call on an agent's SIP phone; value: which dialog")             \
    X(TALK_AWAITED, talk_awaited,                                                                  \
      "a SIP phone may be in a preserved call, so its node gives it no other; value: which "       \
      "dialog")                                                                                    \
    X(TALK_OVER, talk_over,                                                                        \
      "a node found a call of talk_shared to be over; value: which dialog; reason: how")           \
    X(WRITE_ASKED, write_asked,                                                                    \
      "the workload writes a key (text) through peer; value: number of the request; value2: the "  \
      "content, or 0 to delete it")                                                                \
    X(WRITE_ANSWERED, write_answered,                                                              \
      "peer answered a write of the workload; text: the key; value: number of the request; "       \
      "epoch: the index of its entry; reason: why it failed")                                      \
    X(READ_ASKED, read_asked,                                                                      \
      "the workload reads a key (text) through peer, linearizably; value: number of the request")  \
    X(READ_ANSWERED, read_answered,                                                                \
      "peer answered a read of the workload; text: the key; value: number of the request; "        \
      "value2: the content, or 0 for none; epoch: the index that it has read; reason: why it "     \
      "failed")                                                                                    \
    X(RAFT_COMMITS, raft_commits,                                                                  \
      "the leader committed entries of its own; epoch: how many; value: their mean latency in "    \
      "us; value2: the longest")                                                                   \
    X(KEY_PRESSED, key_pressed,                                                                    \
      "a person pressed a button in a call, other than release; value: the button; text: the "     \
      "number; peer: the server of the desktop, if it was pressed there")                          \
    X(CALL_FORWARDED, call_forwarded,                                                              \
      "a node follows the forward of the number in text; value: how many forwards in a row")       \
    X(AGENT_INTENT, agent_intent,                                                                  \
      "an agent comes to work, or an operator has asked for a state; value: agent; value2: 1 if "  \
      "the agent wants calls from now on")                                                         \
    X(DESKTOP_STATE, desktop_state,                                                                \
      "a desktop shows another state of its agent; value: agent; value2: state")                   \
    X(WRITE_DUE, write_due,                                                                        \
      "the workload's schedule calls for a write; value: number of the request, also if it "       \
      "cannot be sent; value2: us since it was due; epoch: the client's timeout in ms")            \
    X(READ_DUE, read_due, "as write_due, for a read")                                              \
    X(OPERATION_DONE, operation_done,                                                              \
      "a write or read of the schedule has succeeded; value: the number with which it was due; "   \
      "value2: number of the request that succeeded, which may be a retry. value is 0 for a "      \
      "read in the sample of a load")                                                              \
    X(LOCAL_READ_ASKED, local_read_asked, "as read_asked, but peer answers from its own state")    \
    X(LOCAL_READ_ANSWERED, local_read_answered, "as read_answered, for a local read")              \
    X(FORWARD_ASKED, forward_asked,                                                                \
      "a user or a step asks this node to write a forward; text: number=to; value: number of the " \
      "request")                                                                                   \
    X(FORWARD_ANSWERED, forward_answered,                                                          \
      "this node answers forward_asked; text: number=to; value: number of the request; epoch: "    \
      "the index of its entry; reason: why it failed")                                             \
    X(FORWARD_READ_ASKED, forward_read_asked,                                                      \
      "a user or a step asks this node for the forward of a number (text); value: number of the "  \
      "request; value2: 1 for a local read")                                                       \
    X(FORWARD_READ_ANSWERED, forward_read_answered,                                                \
      "this node answers forward_read_asked; text: number=to; value: number of the request; "      \
      "value2: 1 for a local read; epoch: the index that it has read; reason: why it failed")      \
    X(ACTS_LOGGED, acts_logged, "a fleet logs every act of its people from now on")                \
    X(PERSON_ACTED, person_acted,                                                                  \
      "a person dials or hangs up; value: the button; text: the number; reason: abandoned, if a "  \
      "caller gives up")                                                                           \
    X(AGENT_ASKED, agent_asked,                                                                    \
      "an agent asks for a change of state; value: agent; value2: the request")                    \
    X(PHONE_TAKEN, phone_taken, "an operator presses the buttons of a phone until it is idle")     \
    X(ABSTAINS, abstains,                                                                          \
      "a node or a controller side may have forgotten its promises; value: 1 at each start until " \
      "that is mended, then 0; text: why")                                                         \
    X(CONFIRM_SENT, confirm_sent,                                                                  \
      "a simulated node sent peer a message that confirms a linearizable read; text: its fields; " \
      "value: us until it is due, 0 if a cut holds it; value2: term, if it has one")               \
    X(CONFIRM_RECEIVED, confirm_received,                                                          \
      "a simulated node received such a message of peer as confirm_sent tells; text: its fields; " \
      "value2: term, if it has one")                                                               \
    X(CONFIG_LOADED, config_loaded,                                                                \
      "a node has the setting fallback from a snapshot; text: name=value; value: Raft index")      \
    X(RAFT_STANDS, raft_stands,                                                                    \
      "a node stands for election; text: why; peer: the leader that hands over; value: the "       \
      "voters; value2: the term; epoch: 1 in a pre-vote")                                          \
    X(RAFT_STOOD, raft_stood,                                                                      \
      "a node's election has ended; text: how; peer: whose message ended it; value: the votes "    \
      "that it has counted; value2: the term; epoch: 1 in a pre-vote")                             \
    X(RAFT_HANDOVER, raft_handover,                                                                \
      "a handover to peer; text: why it begins, how it goes on, or, with a reason, why it is "     \
      "refused; value2: the term")                                                                 \
    X(RAFT_CHANGE, raft_change,                                                                    \
      "a change of peer's membership; text: how far it has come, or, with a reason, why it is "    \
      "refused; value: the index of its entry; epoch: that entry's term; value2: what peer "       \
      "becomes")                                                                                   \
    X(RAFT_DECLINED, raft_declined,                                                                \
      "an order to stand or to take a snapshot had no effect; text: which, and why")               \
    X(RAFT_SNAPSHOT_SENT, raft_snapshot_sent,                                                      \
      "a leader sent peer its snapshot; value: its index; value2: the leader's term")              \
    X(RAFT_REPAIR, raft_repair,                                                                    \
      "peer refuses the leader's entries, or has ceased to; text: which; value: the index that "   \
      "it refused, or the first that was sent again; value2: how many refusals")                   \
    X(LOAD_ANSWERED, load_answered,                                                                \
      "a stretch of load has ended; text: writes or reads; value: how many succeeded; value2: "    \
      "us that it lasted; epoch: the entries that hold the writes; reason: the generator "         \
      "itself was the limit")                                                                      \
    X(LOAD_WAITED, load_waited,                                                                    \
      "writes or reads (text) of that stretch have waited about equally; value: how many; "        \
      "value2: their mean wait in us; epoch: how much more the longest; reason: they were "        \
      "given up")

#define EVENT_ENUM(name, word, text) EVENT_##name,
enum event_kind { EVENT_NONE, EVENT_MAP(EVENT_ENUM) EVENT_COUNT };
#undef EVENT_ENUM

/* What a service of this version does, so that a check does not ask it of an older one.
 *   1  it returns unanswered callers to the queue, and awaits the preserved calls of SIP phones
 *   2  it gives way while it cannot serve, and its node is back within live_bound of a heal
 *   3  it logs the forwards that it follows */
#define EVENT_SERVICE_REVISION 3

/* The usual length of a stretch of load, and the texts of its events. */
#define EVENT_LOAD_STRETCH_US 50000
#define EVENT_LOAD_WRITES     "writes"
#define EVENT_LOAD_READS      "reads"

/* How a leg began. */
enum call_origin { CALL_DIALLED = 1, CALL_RANG, CALL_AT_ROUTE_POINT };

/* What a change of the members makes of a node. libraft announces a new one before it gives it a
 * role. */
enum member_change { CHANGE_ANNOUNCED = 1, CHANGE_SPARE, CHANGE_STANDBY, CHANGE_VOTER };

struct event {
    enum event_kind kind;
    struct proc_id proc; /* the source; filled by the driver */
    struct proc_id peer;
    struct instant at;              /* filled by the driver */
    int64_t wall_us;                /* filled by the driver */
    struct hlc hlc;                 /* filled by the driver */
    uint64_t seq;                   /* per process and incarnation; filled by the driver */
    struct incarnation incarnation; /* of the process; filled by the driver */
    struct call_id call;
    struct device_id device;
    uint32_t epoch;
    enum reason reason;
    enum fault_net net; /* of a fault or a heal, like `amounts` (fault_event.h) */
    int64_t value;
    int64_t value2;
    char text[EVENT_TEXT_LEN];
    struct fault_amounts amounts;
};

/* Whether it is a fault or a heal. */
bool event_is_fault(const struct event *e);
/* The fault that the event injects or heals; FAULT_NONE for any other event. */
enum fault_kind event_fault(const struct event *e);
/* The id that all events of one fault share, its heals too. It is 0 in runs of the first two
 * releases, and for a fault that nobody ordered. */
uint32_t event_fault_id(const struct event *e);
/* The part of the fault that `peer` is in: 0 for its target or first part, 1 for the other. */
int event_fault_part(const struct event *e);
/* Whether the fault was inferred from its effects, because nobody ordered it. */
bool event_fault_is_outside(const struct event *e);
/* Complete an event read from a file: older versions gave a fault as text only, so this fills in
 * its number. */
void event_complete(struct event *e);

const char *event_word(enum event_kind kind);
const char *event_explanation(enum event_kind kind);
/* EVENT_NONE for a word that is not in the list. */
enum event_kind event_named(const char *word);

#endif
