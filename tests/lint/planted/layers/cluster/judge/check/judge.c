#include "node/registry/registry.h" /* PLANTED: is not below cluster/judge/check */
#include "proto/message.h"
#include <assert.h> /* PLANTED: <assert.h> is not for */
