/* basis: what the figures rest on: the timers, with their sources (docs/calibration.md), and the
 * assumptions that matter for a site. */
#ifndef CLUSTER_CONTROL_IMPACT_BASIS_H
#define CLUSTER_CONTROL_IMPACT_BASIS_H

#include "cluster/control/impact/phrase.h"

#include <jansson.h>

enum basis_timer {
    BASIS_KEEPALIVE,
    BASIS_REGISTRATIONS,
    BASIS_JTAPI,
    BASIS_POINT_MONITORS,
    BASIS_PHONE_MONITORS,
    BASIS_PRIVATE,
    BASIS_VISIBLE,
    BASIS_DESKTOP,
    BASIS_FALLBACK,
    BASIS_HOLD_DOWN,
    BASIS_TIMERS
};

struct basis {
    const char *name;
    struct phrase value;
    const char *source; /* in a word or two */
    const char *reference;
};

struct basis basis_of(const struct topology *t, enum basis_timer timer);
/* An array of sentences. */
json_t *basis_assumptions(const struct study *s);

#endif
