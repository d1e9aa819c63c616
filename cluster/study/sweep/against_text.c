#include "cluster/study/sweep/against_text.h"

#include "cluster/terminal/table.h"
#include "cluster/terminal/wrap.h"

#include <ctype.h>
#include <string.h>

static struct table *table_of(const struct against *c, const struct sweep_stored_part *part)
{
    static const enum column results[] = {COLUMN_MEAN_A, COLUMN_MEAN_B, COLUMN_DIFFERENCE,
                                          COLUMN_CI95, COLUMN_END};
    enum column columns[COLUMN_COUNT] = {COLUMN_SETTING, COLUMN_SETTING};
    size_t n = part->axes_n;
    if (c->has_real) {
        columns[n++] = COLUMN_BACKEND;
    }
    memcpy(columns + n, results, sizeof results);

    struct table *table = table_new(columns);
    for (uint32_t axis = part->named ? 1 : 0; axis < part->axes_n; axis++) {
        char heading[SETTING_NAME_LEN];
        snprintf(heading, sizeof heading, "%s", setting_short(part->axes[axis].name));
        for (char *letter = heading; *letter != '\0'; letter++) {
            *letter = (char)toupper((unsigned char)*letter);
        }
        table_rename(table, axis, heading);
    }
    return table;
}

static void add_row(struct table *table, const struct against *c, const struct against_pair *pair,
                    uint32_t figure)
{
    char text[MEASURE_TEXT_LEN];
    table_row(table);
    for (uint32_t i = 0; i < pair->part->axes_n; i++) {
        table_cell(table, "%s", pair->part->axes[i].values[pair->at[i]]);
    }
    if (c->has_real) {
        table_cell(table, "%s", pair->rows[0]->backend);
    }
    for (size_t side = 0; side < AGAINST_SIDES; side++) {
        table_cell(table, "%s",
                   measure_text(pair->rows[side]->sums[figure].of[MEASURE_MEAN], text));
    }

    const struct measure_change change = against_change(pair, figure);
    table_cell(table, "%s", measure_change_text(&change, text));
    table_cell(table, "%s%s", change.margin != MEASURE_NONE ? "+-" : "",
               measure_text(change.margin, text));
}

static void print_figure(const struct against *c, const struct sweep_stored_part *part,
                         uint32_t figure)
{
    char line[AGAINST_LINE_LEN];
    printf("%s: %s\n", measure_at(figure)->title, measure_at(figure)->key);

    struct table *table = table_of(c, part);
    for (const struct against_pair *pair = c->pairs; pair < c->pairs + c->pairs_n; pair++) {
        if (pair->part == part) {
            add_row(table, c, pair, figure);
        }
    }
    table_end(&table);
    wrap_line(stdout, against_finding(c, part, figure, line));
}

static void print_part(const struct against *c, const struct sweep_stored_part *part)
{
    bool titled = part->title[0] == '\0';
    for (uint32_t i = 0; i < c->figures_n; i++) {
        if (!against_has(c, part, c->figures[i])) {
            continue;
        }

        putchar('\n');
        if (!titled) {
            wrap_line(stdout, part->title);
            titled = true;
        }
        print_figure(c, part, c->figures[i]);
    }
}

void against_text_print(const struct against *c)
{
    printf("A %s\nB %s\n", c->sweeps[0].folder, c->sweeps[1].folder);
    for (size_t i = 0; i < json_array_size(c->notes); i++) {
        wrap_line(stdout, json_string_value(json_array_get(c->notes, i)));
    }

    for (uint32_t i = 0; i < c->layout->parts_n; i++) {
        print_part(c, &c->layout->parts[i]);
    }
}
