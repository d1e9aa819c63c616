#include "node/base/endpoint.h"

#include <stdio.h>

/* Read a decimal number of at most `max`, and step past it. */
static bool read_part(const char **at, uint32_t max, uint32_t *ret)
{
    const char *first = *at;
    *ret = 0;
    for (; **at >= '0' && **at <= '9' && *ret <= max; ++*at) {
        *ret = *ret * 10 + (uint32_t)(**at - '0');
    }
    return *at > first && *ret <= max;
}

bool endpoint_read(const char *text, uint16_t usual_port, struct endpoint *ret)
{
    uint32_t ip = 0;
    for (int i = 0; i < 4; i++) {
        if (i > 0 && *text++ != '.') {
            return false;
        }

        uint32_t octet = 0;
        if (!read_part(&text, UINT8_MAX, &octet)) {
            return false;
        }
        ip = ip << 8 | octet;
    }

    uint32_t port = usual_port;
    if (*text == ':') {
        text++;
        if (!read_part(&text, UINT16_MAX, &port) || port == 0) {
            return false;
        }
    }
    if (*text != '\0') {
        return false;
    }

    *ret = (struct endpoint){.ip = ip, .port = (uint16_t)port};
    return true;
}

const char *endpoint_text(struct endpoint e, char ret[ENDPOINT_TEXT_LEN])
{
    const int n = snprintf(ret, ENDPOINT_TEXT_LEN, "%u.%u.%u.%u", e.ip >> 24, e.ip >> 16 & 255,
                           e.ip >> 8 & 255, e.ip & 255);
    if (e.port != 0) {
        snprintf(ret + n, ENDPOINT_TEXT_LEN - (size_t)n, ":%u", e.port);
    }
    return ret;
}
