#include "node/role/ctimanager/watch.h"

#include "node/base/valid.h"
#include "node/role/ctimanager/ctimanager.h"

#include <string.h>

#define ASK_AGAIN_MS 500 /* an unanswered request is repeated after one or two such periods */

/* ---- The subscription ---- */

static void begin_subscribe(struct msg *out)
{
    out->kind = MSG_SDL_SUBSCRIBE;
    out->correlation = 0;
    out->sdl_subscribe = (struct msg_sdl_subscribe){.on = true, .selective = true};
}

void watch_subscribe(struct ctimanager *m)
{
    memset(m->subscribed, 0, (m->devices_n + 1) * sizeof m->subscribed[0]);

    struct msg out;
    begin_subscribe(&out);
    world_send(m->world, LINK_LOCAL, m->self, &out);
}

/* A monitor counts from its request on, so that the subscription precedes its first snapshot. */
static bool has_monitor(const struct ctimanager *m, struct device_id device)
{
    for (uint32_t i = 0; i < m->providers_n; i++) {
        if (VALID_AT(m->providers, i).monitors[device.v].watch != PROVIDER_UNWATCHED) {
            return true;
        }
    }
    return false;
}

void watch_monitors_changed(struct ctimanager *m)
{
    if (!m->callmanager_up) {
        return;
    }

    struct msg out;
    struct msg_sdl_subscribe *change = &out.sdl_subscribe;
    begin_subscribe(&out);

    for (struct device_id id = {1}; id.v <= m->devices_n; id.v++) {
        const bool wanted = has_monitor(m, id);
        if (wanted && !m->subscribed[id.v]) {
            change->add[change->add_n++].device = id;
        } else if (!wanted && m->subscribed[id.v]) {
            change->drop[change->drop_n++].device = id;
        }
        m->subscribed[id.v] = wanted;

        const uint32_t n = change->add_n + change->drop_n;
        if (n == MAX_device_ref || (n > 0 && id.v == m->devices_n)) {
            world_send(m->world, LINK_LOCAL, m->self, &out);
            begin_subscribe(&out);
        }
    }
}

/* ---- Events and snapshots ---- */

static bool watched(const struct ctimanager *m, struct device_id device)
{
    for (uint32_t i = 0; i < m->providers_n; i++) {
        if (provider_watches(&VALID_AT(m->providers, i), device)) {
            return true;
        }
    }
    return false;
}

/* Events of an unwatched device are dropped, so those held back before may be of ended calls. */
static void forget_held(struct ctimanager *m, struct device_id device)
{
    uint32_t kept = 0;
    for (uint32_t i = 0; i < m->ahead_n; i++) {
        if (!device_id_eq(VALID_AT(m->ahead, i).device, device)) {
            m->ahead[kept++] = VALID_AT(m->ahead, i);
        }
    }
    m->ahead_n = kept;
}

void watch_begin(struct ctimanager *m, struct device_id device)
{
    if (!watched(m, device)) {
        cti_view_forget(&m->view, device);
        forget_held(m, device);
        m->devices[device.v] = (struct ctimanager_device){.asked = false};
    }
}

static void send_request(struct ctimanager *m, struct device_id device)
{
    struct msg out;
    out.kind = MSG_SDL_SNAPSHOT;
    out.correlation = device.v;
    out.sdl_snapshot = (struct msg_sdl_snapshot){.origin = m->self, .device = device};
    world_send(m->world, LINK_LOCAL, m->self, &out);
}

static void arm(struct ctimanager *m)
{
    m->snapshots_at = instant_min(m->snapshots_at, instant_add(m->now, duration_ms(ASK_AGAIN_MS)));
}

void watch_ask(struct ctimanager *m, struct device_id device)
{
    m->devices[device.v] = (struct ctimanager_device){.asked = true};
    cti_view_expect(&m->view, device);
    send_request(m, device);
    arm(m);
}

void watch_tick(struct ctimanager *m)
{
    if (!instant_reached(m->now, m->snapshots_at)) {
        return;
    }

    m->snapshots_at = INSTANT_NEVER;
    for (struct device_id id = {1}; id.v <= m->devices_n; id.v++) {
        struct ctimanager_device *d = &m->devices[id.v];
        if (!d->asked || !watched(m, id)) {
            continue;
        }

        /* The rows that have come stay, because their end may be on its way. */
        if (d->aged) {
            send_request(m, id);
        }
        d->aged = !d->aged;
        arm(m);
    }
}

static void publish(struct ctimanager *m, const struct msg_device_event *event)
{
    for (uint32_t i = 0; i < m->providers_n; i++) {
        provider_event(m, &VALID_AT(m->providers, i), event);
    }
}

/* Pass a snapshot event unchanged to the providers that wait for the device's first snapshot. */
static void publish_snapshot(struct ctimanager *m, const struct msg_device_event *event)
{
    for (uint32_t i = 0; i < m->providers_n; i++) {
        if (provider_expects(&VALID_AT(m->providers, i), event->device)) {
            provider_event(m, &VALID_AT(m->providers, i), event);
        }
    }
}

