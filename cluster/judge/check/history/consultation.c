#include "cluster/judge/check/history/consultation.h"

const struct history_leg *consultation_leg(const struct history *h, const struct history_leg *leg,
                                           int64_t from, int64_t until)
{
    if (leg->device.v > h->topology->phones_n) {
        return NULL;
    }

    for (uint32_t k = history_legs(h, leg->device, until); k > 0; k--) {
        const uint32_t place = h->legs_of[leg->device.v].first + k - 1;
        const struct history_leg *other = &h->legs[h->leg_index[place]];
        if (h->busy[place].latest < from) {
            break;
        }
        if (other != leg && (other->open || other->end_us >= from)) {
            return other;
        }
    }
    return NULL;
}
