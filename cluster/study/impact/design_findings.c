#include "cluster/study/impact/design_findings.h"

#include "cluster/site/topology_text.h"
#include "cluster/study/impact/flaws.h"
#include "cluster/study/impact/loss_entries.h"
#include "cluster/study/impact/phrase.h"
#include "cluster/study/impact/rounds.h"
#include "cluster/terminal/memory_text.h"
#include "cluster/terminal/outcome.h"
#include "cluster/terminal/text.h"
#include "node/base/directory.h"
#include "node/base/err.h"
#include "node/config/topology_file.h"

#define IF_GUESSED " If the guess is right:"

/* -- Simulating the mended site. -- */

/* The mended site is written as YAML and parsed again, so the trial tests the file that the user
 * gets. */
static int try_changes(const struct search *s, const struct study_work *work)
{
    struct topology *read = memory_new(1, sizeof *read);
    char *text = topology_text_of(&s->all->mended);
    const enum err err = topology_file_parse("mended.yaml", text, stderr, read);
    if (err == ERR_OK) {
        s->all->trial = study_new(read, s->study->how);
    }
    free(text);
    topology_deinit(read);
    free(read);

    if (err != ERR_OK) {
        return outcome_error(OUTCOME_BUG, NULL, "the changes make a file that is wrong");
    }
    return rounds_trial(s->all->trial, work);
}

/* The same loss on the mended site, or `row` itself if the trial has no such loss. */
static const struct study_row *after_changes(const struct search *s, const struct study_row *row)
{
    if (s->all->trial == NULL) {
        return row;
    }

    const struct study_row *again = study_find(s->all->trial, row->loss.id);
    if (again != NULL) {
        return study_listed(s->all->trial, again);
    }

    /* With more channels, another gateway may have come to stand for this one. */
    STUDY_EACH (other, s->all->trial) {
        if (loss_entries_alike(&row->loss, &other->loss, &s->all->trial->site)) {
            return other;
        }
    }
    return row;
}

static bool relieves(const struct search *s)
{
    for (uint32_t v = 1; v <= PROCS_MAX; v++) {
        if (group_set_count(&s->reliefs[v].groups) > 0) {
            return true;
        }
    }
    return false;
}

/* Whether a new or moved gateway survives the loss. That helps even if study_harm stays the same,
 * because the loss still takes another gateway. */
static bool spares_trunks(const struct finding *f, const struct study_row *again)
{
    return f->change.gateway != NULL && again->effect < STUDY_OUTAGE &&
           again->median[FIGURE_GATEWAYS_STRANDED] < f->change.site->gateways_n;
}

/* What the changes bring back into service: "10 agents"; empty if nothing. Gateways, agents and
 * numbers are of no use while all routing stops. */
static struct phrase regained(const struct study_row *row, const struct study_row *again)
{
    const bool stops = again->median[FIGURE_ROUTING_GAP] == LOSS_COST_NEVER;
    for (enum site_kind kind = 0; kind < (stops ? SITE_GATEWAYS : SITE_KINDS); kind++) {
        const enum figure stranded = loss_cost_like(FIGURE_PHONES_STRANDED, kind);
        if (again->median[stranded] < row->median[stranded]) {
            return phrase_count(row->median[stranded] - again->median[stranded], phrase_noun(kind));
        }
    }
    return phrase_of("%s", "");
}

/* What follows "With this change, "; empty if the change does not help. */
static struct phrase improvement(const struct search *s, const struct finding *f)
{
    const struct study_row *again = after_changes(s, f->row);
    const struct phrase harm = phrase_harm(again);
    const struct phrase back = regained(f->row, again);
    const bool milder = study_harm(again) < study_harm(f->row);

    if (milder && strcmp(harm.text, phrase_harm(f->row).text) != 0) {
        return phrase_of("the same loss %s", harm.text);
    }
    if (milder && back.text[0] != '\0') {
        return phrase_of("the same loss no longer takes %s out of service", back.text);
    }
    if (spares_trunks(f, again)) {
        return phrase_of("a gateway survives the same loss, which still %s", harm.text);
    }
    return phrase_of("%s", "");
}

/* The finding whose remedy a guessed flaw would hide, because the same loss shows both; or NULL. */
static struct finding *hidden_by(const struct search *s, const struct finding *guessed)
{
    for (uint32_t i = 0; i < s->all->n && guessed->remedy.servers != 0; i++) {
        struct finding *f = &s->all->at[i];
        if (!f->guessed && f->row == guessed->row && f->remedy.kind != REMEDY_NONE) {
            return f;
        }
    }
    return NULL;
}

