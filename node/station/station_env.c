#include "node/station/station_env.h"

#include <stdio.h>
#include <string.h>

void station_env_init(struct station_env *env, const struct topology *topology,
                      const struct world *world, struct incarnation incarnation)
{
    ASSERT(topology != NULL);
    ASSERT(world != NULL);

    memset(env, 0, sizeof *env);
    env->topology = topology;
    env->world = world;
    env->incarnation = incarnation;
}

bool station_env_up(const struct station_env *env, struct proc_id node)
{
    return node.v >= 1 && node.v <= PROCS_MAX && env->up[node.v];
}

void station_env_link(struct station_env *env, struct instant now, struct proc_id node, bool up)
{
    if (node.v < 1 || node.v > PROCS_MAX) {
        return;
    }

    env->up[node.v] = up;
    env->up_since[node.v] = now;
}

void station_env_send(struct station_env *env, struct proc_id node, struct device_id device,
                      enum msg_kind kind)
{
    ASSERT(msg_allowed(kind, LINK_STATION));
    env->msg.kind = kind;
    env->msg.correlation = device.v;
    world_send(env->world, LINK_STATION, node, &env->msg);
}

void station_env_trace(struct station_env *env, const struct event *event)
{
    world_trace(env->world, event);
}

void station_env_reject(struct station_env *env, struct device_id device, struct proc_id peer,
                        const char *why)
{
    env->rejected++;
    struct event e = {.kind = EVENT_MESSAGE_REJECTED, .device = device, .peer = peer};
    snprintf(e.text, sizeof e.text, "%s", why);
    station_env_trace(env, &e);
}

void station_env_notice(struct station_env *env, const struct notice *notice)
{
    if (env->notices_n == NOTICES_MAX) {
        env->notices_lost++;
        return;
    }

    env->notices[(env->notices_first + env->notices_n) % NOTICES_MAX] = *notice;
    env->notices_n++;
}

bool station_env_take_notice(struct station_env *env, struct notice *ret_notice)
{
    if (env->notices_n == 0) {
        return false;
    }

    *ret_notice = env->notices[env->notices_first];
    env->notices_first = (env->notices_first + 1) % NOTICES_MAX;
    env->notices_n--;
    return true;
}
