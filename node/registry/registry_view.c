#include "node/registry/registry_view.h"

#include <string.h>

struct registry_device *registry_view_device(struct registry *view, struct device_id device)
{
    ASSERT(registry_device(view, device) != NULL);
    return &view->devices[device.v - 1];
}

struct registry_node *registry_view_node(struct registry *view, struct proc_id node)
{
    ASSERT(registry_node(view, node) != NULL);
    return &view->nodes[node.v - 1];
}

void registry_view_copy_texts(struct registry *view, const struct registry *replica)
{
    view->forwards_n = replica->forwards_n;
    memcpy(view->forwards, replica->forwards, replica->forwards_n * sizeof view->forwards[0]);

    view->settings_n = replica->settings_n;
    memcpy(view->settings, replica->settings, replica->settings_n * sizeof view->settings[0]);
}
