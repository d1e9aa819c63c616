#include "node/base/fault.h"

#include <stdio.h>
#include <string.h>

#define ROW(name, word, how, detail, target, life, notice, place, done, meaning) \
    [FAULT_##name] = {#word,                                                     \
                      how,                                                       \
                      detail,                                                    \
                      FAULT_TARGET_##target,                                     \
                      FAULT_LIFE_##life,                                         \
                      FAULT_NOTICE_##notice,                                     \
                      FAULT_PLACE_##place,                                       \
                      done,                                                      \
                      meaning},
static const struct fault_row rows[FAULT_COUNT] = {
    [FAULT_NONE] = {"none", "", "", .done = "gone", .meaning = "nothing"}, FAULT_MAP(ROW)};

const struct fault_row *fault_row(enum fault_kind kind)
{
    return &rows[(unsigned)kind < FAULT_COUNT ? kind : FAULT_NONE];
}

bool fault_needs_node(enum fault_kind kind)
{
    const enum fault_target target = fault_row(kind)->target;
    return target == FAULT_TARGET_SERVICE || target == FAULT_TARGET_MEMBERS || kind == FAULT_ROT;
}

bool fault_leaves_running(enum fault_kind kind)
{
    return fault_row(kind)->life == FAULT_LIFE_RUNS;
}

bool fault_survived(enum fault_kind kind)
{
    enum fault_life life = fault_row(kind)->life;
    return life == FAULT_LIFE_SLEEPS || life == FAULT_LIFE_ALONE;
}

bool fault_has_parts(enum fault_kind kind)
{
    enum fault_target target = fault_row(kind)->target;
    return target == FAULT_TARGET_PARTS || target == FAULT_TARGET_NETWORK;
}

enum fault_kind fault_named(const char *word)
{
    for (unsigned k = FAULT_NONE + 1; k < FAULT_COUNT; k++) {
        if (strcmp(rows[k].word, word) == 0) {
            return (enum fault_kind)k;
        }
    }
    return FAULT_NONE;
}

const char *fault_word(enum fault_kind kind)
{
    return fault_row(kind)->word;
}

const char *fault_net_word(enum fault_net net)
{
    static const char *const words[] = {"", "visible", "private"};
    return words[net];
}

enum fault_net fault_net_named(const char *word)
{
    for (enum fault_net net = FAULT_NET_VISIBLE; net <= FAULT_NET_PRIVATE; net++) {
        if (strcmp(fault_net_word(net), word) == 0) {
            return net;
        }
    }
    return FAULT_NET_NONE;
}

void fault_text(enum fault_kind kind, enum service service, char *ret, size_t size)
{
    const struct fault_row *row = fault_row(kind);
    const char *detail = service != SERVICE_NONE ? service_text(service) : row->detail;
    snprintf(ret, size, "%s%s%s", row->how, detail[0] != '\0' ? " " : "", detail);
}

void fault_add_entry(const char *entry, char *text, size_t size)
{
    const size_t used = strlen(text);
    if (entry[0] != '\0') {
        snprintf(text + used, size - used, " %s", entry);
    }
}

enum fault_kind fault_of_service(enum fault_kind kind)
{
    for (unsigned k = FAULT_NONE + 1; k < FAULT_COUNT; k++) {
        if (rows[k].target == FAULT_TARGET_SERVICE &&
            strcmp(rows[k].how, fault_row(kind)->how) == 0) {
            return (enum fault_kind)k;
        }
    }
    return FAULT_NONE;
}

static const char *last_word(const char *text)
{
    const char *blank = strrchr(text, ' ');
    return blank != NULL ? blank + 1 : text;
}

static bool row_matches(const struct fault_row *row, const char *text)
{
    size_t n = strcspn(text, " ");
    if (strlen(row->how) != n || strncmp(row->how, text, n) != 0) {
        return false;
    }

    if (row->target == FAULT_TARGET_SERVICE) {
        return fault_service(text) != SERVICE_NONE;
    }
    return row->detail[0] == '\0' || strcmp(row->detail, last_word(text)) == 0;
}

/* The last match wins: a specific row ("partition one-way") follows the general one
 * ("partition"). */
enum fault_kind fault_from_text(const char *text)
{
    enum fault_kind kind = FAULT_NONE;
    for (unsigned k = FAULT_NONE + 1; k < FAULT_COUNT; k++) {
        if (row_matches(&rows[k], text)) {
            kind = (enum fault_kind)k;
        }
    }
    return kind;
}

enum service fault_service(const char *text)
{
    for (unsigned v = SERVICE_NONE + 1; v < SERVICE_COUNT; v++) {
        if (strcmp(service_text((enum service)v), last_word(text)) == 0) {
            return (enum service)v;
        }
    }
    return SERVICE_NONE;
}
