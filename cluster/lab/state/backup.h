/* backup: what outlasts an era of the registry, and its file.
 *
 * That is the forwards, the settings, and the numbers above which the next era must begin. Who
 * serves which device is not kept: a registration ends with its node's process, and the device
 * registers again. Nothing is stored by position, so a backup outlasts edits of the topology.
 *
 * The file is one JSON object. Its `checksum` covers the other keys, in compact and sorted form. */
#ifndef CLUSTER_LAB_STATE_BACKUP_H
#define CLUSTER_LAB_STATE_BACKUP_H

#include "node/registry/registry_era.h"

#define BACKUP_BYTES_MAX  (1 << 20) /* several times the largest that can be written */
#define BACKUP_TAKEN_LEN  32
#define BACKUP_WHY_LEN    256
#define BACKUP_COUNTS_LEN 64

struct backup {
    char cluster[NAME_LEN];
    uint64_t cluster_id;          /* tells clusters of one name apart; 0: not known */
    char taken[BACKUP_TAKEN_LEN]; /* RFC 3339 */
    bool incomplete;              /* it may lack acknowledged writes */
    bool later_format;            /* why backup_parse has refused it */
    struct registry_era reached;
    uint64_t starts; /* the highest incarnation of any node */
    uint32_t forwards_n, settings_n;
    struct registry_forward forwards[REGISTRY_FORWARDS_MAX];
    struct registry_setting settings[REGISTRY_CONFIG_MAX];
};

/* The text of the file; the caller frees it. */
char *backup_format(const struct backup *b);
/* Read such a text. false: `ret_why` says what is wrong with it, as "is cut short", and `*ret` may
 * be partly filled. */
bool backup_parse(const char *text, size_t length, char ret_why[BACKUP_WHY_LEN],
                  struct backup *ret);

/* Remove the keys of the workload, which a run that is going on or was killed has written. */
void backup_omit_test_keys(struct backup *b);

/* The number of forwards and settings that only one of the two has, or that have another value. */
uint32_t backup_differences(const struct backup *a, const struct backup *b);
/* The number of forwards and settings of `a` that `b` lacks, or has with another value. */
uint32_t backup_missing(const struct backup *a, const struct backup *b);

/* "1 forward and 0 settings" */
const char *backup_counts(const struct backup *b, char ret[BACKUP_COUNTS_LEN]);

#endif
