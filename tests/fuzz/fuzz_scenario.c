/* Fuzzes the parser of scenario files. */
#include "cluster/chaos/scenario/scenario_file.h"
#include "node/base/memory.h"
#include "tests/fuzz/tape.h"

#include <stdlib.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    char *text = memory_bytes(size + 1);
    FILE *errors = fopen("/dev/null", "we");
    struct scenario *scenario = NULL;
    ASSERT(errors != NULL);
    memcpy(text, data, size);
    text[size] = '\0';

    if (scenario_file_parse("a.yaml", text, errors, &scenario) == ERR_OK) {
        ASSERT(scenario->triggers_count > 0); /* the first is the default */
        ASSERT(scenario->backends_count > 0);
    } else {
        ASSERT(scenario == NULL);
        ASSERT(ftell(errors) != 0); /* a rejected file must produce an error message */
    }

    scenario_file_free(&scenario);
    fclose(errors);
    free(text);
    return 0;
}
