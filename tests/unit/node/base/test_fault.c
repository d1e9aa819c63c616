#include "node/base/event.h"
#include "node/base/fault.h"
#include "tests/unit/unit.h"

#include <stdio.h>
#include <string.h>

TEST(test_fault__the_event_text_parses_back_to_the_fault_and_service)
{
    for (enum fault_kind k = FAULT_NONE + 1; k < FAULT_COUNT; k++) {
        char text[EVENT_TEXT_LEN];
        bool of_service = fault_row(k)->target == FAULT_TARGET_SERVICE;
        enum service service = of_service ? SERVICE_CTIMANAGER : SERVICE_NONE;
        fault_text(k, service, text, sizeof text);
        assert_int_equal(fault_from_text(text), k);
        assert_int_equal(fault_service(text), service);
    }
}

/* Versions up to commit c608804 wrote fault events with only a text, and no fault number. */
TEST(test_fault__texts_of_old_runs_are_understood)
{
    static const struct {
        const char *text;
        enum fault_kind kind;
    } texts[] = {{"crash", FAULT_CRASH},
                 {"crash callmanager", FAULT_SERVICE_CRASH},
                 {"stop ctimanager", FAULT_SERVICE_STOP},
                 {"partition", FAULT_PARTITION},
                 {"partition one-way", FAULT_ONE_WAY},
                 {"partition private", FAULT_PRIVATE},
                 {"partition one-way private", FAULT_PRIVATE},
                 {"disk_full", FAULT_DISK_FULL},
                 {"crashed", FAULT_NONE},
                 {"hang callmanager", FAULT_HANG},
                 {"", FAULT_NONE}};

    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++) {
        struct event e = {.kind = i % 2 == 0 ? EVENT_FAULT : EVENT_HEAL, .value = 1};
        snprintf(e.text, sizeof e.text, "%s", texts[i].text);
        event_complete(&e);
        assert_int_equal(event_fault(&e), texts[i].kind);
    }
}

TEST(test_fault__the_fault_number_takes_precedence_over_the_text)
{
    struct event e = {.kind = EVENT_FAULT, .value2 = FAULT_HANG, .text = "crash"};
    event_complete(&e);
    assert_int_equal(event_fault(&e), FAULT_HANG);

    e.value2 = FAULT_COUNT; /* a fault that only a later version knows */
    assert_int_equal(event_fault(&e), FAULT_NONE);

    e = (struct event){.kind = EVENT_SERVICE_CRASH, .value2 = FAULT_HANG, .text = "callmanager"};
    event_complete(&e);
    assert_int_equal(event_fault(&e), FAULT_NONE);
}

TEST(test_fault__a_service_can_crash_and_stop_alone)
{
    assert_int_equal(fault_of_service(FAULT_CRASH), FAULT_SERVICE_CRASH);
    assert_int_equal(fault_of_service(FAULT_STOP), FAULT_SERVICE_STOP);
    assert_int_equal(fault_of_service(FAULT_HANG), FAULT_NONE);
    assert_int_equal(fault_of_service(FAULT_POWER), FAULT_NONE);
    assert_int_equal(fault_of_service(FAULT_NONE), FAULT_NONE);
}

/* Run files store these numbers. */
TEST(test_fault__fault_numbers_are_stable)
{
    assert_int_equal(FAULT_CRASH, 1);
    assert_int_equal(FAULT_HANG, 4);
    assert_int_equal(FAULT_UNPLUG, 7);
    assert_int_equal(FAULT_CLOCK, 16);
    assert_int_equal(FAULT_ROT, 20);
}
