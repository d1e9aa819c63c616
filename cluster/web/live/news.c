#include "cluster/web/live/news.h"

#include "cluster/judge/figures/fault_words.h"
#include "node/base/lookup.h"
#include "node/base/plural.h"
#include "node/base/wiped.h"
#include "node/base/workload_key.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#define WAVE_US 4000000 /* events further apart than this are not merged into one item */
#define LATE_US 200000  /* a shorter stall of an event loop is not shown */

__attribute__((format(printf, 2, 0))) static void write_list(char ret[NEWS_TEXT_LEN],
                                                             const char *format, va_list args)
{
    if (vsnprintf(ret, NEWS_TEXT_LEN, format, args) >= NEWS_TEXT_LEN) {
        memcpy(ret + NEWS_TEXT_LEN - sizeof "...", "...", sizeof "...");
    }
}

__attribute__((format(printf, 2, 3))) static void write_text(char ret[NEWS_TEXT_LEN],
                                                             const char *format, ...)
{
    va_list args;
    va_start(args, format);
    write_list(ret, format, args);
    va_end(args);
}

static struct news_item *insert(struct news *all, const struct event *e, enum news_tone tone)
{
    if (all->n == NEWS_MAX) {
        memmove(all->items, all->items + 1, --all->n * sizeof all->items[0]);
    }

    all->added++;
    struct news_item *item = &all->items[all->n++];
    for (; item > all->items && item[-1].at_us > e->at.us; item--) {
        *item = item[-1];
    }
    *item = (struct news_item){
        .at_us = e->at.us, .last_us = e->at.us, .wall_us = e->wall_us, .tone = tone};
    return item;
}

void news_add(struct news *all, const struct event *e, enum news_tone tone, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    write_list(insert(all, e, tone)->text, format, args);
    va_end(args);
}

/* Put the event into the item of its wave (a burst of like events), and return that item. A new
 * fault ends all waves. */
static struct news_item *wave(struct news *all, const struct event *e, enum news_tone tone,
                              uint64_t which, int64_t within_us)
{
    const uint64_t key = which * EVENT_COUNT + e->kind;
    struct news_item *item = NULL;
    for (uint32_t i = all->n; i-- > 0 && item == NULL;) {
        if (all->items[i].key == key && e->at.us - all->items[i].last_us <= within_us) {
            item = &all->items[i];
        } else if (all->items[i].tone == NEWS_FAULT) {
            break;
        }
    }
    if (item == NULL) {
        item = insert(all, e, tone);
    }

    item->key = key;
    item->last_us = e->at.us;
    return item;
}

static_assert(NEWS_MAX < 64, "each item can have a bit of its own");

static uint64_t new_mark(struct news *all)
{
    uint64_t used = 0;
    for (uint32_t i = 0; i < all->n; i++) {
        used |= all->items[i].mark;
    }

    const uint64_t mark = ~used & (used + 1);
    for (uint32_t v = 1; v <= all->devices_n; v++) {
        all->counted[v] &= ~mark;
    }
    return mark;
}

/* A device counts once in a wave, although both PG sides log its agent, or it tries again. */
static void count(struct news *all, const struct event *e, enum news_tone tone, const char *noun,
                  const char *what, const char *object)
{
    const uint32_t words = lookup_hash(noun) ^ lookup_hash(what);
    struct news_item *item = wave(all, e, tone, (uint64_t)e->peer.v << 32 | words, WAVE_US);
    if (item->mark == 0) {
        item->mark = new_mark(all);
    }

    item->count += (all->counted[e->device.v] & item->mark) == 0;
    all->counted[e->device.v] |= item->mark;
    write_text(item->text, "%llu %s%s %s%s", (unsigned long long)item->count, noun,
               plural_of(item->count, "", "s"), what, object);
}

void news_fault(struct news *all, const struct site_state *site, const struct event *e)
{
    const struct site_fault *f = &site->last_fault;
    char words[FAULT_WORDS_TARGET_LEN];
    if (f->number == 0) {
        return;
    }

    /* A fault between two parts has one event for each process, and is one item. */
    if (e->kind == EVENT_FAULT) {
        write_text(wave(all, e, NEWS_FAULT, f->number, WAVE_US)->text, "%s",
                   fault_words_clause(site->topology, f, words));
    } else {
        news_add(all, e, NEWS_GOOD, "the fault at %s was undone",
                 fault_words_target(site->topology, f->parts, words));
    }
}

/* As count, for an event that a node logs: a wave is about one node. */
static void count_at_node(struct news *all, const struct topology *t, const struct event *e,
                          enum news_tone tone, const char *noun, const char *what)
{
    struct event at_node = *e;
    at_node.peer = e->proc;
    count(all, &at_node, tone, noun, what, topology_name(t, e->proc));
}

static const char *loss_words(const struct topology *t, const struct event *e)
{
    if (e->reason == REASON_ORDERED) {
        return "gave up a registration with ";
    }
    if (event_device_lost_in_call(e)) {
        return "kept talking without ";
    }

    if (e->reason == REASON_NO_QUORUM) {
        return "gave up waiting for the lease of ";
    }

    /* The reset of a duplicate leaves the connection up, and the device logs the same event. */
    return topology_has_islands(t) ? "lost the registration with " : "lost the connection to ";
}

