/* Fuzzes the reader of session descriptions. What it accepts must be the same after it has been
 * written and read again. */
#include "node/base/err.h"
#include "node/edge/sip/sip_sdp.h"
#include "tests/fuzz/tape.h"

#define LONGEST_UNICAST 0xdffffffeU /* 223.255.255.254 */

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static struct sip_writer first_room;
    struct sip_sdp first;
    const struct sip_text input = {(const char *)data, size};
    if (sip_sdp_read(input, &first_room, &first) != SIP_SDP_FOUND) {
        return 0;
    }

    static struct sip_writer text;
    const struct sip_sdp_origin origin = {LONGEST_UNICAST, UINT32_MAX, UINT32_MAX};
    sip_writer_reset(&text);
    sip_sdp_write(&first, &origin, &text);
    ASSERT(!text.overflow);

    static struct sip_writer again_room;
    struct sip_sdp again;
    const enum sip_sdp_found found = sip_sdp_read(sip_writer_all(&text), &again_room, &again);

    ASSERT(found == SIP_SDP_FOUND);
    ASSERT(first.stream.at.ip == 0 || sip_sdp_same(first.stream, again.stream));
    ASSERT(first.before == again.before);
    ASSERT(first.codecs.n == again.codecs.n);
    return 0;
}
