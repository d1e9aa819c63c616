/* pcap: the SIP messages of a cluster or a recorded run, as a capture. */
#include "cluster/command/command.h"
#include "cluster/judge/export/sip_pcap.h"
#include "cluster/judge/text/json_text.h"
#include "cluster/lab/files/out_file.h"
#include "cluster/lab/host/backend/backend.h"
#include "cluster/lab/host/workdir/context.h"
#include "cluster/lab/query/recorded_run.h"
#include "cluster/terminal/table.h"
#include "node/base/plural.h"

static const char *output = "sip.pcap";

const struct options_spec command_pcap_spec = {
    .examples = "rehome pcap -o sip.pcap && sngrep -I sip.pcap\nrehome pcap latest -o run.pcap",
    .lacks = OPTIONS_NO_WAIT,
    .args_doc = "[RUN]",
    .doc = "Writes the SIP messages of the cluster, or of a recorded run, as a capture for sngrep "
           "or Wireshark. Digest responses are blanked. Refreshes and keepalives are left out.",
    .rows = {{"output", 'o', "FILE", "where to write it (default: sip.pcap)", NULL, &output}},
    .args_max = 1};

static int read_capture(const struct options *o, struct view *s, struct sip_capture *ret)
{
    enum err err = ERR_OK;
    if (o->args_n > 0) {
        TRY(recorded_run_open(o->args[0], &s->past));
        err = sip_capture_of_run(s->past->file, &s->past->outline->history, ret);
    } else {
        TRY(context_cluster(o->cluster, &s->cluster));
        TRY(backend_fetch(&s->cluster, true));
        err = sip_capture_of_cluster(&s->cluster.topology, s->cluster.folder, ret);
    }

    if (err != ERR_OK) {
        return outcome_error(outcome_of_file(err), NULL, "cannot read the SIP messages: %s",
                             err_text(err));
    }
    if (ret->n == 0) {
        return outcome_error(OUTCOME_NO, "rehome registrations",
                             "no node has kept a SIP message, so no capture was written");
    }
    return OUTCOME_DONE;
}

static int write_capture(const struct options *o, const struct sip_capture *capture)
{
    struct out_file file;
    sip_pcap_write(out_file_begin(&file), capture);
    TRY(out_file_end(&file, output));

    if (o->json) {
        table_json(json_pack("{s:i, s:o, s:I, s:I}", "schema", 1, "pcap", json_text_of(output),
                             "messages", (json_int_t)capture->n, "skipped",
                             (json_int_t)capture->skipped));
        return OUTCOME_DONE;
    }

    outcome_progress("%zu SIP %s in %s", capture->n, plural_of(capture->n, "message", "messages"),
                     output);
    if (capture->skipped > 0) {
        outcome_progress("at least %llu more could not be kept",
                         (unsigned long long)capture->skipped);
    }
    return OUTCOME_DONE;
}

int command_pcap(const struct options *o, struct view *s)
{
    struct sip_capture capture = {0};
    int code = read_capture(o, s, &capture);
    if (code == OUTCOME_DONE) {
        code = write_capture(o, &capture);
    }

    sip_capture_deinit(&capture);
    return code;
}
