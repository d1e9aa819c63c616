#include "cluster/sim/sim_pages.h"

#include "tests/unit/unit.h"

#define PAGE  4096
#define PAGES 300

/* Only two pages of each block are touched, so the gaps before them have every length. */
TEST(test_sim_pages__a_recycled_block_is_zero_whichever_page_was_used)
{
    sim_pages_recycle();

    for (size_t page = 0; page < PAGES; page++) {
        const size_t size = (page + 1 + page % 70) * PAGE - 1;
        char *block = sim_pages_new(size);
        block[page * PAGE] = block[size - 1] = 1;
        sim_pages_free(block, size);

        char *again = sim_pages_new(size);
        assert_ptr_equal(again, block);
        assert_int_equal(again[page * PAGE], 0);
        assert_int_equal(again[size - 1], 0);
    }
}
