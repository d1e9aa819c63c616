#include "cluster/chaos/shrink/halving.h"

#include "tests/unit/unit.h"

#define ITEMS_MAX 64

/* A list that fails if it has all items of the set `needs`. */
struct list {
    uint8_t items[ITEMS_MAX];
    uint32_t n, tries;
    uint64_t needs;
};

static uint64_t set_of(const struct list *l)
{
    uint64_t set = 0;
    for (uint32_t i = 0; i < l->n; i++) {
        set |= UINT64_C(1) << l->items[i];
    }
    return set;
}

static bool fails_without(struct list *l, struct halving_cut cut)
{
    struct list rest = *l;
    l->tries++;
    halving_remove(cut, rest.items, sizeof rest.items[0], &rest.n);
    return (set_of(&rest) & l->needs) == l->needs;
}

/* Shrink `n` items, with all offers tried at once, or one by one. */
static struct list shrunk(uint32_t n, uint64_t needs, bool at_once)
{
    struct list l = {.n = n, .needs = needs};
    for (uint32_t i = 0; i < n; i++) {
        l.items[i] = (uint8_t)i;
    }

    for (struct halving h = halving_of(n); halving_offers(&h) > 0;) {
        const uint32_t offers = at_once ? halving_offers(&h) : 1;
        uint32_t nth = 0;
        while (nth < offers && !fails_without(&l, halving_cut(&h, nth))) {
            nth++;
        }

        if (nth < offers) {
            halving_remove(halving_accept(&h, nth), l.items, sizeof l.items[0], &l.n);
        } else {
            halving_refuse(&h, offers);
        }
    }
    return l;
}

TEST(test_halving__exactly_the_needed_items_are_left_of_every_short_list)
{
    for (uint32_t n = 0; n <= 9; n++) {
        for (uint64_t needs = 0; needs < UINT64_C(1) << n; needs++) {
            const struct list one_by_one = shrunk(n, needs, false);
            const struct list at_once = shrunk(n, needs, true);

            assert_int_equal(set_of(&one_by_one), needs);
            assert_int_equal(set_of(&at_once), needs);
            assert_int_equal(at_once.tries, one_by_one.tries);
        }
    }
}

TEST(test_halving__one_item_of_64_takes_at_most_two_tries_for_each_halving)
{
    for (uint32_t i = 0; i < ITEMS_MAX; i++) {
        const struct list l = shrunk(ITEMS_MAX, UINT64_C(1) << i, false);
        assert_int_equal(l.n, 1);
        assert_true(l.tries <= 2 * 6 + 1);
    }
}
