#include "cluster/study/impact/impact.h"

#include "cluster/judge/text/json_text.h"
#include "cluster/study/impact/description.h"

#include <stdlib.h>

static json_t *value_of(int64_t value)
{
    return value == LOSS_COST_NEVER ? json_null() : json_integer(value);
}

static json_t *text_or_null(const char *text)
{
    return json_text_of(text[0] != '\0' ? text : NULL);
}

static void add_line(void *context, const char *topic, const char *text, uint32_t timers)
{
    json_t *indexes = json_array();
    for (int timer = 0; timer < ASSUMPTIONS_TIMERS; timer++) {
        if ((timers >> timer & 1) != 0) {
            json_array_append_new(indexes, json_integer(timer));
        }
    }

    json_array_append_new(context, json_pack("{s:s, s:o, s:o}", "topic", topic, "text",
                                             json_text_of(text), "timers", indexes));
}

static json_t *loss_json(const struct study *s, const struct study_row *row)
{
    /* A run that ends before the repair has no figures from FIGURE_RECORDS_CUT on. */
    json_t *figures = json_object();
    const bool repaired = row->typical->back.length_us > 0;
    for (enum figure f = 0; f < (repaired ? FIGURE_COUNT : FIGURE_RECORDS_CUT); f++) {
        json_object_set_new(figures, loss_cost_key(f),
                            json_pack("{s:o, s:o, s:o}", "median", value_of(row->median[f]), "min",
                                      value_of(row->min[f]), "max", value_of(row->max[f])));
    }

    json_t *moves = json_object();
    PROC_SET_EACH (id, design_kind(&s->site, PROC_NODE)) {
        if (row->typical->arrived[id.v] > 0) {
            json_object_set_new(moves, topology_name(&s->site, id),
                                json_integer(row->typical->arrived[id.v]));
        }
    }

    json_t *description = json_array();
    description_write(s, row, add_line, description);

    json_t *same_as = json_null();
    if (row->loss.alias) {
        same_as = json_text_of(study_listed(s, row)->loss.id);
    }

    const struct study_row *original = study_original(s, row);
    json_t *json =
        json_pack("{s:o, s:s, s:s, s:s++++, s:i, s:b, s:b, s:o, s:o, s:o, s:o}", "loss",
                  json_text_of(row->loss.id), "kind", loss_word(row->loss.kind), "effect",
                  study_effect_word(row->effect), "summary", phrase_lead(row), row->loss.title, " ",
                  phrase_harm(row).text, ".", "seeds", (int)row->seeds, "stands",
                  study_is_stable(row), "modelled", true, "same_as", same_as, "phones_move_to",
                  moves, "figures", figures, "account", description);
    json_object_set_new(json, "stands_for", json_integer(row->loss.twins + 1));
    json_object_set_new(json, "depends_on",
                        json_text_of(row->doubt.effect ? guess_word(row->doubt.guess) : NULL));
    json_object_set_new(json, "mirrors", json_text_of(original != NULL ? original->loss.id : NULL));
    return json;
}

static json_t *finding_json(const struct finding *f)
{
    char *lines = redesign_lines(&f->change);
    json_t *json = json_pack("{s:s, s:o, s:o, s:o, s:o, s:o, s:o}", "kind", f->kind, "loss",
                             json_text_of(f->row->loss.id), "reason", json_text_of(f->reason),
                             "harm", json_text_of(f->harm), "change", text_or_null(f->change.text),
                             "lines", text_or_null(lines), "after", text_or_null(f->after));
    free(lines);
    return json;
}

static json_t *questions_json(const struct questions *all)
{
    json_t *array = json_array();
    for (const struct question *q = all->at; q < all->at + all->n; q++) {
        json_t *loss = json_text_of(q->row != NULL ? q->row->loss.id : NULL);
        json_array_append_new(
            array, json_pack("{s:s, s:o, s:o, s:s, s:o}", "guess", guess_word(q->guess), "question",
                             json_text_of(q->ask), "meanwhile", json_text_of(q->meanwhile),
                             "answer", q->answer, "loss", loss));
    }
    return array;
}

static json_t *site_json(const struct impact_site *site, const struct study_row *only)
{
    const struct study *s = site->study;
    json_t *findings = only == NULL ? json_array() : NULL;
    for (uint32_t n = 0; n < site->findings.n; n++) {
        json_array_append_new(findings, finding_json(&site->findings.at[n]));
    }

    json_t *losses = json_array();
    json_t *pairs = json_array();
    STUDY_EACH (row, s) {
        if (row->seeds > 0) {
            json_array_append_new(study_is_single(row) || row == only ? losses : pairs,
                                  loss_json(s, row));
        }
    }

    json_t *timers = json_array();
    for (enum assumptions_timer timer = 0; timer < ASSUMPTIONS_TIMERS; timer++) {
        const struct assumptions assumption = assumptions_of(&s->site, timer);
        json_array_append_new(timers,
                              json_pack("{s:s, s:s, s:s, s:s, s:s}", "name", assumption.name, "key",
                                        assumption.key, "value", assumption.value.text, "source",
                                        assumption.source, "reference", assumption.reference));
    }

    json_t *assumptions = json_copy(site->assumed);
    json_t *of_model = assumptions_list(s);
    json_array_extend(assumptions, of_model);
    json_decref(of_model);

    return json_pack("{s:o, s:s, s:s, s:o*, s:o, s:o, s:o, s:o, s:O, s:o, s:O}", "site",
                     json_text_of(s->site.name), "profile", s->site.timers.profile, "how",
                     loss_how_word(s->how), "findings", findings, "losses", losses, "pairs", pairs,
                     "timers", timers, "assumptions", assumptions, "assumed_in_file", site->assumed,
                     "questions", questions_json(&site->questions), "warnings", site->warnings);
}

static json_t *confirm_json(const struct confirm *c, const struct study *s)
{
    json_t *figures = json_object();
    for (enum figure f = 0; f < FIGURE_COUNT; f++) {
        json_object_set_new(figures, loss_cost_key(f),
                            json_pack("{s:o, s:b}", "measured", value_of(c->measured.of[f]),
                                      "agrees", confirm_agrees(c, s, f)));
    }

    return json_pack("{s:s, s:o, s:b, s:o}", "backend", c->backend->word, "run",
                     json_text_of(c->run), "agrees", confirm_differences(c, s) == 0, "figures",
                     figures);
}

json_t *impact_json_of(const struct impact *i)
{
    json_t *root =
        json_pack("{s:i, s:s, s:s, s:o, s:o}", "schema", 1, "version", REHOME_VERSION, "computed",
                  i->date, "page", text_or_null(i->page), "mended", text_or_null(i->mended));
    json_object_update_new(root, site_json(&i->site, i->only));

    if (i->against.study != NULL) {
        json_object_set_new(root, "against", site_json(&i->against, NULL));
    }
    if (i->confirm.row != NULL) {
        json_object_set_new(root, "confirm", confirm_json(&i->confirm, i->site.study));
    }
    return root;
}
