#include "cluster/site/import_text.h"

#include "cluster/site/device_rows.h"
#include "cluster/site/import_assumptions.h"
#include "cluster/site/site_model.h"
#include "cluster/terminal/memory_text.h"

char *import_text_topology(const struct import_plan *p, const char *devices_name)
{
    const struct site_file file = {.site = &p->site,
                                   .devices = devices_name,
                                   .timers_ms = p->timers_ms,
                                   .measured = p->answers->traffic.sentence[0] != '\0',
                                   .comment = import_assumptions_write,
                                   .context = p};

    char *text = NULL;
    size_t length = 0;
    FILE *f = memory_text(&text, &length);
    site_file_write(f, &file);
    memory_text_end(f);
    return text;
}

/* -- The devices -- */

static void put_cell(FILE *f, const char *cell)
{
    fputc(',', f);
    device_rows_put(f, cell);
}

static void begin_row(FILE *f, const char *kind, const struct import_device *device)
{
    fputs(kind, f);
    put_cell(f, device->name);
    put_cell(f, device->number);
    put_cell(f, device->group);
    put_cell(f, device->place);
    put_cell(f, device->fleet);
}

/* The column `protocol` is only there if a phone needs it. */
static void end_line(FILE *f, const struct import_plan *p, const struct import_device *device)
{
    if (p->tally.sip_phones > 0) {
        put_cell(f, device->sip ? protocol_text(PROTOCOL_SIP) : "");
    }
    fputc('\n', f);
}

static void end_row(FILE *f, const struct import_plan *p, const struct import_device *device)
{
    if (device->pair == 0) {
        fputs(",,", f);
    } else {
        fprintf(f, ",%s,%u", p->pairs[device->pair - 1].skill,
                SITE_MODEL_FIRST_PAIR + device->pair - 1);
    }
    end_line(f, p, device);
}

char *import_text_devices(const struct import_plan *p)
{
    char *text = NULL;
    size_t length = 0;
    FILE *f = memory_text(&text, &length);
    fputs("kind,name,number,group,place,fleet,channels,agent,skill,pair", f);
    fputs(p->tally.sip_phones > 0 ? ",protocol\n" : "\n", f);

    for (uint32_t i = 0; i < p->gateways.n; i++) {
        begin_row(f, p->gateways.at[i].trunk ? "trunk" : "gateway", &p->gateways.at[i]);
        fprintf(f, ",%u,,,", p->channels);
        end_line(f, p, &p->gateways.at[i]);
    }

    for (uint32_t i = 0; i < p->points.n; i++) {
        begin_row(f, "route_point", &p->points.at[i]);
        fputs(",,", f);
        end_row(f, p, &p->points.at[i]);
    }

    for (uint32_t i = 0; i < p->phones.n; i++) {
        begin_row(f, "phone", &p->phones.at[i]);
        fputs(",,", f);
        if (p->phones.at[i].pair != 0) {
            fprintf(f, "%u", p->phones.at[i].agent);
        }
        end_row(f, p, &p->phones.at[i]);
    }

    memory_text_end(f);
    return text;
}
