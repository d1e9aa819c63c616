/* run_player: moves forward and back in a recorded run, with only a batch of its events in memory.
 *
 * When it first passes one of a few evenly spaced moments, it keeps a copy of its state. To go
 * back, it returns to the nearest earlier copy, and reads on from there.
 *
 * It takes a finished run as the loader prepares it, with the legs of the calls, and so can give a
 * whole status. cluster/web/live/playback.h takes the raw rows of a file that may still grow, and
 * moves only a dashboard. */
#ifndef CLUSTER_LAB_QUERY_RUN_PLAYER_H
#define CLUSTER_LAB_QUERY_RUN_PLAYER_H

#include "cluster/judge/pieces/run_outline.h"
#include "cluster/judge/status/replay.h"
#include "cluster/web/live/dashboard.h"

struct run_player;

/* The player moves the replay and the dashboard, which have the topology of the sketch, and must
 * not have taken an event yet. All arguments are borrowed. */
struct run_player *run_player_new(struct run_outline *sketch, struct replay *replay,
                                  struct dashboard *dashboard);
void run_player_free(struct run_player **player);
/* Go to a moment, and fill *ret_status.
 * Errors   ERR_IO, ERR_CORRUPT; only run_player_free is allowed then. */
MUST_CHECK enum err run_player_seek(struct run_player *player, int64_t at_us,
                                    struct cluster_status *ret_status);

#endif
