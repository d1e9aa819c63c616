#include <czmq.h> /* PLANTED: <czmq.h> is not for cluster/judge/recording */
#include <sqlite3.h>
