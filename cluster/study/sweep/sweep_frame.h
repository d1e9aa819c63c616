/* sweep_frame: what the page of a sweep and that of a comparison share. */
#ifndef CLUSTER_STUDY_SWEEP_SWEEP_FRAME_H
#define CLUSTER_STUDY_SWEEP_SWEEP_FRAME_H

#include "cluster/study/sweep/graph.h"
#include "cluster/web/page/page.h"

/* Embedded by the build. */
extern const char sweep_prose_html[];

/* Write a fragment of sweep_prose.html with its values, or with NULL. */
#define SWEEP_FRAME_PUT(out, name, ...) \
    page_fragment_of(out, sweep_prose_html, name, (const char *const[]){__VA_ARGS__})
#define SWEEP_FRAME_TABLE_END "</tbody></table></div>"

/* All of the page before its first text. */
void sweep_frame_head(FILE *out, const char *title);
/* Write the chart with a link that saves it as `file`, and release it. Returns it as an SVG file,
 * which the caller frees. */
char *sweep_frame_chart(FILE *out, struct graph *g, const char *file);
/* The heading of a setting's column. */
void sweep_frame_setting(FILE *out, const char *name);

#endif
