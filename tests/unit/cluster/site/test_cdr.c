#include "cluster/site/cdr.h"
#include "cluster/terminal/outcome.h"
#include "cluster/terminal/text.h"
#include "tests/unit/cluster/site/packed.h"

#define NINE 1772442000u /* 2026-03-02 09:00 UTC */
#define HOUR 3600u

#define HEADING                                                                                  \
    "\"cdrRecordType\",\"globalCallID_callManagerId\",\"globalCallID_callId\","                  \
    "\"dateTimeOrigination\",\"callingPartyNumber\",\"dateTimeConnect\",\"dateTimeDisconnect\"," \
    "\"pkid\",\"destDeviceName\",\"globalCallId_ClusterID\"\n"                                   \
    "INTEGER,INTEGER,INTEGER,INTEGER,VARCHAR(50),INTEGER,INTEGER,UNIQUEIDENTIFIER,"              \
    "VARCHAR(129),VARCHAR(50)\n"

#define UNANSWERED UINT32_MAX

static struct folder folder;
static char error[512];
static char text[64 * 1024]; /* the file that is being made */
static struct cdr_result result;
static char sentence[CDR_SENTENCE_LEN];

static int set_up(void **)
{
    folder = folder_make();
    static bool captures;
    if (!captures) {
        outcome_capture(error, sizeof error);
        captures = true;
    }
    return 0;
}

static int tear_down(void **)
{
    return packed_remove(&folder);
}

static const char *at(const char *name)
{
    return folder_file(&folder, name);
}

static void begin(void)
{
    snprintf(text, sizeof text, HEADING);
}

static void add(unsigned manager, unsigned call, unsigned begin_s, unsigned ring_s, unsigned talk_s,
                const char *device)
{
    static unsigned pkid;
    const unsigned answer_s = ring_s == UNANSWERED ? 0 : begin_s + ring_s;
    const unsigned end_s = (ring_s == UNANSWERED ? begin_s : answer_s) + talk_s;

    text_add(text, sizeof text, "1,%u,%u,%u,\"5550100\",%u,%u,\"id-%u\",\"%s\",\"one\"\n", manager,
             call, begin_s, answer_s, end_s, pkid++, device);
}

static bool is_agent(void *context, const struct cdr_parties *parties)
{
    return strcmp(parties->to, context) == 0;
}

static int read_at(const char *name)
{
    char agent[] = "AGENT";
    const int code = cdr_busy_hour(at(name), &(struct cdr_site){is_agent, agent}, &result);
    if (code == OUTCOME_DONE) {
        cdr_sentence(&result, sentence);
    }
    return code;
}

static void read_text(void)
{
    packed_plain(at("calls"), text);
    assert_int_equal(read_at("calls"), OUTCOME_DONE);
}

static void expect_refusal(const char *content, const char *expected)
{
    packed_plain(at("calls"), content);
    assert_int_equal(read_at("calls"), OUTCOME_DATA);
    assert_non_null(strstr(error, expected));
    assert_null(strstr(error, "5550100"));
}

TEST_WITH(test_cdr__the_hour_with_most_answered_calls_sets_rates_and_times, set_up, tear_down)
{
    begin();
    for (unsigned i = 0; i < 200; i++) {
        add(1, i, NINE - HOUR + i, i < 100 ? 1 : UNANSWERED, 9, "AGENT");
    }
    for (unsigned i = 0; i < 108; i++) {
        add(2, i, NINE + 33 * i, 4 + i % 2, i < 72 ? 100 : 70, i < 72 ? "AGENT" : "DESK");
    }

    read_text();

    assert_int_equal(result.hour_unix_s, NINE);
    assert_int_equal(result.answered, 208);
    assert_int_equal(result.agent_calls_mps, 20);
    assert_int_equal(result.other_calls_mps, 10);
    assert_int_equal(result.talk_ms, 90000);
    assert_int_equal(result.agent_talk_ms, 100000);
    assert_int_equal(result.ring_ms, 4500);
    assert_string_equal(sentence,
                        "The busy hour is 2026-03-02 09:00 to 10:00 UTC, with 108 answered "
                        "calls, 72 of them to agents. It was chosen from 308 calls in 308 "
                        "records of 1 file.");
}

