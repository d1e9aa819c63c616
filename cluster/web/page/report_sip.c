#include "cluster/web/page/report_sip.h"

#include "cluster/web/page/page.h"
#include "node/base/event_values.h"
#include "node/base/minmax.h"

#define ROWS_MAX 200

static void owners_cell(FILE *f, const struct topology *t, const struct run_details_sip *s)
{
    if (s->owners_n == 0) {
        fputs("never", f);
    }
    for (uint32_t i = 0; i < min(s->owners_n, (uint32_t)RUN_DETAILS_OWNERS_MAX); i++) {
        page_printf(f, "%s%s", i > 0 ? " → " : "", topology_name(t, s->owners[i]));
    }
    if (s->owners_n > RUN_DETAILS_OWNERS_MAX) {
        page_printf(f, " … %s", topology_name(t, s->last_owner));
    }
}

static void row(FILE *f, const struct topology *t, const struct device_info *device,
                const struct run_details_sip *s)
{
    fputs("<tr><td>", f);
    page_text(f, device->kind == DEVICE_KIND_PHONE ? device->number : device->name);

    fputs("<td>", f);
    if (s->last.kind != EVENT_NONE) {
        char address[ENDPOINT_TEXT_LEN];
        page_printf(f, "%s by %s", endpoint_text(event_sip_received_from(&s->last), address),
                    event_sip_received_tcp(&s->last) ? "TCP" : "UDP");
    } else {
        fputs("–", f);
    }

    fputs("<td>", f);
    owners_cell(f, t, s);
    fprintf(f, "<td class=n>%u<td class=n>%u</tr>", s->calls, s->messages);
}

void report_sip_write(FILE *f, const struct judged *j)
{
    const struct topology *t = j->run.history.topology;
    if (t->sip_n == 0) {
        return;
    }

    page_fragment(f, "sip-table");
    uint32_t rows = 0;
    struct device_info device;
    for (struct device_id id = {1}; rows < ROWS_MAX && topology_device(t, id, &device); id.v++) {
        if (device.sip) {
            row(f, t, &device, &j->figures.details.sip[id.v]);
            rows++;
        }
    }

    fputs("</tbody></table></div>", f);
    if (t->sip_n > rows) {
        fprintf(f, "<p class=lead>%u more like these.</p>", t->sip_n - rows);
    }
    fputs("</section>", f);
}
