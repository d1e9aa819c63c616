#include "cluster/web/page/report_ending.h"

#include "cluster/judge/judgement/words/ending.h"
#include "cluster/judge/text/json_text.h"
#include "cluster/web/page/page.h"

/* Nothing for an empty text. */
static void put_between(FILE *f, const char *before, const char *text, const char *after)
{
    if (text[0] != '\0') {
        fputs(before, f);
        page_text(f, text);
        fputs(after, f);
    }
}

static void put_reason(FILE *f, const json_t *reason)
{
    fputs("<div class=reason><p class=why>", f);
    put_between(f, "", json_text_at(reason, "check"), ": ");
    page_text(f, json_text_at(reason, "text"));

    put_between(f, "</p><p><a href=\"#", json_text_at(reason, "anchor"), "\">See the evidence</a>");
    put_between(f, ", or type <code>", json_text_at(reason, "command"),
                " --run .</code> in the folder of the run");
    fputs(".</p>", f);

    const char *advice = json_text_at(reason, "advice");
    if (advice[0] != '\0') {
        fputs("<p>Next: ", f);
        page_prose(f, advice);
        fputs("</p>", f);
    }
    fputs("</div>", f);
}

static void put_lesson(FILE *f, const json_t *lesson)
{
    const json_t *checks = json_object_get(lesson, "checks");
    for (size_t i = 0; i < json_array_size(checks); i++) {
        const json_t *check = json_array_get(checks, i);
        fputs("<p>", f);
        put_between(f, "", json_text_at(check, "verdict"), ": ");
        page_text(f, json_text_at(check, "title"));
        fputs("</p>", f);
    }
    put_between(f, "<p class=cost><b>", json_text_at(lesson, "note"), "</b></p>");
}

static void put_raft(FILE *f, const json_t *parts)
{
    for (size_t i = 0; i < json_array_size(parts); i++) {
        const json_t *part = json_array_get(parts, i);
        const json_t *rows = json_object_get(part, "rows");
        put_between(f, "<section><h2>", json_text_at(part, "title"), "</h2>");

        fputs("<table class=story>", f);
        for (size_t k = 0; k < json_array_size(rows); k++) {
            const char *label = json_text_at(json_array_get(rows, k), "label");
            fprintf(f, "<tr%s><td class=id>", label[0] == '\0' ? " class=caused" : "");
            page_text(f, label);
            fputs("</td><td>", f);
            page_prose(f, json_text_at(json_array_get(rows, k), "text"));
            fputs("</td></tr>", f);
        }
        fputs("</table></section>", f);
    }
}

/* The tiles have the figures, so the whole summary appears only on request. */
static void put_folded_cost(FILE *f, const json_t *ending)
{
    fputs("<details class=cost><summary>", f);
    put_between(f, "<span>", json_text_at(ending, "brief"), "</span> ");
    fputs("<u>Summary in words</u></summary>", f);
    put_between(f, "<p>", json_text_at(ending, "cost"), "</p>");
    fputs("</details>", f);
}

bool report_ending_write(FILE *f, const struct judged *j)
{
    json_t *ending = ending_json(j);
    const json_t *reasons = json_object_get(ending, "reasons");
    const json_t *programs = json_object_get(ending, "programs");
    const json_t *lesson = json_object_get(ending, "lesson");
    const json_t *raft = json_object_get(ending, "raft");
    const char *word = check_verdict_text(j->verdict);
    const bool has_tiles = json_array_size(json_object_get(ending, "tiles")) > 0;

    fprintf(f, "<section class=\"banner %s\"><div class=word>%s</div><div class=ending>", word,
            word);
    for (size_t i = 0; i < json_array_size(reasons); i++) {
        put_reason(f, json_array_get(reasons, i));
    }
    put_between(f, "<p>", json_text_at(ending, "also"), "</p>");
    if (j->verdict == VERDICT_FAIL && lesson == NULL && j->figures.effects.faults_n > 1) {
        fputs("<p>To find the few faults that cause this, type <code>rehome shrink .</code> in the "
              "folder of the run.</p>",
              f);
    }
    for (size_t i = 0; i < json_array_size(programs); i++) {
        put_between(f, "<p>", json_string_value(json_array_get(programs, i)), "</p>");
    }

    if (lesson != NULL) {
        put_lesson(f, lesson);
    } else if (has_tiles) {
        put_folded_cost(f, ending);
    } else {
        put_between(f, "<p class=cost>", json_text_at(ending, "cost"), "</p>");
    }
    if (ending_tells_never(j->scenario)) {
        put_between(f, "<p class=sub>", json_text_at(ending, "never"),
                    " <a href=\"#exercised\">See what did</a></p>");
    }
    put_between(f, "<p class=sub>", json_text_at(ending, "checks"),
                " <a href=\"#checks\">List them</a></p>");
    fputs("</div></section>", f);
    put_raft(f, raft);

    json_decref(ending);
    return has_tiles;
}
