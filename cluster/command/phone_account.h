/* phone_account: `rehome phone NUMBER account`, the settings of a real SIP phone. */
#ifndef CLUSTER_COMMAND_PHONE_ACCOUNT_H
#define CLUSTER_COMMAND_PHONE_ACCOUNT_H

#include "cluster/lab/host/workdir/workdir.h"
#include "cluster/terminal/options.h"

struct phone_account_options {
    const char *baresip; /* a folder, or "-"; NULL: print the settings */
    const char *tone;
};

/* Exits with 64 if the options do not go together. `asked`: the command's key is `account`. */
void phone_account_check(const struct options *o, const struct phone_account_options *wish,
                         bool asked);
MUST_CHECK int phone_account_run(const struct options *o, const struct phone_account_options *wish,
                                 const struct cluster *c, struct device_id phone);

#endif
