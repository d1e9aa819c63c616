#include "cluster/lab/softphone/baresip.h"

#include "cluster/lab/host/workdir/owner.h"
#include "cluster/terminal/memory_text.h"
#include "node/runtime/os/whole_file.h"

#include <archive.h>
#include <archive_entry.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#define MARK      "# Written by `rehome phone NUMBER account`"
#define HEAD_LEN  128 /* a file of ours has the mark within these bytes */
#define LOCALHOST 0x7f000001u
/* Below the ports that Linux gives to outgoing connections. */
#define DNS_PORT_FIRST 20000
#define DNS_PORTS      10000

extern const char baresip_start[];

struct phone {
    const struct sip_account *account;
    uint32_t tone_hz;
};

static bool on_loopback(const struct sip_account *a)
{
    return a->servers[0].at.ip >> 24 == LOCALHOST >> 24;
}

/* Each phone has a DNS server of its own. The port sets it apart from the cluster's other phones,
 * and the address from those of other clusters on the loopback. */
static struct endpoint dns_of(const struct sip_account *a)
{
    return (struct endpoint){.ip = on_loopback(a) ? a->servers[0].at.ip : LOCALHOST,
                             .port = (uint16_t)(DNS_PORT_FIRST + a->device.v % DNS_PORTS)};
}

static void print_accounts(const struct phone *p, FILE *out)
{
    const struct sip_account *a = p->account;

    fprintf(out, MARK ".\n<sip:%s@" SIP_ACCOUNT_DOMAIN ">;auth_user=%s;auth_pass=\"%s\"", a->number,
            a->user, a->secret);
    fprintf(out, ";regint=%u;sipnat=outbound", a->quick_s);
    for (uint32_t i = 0; i < a->flows_n; i++) {
        fprintf(out, ";outbound%u=\"sip:%s;transport=tcp\"", i + 1, a->flows[i]);
    }
    fprintf(out, ";audio_codecs=PCMU,PCMA;answermode=%s\n", p->tone_hz != 0 ? "auto" : "manual");
}

static void print_audio(const struct phone *p, FILE *out)
{
    if (p->tone_hz == 0) {
        fputs("module        alsa.so\n"
              "audio_source  alsa,default\n"
              "audio_player  alsa,default\n"
              "audio_alert   alsa,default\n",
              out);
        return;
    }

    fprintf(
        out,
        "# No sound card: send a tone, and record each call, until a hold, in dump-TIME-dec.wav.\n"
        "module        ausine.so\n"
        "module        aubridge.so\n"
        "module        sndfile.so\n"
        "audio_source  ausine,%u\n"
        "audio_player  aubridge,speaker\n"
        "audio_alert   aubridge,bell\n"
        "ausrc_srate   48000\n"
        "ausrc_channels 2\n"
        "snd_path      .\n",
        p->tone_hz);
}

static void print_config(const struct phone *p, FILE *out)
{
    char dns[ENDPOINT_TEXT_LEN];

    fprintf(out,
            MARK ".\n"
                 "dns_server    %s\n"
                 "rtp_timeout   %d\n"
                 "statmode_default off\n",
            endpoint_text(dns_of(p->account), dns), SIP_ACCOUNT_RTP_TIMEOUT_S);
    if (on_loopback(p->account)) {
        fputs("net_interface 127.0.0.1\n", out);
    }

    fputs("\nmodule_path   /usr/lib/baresip/modules\n"
          "module        stdio.so\n"
          "module        g711.so\n"
          "module_tmp    uuid.so\n"
          "module_tmp    account.so\n"
          "module_app    menu.so\n\n",
          out);
    print_audio(p, out);
}

static void print_dnsmasq(const struct phone *p, FILE *out)
{
    const struct endpoint dns = dns_of(p->account);
    char address[ENDPOINT_TEXT_LEN];

    fprintf(out,
            MARK ".\n"
                 "listen-address=%s\n"
                 "port=%u\n"
                 "bind-interfaces\n"
                 "no-resolv\n"
                 "no-hosts\n"
                 "local=/" SIP_ACCOUNT_DOMAIN "/\n\n",
            endpoint_text((struct endpoint){.ip = dns.ip}, address), (unsigned)dns.port);
    sip_account_print_dnsmasq(p->account, out);
}

static void print_start(const struct phone *, FILE *out)
{
    fputs(baresip_start, out);
}