/* Makes the mended site anew, from the remedies that are left. */
static void mend(const struct search *s)
{
    struct design_findings *all = s->all;
    topology_deinit(&all->mended);
    directory_copy(&s->study->site, &all->mended);
    for (uint32_t i = 0; i < all->n; i++) {
        all->at[i].change = (struct redesign){.site = &all->mended};
        if (!all->at[i].guessed || hidden_by(s, &all->at[i]) != NULL) {
            flaws_mend(&all->at[i]);
        }
    }

    for (uint32_t i = 0; i < all->n; i++) {
        struct redesign *own = &all->at[i].change;
        struct finding *fact = all->at[i].guessed ? hidden_by(s, &all->at[i]) : NULL;
        if (fact != NULL && own->text[0] != '\0') {
            const char *lead = fact->change.has_guess ? "" : IF_GUESSED;
            fact->change.has_guess = true;
            text_add(fact->change.text, sizeof own->text, "%s %s", lead, own->text);
            fact->change.procs |= own->procs;
            own->text[0] = '\0';
        }
    }
}

/* Returns whether the mended site has a change that is now withdrawn. */
static bool withdraw_useless(const struct search *s)
{
    bool withdrawn = false;
    for (uint32_t i = 0; i < s->all->n; i++) {
        struct finding *f = &s->all->at[i];
        if (f->change.text[0] != '\0' && improvement(s, f).text[0] == '\0') {
            f->remedy = (struct remedy){0};
            withdrawn = true;
        }
    }
    return withdrawn;
}

static void describe_results(const struct search *s)
{
    const bool several = design_findings_changes(s->all) > 1 || relieves(s);
    for (uint32_t i = 0; i < s->all->n; i++) {
        struct finding *f = &s->all->at[i];
        const struct phrase result = improvement(s, f);
        if (f->remedy.kind == REMEDY_NONE || result.text[0] == '\0') {
            continue;
        }

        const bool own = f->change.text[0] != '\0';
        if (!own) {
            snprintf(f->change.text, sizeof f->change.text, "The other changes mend this, too.");
        }
        snprintf(f->after, sizeof f->after, "With %s, %s%s.",
                 own && !several ? "this change" : "all changes", result.text,
                 guess_doubt_about_design(&s->study->site) ? ", if the guesses are right" : "");
    }
}

/* The single loss after which the node carries the most phones; NULL if none exceeds the initial
 * value of `*ret_phones`, or if the node is a guess. */
static const struct study_row *heaviest(const struct study *study, const char *node,
                                        uint32_t *ret_phones)
{
    const struct proc_id id = topology_proc_named(&study->site, node);
    const uint64_t guessed =
        guess_doubt_servers(&study->site, GUESS_SERVER) & design_kind(&study->site, PROC_NODE);
    if (proc_set_has(guessed, id)) {
        return NULL;
    }

    const struct study_row *worst = NULL;
    STUDY_EACH (row, study) {
        /* No guess changes where the phones of a lost server go, if that server exists. */
        const bool known =
            (row->loss.procs & guessed) == 0 && (!row->doubt.open || row->loss.kind == LOSS_SERVER);
        if (study_is_listed(row) && known && row->typical->carried[id.v] > *ret_phones) {
            *ret_phones = row->typical->carried[id.v];
            worst = row;
        }
    }
    return worst;
}

/* Changing groups is free, so it is tried before a larger server is recommended. */
static void find_reliefs(const struct search *s)
{
    const struct topology *t = &s->study->site;
    PROC_SET_EACH (id, design_kind(t, PROC_NODE)) {
        s->reliefs[id.v] = (struct redesign){.site = &s->all->mended};
        uint32_t phones = topology_proc_of(t, id)->capacity;
        if (phones > 0 && heaviest(s->study, topology_name(t, id), &phones) != NULL) {
            redesign_relieve(&s->reliefs[id.v], id);
        }
    }
}

static void advise_capacity(const struct search *s, struct finding *f, struct proc_id id)
{
    const struct topology_proc *p = topology_proc_of(&s->all->mended, id);
    uint32_t most = 0;
    (void)heaviest(s->all->trial != NULL ? s->all->trial : s->study, p->name, &most);

    if (group_set_count(&s->reliefs[id.v].groups) > 0) {
        f->change = s->reliefs[id.v];
    }
    if (most > p->capacity) {
        redesign_capacity(&f->change, id, most);
    } else if (f->change.text[0] == '\0') {
        snprintf(f->change.text, sizeof f->change.text, "The other changes mend this, too.");
    }
    snprintf(f->after, sizeof f->after,
             "In the mended site, %s carries at most %s after a single loss.", p->name,
             phrase_count(most, "phone").text);
}

