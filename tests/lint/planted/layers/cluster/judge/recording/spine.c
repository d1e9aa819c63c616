#include <czmq.h> /* PLANTED: <czmq.h> is not for cluster/recording */
#include <sqlite3.h>
