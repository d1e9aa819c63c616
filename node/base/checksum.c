#include "node/base/checksum.h"

#define PRIME     UINT64_C(0x100000001b3)
#define SEPARATOR 0xff /* never occurs in UTF-8 text */

uint64_t checksum_fnv1a(uint64_t sum, const void *bytes, size_t len)
{
    const uint8_t *b = bytes;
    for (size_t i = 0; i < len; i++) {
        sum = (sum ^ b[i]) * PRIME;
    }
    return sum;
}

uint64_t checksum_bytes(uint64_t sum, const void *bytes, size_t len)
{
    return (checksum_fnv1a(sum, bytes, len) ^ SEPARATOR) * PRIME;
}

uint64_t checksum_number(uint64_t sum, int64_t number)
{
    /* snprintf is too slow to call for every column of every call record. */
    char text[24];
    size_t first = sizeof text;
    uint64_t rest = number < 0 ? 0 - (uint64_t)number : (uint64_t)number;
    do {
        text[--first] = (char)('0' + rest % 10);
        rest /= 10;
    } while (rest > 0);

    if (number < 0) {
        text[--first] = '-';
    }
    return checksum_bytes(sum, text + first, sizeof text - first);
}
