#include "cluster/site/import_names.h"

#include "node/base/id.h"
#include "node/base/name.h"
#include "node/base/number.h"
#include "node/base/topology.h"
#include "node/base/utf8.h"

#include <stdio.h>
#include <string.h>

#define ALNUM        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789"
#define SUFFIX_LEN   12
#define MADE_UP_FROM 99000000u

static bool is_allowed(enum import_rule rule, const char *character, bool first)
{
    static const char *const signs[] = {[IMPORT_RULE_PROCESS] = "-_.",
                                        [IMPORT_RULE_DEVICE] = "-_.@:/+ ",
                                        [IMPORT_RULE_LABEL] = "-_.@:/+ ,()&'"};
    if ((unsigned char)*character >= 0x80) {
        return rule == IMPORT_RULE_LABEL;
    }
    return strchr(ALNUM, *character) != NULL || (!first && strchr(signs[rule], *character) != NULL);
}

/* Copy at most `size` - 1 bytes of whole characters. One that the rule forbids is dropped at the
 * start, and becomes an underscore elsewhere. */
static void copy_allowed(enum import_rule rule, const char *real, char *ret, size_t size)
{
    size_t n = 0;
    for (size_t length = 0; (length = utf8_length(real)) > 0 && n + length < size; real += length) {
        if (is_allowed(rule, real, n == 0)) {
            memcpy(ret + n, real, length);
            n += length;
        } else if (n > 0) {
            ret[n++] = '_';
        }
    }

    while (n > 0 && ret[n - 1] == ' ') {
        n--;
    }
    ret[n] = '\0';
}

static bool is_valid(enum import_rule rule, const char *name)
{
    if (rule == IMPORT_RULE_PROCESS) {
        return name_is_host(name) && !name_is_reserved(name);
    }
    return name[0] != '\0';
}

static bool is_free(const struct import_names *names, const char *name)
{
    return name_index_find(&names->taken, name) == NAME_INDEX_NONE;
}

const char *import_names_own(struct import_names *names, const char *wanted)
{
    char name[NAME_LEN];
    snprintf(name, sizeof name, "%s", wanted);

    /* The suffix never starts again, so that many equal names take linear time. */
    while (!is_free(names, name)) {
        copy_allowed(names->rule, wanted, name, sizeof name - SUFFIX_LEN);
        snprintf(name + strlen(name), SUFFIX_LEN, "-%u", ++names->suffix + 1);
    }

    const uint32_t position = name_index_add(&names->taken, name);
    return names->taken.names[position];
}

const char *import_names_of(struct import_names *names, const char *real, const char *stand_in)
{
    if (names->anonymous) {
        return import_names_own(names, stand_in);
    }

    char allowed[NAME_LEN];
    copy_allowed(names->rule, real, allowed, sizeof allowed);

    /* An address with a suffix would be no valid name, so a process gets none. */
    const bool usable = is_valid(names->rule, allowed) &&
                        (names->rule != IMPORT_RULE_PROCESS || is_free(names, allowed));
    const char *name = import_names_own(names, usable ? allowed : stand_in);

    names->changed += strcmp(name, real) != 0;
    return name;
}

bool import_names_claim(struct import_numbers *numbers, const char *real, bool wildcards)
{
    if (!number_is_dialable(real, wildcards) || strlen(real) >= NUMBER_LEN) {
        return false;
    }

    const uint32_t before = numbers->taken.n;
    return name_index_add(&numbers->taken, real) == before;
}

bool import_names_is_made_up(const char *number)
{
    uint64_t value = 0;
    return number_read(number, MADE_UP_FROM + 2 * DEVICES_MAX, &value) && value > MADE_UP_FROM;
}

const char *import_names_free_number(struct import_numbers *numbers)
{
    char number[NUMBER_LEN];
    do {
        snprintf(number, sizeof number, "%u", MADE_UP_FROM + ++numbers->last);
    } while (name_index_find(&numbers->taken, number) != NAME_INDEX_NONE);

    const uint32_t position = name_index_add(&numbers->taken, number);
    return numbers->taken.names[position];
}
