#define DELAY_US 500000 /* PLANTED: a time of a check belongs in */

static bool is_late(const struct event *e)
{
    return e->value2 > DELAY_US; /* PLANTED: by the accessors */
}
