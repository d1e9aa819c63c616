#include "cluster/web/page/report_clients.h"

#include "cluster/judge/judgement/clients_json.h"
#include "cluster/web/page/page.h"

#define ROWS_MAX 500

static void number(FILE *f, const json_t *object, const char *key)
{
    const json_t *value = json_object_get(object, key);
    if (json_is_integer(value)) {
        fprintf(f, "<td class=n>%lld", (long long)json_integer_value(value));
    } else {
        fputs("<td class=n>never", f);
    }
}

static const char *text_of(const json_t *object, const char *key, const char *otherwise)
{
    const char *text = json_string_value(json_object_get(object, key));
    return text != NULL ? text : otherwise;
}

static void row(FILE *f, const json_t *client, const json_t *absence_or_null)
{
    static const char *const keys[] = {"at_ms",
                                       "noticed_ms",
                                       "back_ms",
                                       "refused",
                                       "snapshots",
                                       "missed_call_events",
                                       "missed_agent_events"};
    fputs("<tr><td class=id>", f);
    page_printf(f, "%s %s", text_of(client, "client", ""), text_of(client, "phone", ""));
    if (json_is_true(json_object_get(json_object_get(client, "agent"), "still_out"))) {
        fputs("<br><b>its agent was logged out, and never came back</b>", f);
    }

    if (absence_or_null == NULL) {
        const bool came = json_integer_value(json_object_get(client, "sessions")) > 0;
        fprintf(f, "<td colspan=8>%s</tr>", came ? "lost no side" : "was always refused");
        return;
    }

    fputs("<td>", f);
    page_printf(f, "%s → %s", text_of(absence_or_null, "from", ""),
                text_of(absence_or_null, "to", "none"));
    for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++) {
        number(f, absence_or_null, keys[i]);
    }
    fputs("</tr>", f);
}

void report_clients_write(FILE *f, const struct judged *j)
{
    if (j->figures.clients.n == 0) {
        return;
    }

    json_t *clients = clients_json_of(j);
    size_t rows = 0;
    page_fragment(f, "clients");
    for (size_t i = 0; i < json_array_size(clients); i++) {
        const json_t *client = json_array_get(clients, i);
        const json_t *absences = json_object_get(client, "absences");
        for (size_t k = 0; k == 0 || k < json_array_size(absences); k++) {
            if (rows++ < ROWS_MAX) {
                row(f, client, json_array_get(absences, k));
            }
        }
    }

    fputs("</tbody></table></div>", f);
    if (rows > ROWS_MAX) {
        fprintf(f, "<p class=lead>verdict.json has %zu more.</p>", rows - ROWS_MAX);
    }
    fputs("</section>", f);
    json_decref(clients);
}