static void take_device(struct news *all, const struct topology *t, const struct event *e)
{
    if (e->device.v > all->devices_n) {
        return;
    }

    struct device_info info = {0};
    if (e->kind == EVENT_REGISTERED || e->kind == EVENT_DEVICE_LOST ||
        e->kind == EVENT_RESET_SENT || (e->kind == EVENT_REGISTER_ACKED && t->sip_n > 0)) {
        (void)topology_device_place(t, e->device, &info);
    }
    const char *noun =
        info.kind == DEVICE_KIND_GATEWAY ? "voice gateway" : device_kind_text(info.kind);
    const char *peer = topology_name(t, e->peer);

    if (e->kind == EVENT_REGISTERED) {
        const bool home = proc_id_eq(e->peer, design_home(t, info.group));
        const char *what = "registered with ";
        if (e->epoch > 1) {
            what = home ? "came home to " : "moved to the backup ";
        }
        count(all, e, NEWS_GOOD, noun, what, peer);
    } else if (e->kind == EVENT_REGISTER_ACKED && info.sip) {
        const bool trunk = info.kind == DEVICE_KIND_GATEWAY;
        count_at_node(all, t, e, NEWS_GOOD, trunk ? "trunk" : "SIP phone", "registered with ");
    } else if (e->kind == EVENT_RESET_SENT && e->reason == REASON_DUPLICATE) {
        count_at_node(all, t, e, NEWS_BAD, noun, "had two registrations, and got a reset from ");
    } else if (e->kind == EVENT_DEVICE_LOST) {
        count(all, e, e->reason == REASON_ORDERED ? NEWS_PLAIN : NEWS_BAD, noun, loss_words(t, e),
              peer);
    } else if (e->kind == EVENT_SRST_ENTERED) {
        count(all, e, NEWS_PLAIN, "phone", "moved to an SRST router", "");
    } else if (e->kind == EVENT_AGENT_LOGOUT && event_agent_logout_code(e) == LOGOUT_PHONE_LOST) {
        count(all, e, NEWS_BAD, "agent", "got logged out when the phone left its server", "");
    }
}

void news_login(struct news *all, const struct event *e)
{
    count(all, e, NEWS_GOOD, "agent", "logged in", "");
}

#define ADD(tone, ...) news_add(all, e, NEWS_##tone, __VA_ARGS__)

static const char *mds_words(enum mds_state state)
{
    if (state == MDS_STATE_PAIRED_ENABLED || state == MDS_STATE_PAIRED_DISABLED) {
        return "serves together with its partner";
    }
    return state == MDS_STATE_ISOLATED_ENABLED ? "serves alone" : "is alone, and does not serve";
}

static void take_centre(struct news *all, const struct event *e, const char *name, const char *peer)
{
    switch ((int)e->kind) {
    case EVENT_PROVIDER_UP:
        ADD(PLAIN, "%s is connected to its CTI Manager on %s", name, peer);
        break;
    case EVENT_PROVIDER_DOWN:
        ADD(BAD, "%s lost its CTI Manager on %s", name, peer);
        break;
    case EVENT_PG_ACTIVE:
        ADD(GOOD, "%s is now the active PG side, and routes calls", name);
        break;
    case EVENT_PG_STANDBY:
        ADD(BAD, "%s is no longer the active PG side", name);
        break;
    case EVENT_PG_REFUSED:
        write_text(wave(all, e, NEWS_BAD, e->peer.v, WAVE_US)->text,
                   "the controller refused %s as the active side", peer);
        break;
    case EVENT_CTI_GAP:
        ADD(BAD, "%s missed events of its CTI Manager", name);
        break;
    case EVENT_MDS_STATE:
        if (wiped_is_wait(e)) {
            ADD(BAD, "%s has lost its disk, and waits for %s", name, peer);
        } else {
            ADD(PLAIN, "%s %s", name, mds_words(event_mds_state_state(e)));
        }
        break;
    case EVENT_CONFIG_WRITTEN:
        if (!workload_key_is(e->text)) {
            ADD(PLAIN, "%s stored the setting %s", name, e->text);
        }
        break;
    case EVENT_WRITE_REFUSED:
        if (!workload_key_is(e->text)) {
            ADD(BAD, "%s refused the setting %s: %s", name, e->text, reason_meaning(e->reason));
        }
        break;
    default:
        break;
    }
}

void news_take(struct news *all, const struct topology *t, const struct event *e)
{
    const char *name = topology_name(t, e->proc);
    const char *peer = topology_name(t, e->peer);
    const bool islands = topology_has_islands(t);

    if (device_id_some(e->device)) {
        take_device(all, t, e);
    } else if (e->kind == EVENT_PROCESS_START) {
        struct news_item *item = wave(all, e, NEWS_PLAIN, 0, WAVE_US);
        char names[DESIGN_NAMES_LEN];
        item->started |= proc_set_of(e->proc);
        write_text(item->text, "%s started", design_names(t, item->started, " and ", names));
    } else if (e->kind == EVENT_PROCESS_STOP) {
        ADD(BAD, "%s shut down%s%s", name, e->text[0] != '\0' ? ": " : "", e->text);
    } else if (e->kind == EVENT_RAFT_STATE && event_raft_state_state(e) == RAFT_STATE_LEADER) {
        ADD(GOOD, "%s was elected Raft leader (term %lld)", name,
            (long long)event_raft_state_term(e));
    } else if (e->kind == EVENT_LEASE_LOST) {
        ADD(BAD, "%s lost its %s", name,
            islands ? "quorum, and goes on as an island" : "lease, and accepts no new calls");
    } else if (e->kind == EVENT_LEASE_GOT) {
        ADD(PLAIN, "%s %s", name, islands ? "has a quorum" : "accepts phones and calls");
    } else if (e->kind == EVENT_LOOP_LATE && e->proc.v <= PROCS_MAX &&
               event_loop_late_late(e) >= LATE_US) {
        ADD(PLAIN, "%s stood still for %.1f s", name, (double)event_loop_late_late(e) / 1e6);
    } else {
        take_centre(all, e, name, peer);
    }
}
