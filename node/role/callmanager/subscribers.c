#include "node/role/callmanager/subscribers.h"

#include "node/base/proc_set.h"
#include "node/role/callmanager/callmanager.h"

uint64_t subscribers_of(const struct callmanager *cm, struct device_id device)
{
    ASSERT(device.v <= cm->devices_n);
    return cm->subscribers.of[device.v];
}

void subscribers_forget(struct callmanager *cm, uint64_t nodes)
{
    for (uint32_t v = 0; v <= cm->devices_n; v++) {
        cm->subscribers.of[v] &= ~nodes;
    }
}

bool subscribers_is_change(const struct msg_sdl_subscribe *m)
{
    return m->add_n > 0 || m->drop_n > 0;
}

static void set(struct callmanager *cm, struct proc_id node, struct device_id device, bool on)
{
    if (!device_exists(cm, device)) {
        cm->rejected++;
    } else if (on) {
        cm->subscribers.of[device.v] |= proc_set_of(node);
    } else {
        cm->subscribers.of[device.v] &= ~proc_set_of(node);
    }
}

void subscribers_take(struct callmanager *cm, struct proc_id node,
                      const struct msg_sdl_subscribe *m)
{
    if (!subscribers_is_change(m)) {
        subscribers_forget(cm, proc_set_of(node));
    }

    for (uint32_t i = 0; i < m->add_n; i++) {
        set(cm, node, m->add[i].device, true);
    }
    for (uint32_t i = 0; i < m->drop_n; i++) {
        set(cm, node, m->drop[i].device, false);
    }
}

void subscribers_send_own(struct callmanager *cm, struct proc_id peer)
{
    struct msg *msg = callmanager_out(cm, MSG_SDL_SUBSCRIBE, 0);
    struct msg_sdl_subscribe *m = &msg->sdl_subscribe;
    *m = (struct msg_sdl_subscribe){.on = true, .selective = true};
    world_send(cm->world, LINK_SDL, peer, msg);

    for (struct device_id id = {1}; id.v <= cm->devices_n; id.v++) {
        if (proc_set_has(cm->subscribers.of[id.v], cm->self)) {
            m->add[m->add_n++].device = id;
        }
        if (m->add_n == MAX_device_ref || (m->add_n > 0 && id.v == cm->devices_n)) {
            world_send(cm->world, LINK_SDL, peer, msg);
            m->add_n = 0;
        }
    }
}