static const struct file {
    const char *name;
    mode_t mode;
    void (*print)(const struct phone *p, FILE *out);
} files[] = {{"accounts", 0600, print_accounts},
             {"config", 0644, print_config},
             {"dnsmasq.conf", 0644, print_dnsmasq},
             {"start", 0755, print_start}};
#define FILES_N (sizeof files / sizeof files[0])

/* The caller frees the text. */
static char *text_of(const struct file *f, const struct phone *p, size_t *ret_length)
{
    char *text = NULL;
    FILE *out = memory_text(&text, ret_length);
    f->print(p, out);
    memory_text_end(out);
    return text;
}

/* Refuse a folder with somebody's own files, such as ~/.baresip. */
static int check_replaceable(const char *path)
{
    char head[HEAD_LEN] = "";
    FILE *old = fopen(path, "re");
    if (old == NULL) {
        return OUTCOME_DONE;
    }

    head[fread(head, 1, sizeof head - 1, old)] = '\0';
    fclose(old);
    if (strstr(head, MARK) != NULL) {
        return OUTCOME_DONE;
    }
    return outcome_error(OUTCOME_EXISTS, "name a new folder with --baresip",
                         "%s was not written by rehome, and is left as it is", path);
}

static int write_folder(const struct phone *p, const char *folder)
{
    char paths[FILES_N][WORKDIR_PATH_MAX];
    for (size_t i = 0; i < FILES_N; i++) {
        if (snprintf(paths[i], sizeof paths[i], "%s/%s", folder, files[i].name) >=
            WORKDIR_PATH_MAX) {
            return outcome_error(OUTCOME_USAGE, NULL, "the path of --baresip is too long");
        }
        TRY(check_replaceable(paths[i]));
    }
    TRY(workdir_make_folder(folder));

    for (size_t i = 0; i < FILES_N; i++) {
        size_t length = 0;
        char *text = text_of(&files[i], p, &length);
        const enum err err = whole_file_write(paths[i], text, length, files[i].mode);
        const int cause = errno;
        free(text);

        if (err != ERR_OK) {
            return outcome_errno(OUTCOME_IO, cause, "cannot write %s", paths[i]);
        }
        owner_inherit(paths[i]);
    }
    return OUTCOME_DONE;
}

static bool add_member(struct archive *tar, const struct file *f, const struct phone *p)
{
    char path[2 * NAME_LEN];
    size_t length = 0;
    char *text = text_of(f, p, &length);
    snprintf(path, sizeof path, "%s/%s", p->account->number, f->name);

    struct archive_entry *entry = archive_entry_new();
    memory_need(entry != NULL);
    archive_entry_set_pathname(entry, path);
    archive_entry_set_mode(entry, AE_IFREG | f->mode);
    archive_entry_set_size(entry, (la_int64_t)length);
    archive_entry_set_mtime(entry, time(NULL), 0);

    const bool added = archive_write_header(tar, entry) == ARCHIVE_OK &&
                       archive_write_data(tar, text, length) == (la_ssize_t)length;
    archive_entry_free(entry);
    free(text);
    return added;
}

static int print_archive(const struct phone *p)
{
    if (isatty(STDOUT_FILENO)) {
        return outcome_error(OUTCOME_USAGE, "add `| tar x`; with `vagrant ssh`, also --no-tty",
                             "--baresip - prints an archive, and this is a terminal");
    }

    struct archive *tar = archive_write_new();
    memory_need(tar != NULL);
    bool written = archive_write_set_format_ustar(tar) == ARCHIVE_OK &&
                   archive_write_open_FILE(tar, stdout) == ARCHIVE_OK;
    for (size_t i = 0; written && i < FILES_N; i++) {
        written = add_member(tar, &files[i], p);
    }
    written = written && archive_write_close(tar) == ARCHIVE_OK;

    int code = OUTCOME_DONE;
    if (!written) {
        code = outcome_errno(OUTCOME_IO, archive_errno(tar), "cannot print the archive");
    }
    archive_write_free(tar);
    return code;
}

int baresip_write(const struct sip_account *a, uint32_t tone_hz, const char *folder)
{
    const struct phone phone = {.account = a, .tone_hz = tone_hz};
    if (strcmp(folder, "-") == 0) {
        return print_archive(&phone);
    }
    return write_folder(&phone, folder);
}
