#include "cluster/lab/state/stored_edit.h"

#include "cluster/terminal/memory_text.h"
#include "cluster/terminal/text.h"

/* Other clusters may be kept or up, so every command names this one. */
static void add_command(char next[ADVICE_MAX], const char *before, const char *command,
                        const struct cluster *c)
{
    text_add(next, ADVICE_MAX, "%s%s --cluster", before, command);
    (void)advice_add(next, ADVICE_MAX, c->name);
}

void stored_edit_as_kept(const struct stored_edit *edit, char ret[ADVICE_MAX])
{
    char path[WORKDIR_PATH_MAX];
    workdir_path(edit->last, path, sizeof path, STORED_EDIT_TOPOLOGY);

    ret[0] = '\0';
    add_command(ret, "", edit->up, edit->last);
    text_add(ret, ADVICE_MAX, " --topology");
    (void)advice_add(ret, ADVICE_MAX, path);
}

int stored_edit_refuse(const struct stored_edit *edit, const char *then, const char *format, ...)
{
    const struct cluster *c = edit->last;
    char next[ADVICE_MAX];
    stored_edit_as_kept(edit, next);
    if (then != NULL) {
        add_command(next, " && ", then, c);
        add_command(next, " && ", "rehome down", c);
    }
    add_command(next, "      ", "rehome down --destroy", c);

    char *why = NULL;
    va_list args;
    va_start(args, format);
    memory_need(vasprintf(&why, format, args) >= 0);
    va_end(args);

    (void)outcome_error(OUTCOME_CONFIG, next,
                        "the kept cluster '%s' cannot follow this topology: %s. Its state is "
                        "unchanged",
                        c->name, why);
    free(why);
    return OUTCOME_CONFIG;
}
