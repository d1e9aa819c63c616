/* rehome-pg: one Peripheral Gateway side in the real world. */
#include "node/process/pg.h"

#include "node/main/main_common.h"

#include <stdio.h>
#include <sysexits.h>

int main(int argc, char **argv)
{
    static struct main_options options;
    static struct pg_process pg;
    struct driver *driver = main_begin(argc, argv, PROC_PG, &options);
    if (pg_process_init(&pg, &options.topology, options.self, driver_incarnation(driver),
                        driver_world(driver), loop_wall_us() - loop_now().us) != ERR_OK) {
        fprintf(stderr, "%s: not enough memory for its tables\n", options.name);
        driver_free(&driver);
        return EX_OSERR;
    }

    struct process process = pg_process_entries(&pg);
    main_end_when(driver, &pg.ended);
    int code = main_serve(driver, &process);

    pg_process_deinit(&pg);
    driver_free(&driver);
    return code;
}
