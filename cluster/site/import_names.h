/* import_names: turns the names and numbers of an export into ones that a topology accepts, or
 * into anonymous ones. Each result is distinct, and lives as long as `taken`.
 *
 * No result has a quote, a backslash, a semicolon or a control character, and none begins like a
 * spreadsheet's formula, except for the + of a number. */
#ifndef CLUSTER_SITE_IMPORT_NAMES_H
#define CLUSTER_SITE_IMPORT_NAMES_H

#include "cluster/site/name_index.h"

enum import_rule {
    IMPORT_RULE_PROCESS,
    IMPORT_RULE_DEVICE,
    IMPORT_RULE_LABEL, /* groups and places */
};

/* One name space. Initialize the first two fields, and the rest with zero. */
struct import_names {
    enum import_rule rule;
    bool anonymous;
    struct name_index taken;
    uint32_t suffix;  /* the last that was used to make a name distinct */
    uint32_t changed; /* names of the export that were invalid or taken */
};

/* The name for something that the export calls `real`. `stand_in` replaces it if the names are
 * anonymous, or if nothing of it is valid. */
const char *import_names_of(struct import_names *names, const char *real, const char *stand_in);
/* The name for something that the import adds. */
const char *import_names_own(struct import_names *names, const char *wanted);

struct import_numbers {
    struct name_index taken;
    uint32_t last; /* of those that were made up */
};

/* Claim a number of the export for one device. Returns false if it is invalid or already claimed.
 * `wildcards` allows X. */
bool import_names_claim(struct import_numbers *numbers, const char *real, bool wildcards);
/* Whether the number has the form of those that are made up. */
bool import_names_is_made_up(const char *number);
/* A number that is not claimed. Call it only after the last claim. */
const char *import_names_free_number(struct import_numbers *numbers);

#endif
