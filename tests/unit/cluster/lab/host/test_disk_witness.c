#include "cluster/lab/host/disk/disk_witness.h"

#include "tests/unit/unit.h"

#define LAST_OF(text) disk_witness_last_of(text, sizeof text - 1)

TEST(test_disk_witness__the_last_event_is_that_of_the_newest_start)
{
    const struct disk_witness_place last =
        LAST_OF("{\"incarnation\":4,\"seq\":900}\n\0\0\0{\"incarnation\":5,\"seq\":2}\n");
    assert_int_equal(last.incarnation, 5);
    assert_int_equal(last.seq, 2);
}

TEST(test_disk_witness__a_line_that_is_cut_at_either_end_moves_nothing)
{
    const struct disk_witness_place last =
        LAST_OF("1,\"seq\":900}\n{\"incarnation\":12,\"seq\":34}\n{\"incarnation\":12,\"seq\":3");
    assert_int_equal(last.incarnation, 12);
    assert_int_equal(last.seq, 34);
}

TEST(test_disk_witness__a_damaged_count_is_unknown)
{
    assert_int_equal(disk_witness_count_of("17\n"), 17);
    assert_int_equal(disk_witness_count_of("many\n"), 0);
    assert_int_equal(disk_witness_count_of("99999999999\n"), 0);
}
