#define DELAY_US 500000 /* PLANTED: a time of a check belongs in */

static bool is_late(const struct event *e)
{
    return e->value2 > DELAY_US; /* PLANTED: by the accessors */
}

static bool had_fault(const struct history *h)
{
    return h->outages_n > 0; /* PLANTED: had_fault reads the list of outages */
}
