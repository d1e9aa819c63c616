/* topology_import: `rehome topology import`, which makes a topology from Unified CM's export. */
#ifndef CLUSTER_COMMAND_TOPOLOGY_IMPORT_H
#define CLUSTER_COMMAND_TOPOLOGY_IMPORT_H

#include "cluster/site/import_answers.h"

/* The command line. An option that is not given is NULL. */
struct topology_import {
    const char *export, *output;
    const char *name, *cdr;
    const char *answers[IMPORT_QUESTIONS];
    bool anonymize, json;
};

/* Returns an exit code, and has printed the result or the error. */
int topology_import_run(const struct topology_import *request);

#endif
