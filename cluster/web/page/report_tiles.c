#include "cluster/web/page/report_tiles.h"

#include "cluster/judge/judgement/words/ending_tiles.h"
#include "cluster/judge/judgement/words/summary.h"
#include "cluster/judge/text/json_text.h"
#include "cluster/web/page/page.h"

/* Only the note has names of the user's. */
static void put_tile(FILE *f, const json_t *tile)
{
    const json_t *rows = json_object_get(tile, "rows");
    const char *note = json_text_at(tile, "note");
    const char *anchor = json_text_at(tile, "anchor");

    fprintf(f, "<div class=\"tile%s\"><h2>%s</h2><p><b>%s</b>%s</p><dl>",
            json_is_true(json_object_get(tile, "alarm")) ? " fail" : "",
            json_text_at(tile, "title"), json_text_at(tile, "value"), json_text_at(tile, "what"));
    for (size_t i = 0; i < json_array_size(rows); i++) {
        const json_t *row = json_array_get(rows, i);
        fprintf(f, "<dt>%s<dd>%s", json_text_at(row, "label"), json_text_at(row, "text"));
    }
    fputs("</dl>", f);

    if (note[0] != '\0') {
        fputs("<small>", f);
        page_text(f, note);
        fputs("</small>", f);
    }
    if (anchor[0] != '\0') {
        fprintf(f, "<small><a href=\"#%s\">See the %s</a></small>", anchor, anchor);
    }
    fputs("</div>", f);
}

void report_tiles_write(FILE *f, const struct judged *j)
{
    json_t *tiles = ending_tiles_json(j);

    fputs("<div class=tiles>", f);
    for (size_t i = 0; i < json_array_size(tiles); i++) {
        put_tile(f, json_array_get(tiles, i));
    }
    fputs("</div>", f);
    json_decref(tiles);
}

static bool has_outage(const struct effects_account *a)
{
    return a->devices.hit + a->agents.hit + a->numbers.hit + a->callers.hit > 0;
}

bool report_tiles_have_harm(const struct judged *j)
{
    const struct run_figures *all = &j->figures;
    const struct summary_records r = summary_records_of(j);

    return has_outage(&all->effects.by[EFFECTS_FAULT]) ||
           has_outage(&all->effects.by[EFFECTS_UNEXPLAINED]) ||
           all->preserved + all->dropped_in_setup + all->disconnected > 0 || r.wrong > 0 ||
           r.failed != NULL;
}
