#include "cluster/study/impact/progress.h"

#include "cluster/study/impact/impact.h"
#include "cluster/study/impact/phrase.h"
#include "cluster/terminal/tick.h"
#include "cluster/terminal/wrap.h"

#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <unistd.h>

#define BAR "####################"

static bool can_draw(void)
{
    const char *term = getenv("TERM");
    return isatty(STDERR_FILENO) && term != NULL && strcmp(term, "dumb") != 0;
}

static void erase(struct progress_view *p)
{
    if (p->lines > 0) {
        fprintf(stderr, "\033[%uA", p->lines);
    }
    fputs("\r\033[J", stderr);
    p->lines = 0;
}

static double seconds_of(const struct progress_view *p)
{
    return (double)(tick_now_us() - p->began_us) / 1e6;
}

void progress_played(void *progress, const struct study_row *row)
{
    struct progress_view *p = progress;
    const bool has_table = p->study != NULL && can_draw() && isatty(STDOUT_FILENO);
    if (p->quiet || has_table) {
        return;
    }

    if (can_draw()) {
        erase(p);
    }
    outcome_progress("%6.1f s  %s: %s", seconds_of(p), row->loss.id, phrase_brief(row).text);
}

void progress_show(void *progress, const char *what, uint32_t done, uint32_t of)
{
    struct progress_view *p = progress;
    const double seconds = seconds_of(p);
    if (p->quiet || !can_draw()) {
        if (!p->quiet && what != NULL && done == of) {
            outcome_progress("%6.1f s  %s: %u %s", seconds, what, of, of == 1 ? "loss" : "losses");
        }
        return;
    }

    erase(p);
    if (what == NULL) {
        return;
    }

    struct winsize size = {0};
    if (p->study != NULL && ioctl(STDOUT_FILENO, TIOCGWINSZ, &size) == 0) {
        p->lines = impact_text_table(p->study, size.ws_row > 1 ? size.ws_row - 1u : 23);
        fflush(stdout);
    }

    const struct phrase bar =
        phrase_of("[%-*.*s] %s: %u of %u, %.0f s", (int)strlen(BAR), (int)(strlen(BAR) * done / of),
                  BAR, what, done, of, seconds);
    fprintf(stderr, "%.*s", wrap_room(stderr) - 3, bar.text);
}
