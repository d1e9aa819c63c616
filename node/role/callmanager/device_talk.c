#include "node/role/callmanager/device_talk.h"

#include "node/base/plant.h"
#include "node/role/callmanager/callmanager.h"

static bool is_sip_agent(const struct topology *t, struct device_id device)
{
    return topology_sip_user(t, device)[0] != '\0' && t->phones[device.v - 1].agent != 0;
}

bool device_talk_event(const struct callmanager *cm, struct device_id device,
                       struct msg_device_event *ret)
{
    const struct device *d = &cm->devices[device.v];
    if (d->epoch == 0 || !is_sip_agent(cm->topology, device)) {
        return false;
    }
    if (d->talks_elsewhere && d->parties != 0) {
        return false; /* OUT_OF_SERVICE would cut the record of a second call that it has dialled */
    }

    *ret = (struct msg_device_event){.device = device,
                                     .epoch = d->epoch,
                                     .kind = d->talks_elsewhere ? DEVICE_EVENT_OUT_OF_SERVICE
                                                                : DEVICE_EVENT_IN_SERVICE,
                                     .reason = REASON_PRESERVED};
    return true;
}

static void publish(struct callmanager *cm, struct device_id device)
{
    struct msg_device_event event;
    if (device_talk_event(cm, device, &event)) {
        broker_publish(cm, &event);
    }
}

void device_talk_review(struct callmanager *cm, struct device_id device)
{
    if (cm->devices[device.v].talks_elsewhere) {
        publish(cm, device);
    }
}

void device_talk_report(struct callmanager *cm, const struct msg_station_preserved *m)
{
    if (!is_sip_agent(cm->topology, m->device)) {
        cm->rejected++;
        return;
    }

    cm->devices[m->device.v].talks_elsewhere = call_id_some(m->call) && !PLANTED(RING_PRESERVED);
    publish(cm, m->device);
}