TEST_WITH(test_cdr__the_earliest_of_equal_hours_wins, set_up, tear_down)
{
    begin();
    add(1, 1, NINE + HOUR, 1, 9, "DESK");
    add(1, 2, NINE + HOUR - 1, 1, 9, "DESK");

    read_text();

    assert_int_equal(result.hour_unix_s, NINE);
    assert_int_equal(result.other_calls_mps, 1);
    assert_int_equal(result.agent_calls_mps, 0);
}

TEST_WITH(test_cdr__the_records_of_a_transfer_are_one_call_in_any_files, set_up, tear_down)
{
    begin();
    add(1, 7, NINE + HOUR + 20, 0, 100, "AGENT");
    packed_plain(at("cdr_a"), text);
    begin();
    add(1, 7, NINE + HOUR - 10, 4, 26, "DESK");
    packed_plain(at("cdr_b"), text);

    assert_int_equal(read_at(""), OUTCOME_DONE);

    assert_int_equal(result.records, 2);
    assert_int_equal(result.calls, 1);
    assert_int_equal(result.hour_unix_s, NINE);
    assert_int_equal(result.agent_calls, 1);
    assert_int_equal(result.ring_ms, 4000);
    assert_int_equal(result.talk_ms, 126000);
}

TEST_WITH(test_cdr__a_call_that_only_rang_at_an_agent_is_not_an_agents, set_up, tear_down)
{
    begin();
    add(1, 7, NINE, UNANSWERED, 10, "AGENT");
    add(1, 7, NINE + 10, 2, 30, "VOICEMAIL");

    read_text();

    assert_int_equal(result.agent_calls, 0);
    assert_int_equal(result.other_calls, 1);
    assert_int_equal(result.ring_ms, 12000);
}

TEST_WITH(test_cdr__a_number_of_another_node_cluster_or_day_is_another_call, set_up, tear_down)
{
    begin();
    add(1, 7, NINE, 1, 9, "DESK");
    add(2, 7, NINE, 1, 9, "DESK");
    add(1, 7, NINE + 24 * HOUR, 1, 9, "DESK");
    text_add(text, sizeof text, "1,1,7,%u,,%u,%u,x,DESK,two\n", NINE, NINE + 1, NINE + 10);

    read_text();

    assert_int_equal(result.calls, 4);
    assert_int_equal(result.talk_ms, 9000);
}

TEST_WITH(test_cdr__copies_of_a_file_count_once, set_up, tear_down)
{
    begin();
    add(1, 1, NINE, 1, 9, "DESK");
    add(1, 1, NINE, 1, 9, "DESK"); /* the same times, but a record of its own */
    add(1, 2, NINE, 1, 9, "DESK");
    packed_plain(at("cdr_a"), text);
    packed_archive(at("a.tgz"), "pax", "gzip", (struct packed_file[]){{"cdr_a", text, 0}, {0}});

    assert_int_equal(read_at(""), OUTCOME_DONE);

    assert_int_equal(result.files, 2);
    assert_int_equal(result.records, 3);
    assert_int_equal(result.duplicates, 3);
    assert_int_equal(result.other_calls, 2);
    assert_non_null(strstr(sentence, "3 repeated records left out"));
}

TEST_WITH(test_cdr__joined_files_may_repeat_headings_and_hold_quality_records, set_up, tear_down)
{
    begin();
    add(1, 1, NINE, 1, 9, "DESK");
    text_add(text, sizeof text, "\xEF\xBB\xBF" HEADING "2,1,1,x,y\n1,1,3,0,,0,0\n");
    add(1, 2, NINE, 1, 9, "DESK");

    read_text();

    assert_int_equal(result.calls, 2);
    assert_int_equal(result.skipped, 2);
}

/* The number stands where the first file has the device. */
#define OTHER_HEADING                                                                   \
    "cdrRecordType,globalCallID_callManagerId,globalCallID_callId,dateTimeOrigination," \
    "destDeviceName,dateTimeConnect,dateTimeDisconnect,pkid,callingPartyNumber\n"

TEST_WITH(test_cdr__joined_files_with_other_columns_are_refused, set_up, tear_down)
{
    expect_refusal(HEADING OTHER_HEADING "1,1,7,1772442000,AGENT,1772442001,1772442009,a,5550100\n",
                   "calls:3: this heading has other columns than the first");

    /* Quality records have other columns too, but nothing is read from them. */
    begin();
    text_add(text, sizeof text, OTHER_HEADING "2,1,1,x,y\n" HEADING);
    add(1, 2, NINE, 1, 9, "AGENT");
    read_text();
    assert_int_equal(result.agent_calls, 1);
}