/* Publish an event inferred from a snapshot. A provider that waits for its first snapshot gets new
 * legs as snapshot rows instead. */
static void publish_missed(void *context, const struct msg_device_event *event, bool begins)
{
    struct ctimanager *m = context;
    for (uint32_t i = 0; i < m->providers_n; i++) {
        if (!begins || !provider_expects(&VALID_AT(m->providers, i), event->device)) {
            provider_event(m, &VALID_AT(m->providers, i), event);
        }
    }
}

static bool needs_no_leg(const struct msg_device_event *event)
{
    return event->kind == DEVICE_EVENT_FAILED || event->kind == DEVICE_EVENT_IN_SERVICE ||
           event->kind == DEVICE_EVENT_OUT_OF_SERVICE;
}

static void take_event(struct ctimanager *m, const struct msg_device_event *event)
{
    const struct cti_view_sink sink = {m, publish_missed};
    struct ctimanager_device *d = &m->devices[event->device.v];

    if (event->kind == DEVICE_EVENT_SNAPSHOT) {
        publish_snapshot(m, event);
        cti_view_row(&m->view, event, &sink);
    } else if (event->kind == DEVICE_EVENT_SNAPSHOT_END) {
        d->asked = false;
        cti_view_end(&m->view, event, &sink);
        publish_snapshot(m, event);
    } else if (!d->asked || needs_no_leg(event) || cti_view_fits(&m->view, event)) {
        cti_view_event(&m->view, event);
        publish(m, event);
    }
    /* Any other event follows a lost one. Drop it: the pending snapshot gives the present state. */
}

/* Whether some provider that monitors the device has not yet been sent this epoch. */
static bool epoch_unreported(const struct ctimanager *m, struct device_id device, uint32_t epoch)
{
    for (uint32_t i = 0; i < m->providers_n; i++) {
        const struct provider *p = &VALID_AT(m->providers, i);
        if (provider_watches(p, device) && p->monitors[device.v].epoch != epoch) {
            return true;
        }
    }
    return false;
}

/* Keep an event until its epoch is in the local registry and has been sent to the providers. If
 * there is no room, drop the event and request a snapshot later. */
static void hold_back(struct ctimanager *m, const struct msg_device_event *event)
{
    if (m->ahead_n < CTIMANAGER_AHEAD_MAX) {
        m->ahead[m->ahead_n++] = *event;
    } else {
        m->devices[event->device.v].missed = true;
    }
}

void watch_event(struct ctimanager *m, const struct msg_device_event *event)
{
    const struct registry_device *d = registry_device(m->registry, event->device);
    if (d == NULL || !watched(m, event->device)) {
        return;
    }

    /* In an island an epoch may fall, so this one may never come. A snapshot follows if it
     * does. */
    if (event->epoch > d->epoch && topology_has_islands(m->topology)) {
        return;
    }

    if (event->epoch != 0 && event->epoch < d->epoch) {
        ctimanager_reject(m, m->self, REASON_OLD_EPOCH, "sdl_event");
    } else if (event->epoch > d->epoch ||
               (event->epoch != 0 && epoch_unreported(m, event->device, d->epoch))) {
        hold_back(m, event);
    } else {
        take_event(m, event);
    }
}

void watch_registry_changed(struct ctimanager *m, struct device_id device)
{
    uint32_t n = m->ahead_n;
    uint32_t kept = 0;
    uint32_t first = device_id_some(device) ? device.v : 1;
    uint32_t last = device_id_some(device) ? device.v : m->devices_n;

    for (uint32_t i = 0; i < n; i++) {
        struct msg_device_event event = VALID_AT(m->ahead, i);
        /* Release only this change's devices. The registry may already show changes of other
         * devices that are reported next. Their events must follow that OUT_OF_SERVICE and
         * IN_SERVICE, which would otherwise end the new calls. */
        bool reported = event.device.v >= first && event.device.v <= last;
        bool known = event.epoch <= registry_device(m->registry, event.device)->epoch;
        if (reported && known) {
            watch_event(m, &event);
        } else {
            m->ahead[kept++] = event;
        }
    }

    ASSERT(m->ahead_n == n);
    m->ahead_n = kept;

    for (uint32_t v = first; v <= last; v++) {
        if (m->devices[v].missed && watched(m, (struct device_id){v})) {
            watch_ask(m, (struct device_id){v});
        }
    }

    /* A device of another island comes into view with its calls. */
    if (topology_has_islands(m->topology) && proc_id_some(registry_owner(m->registry, device)) &&
        watched(m, device)) {
        watch_ask(m, device);
    }
}

void watch_node_reconnected(struct ctimanager *m, struct proc_id node)
{
    for (uint32_t v = 1; v <= m->devices_n; v++) {
        struct device_id device = {v};
        if (proc_id_eq(registry_owner(m->registry, device), node) && watched(m, device)) {
            watch_ask(m, device);
        }
    }
}
