#include "node/config/topology_names.h"

#include "node/base/directory.h"
#include "node/base/memory.h"

static bool is_named(const struct topology *t, struct device_id phone)
{
    return topology_device_name(t, phone)[0] != '\0';
}

static bool has_name(const struct topology *t_or_null, const char *name)
{
    return t_or_null != NULL && device_id_some(directory_named(t_or_null, name));
}

static void keep_name(struct topology *t, const struct topology *kept, struct device_id phone)
{
    const struct device_id before = topology_number(kept, topology_device_number(t, phone));
    const char *name = topology_device_name(kept, before);
    if (device_id_some(before) && before.v <= kept->phones_n && !has_name(t, name)) {
        directory_name_phone(t, phone, name);
    }
}

/* A new phone must not take the name of a removed one, or it would inherit its state. `*spare` is
 * the last serial that was tried for a phone whose position was taken. */
static void give_new_name(struct topology *t, const struct topology *kept, struct device_id phone,
                          uint32_t *spare)
{
    char name[NAME_LEN];
    directory_serial_name(phone.v, name);
    while (has_name(t, name) || has_name(kept, name)) {
        directory_serial_name(++*spare, name);
    }
    directory_name_phone(t, phone, name);
}

static bool is_named_by_position(const struct topology *t, struct device_id phone)
{
    char name[NAME_LEN];
    directory_serial_name(phone.v, name);
    return strcmp(topology_device_name(t, phone), name) == 0;
}

static struct raw_phones range_from(const struct topology *t, const struct raw_phones *written,
                                    struct device_id first, uint32_t left)
{
    struct raw_phones range = *written;
    range.count = directory_phone_range(t, first, left);
    snprintf(range.first, sizeof range.first, "%s", topology_device_number(t, first));
    range.name = memory_string(topology_device_name(t, first));
    range.place = written->place != NULL ? memory_string(written->place) : NULL;

    if (written->protocol != NULL) {
        range.protocol = memory_new(1, sizeof *range.protocol);
        *range.protocol = *written->protocol;
    }
    if (written->sip != NULL) {
        range.sip = memory_new(1, sizeof *range.sip);
        range.sip->user = memory_string(topology_sip_user(t, first));
    }
    return range;
}

static void free_parts(struct raw_phones *range)
{
    free(range->name);
    free(range->place);
    free(range->protocol);
    if (range->sip != NULL) {
        free(range->sip->user);
        free(range->sip->secret);
        free(range->sip);
    }
}

/* Split each range where its names stop being consecutive. */
static void write_ranges(const struct topology *t, struct raw_topology *raw)
{
    struct raw_phones *ranges = NULL;
    size_t n = 0;
    size_t room = 0;
    struct device_id next = {1};

    for (uint32_t i = 0; i < raw->phones_count; i++) {
        const uint32_t end = next.v + raw->phones[i].count;
        while (next.v < end) {
            ranges = memory_grow(ranges, n, &room, sizeof *ranges);
            ranges[n] = range_from(t, &raw->phones[i], next, end - next.v);
            next.v += ranges[n++].count;
        }
        free_parts(&raw->phones[i]);
    }

    free(raw->phones);
    raw->phones = ranges;
    raw->phones_count = (uint32_t)n;
}

void topology_names_give(struct topology *t, const struct topology *kept, struct raw_topology *raw)
{
    /* The phones of the ranges come first; every row of the CSV file has a name. */
    bool *unnamed = memory_new(t->phones_n + 1, sizeof *unnamed);
    for (struct device_id id = {1}; id.v <= t->phones_n; id.v++) {
        unnamed[id.v] = !is_named(t, id);
        if (unnamed[id.v] && kept != NULL) {
            keep_name(t, kept, id);
        }
    }

    uint32_t spare = 0;
    bool by_position = true;
    for (struct device_id id = {1}; id.v <= t->phones_n; id.v++) {
        if (!is_named(t, id)) {
            give_new_name(t, kept, id, &spare);
        }
        by_position = by_position && (!unnamed[id.v] || is_named_by_position(t, id));
    }
    free(unnamed);

    if (!by_position) {
        write_ranges(t, raw);
    }
}
