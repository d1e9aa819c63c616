/* Fuzzes a PG side with input from its CTI Manager, its partner, the controller and a fleet. */
#include "node/base/memory.h"
#include "node/process/pg.h"
#include "tests/fuzz/hostile.h"

#include <stdlib.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static struct hostile h;
    struct pg_process *pg = memory_new(1, sizeof *pg);
    hostile_init(&h, "pga");
    enum err err = pg_process_init(pg, &h.topology, h.self, (struct incarnation){1}, &h.world, 0);
    ASSERT(err == ERR_OK);
    h.process = pg_process_entries(pg);

    hostile_run(&h, data, size);

    pg_process_deinit(pg);
    free(pg);
    hostile_deinit(&h);
    return 0;
}