static void find_capacity(const struct search *s, struct proc_id id)
{
    const struct topology_proc p = *topology_proc_of(&s->all->mended, id);
    uint32_t now = p.capacity;
    uint32_t then = now;
    const struct study_row *row = heaviest(s->study, p.name, &now);
    const struct study_row *later = NULL;
    if (s->all->trial != NULL) {
        later = heaviest(s->all->trial, p.name, &then);
    }
    if (p.capacity == 0 || (row == NULL && later == NULL)) {
        return;
    }

    struct finding *f = flaws_add(s, "over_capacity", row != NULL ? row : later,
                                  "%s cannot carry its load: its capacity is %s.", p.name,
                                  phrase_count(p.capacity, "phone").text);
    f->guessed = false;

    if (row == NULL) {
        snprintf(f->harm, sizeof f->harm,
                 "After the other changes, the loss of %s leaves it with %s.", later->loss.title,
                 phrase_count(then, "phone").text);
    } else if (row->typical->arrived[id.v] == 0) {
        snprintf(f->harm, sizeof f->harm, "It has %s even without a loss.",
                 phrase_count(now, "phone").text);
    } else {
        snprintf(f->harm, sizeof f->harm, "The loss of %s leaves it with %s.", row->loss.title,
                 phrase_count(now, "phone").text);
    }
    advise_capacity(s, f, id);
}

/* Every design with two data centres loses something with a whole network between them, and that
 * network may consist of several links. So its loss shows a flaw only if it is an outage. */
static bool shows_flaw(const struct study_row *row)
{
    if (row->loss.kind == LOSS_LINK && row->loss.link == 0) {
        return row->effect == STUDY_OUTAGE;
    }
    return study_spreads(row);
}

/* Whether an existing finding covers the loss: it is about the same processes, or the mended site
 * withstands the loss. */
static bool is_covered(const struct search *s, const struct study_row *row)
{
    for (uint32_t i = 0; i < s->all->n; i++) {
        const struct loss *found = &s->all->at[i].row->loss;
        const bool takes = row->loss.kind != LOSS_LINK || row->loss.procs != 0;
        const bool explains = s->all->at[i].remedy.kind != REMEDY_CHANNELS;
        if (takes && explains && found->procs == row->loss.procs &&
            strcmp(found->entry, row->loss.entry) == 0) {
            return true;
        }
    }
    return !shows_flaw(after_changes(s, row));
}

static void find_unexplained(const struct search *s, const struct study_row *row)
{
    if (!study_is_fact(row) || !shows_flaw(row) || is_covered(s, row)) {
        return;
    }

    flaws_add_unexplained(s, row);
}

static int worst_first(const void *a, const void *b)
{
    const struct finding *x = a, *y = b;
    const int64_t more = study_harm(y->row) - study_harm(x->row);
    if (more == 0 && x->phones != y->phones) {
        return y->phones > x->phones ? 1 : -1;
    }
    if (more == 0) {
        return strcmp(x->reason, y->reason);
    }
    return more > 0 ? 1 : -1;
}

static void drop_guessed(struct design_findings *all)
{
    uint32_t kept = 0;
    for (uint32_t i = 0; i < all->n; i++) {
        if (!all->at[i].guessed) {
            all->at[kept++] = all->at[i];
        }
    }
    all->n = kept;
}

uint32_t design_findings_changes(const struct design_findings *all)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < all->n; i++) {
        n += all->at[i].change.text[0] != '\0';
    }
    return n;
}

int design_findings_find(const struct study *study, const struct study_work *work,
                         struct design_findings *ret)
{
    struct redesign reliefs[PROCS_MAX + 1] = {0};
    const struct search s = {study, ret, reliefs};
    *ret = (struct design_findings){0};
    directory_copy(&study->site, &ret->mended);
    flaws_find(&s);

    /* Each further trial has fewer remedies, so the loop ends. */
    do {
        study_free(&ret->trial);
        mend(&s);
        find_reliefs(&s);
        if (design_findings_changes(ret) > 0 || relieves(&s)) {
            TRY(try_changes(&s, work));
        }
    } while (withdraw_useless(&s));

    drop_guessed(ret);
    describe_results(&s);

    STUDY_EACH (row, study) {
        find_unexplained(&s, row);
    }
    if (ret->n > 0) {
        qsort(ret->at, ret->n, sizeof ret->at[0], worst_first);
    }

    PROC_SET_EACH (id, design_kind(&ret->mended, PROC_NODE)) {
        find_capacity(&s, id);
    }
    return OUTCOME_DONE;
}
