#include <raft.h>
#include <raft/uv.h> /* PLANTED: <raft/uv.h> is not for node/replica */
