#include "cluster/site/topology_new.h"

#include "node/config/topology_file.h"
#include "tests/unit/unit.h"

#include <stdlib.h>
#include <string.h>

static struct topology read;
static char why[SITE_WHY_LEN];

/* Answer all questions; a NULL answer takes the default. */
static struct site_answers site_of(const char *const answers[SITE_QUESTIONS])
{
    struct site_answers site = {0};
    for (enum site_question q = 0; q < SITE_QUESTIONS; q++) {
        char usual[SITE_ANSWER_LEN];
        site_usual(&site, q, usual);
        assert_true(site_answer(&site, q, answers[q] != NULL ? answers[q] : usual, why));
    }
    return site;
}

static void read_back(const struct site_answers *site)
{
    char *text = NULL;
    size_t length = 0;
    FILE *f = open_memstream(&text, &length);
    assert_non_null(f);
    site_write(site, f);
    assert_int_equal(fclose(f), 0);

    assert_int_equal(topology_file_parse("site.yaml", text, stderr, &read), ERR_OK);
    free(text);
}

TEST(test_topology_new__every_site_size_gives_a_valid_file)
{
    static const char *const phones[] = {"1", "2", "7", "350", "50000"};
    static const char *const agents[] = {"1", "2", "7", "350", "5000"};
    char servers[SITE_ANSWER_LEN] = "CUCM-PUB";

    for (int n = 1; n <= NODES_MAX; n++) {
        for (int p = 0; p < 5; p++) {
            for (int a = 0; a <= p; a++) {
                struct site_answers site = site_of(
                    (const char *[SITE_QUESTIONS]){NULL, servers, phones[p], agents[a], NULL});
                read_back(&site);
                assert_int_equal(read.phones_n, site.phones);
                assert_int_equal(topology_agents_total(&read), site.agents);
            }
        }
        sprintf(servers + strlen(servers), ", CUCM-SUB%d", n);
    }
}

TEST(test_topology_new__names_groups_and_cti_managers_follow_the_answers)
{
    struct site_answers site =
        site_of((const char *[SITE_QUESTIONS]){"Störung: 1", "P S1 S2", NULL, "350", "s2,P"});
    read_back(&site);

    assert_string_equal(read.name, "Störung: 1");
    assert_string_equal(topology_name(&read, topology_publisher(&read)), "P");
    assert_string_equal(topology_name(&read, read.groups[0].members[0]), "S1");
    assert_string_equal(topology_name(&read, read.groups[0].members[1]), "S2");

    struct proc_id a = topology_proc_named(&read, "pga");
    struct proc_id b = topology_proc_named(&read, "pgb");
    assert_string_equal(topology_name(&read, topology_proc_of(&read, a)->ctimanager_node), "S2");
    assert_string_equal(topology_name(&read, topology_proc_of(&read, b)->ctimanager_node), "P");
}

TEST(test_topology_new__an_invalid_answer_is_refused_with_a_reason)
{
    static const struct {
        enum site_question q;
        const char *answer, *why;
    } bad[] = {
        {SITE_NAME, "Site 1/2", "contains a /"},
        {SITE_SERVERS, "", "at least a publisher"},
        {SITE_SERVERS, "PUB,sub 1", "'1' cannot be the name of a server"},
        {SITE_SERVERS, "PUB,leader", "'leader' cannot be"},
        {SITE_SERVERS, "PUB,Pga", "another process"},
        {SITE_SERVERS, "PUB,pub", "'pub' is there twice"},
        {SITE_SERVERS, "a,b,c,d,e,f,g,h,i,j,k,l,m,n,o,p,q,r,s,t,u,v", "at most 21 servers"},
        {SITE_SERVERS, "a234567890123456789012345678901234567890123456789012345678901234",
         "at most 63"},
        {SITE_PHONES, "0", "'0' is not a number from 1 to 50000"},
        {SITE_PHONES, "1,000", "'1,000' is not a number"},
        {SITE_AGENTS, "1001", "from 1 to 1000"},
        {SITE_CTIMANAGERS, "sub1", "two sides"},
        {SITE_CTIMANAGERS, "sub1,sub3", "no server is named 'sub3'"},
        {SITE_CTIMANAGERS, "sub1,sub2,pub", "'pub' would be a third"},
    };

    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++) {
        struct site_answers site = site_of((const char *[SITE_QUESTIONS]){0});
        assert_false(site_answer(&site, bad[i].q, bad[i].answer, why));
        if (strstr(why, bad[i].why) == NULL) {
            fail_msg("'%s': %s", bad[i].answer, why);
        }
    }
}
