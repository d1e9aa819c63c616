/* explain_ged188: the numbers of GED-188 that a CTI client sends to a PG side, or gets from it. */
#ifndef CLUSTER_LAB_QUERY_EXPLAIN_GED188_H
#define CLUSTER_LAB_QUERY_EXPLAIN_GED188_H

/* X(field, prefix in ged188_words.h, Cisco's name, number, meaning) */
#define GED188_CODE_MAP(X)                                                                         \
    X(Status, E, NO_ERROR, 0, "the session ends in order")                                         \
    X(Status, E, INVALID_VERSION, 1, "the version is not between 15 and 25")                       \
    X(Status, E, INVALID_MESSAGE_LENGTH, 2, "the header announces more than 12,500 bytes")         \
    X(Status, E, INVALID_FIELD_TAG, 3, "a tag is 0 or above 313")                                  \
    X(Status, E, SESSION_NOT_OPEN, 4, "the first message must be OPEN_REQ")                        \
    X(Status, E, SESSION_ALREADY_OPEN, 5, "this is a second OPEN_REQ")                             \
    X(Status, E, REQUIRED_DATA_MISSING, 6, "a required floating field is missing")                 \
    X(Status, E, INVALID_PERIPHERAL_ID, 7, "PeripheralID is not that of this PG pair")             \
    X(Status, E, INVALID_AGENT_DATA, 8,                                                            \
      "the agent's id, extension or instrument names no agent of this pair")                       \
    X(Status, E, DEVICE_IN_USE, 10, "a session with another ClientID has this agent")              \
    X(Status, E, NEW_SESSION_OPENED, 11, "a newer session of this client has taken the agent")     \
    X(Status, E, FUNCTION_NOT_AVAILABLE, 12,                                                       \
      "rehome lacks this request, or the session lacks the service for it")                        \
    X(Status, E, INVALID_CALLID, 13, "the PG knows no such call")                                  \
    X(Status, E, CTI_SERVER_OFFLINE, 15, "this side is not active; connect to the other one")      \
    X(Status, E, TIMEOUT, 16, "the client was silent for its IdleTimeout, or sent no OPEN_REQ")    \
    X(Status, E, UNSPECIFIED_FAILURE, 17,                                                          \
      "another failure, such as too many wrong passwords or sessions")                             \
    X(Status, E, INVALID_TIMEOUT, 18, "IdleTimeout is below 20 s")                                 \
    X(Status, E, INVALID_FIELD_LENGTH, 23, "a floating field has a wrong length")                  \
    X(Status, E, INVALID_DIGITS, 24, "DialedNumber is not a number that can be dialled")           \
    X(Status, E, BAD_MESSAGE_FORMAT, 25,                                                           \
      "the message is malformed, as when it ends within a field")                                  \
    X(Status, E, INVALID_TAG_FOR_MSG_TYPE, 26, "this message has no such field")                   \
    X(Status, E, INVALID_NUM_PARTIES, 30, "the count of parties is wrong")                         \
    X(Status, E, INCONSISTENT_AGENT_DATA, 32,                                                      \
      "the id, extension and instrument name different agents")                                    \
    X(Status, E, NOT_CALL_PARTY, 35,                                                               \
      "the agent is not in that call, not under `drives`, or not this session's")                  \
    X(Status, E, INVALID_PASSWORD, 36, "ClientPassword is not that of cti_server")                 \
    X(Status, E, CLIENT_DISCONNECTED, 37, "the client hung up, or did not read")                   \
    X(Status, E, INVALID_NUM_SKILL_GROUPS, 39, "the count of skill groups is wrong")               \
    X(Status, E, INVALID_MSG_TYPE_FOR_VERSION, 48, "the session's version has no such message")    \
    X(Status, E, INVALID_TAG_FOR_VERSION, 49, "the session's version has no such field")           \
    X(Status, E, MUTUALLY_EXCLUS_DEVICEID_TYPES, 54, "a monitor is for either a call or a device") \
    X(Status, E, INVALID_MONITORID, 55, "the session has no such monitor")                         \
    X(Status, E, TOO_MUCH_DATA, 73,                                                                \
      "a limit on fields, variables, monitors or unfinished messages is reached")                  \
    X(Status, E, INVALID_NUM_NAMED_VARIABLES, 77, "the count of named variables is wrong")         \
    X(Status, E, INVALID_NUM_NAMED_ARRAYS, 78, "the count of named arrays is wrong")               \
    X(Status, E, INVALID_DEVICE, 87, "this pair has no such device")                               \
    X(Status, E, MONITOR_ALREADY_EXISTS, 89, "the session has that monitor already")               \
    X(Status, E, SERVER_NOT_MASTER, 92,                                                            \
      "this side is the standby; send the request to the active one")                              \
    X(Status, E, INVALID_CLIENT_FOR_STANDBY, 107,                                                  \
      "this side is the standby; connect to the other one, or ask for ACTIVE_STANDBY")             \
    X(FailureCode, CF, GENERIC_OPERATION, 1, "the request failed for another reason")              \
    X(FailureCode, CF, VALUE_OUT_OF_RANGE, 3, "a client cannot ask for that AgentState")           \
    X(FailureCode, CF, PRIVILEGE_VIOLATION_ON_SPECIFIED_DEVICE, 8,                                 \
      "the agent is not under `drives`, or is not this session's")                                 \
    X(FailureCode, CF, INVALID_CSTA_CALL_IDENTIFIER, 11, "the phone has no such call")             \
    X(FailureCode, CF, INVALID_CSTA_DEVICE_IDENTIFIER, 12, "no agent of this pair has that phone") \
    X(FailureCode, CF, INVALID_DESTINATION, 14, "nobody has the dialled number")                   \
    X(FailureCode, CF, INVALID_OBJECT_STATE, 22,                                                   \
      "the state of the agent or the call does not allow it")                                      \
    X(FailureCode, CF, NO_HELD_CALL, 25, "the request needs a held call")                          \
    X(FailureCode, CF, NO_CALL_TO_ANSWER, 28,                                                      \
      "the request names no call, and the phone does not ring")                                    \
    X(FailureCode, CF, SERVICE_BUSY, 32,                                                           \
      "the line is busy, or there are too many forwards, open requests or calls")                  \
    X(FailureCode, CF, RESOURCE_OUT_OF_SERVICE, 34,                                                \
      "a phone, a route point, the PG side or its CTI Manager is out of service, as during a "     \
      "failover; try again")                                                                       \
    X(ServicesRequested, SERVICE, CLIENT_EVENTS, 0x1, "the events of one agent")                   \
    X(ServicesRequested, SERVICE, CALL_DATA_UPDATE, 0x2, "setting the variables of a call")        \
    X(ServicesRequested, SERVICE, CLIENT_CONTROL, 0x4, "requests that change an agent or a call")  \
    X(ServicesRequested, SERVICE, ALL_EVENTS, 0x10,                                                \
      "the events of all agents and calls of this pair")                                           \
    X(ServicesRequested, SERVICE, PERIPHERAL_MONITOR, 0x20,                                        \
      "monitors of single devices and calls")                                                      \
    X(ServicesRequested, SERVICE, ACTIVE_STANDBY, 0x02000000,                                      \
      "from version 24, a session at the standby side, too")                                       \
    X(AgentState, AGENT, LOGIN, 0, "the agent logs in")                                            \
    X(AgentState, AGENT, LOGOUT, 1, "logged out")                                                  \
    X(AgentState, AGENT, NOT_READY, 2, "logged in, and gets no routed calls")                      \
    X(AgentState, AGENT, AVAILABLE, 3, "ready for a call")                                         \
    X(AgentState, AGENT, TALKING, 4, "in a call")                                                  \
    X(AgentState, AGENT, WORK_NOT_READY, 5, "in wrap-up, and then not ready")                      \
    X(AgentState, AGENT, WORK_READY, 6, "in wrap-up, and then ready")                              \
    X(AgentState, AGENT, BUSY_OTHER, 7, "busy in another skill group")                             \
    X(AgentState, AGENT, RESERVED, 8, "a call is on its way, or rings")                            \
    X(AgentState, AGENT, UNKNOWN, 9, "the state is not known")                                     \
    X(AgentState, AGENT, HOLD, 10, "has put a call on hold")

#endif
