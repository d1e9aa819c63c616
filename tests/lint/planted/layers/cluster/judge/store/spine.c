#include <czmq.h> /* PLANTED: <czmq.h> is not for cluster/judge/store */
#include <sqlite3.h>
