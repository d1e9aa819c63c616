#include "cluster/lab/host/machine/ssh_path.h"
#include "tests/unit/unit.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

static const char *const names[] = {"plain", "two words", "c[d]",    "100%b", "a\\b",
                                    "a\"b",  "*",         "${HOME}", "$HOME", "it's",
                                    "{a,b}", "~root",     "caf\xe9", "a\nb"};

struct place {
    char folder[64], path[PATH_MAX], config[PATH_MAX];
};

static void make_place(struct place *p, const char *name)
{
    snprintf(p->folder, sizeof p->folder, "/tmp/test_ssh_path.XXXXXX");
    assert_non_null(mkdtemp(p->folder));
    snprintf(p->path, sizeof p->path, "%s/%s", p->folder, name);
    snprintf(p->config, sizeof p->config, "%s.config", p->folder);
}

/* Ask `ssh -G` for the value that a key has with this configuration. */
static void ask_ssh(const struct place *p, const char *key, char *ret, int size)
{
    char command[2 * PATH_MAX];
    snprintf(command, sizeof command, "ssh -T -G -F %s host 2>/dev/null | sed -n 's/^%s //p'",
             p->config, key);
    FILE *out = popen(command, "r");
    assert_non_null(out);
    ret[0] = '\0';
    if (fgets(ret, size, out) != NULL) {
        ret[strcspn(ret, "\n")] = '\0';
    }
    pclose(out);
}

static void skip_without_ssh(void)
{
    if (access("/usr/bin/ssh", X_OK) != 0) {
        skip();
    }
}

TEST(test_ssh_path__a_file_of_any_name_is_included)
{
    skip_without_ssh();
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        struct place p = {0};
        char user[PATH_MAX];
        make_place(&p, names[i]);

        FILE *own = fopen(p.path, "w");
        assert_non_null(own);
        fputs("User somebody\n", own);
        fclose(own);

        FILE *config = fopen(p.config, "w");
        assert_non_null(config);
        fputs("Include ", config);
        ssh_path_include(config, p.path);
        fputc('\n', config);
        fclose(config);

        ask_ssh(&p, "user", user, sizeof user);
        assert_string_equal(user, "somebody");

        unlink(p.path);
        unlink(p.config);
        rmdir(p.folder);
    }
}