TEST_WITH(test_cdr__open_files_and_other_files_are_left_out, set_up, tear_down)
{
    begin();
    add(1, 1, NINE, 1, 9, "DESK");
    packed_plain(at("monday.txt"), text);
    packed_plain(at("_cdr_open"), HEADING "1,1");
    packed_plain(at("cmr_a"), "quality\n");
    packed_plain(at("README"), "These are the calls of March.\n");

    assert_int_equal(read_at(""), OUTCOME_DONE);
    assert_int_equal(result.files, 1);
    assert_non_null(strstr(sentence, "1 other file left out"));

    packed_plain(at("cdr_b"), "damaged\n");
    assert_int_equal(read_at(""), OUTCOME_DATA);
    assert_non_null(strstr(error, "cdr_b: no line is a heading"));
}

TEST_WITH(test_cdr__a_clock_that_was_set_back_makes_no_negative_time, set_up, tear_down)
{
    begin();
    text_add(text, sizeof text, "1,1,7,%u,,%u,%u\n", NINE, NINE - 5, NINE - 9);

    read_text();

    assert_int_equal(result.ring_ms, 0);
    assert_int_equal(result.talk_ms, 0);
}

TEST_WITH(test_cdr__the_sentence_says_where_the_figures_mislead, set_up, tear_down)
{
    begin();
    add(1, 1, NINE, 1, 300, "AGENT");
    add(1, 2, NINE + 590, 1, 20, "DESK");

    read_text();

    assert_non_null(strstr(sentence, "agents lasted 300 s on average, and all calls 160 s."));
    assert_non_null(strstr(sentence, "span only 6 minutes"));
}

TEST_WITH(test_cdr__a_bad_record_is_reported_with_file_and_line, set_up, tear_down)
{
    expect_refusal(HEADING "1,1,7,1772442000,5550100", "calls:3: dateTimeConnect is missing");
    expect_refusal(HEADING "1,1,7,1.77E+09,5550100,0,0",
                   "calls:3: dateTimeOrigination was rounded");
    expect_refusal(HEADING "1,1,7,2/3/2026,5550100,0,0", "is not a time in Unix seconds");
    expect_refusal(HEADING "1,1,+5550100,1,,0,0", "calls:3: globalCallID_callId is not a whole");
}

TEST_WITH(test_cdr__records_without_an_answered_call_give_no_hour, set_up, tear_down)
{
    expect_refusal(HEADING, "has no call records");
    expect_refusal(HEADING "1,1,7,1772442000,5550100,0,1772442009", "was answered");
    assert_int_equal(read_at("nowhere"), OUTCOME_IO);
}

TEST_WITH(test_cdr__a_stream_to_a_recorder_is_no_call, set_up, tear_down)
{
    snprintf(text, sizeof text,
             "globalCallID_callManagerId,globalCallID_callId,dateTimeOrigination,dateTimeConnect,"
             "dateTimeDisconnect,destDeviceName,origCalledPartyRedirectReason,"
             "lastRedirectRedirectReason\n"
             "1,1,100,104,164,AGENT,0,4\n"
             "1,2,104,104,104,AGENT,0,0\n1,2,104,104,164,RECORDER,354,0\n"
             "1,3,104,104,104,AGENT,0,0\n1,3,104,104,164,RECORDER,0,354\n");
    read_text();

    assert_non_null(strstr(sentence, "with 1 answered call, 1 of them to agents"));
    assert_non_null(strstr(sentence, "; 2 recording streams left out"));
}

TEST_WITH(test_cdr__long_calls_neither_distort_the_mean_nor_hide_a_short_sample, set_up, tear_down)
{
    begin();
    add(1, 1, NINE, 2, 98, "AGENT");
    add(1, 2, NINE + 5, 2, 98, "AGENT");
    add(1, 3, NINE - HOUR, 2, HOUR + 98, "AGENT");
    add(1, 4, NINE, 2, 72 * HOUR, "AGENT");
    add(1, 5, NINE, 72 * HOUR, 1, "AGENT");
    read_text();

    assert_int_equal(result.talk_ms, 98000);
    assert_int_equal(result.ring_ms, 2000);
    assert_non_null(
        strstr(sentence, "; 2 calls of over 2 hours left out. The records span only 1 minute"));
}
