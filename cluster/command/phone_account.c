#include "cluster/command/phone_account.h"

#include "cluster/judge/text/json_text.h"
#include "cluster/lab/softphone/baresip.h"
#include "cluster/terminal/table.h"

#include <stdlib.h>
#include <string.h>

/* The band that a telephone carries. */
#define TONE_MIN_HZ 300
#define TONE_MAX_HZ 3400

static uint32_t tone_hz(const struct phone_account_options *wish)
{
    return wish->tone != NULL ? options_number("--tone", wish->tone, TONE_MIN_HZ, TONE_MAX_HZ) : 0;
}

static bool prints_archive(const struct phone_account_options *wish)
{
    return wish->baresip != NULL && strcmp(wish->baresip, "-") == 0;
}

void phone_account_check(const struct options *o, const struct phone_account_options *wish,
                         bool asked)
{
    const char *problem = NULL;
    if (!asked && (wish->baresip != NULL || wish->tone != NULL)) {
        problem = "--baresip and --tone go with `account`";
    } else if (wish->tone != NULL && wish->baresip == NULL) {
        problem = "--tone needs --baresip";
    } else if (wish->baresip != NULL && wish->baresip[0] == '\0') {
        problem = "--baresip needs a folder";
    } else if (prints_archive(wish) && o->json) {
        problem = "--baresip - or --json, not both";
    }

    if (problem != NULL) {
        exit(outcome_error(OUTCOME_USAGE, "rehome phone 7101 account --baresip phone-7101", "%s",
                           problem));
    }
    (void)tone_hz(wish);
}

static int refuse_simulated(const struct topology *t, struct device_id phone)
{
    char next[ADVICE_MAX] = "rehome down && rehome up --topology sip";
    for (struct device_id id = {1}; id.v <= t->phones_n; id.v++) {
        if (topology_sip_user(t, id)[0] != '\0') {
            snprintf(next, sizeof next, "rehome phone");
            (void)advice_add(next, sizeof next, topology_device_number(t, id));
            (void)advice_add(next, sizeof next, "account");
            break;
        }
    }

    return outcome_error(
        OUTCOME_USAGE, next,
        "%s is a simulated phone; only a phone with the field `sip` has an account",
        topology_device_number(t, phone));
}

static void print_written(const struct sip_account *account, const char *folder)
{
    char start[WORKDIR_PATH_MAX + sizeof "/start"];
    char next[ADVICE_MAX] = "";
    snprintf(start, sizeof start, "%s/start", folder);
    (void)advice_add(next, sizeof next, start);

    outcome_progress("baresip's files for %s are in %s", account->number, folder);
    outcome_advice("next:", next + strspn(next, " "));
}

int phone_account_run(const struct options *o, const struct phone_account_options *wish,
                      const struct cluster *c, struct device_id phone)
{
    struct sip_account account;
    if (topology_sip_user(&c->topology, phone)[0] == '\0') {
        return refuse_simulated(&c->topology, phone);
    }

    TRY(sip_account_read(c, phone, &account));
    if (wish->baresip != NULL) {
        TRY(baresip_write(&account, tone_hz(wish), wish->baresip));
    }

    if (o->json) {
        json_t *root = sip_account_json(&account);
        json_object_set_new(root, "baresip",
                            wish->baresip != NULL ? json_text_of(wish->baresip) : json_null());
        table_json(root);
    } else if (wish->baresip == NULL) {
        sip_account_print(&account, stdout);
    } else if (!o->quiet && !prints_archive(wish)) {
        print_written(&account, wish->baresip);
    }
    return OUTCOME_DONE;
}
