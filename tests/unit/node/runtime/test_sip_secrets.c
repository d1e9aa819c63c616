#include "node/runtime/sip_secrets.h"

#include "node/config/topology_file.h"
#include "tests/unit/unit.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define TEMPLATE "/tmp/test_sip_secrets.XXXXXX"

static struct topology topology;
static char folder[sizeof TEMPLATE];
static char path[sizeof TEMPLATE + sizeof SIP_SECRETS_FILE];

static int set_up(void **)
{
    memcpy(folder, TEMPLATE, sizeof TEMPLATE);
    assert_non_null(mkdtemp(folder));
    snprintf(path, sizeof path, "%s/" SIP_SECRETS_FILE, folder);
    return 0;
}

static int tear_down(void **)
{
    unlink(path);
    return rmdir(folder);
}

static void load_site(const char *phones)
{
    char text[512];
    snprintf(text, sizeof text,
             "name: a\nnodes: [{name: pub, role: publisher, host: 1, services: [callmanager]}]\n"
             "groups: [{name: g, members: [pub]}]\nphones: [%s]\n",
             phones);
    assert_int_equal(topology_file_parse("a.yaml", text, stderr, &topology), ERR_OK);
}

static void read_secret(const char *number, char ret[SIP_SECRET_LEN])
{
    struct sip_secrets *secrets = NULL;
    assert_int_equal(sip_secrets_load(folder, &topology, &secrets), ERR_OK);
    sip_secrets_of(secrets, topology_number(&topology, number), ret);
    sip_secrets_free(&secrets);
}

TEST_WITH(test_sip_secrets__a_phone_keeps_its_random_secret_until_the_file_gives_one, set_up,
          tear_down)
{
    char first[SIP_SECRET_LEN], second[SIP_SECRET_LEN], later[SIP_SECRET_LEN];
    load_site("{first: 1, count: 2, group: g, sip: {}}");
    assert_int_equal(sip_secrets_make(folder, &topology), ERR_OK);
    read_secret("1", first);
    read_secret("2", second);
    assert_int_equal(strlen(first), 16);
    assert_string_not_equal(first, second);

    load_site("{number: 2, group: g, sip: {}}, {number: 1, group: g, sip: {secret: s3cret}}");
    assert_int_equal(sip_secrets_make(folder, &topology), ERR_OK);

    read_secret("2", later);
    assert_string_equal(later, second);
    read_secret("1", later);
    assert_string_equal(later, "s3cret");
}

TEST_WITH(test_sip_secrets__a_missing_open_or_incomplete_file_is_refused, set_up, tear_down)
{
    struct sip_secrets *secrets = NULL;
    load_site("{number: 1, group: g, sip: {}}");
    assert_int_equal(sip_secrets_load(folder, &topology, &secrets), ERR_IO);

    assert_int_equal(sip_secrets_make(folder, &topology), ERR_OK);
    load_site("{first: 1, count: 2, group: g, sip: {}}");
    assert_int_equal(sip_secrets_load(folder, &topology, &secrets), ERR_CORRUPT);

    assert_int_equal(chmod(path, 0644), 0);
    assert_int_equal(sip_secrets_load(folder, &topology, &secrets), ERR_PERMISSION);
    assert_null(secrets);
}
