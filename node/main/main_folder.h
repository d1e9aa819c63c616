/* main_folder: what a daemon does about a state folder that is empty at its start, or that goes
 * while it runs. It needs no help from the command, because systemd starts it too. */
#ifndef NODE_MAIN_MAIN_FOLDER_H
#define NODE_MAIN_MAIN_FOLDER_H

#include "node/main/main_common.h"

/* Whether a node or a controller side that has no log or database must have lost it: no marker says
 * that this is a first start, or that the loss is known already. */
bool main_folder_is_lost(const struct main_options *options);
/* Make such a process abstain. Call it before the log or the database is made. Logs any error, and
 * returns an exit code. */
MUST_CHECK int main_folder_abstain(const struct main_options *options);
/* The process has its log or database, so no later start is a first one. */
void main_folder_end_first_start(const struct main_options *options);

/* Stop the driver when the folder is gone. Logs any error, and returns an exit code. */
MUST_CHECK int main_folder_watch(const struct main_options *options, struct driver *driver);
/* As state_is_gone. The command still finds a process whose folder was only moved. */
bool main_folder_is_gone(void);

#endif
