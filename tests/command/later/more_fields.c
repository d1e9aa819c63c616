/* Takes the place of flat_pack in a node, and adds an unknown field to its status, and another to
 * the last follower in it. */
#include "proto/flat.h"

#include <string.h>

#define FOLLOWER_TAG_LEN 2

size_t real_pack(const struct msg *msg, uint8_t *buf) __asm__("__real_flat_pack");
size_t later_pack(const struct msg *msg, uint8_t *buf) __asm__("__wrap_flat_pack");

static const uint8_t unknown[] = {0xc0, 0x3e, 0x01}; /* field 1000 */

size_t later_pack(const struct msg *msg, uint8_t *buf)
{
    if (msg->kind != MSG_OP_NODE_STATUS) {
        return real_pack(msg, buf);
    }

    /* The followers come last, and every node lists itself. */
    static struct msg shorter;
    shorter = *msg;
    shorter.op_node_status.followers_n--;
    const size_t follower_at = real_pack(&shorter, buf);
    const size_t len = real_pack(msg, buf);

    buf[follower_at + FOLLOWER_TAG_LEN] += sizeof unknown;
    memcpy(buf + len, unknown, sizeof unknown);
    memcpy(buf + len + sizeof unknown, unknown, sizeof unknown);
    return len + 2 * sizeof unknown;
}
