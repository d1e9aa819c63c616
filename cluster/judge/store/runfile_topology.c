/* The topology that a run file keeps of its run. */
#include "cluster/judge/store/runfile.h"

#include "node/base/memory.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define TOPOLOGY "topology"
#define TEXT_MAX (1u << 20) /* of a topology file */

enum err runfile_topology_keep(struct runfile *r, const char *path)
{
    char *kept = runfile_topology(r);
    if (kept != NULL) {
        free(kept);
        return ERR_OK;
    }

    TRY(runfile_meta_set(r, RUNFILE_META_READS, "index"));

    FILE *f = fopen(path, "re");
    if (f == NULL) {
        return ERR_IO;
    }

    enum err err = ERR_IO;
    char *text = memory_new(1, TEXT_MAX + 1);
    if (fread(text, 1, TEXT_MAX, f) > 0 && !ferror(f)) {
        err = runfile_meta_set(r, TOPOLOGY, text);
    }

    free(text);
    fclose(f);
    return err;
}

char *runfile_topology(struct runfile *r)
{
    return runfile_meta_copy(r, TOPOLOGY);
}

/* A stored topology has one layout, whatever that of the user's file was. */
static bool has_line(struct runfile *r, const char *line)
{
    char *text = runfile_topology(r);
    const bool found = text != NULL && strstr(text, line) != NULL;
    free(text);
    return found;
}

enum topology_reads runfile_topology_reads(struct runfile *r)
{
    if (has_line(r, "\n  reads: entry\n")) {
        return TOPOLOGY_READS_ENTRY;
    }
    if (has_line(r, "\n  reads: index\n")) {
        return TOPOLOGY_READS_INDEX;
    }

    char way[RUNFILE_META_LEN];
    const bool by_index = strcmp(runfile_meta(r, RUNFILE_META_READS, way), "index") == 0;
    return by_index ? TOPOLOGY_READS_INDEX : TOPOLOGY_READS_ENTRY;
}
