#include "node/base/config.h"
#include "node/base/directory.h"
#include "tests/unit/unit.h"

#include <stdio.h>
#include <string.h>

static struct topology t;

/* Phones 1001 to 1010, the dialled number 80001. */
static int make(void **)
{
    topology_deinit(&t);
    memset(&t, 0, sizeof t);
    t.groups_n = 1;
    directory_add_phones(&t, "1001", 10, (struct topology_phone){0});
    directory_add_dialled(&t, (struct topology_dialled){.number = "80001"});
    return 0;
}

TEST_WITH(test_config__known_keys_with_valid_values_are_accepted, make, NULL)
{
    static const char *const good[] = {
        "fallback=graceful", "fallback=auto",       "fallback=manual",
        "fallback=",         "recovery.80001=1010", "recovery.80001=80001",
        "recovery.80001=",   "note.greeting=hello", "note.greeting="};

    for (size_t i = 0; i < sizeof good / sizeof good[0]; i++) {
        assert_null(config_problem(&t, good[i]));
    }
}

TEST_WITH(test_config__unknown_keys_and_invalid_values_are_refused_with_a_reason, make, NULL)
{
    static const struct {
        const char *text, *word;
    } bad[] = {{"nonsense=1", "nothing in the cluster"},
               {"fallbacks=auto", "nothing in the cluster"},
               {"note.=1", "nothing in the cluster"},
               {"=1", "nothing in the cluster"},
               {"login=manual", "topology file"},
               {"control=until_clear", "topology file"},
               {"fallback=never", "graceful, auto or manual"},
               {"recovery.99=1010", "dialled number"},
               {"recovery.1001=1010", "dialled number"},
               {"recovery.80001=1011", "no device"},
               {"recovery.80001=ten", "no device"},
               {"fallback", "NAME=VALUE"},
               {"note.a-name-that-is-longer-than-any=1", "too long"}};

    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++) {
        const char *complaint = config_problem(&t, bad[i].text);
        assert_non_null(complaint);
        assert_non_null(strstr(complaint, bad[i].word));
    }
}
