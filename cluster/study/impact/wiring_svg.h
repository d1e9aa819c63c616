/* wiring_svg: the wiring diagram on the impact page. The page holds the diagram once; the picture
 * of each loss reuses it with <use>, and adds its marks. */
#ifndef CLUSTER_STUDY_IMPACT_WIRING_SVG_H
#define CLUSTER_STUDY_IMPACT_WIRING_SVG_H

#include "cluster/study/impact/loss.h"

#include <stdio.h>

/* The diagram itself; the servers in `weak` are marked as single points of failure. */
void wiring_svg_draw(FILE *f, const struct topology *t, uint64_t weak);
void wiring_svg_draw_loss(FILE *f, const struct topology *t, const struct loss *loss);

/* The picture of the first sheet. That of a large site has only the names, so its page also needs
 * wiring_svg_draw. */
void wiring_svg_draw_sheet(FILE *f, const struct topology *t, uint64_t weak);
/* Its height, once it is shrunk to `width`. */
int wiring_svg_sheet_height(const struct topology *t, int width);
bool wiring_svg_is_large(const struct topology *t);

#endif
