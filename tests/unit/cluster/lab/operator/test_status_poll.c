/* Lists of several pages, at a node whose registry changes meanwhile. */
#include "cluster/lab/operator/status_poll.h"
#include "tests/unit/unit.h"

#include <stdio.h>
#include <stdlib.h>

/* A node with two forwards, one on each page. The value of each is the index. */
struct fake_node {
    bool keeps_copy;
    uint32_t writes; /* one comes before each of so many questions, and before each confirmation */
    uint64_t index, copied;
    uint32_t confirmed;
};

static void answer(void *context, struct operator_ask *asks, uint32_t n, uint32_t)
{
    struct fake_node *node = context;
    const struct msg_op_list *asked = &asks->question.op_list;
    const bool is_first = asked->after_key[0] == '\0';
    assert_int_equal(n, 1);
    assert_true(node->keeps_copy || asked->copy == 0); /* a node of 2.0.0 would reject it */

    const bool confirms = asked->linearizable && asked->copy == 0;
    node->confirmed += confirms;
    node->index += confirms || node->writes > 0;
    node->writes -= node->writes > 0;
    if (is_first) {
        node->copied = node->index;
    }

    struct msg_op_texts *page = &asks->answer.op_texts;
    asks->err = ERR_OK;
    asks->answer.kind = MSG_OP_TEXTS;
    *page = (struct msg_op_texts){.index = asked->copy != 0 ? node->copied : node->index,
                                  .last = !is_first,
                                  .rows_n = 1,
                                  .copy = node->keeps_copy && (asked->most > 0 || asked->copy > 0)};
    snprintf(page->rows[0].key, sizeof page->rows[0].key, "%d", is_first ? 1001 : 1002);
    snprintf(page->rows[0].value, sizeof page->rows[0].value, "%u", (unsigned)page->index);
}

static enum err read_all(struct fake_node *node, bool linearizable)
{
    static const struct topology site = {.procs_n = 1, .procs = {{.kind = PROC_NODE, .name = "a"}}};
    struct operator_client *client = operator_open_over(&site, answer, node);
    struct status_poll_read read = {
        .node = {1}, .table = OP_LIST_FORWARDS, .linearizable = linearizable};

    const enum err err = status_poll_texts(client, &read);
    assert_int_equal(read.n, err == ERR_OK ? 2 : 0);
    for (uint32_t i = 0; i < read.n; i++) {
        assert_int_equal(strtoull(read.rows[i].value, NULL, 10), read.index);
    }
    assert_int_equal(node->confirmed, linearizable);

    free(read.rows);
    operator_close(&client);
    return err;
}

TEST(test_status_poll__a_list_from_a_copy_is_of_one_index_under_a_steady_writer)
{
    for (int linearizable = 0; linearizable <= 1; linearizable++) {
        struct fake_node node = {.keeps_copy = true, .writes = UINT32_MAX};
        assert_int_equal(read_all(&node, linearizable), ERR_OK);
    }
}

TEST(test_status_poll__a_list_without_a_copy_is_read_again_until_its_pages_agree)
{
    for (int linearizable = 0; linearizable <= 1; linearizable++) {
        struct fake_node node = {.writes = 7};
        assert_int_equal(read_all(&node, linearizable), ERR_OK);
    }
}

TEST(test_status_poll__a_list_whose_pages_never_agree_is_an_error)
{
    for (int linearizable = 0; linearizable <= 1; linearizable++) {
        struct fake_node node = {.writes = UINT32_MAX};
        assert_int_equal(read_all(&node, linearizable), ERR_FULL);
    }
}
