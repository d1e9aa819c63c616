/* conforms: 2, 99 */
TEST(test_thing__that_is_left_out) /* PLANTED: there is no row 99 */
{
}

/* conforms: 4 */
TEST_WITH(
    test_thing__that_is_wrapped, set_up, NULL)
{
}

/* conforms: 4 */
static int test_thing__that_is_none; /* PLANTED: a tag without a test or a check on the next line */
