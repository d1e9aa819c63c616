/* import_again: an import into the files of an earlier one, which the user may have edited.
 *
 *     import_again_open --> the new texts are made --> import_again_merge --> import_files_write */
#ifndef CLUSTER_SITE_IMPORT_AGAIN_H
#define CLUSTER_SITE_IMPORT_AGAIN_H

#include "cluster/site/import_answers.h"
#include "cluster/site/import_files.h"
#include "cluster/site/merge.h"
#include "node/config/yaml_file.h"

/* All zero for a first import. */
struct import_again {
    json_t *record;  /* import_record.h */
    json_t *earlier; /* for import_plan_init */
    json_t *changes; /* merge.h */

    struct yaml_file file; /* the user's topology */
    struct merge_trio topology, rows;
    json_t *headings;
};

/* These two return an exit code, and have printed the error. Call close in either case. */
int import_again_open(struct import_again *again, const struct import_files *files);
/* Replace the texts of the topology and of the devices by the merged ones, or by NULL if the user's
 * file needs no change. */
int import_again_merge(struct import_again *again, char *texts[IMPORT_FILES]);

/* The publisher of the earlier import, if the user has since confirmed or corrected it; or NULL. */
const char *import_again_settled_publisher(const struct import_again *again);
/* Give the answers the earlier import's gateways and agents' phones, if the user has confirmed that
 * guess. The merge cannot protect them: it does not know which rows are facts of the export. */
void import_again_settle_devices(const struct import_again *again, struct import_answers *answers);

void import_again_print(const struct import_again *again);
void import_again_close(struct import_again *again);

#endif
