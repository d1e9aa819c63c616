#include "cluster/site/assumption_notes.h"
#include "cluster/terminal/memory_text.h"
#include "tests/unit/support/export_text.h"
#include "tests/unit/unit.h"

#include <string.h>

#define MANAGERS "=== callmanager.csv\nSERVER,CISCO UNIFIED CALLMANAGER NAME\n"
#define GROUPS   "=== callmanagergroup.csv\nCALL MANAGER GROUP NAME,CALL MANAGER 1,CALL MANAGER 2\n"
#define POOLS                                                                                 \
    "=== devicepool.csv\nDEVICE POOL NAME,CISCO UNIFIED CALLMANAGER GROUP,PHYSICAL LOCATION," \
    "LOCATION,CONNECTION MONITOR DURATION,SRST REFERENCE\n"
#define PHONES                                                                                  \
    "=== phone.csv\nDevice Name,Device Pool,Directory Number 1,Application User 1,Device Type," \
    "Location,XML\n"
#define POINTS                                                                              \
    "=== ctiroutepoint.csv\nDEVICE NAME,DEVICE POOL,DIRECTORY NUMBER 1,APPLICATION USER 1," \
    "DIRECTORY NUMBER 2\n"
#define ENTERPRISE "=== enterpriseparameter.csv\nPARAM NAME,PARAM VALUE\n"

#define THREE_SERVERS MANAGERS "a.example.com,CM_a\nb.example.com,CM_b\nhq-pub.example.com,CM_c\n"
#define TWO_GROUPS    THREE_SERVERS GROUPS "ab,CM_a,CM_b\nba,CM_b,CM_a\n"
#define TWO_POOLS     TWO_GROUPS POOLS "p,ab\nq,ba\n"

static struct export_text x;

static void expect_in(const char *text, const char *part)
{
    if (strstr(text, part) == NULL) {
        fail_msg("'%s' is not in:\n%s", part, text);
    }
}

static int reset(void **)
{
    export_text_deinit(&x);
    x = (struct export_text){0};
    return 0;
}

static void import(const char *text)
{
    if (!export_text_import(&x, text, strlen(text))) {
        fail_msg("refused: %s", x.why);
    }
}

static void expect_refusal(const char *text, const char *why)
{
    assert_false(export_text_import(&x, text, strlen(text)));
    expect_in(x.why, why);
}

static bool is_assumed(const char *part)
{
    json_t *sentences = assumption_notes_parse(x.topology);
    char *all = json_dumps(sentences, 0);
    const bool found = strstr(all, part) != NULL;

    free(all);
    json_decref(sentences);
    return found;
}

TEST_WITH(test_import__a_site_without_a_pg_user_is_plain_unified_cm, NULL, reset)
{
    import(PHONES "one,P,1001,recorder\n" POINTS "rp,p,8000,ivr\n" TWO_POOLS);

    expect_in(
        x.topology,
        "{name: hq-pub.example.com, role: publisher, host: 1, services: [], guessed: [role]}");
    expect_in(x.topology,
              "{name: a.example.com, role: subscriber, host: 2, services: [callmanager]}");
    assert_null(strstr(x.topology, "peripheral_gateways"));
    assert_true(is_assumed("1 route point is left out"));
    assert_string_equal(strchr(x.devices, '\n') + 1, "phone,one,1001,ab,,fleet,,,,\n");
}

TEST_WITH(test_import__the_pg_is_guessed_unless_it_is_answered, NULL, reset)
{
    const char *const text =
        TWO_POOLS PHONES "one,p,1,cce\ntwo,q,2,cce\nthree,q,3,cce\nport,p,4,ivr,CTI Port\n" POINTS
                         "rp,p,80,cce\nmenu,p,81,ivr\n";

    import(text);
    assert_true(is_assumed("The PG logs in as cce."));
    assert_true(
        is_assumed("pga uses the CTI Manager of b.example.com, and pgb that of a.example.com"));
    expect_in(x.devices, "phone,three,3,ba,,fleet,,900003,agents,5000\n");
    assert_null(strstr(x.devices, "port"));
    assert_true(is_assumed("1 CTI port or remote device is left out"));

    x.answers[IMPORT_PUBLISHER] = "A";
    x.answers[IMPORT_PG_USERS] = "CCE";
    x.answers[IMPORT_CTIMANAGERS] = "CM_c b.example.com";
    import(text);
    expect_in(x.topology, "{name: a.example.com, role: publisher");
    expect_in(x.topology, "{name: hq-pub.example.com, role: subscriber, host: 3, services: "
                          "[callmanager, ctimanager]}");
    expect_in(x.topology,
              "side: A, host: 31, pair: 5000, ctimanager: hq-pub.example.com, guessed: [server]}");
    assert_false(is_assumed("publisher") || is_assumed("logs in") || is_assumed("uses the CTI"));
}

TEST_WITH(test_import__several_pg_users_must_be_named_and_get_a_pair_each, NULL, reset)
{
    const char *const text = TWO_POOLS PHONES "one,p,1,pg1\ntwo,q,2,pg2\n" POINTS "rp,p,80,pg1\n";
    expect_refusal(text, "could be those of PGs: pg1, pg2");

    x.answers[IMPORT_PG_USERS] = "pg1, pg2";
    import(text);
    expect_in(x.topology, "{name: pg2a, side: A, host: 33, pair: 5001, ctimanager: b.example.com, "
                          "guessed: [server, ctimanager]}");
    expect_in(x.devices, "gateway,pstn,,ab,,fleet,30,,,\n");
    expect_in(x.devices, "route_point,callers,99000001,ba,,,,,agents2,5001\n");
    assert_true(is_assumed("pg2a and pg2b through one made-up route point"));
}

TEST_WITH(test_import__a_wrong_answer_is_refused_with_the_choices, NULL, reset)
{
    static const struct {
        const char *answers[IMPORT_QUESTIONS];
        const char *why;
    } wrong[] = {
        {{"d"}, "'d' is not one of the servers: a.example.com, b.example.com, hq-pub.example.com"},
        {{NULL, "pgx"}, "no application user 'pgx'; these control phones: pg"},
        {{NULL, "ivr"}, "'ivr' controls no phone;"},
        {{[IMPORT_PLACES] = "d=X"}, "hq-pub.example.com, pga, pgb, icma, icmb"},
        {{[IMPORT_PLACES] = "a=X,b,CM_c=Y"}, "'X,b' cannot be a place"},
        {{[IMPORT_PLACES] = "a=X b=Y"}, "'X b=Y' cannot be a place"},
        {{[IMPORT_PLACES] = "a="}, "'' cannot be a place"},
        {{[IMPORT_PLACES] = "a=X,CM_a=Y"}, "is there twice"},
        {{[IMPORT_CALLERS] = "t"}, "the export has none"},
        {{NULL, "pg,pg"}, "'pg' controls no phone besides"},
        {{NULL, ","}, "name one user"},
        {{NULL, "none", "a,b"}, "there is no PG"},
        {{NULL, NULL, "a"}, "name two servers"},
        {{NULL, NULL, "a,a,a,a,a,a,a,a,a,a,a,a,a,a,a,a,a,a"}, "name two servers"}};

    for (size_t i = 0; i < sizeof wrong / sizeof wrong[0]; i++) {
        memcpy(x.answers, wrong[i].answers, sizeof x.answers);
        expect_refusal(TWO_POOLS PHONES "one,p,1,pg\nport,p,2,ivr,CTI Port\n", wrong[i].why);
    }
}

TEST_WITH(test_import__a_shared_number_stays_with_a_route_point_or_an_agent, NULL, reset)
{
    import(TWO_POOLS PHONES "desk,p,\\+4420\nagent,p,\\+4420,pg\nclash,p,0800\nbare,p,NULL\n"
                            "taken,p,99000001\nlong,p,123456789012\n" POINTS
                            "rp,p,0800,pg,8XX\nwild,p,8[1-3],pg\n");

    expect_in(x.devices, "route_point,rp,=\"0800\",ab,,,,,agents,5000\nroute_point,rp-2,8XX,");
    expect_in(x.devices, "phone,desk,99000002,");
    expect_in(x.devices, "phone,agent,=\"+4420\",");
    expect_in(x.devices, "phone,long,=\"123456789012\",");
    assert_true(is_assumed("3 phones have a made-up number"));
    assert_true(is_assumed("1 route point has a made-up number"));
}

TEST_WITH(test_import__a_sip_phone_keeps_its_protocol, NULL, reset)
{
    import(TWO_POOLS "=== phone.csv\nDevice Name,Device Pool,Directory Number 1,Device Protocol\n"
                     "one,p,1,SCCP\ntwo,p,2,SIP\n");
    expect_in(x.devices,
              "pair,protocol\nphone,one,1,ab,,fleet,,,,,\nphone,two,2,ab,,fleet,,,,,sip\n");
    assert_true(is_assumed("1 SIP phone has Cisco's default keepalive"));
}

TEST_WITH(test_import__only_the_name_and_pool_of_a_shifted_row_are_trusted, NULL, reset)
{
    import(TWO_POOLS PHONES
           "one,p,4711,,,Smith,<a,b>\ntwo,p,2,,,,NULL,\nmodel,,,,Universal Device Template\n");
    assert_string_equal(strchr(x.devices, '\n') + 1,
                        "phone,one,99000001,ab,,fleet,,,,\nphone,two,2,ab,,fleet,,,,\n");
    assert_true(is_assumed("more cells than headings for 2 devices."));
    assert_true(is_assumed("1 template"));

    expect_refusal(TWO_POOLS PHONES "one,Smith,p,,,,,x\n", "phone.csv:2: the row has more cells");
    assert_null(strstr(x.why, "Smith"));
}

TEST_WITH(test_import__a_shifted_row_is_no_sip_phone, NULL, reset)
{
    import(TWO_POOLS "=== phone.csv\nDevice Name,Device Pool,XML,Device Protocol\n"
                     "one,p,<a,SIP,b>,SCCP\n");

    assert_null(strcasestr(x.devices, "sip"));
}

TEST_WITH(test_import__a_place_is_the_physical_location_or_else_a_location, NULL, reset)
{
    import(TWO_GROUPS POOLS "p,ab,\"Leeds, UK\",York\nq,ab,NULL,York\nr,ab,,Hub_None\n" PHONES
                            "a,p,1,,,Hull\nb,q,2,,,Hub_None\nc,q,3,,,Hull\nd,r,4\ne,r,5,,,YORK\n");
    expect_in(x.devices, "phone,a,1,ab,\"Leeds, UK\",fleet,,,,\nphone,b,2,ab,York,fleet,,,,\n"
                         "phone,c,3,ab,Hull,fleet,,,,\nphone,d,4,ab,,fleet,,,,\n"
                         "phone,e,5,ab,York,fleet,,,,\n");
}

TEST_WITH(test_import__the_monitor_duration_is_that_of_the_pools_only_if_they_agree, NULL, reset)
{
#define SITE \
    TWO_GROUPS POOLS "p,ab,,,45\nq,ab,,,-1\n" ENTERPRISE "ConnectionMonitorDuration,90\n" PHONES
    import(SITE "a,p,1\n");
    expect_in(x.topology, "srnd_timers:\n  fallback_watch: 45s\n");

    import(SITE "a,p,1\nb,q,2\n");
    expect_in(x.topology, "fallback_watch: 90s\n");
    assert_true(is_assumed("although 1 is in a pool that sets its own"));
#undef SITE

    import(TWO_GROUPS POOLS "p,ab,,,2592000\n" PHONES "a,p,1\n");
    expect_in(x.topology, "fallback_watch: 86400s\n");
    assert_true(is_assumed("is one day"));
}

TEST_WITH(test_import__no_name_breaks_out_of_its_scalar_comment_or_cell, NULL, reset)
{
    import(MANAGERS "\"a, role: x}\",1\nleader,2\nfleet,3\n" GROUPS
                    "\"=g\"\"]}\nx: \\\",1,2\n" POOLS
                    "p,\"=g\"\"]}\nx: \\\",@SUM(1);=2,,,\"s\nprofile: slow\"\n" PHONES
                    "-a,p,=1+1,\"pg\nprofile: slow\"\nA,p,2\n");

    assert_null(strstr(x.topology, "\nprofile"));
    expect_in(x.topology, "{name: \"g___ x: _\", members: [a__role__x_, server2]}");
    expect_in(x.devices, "phone,a,99000001,g___ x: _,SUM(1)__2,fleet-2,");
    expect_in(x.devices, "phone,A-2,2,");
    assert_true(is_assumed("6 names were changed"));
}

TEST_WITH(test_import__an_anonymous_site_has_no_name_or_number_of_the_export, NULL, reset)
{
    x.anonymous = true;
    import(MANAGERS "zz1,zz2\nzz3,zz4\n" GROUPS "zz5,zz4,zz2\n" POOLS "zz6,zz5,zz7,,,zz8\n" PHONES
                    "zz9,zz6,99000001,zzpg\n" POINTS "zza,zz6,4711,zzpg\n" ENTERPRISE
                    "ClusterID,zzb\n"
                    "=== trunk.csv\nDEVICE NAME,DEVICE POOL\nzzc,zz6\n=== srst.csv\nNAME,IP "
                    "ADDRESS1\nzz8,zzd\n");

    assert_null(strstr(x.topology, "zz"));
    expect_in(x.topology, "{name: \"group1\", members: [server2, server1]}");
    assert_string_equal(strchr(x.devices, '\n') + 1,
                        "trunk,gateway1,,group1,place1,fleet,30,,,\n"
                        "route_point,point1,99000003,group1,,,,,agents,5000\n"
                        "phone,phone1,99000002,group1,place1,fleet,,900001,agents,5000\n");
}

TEST_WITH(test_import__a_mistake_is_named_with_file_and_line, NULL, reset)
{
#define ONE PHONES "one,p\n"
    static const char *const wrong[][2] = {
        {TWO_POOLS, "phone.csv: the export lacks this table"},
        {TWO_POOLS PHONES, "phone.csv: the table has no phone"},
        {TWO_POOLS ONE ONE, "is a second phone.csv"},
        {TWO_POOLS ONE "two,r\n", "phone.csv:3: there is no device pool 'r' in devicepool.csv"},
        {TWO_POOLS ONE "two,NULL\n", "phone.csv:3: the phone has no device pool"},
        {TWO_POOLS ONE ",p\n", "phone.csv:3: the phone has no name"},
        {TWO_POOLS ONE "ONE,p\n", "phone.csv:3: the phone has the same name as the one in line 2"},
        {TWO_POOLS ONE "two,p,4.42079E+11\n", "phone.csv:3: a spreadsheet has rounded"},
        {ONE TWO_POOLS "r,c\n", "devicepool.csv:4: there is no CallManager group 'c'"},
        {ONE TWO_POOLS "r,ab,,,soon\n", "devicepool.csv:4: the connection monitor duration is not"},
        {ONE TWO_GROUPS "c\n" POOLS "p,c\n", "devicepool.csv:2: the pool has devices, but"},
        {ONE POOLS "p,ab\n" TWO_GROUPS "c,CM_d\n",
         "callmanagergroup.csv:4: there is no CallManager 'CM_d'"},
        {ONE POOLS "p,ab\n" TWO_GROUPS "c,CM_a,cm_a\n",
         "callmanagergroup.csv:4: the CallManager 'cm_a' is in the group twice"},
        {ONE TWO_POOLS "=== server.csv\nHOST NAME/IP ADDRESS\na.example.com\n",
         "callmanager.csv:3: there is no server 'b.example.com' in server.csv"}};
#undef ONE

    for (size_t i = 0; i < sizeof wrong / sizeof wrong[0]; i++) {
        expect_refusal(wrong[i][0], wrong[i][1]);
    }
}

/* Import `head` and `n` rows, each of which is its number between `before` and `after`. */
static bool import_rows(const char *head, const char *before, const char *after, uint32_t n)
{
    char *text = NULL;
    size_t length = 0;
    FILE *f = memory_text(&text, &length);
    fputs(head, f);
    for (uint32_t i = 0; i < n; i++) {
        fprintf(f, "x%u,%s%u%s\n", i, before, i, after);
    }
    memory_text_end(f);

    const bool imported = export_text_import(&x, text, length);
    free(text);
    return imported;
}

TEST_WITH(test_import__a_site_may_reach_each_limit_but_not_exceed_it, NULL, reset)
{
    static const struct {
        const char *head, *before, *after;
        uint32_t most;
        const char *why;
    } limits[] = {
        {TWO_POOLS PHONES, "p,", "", PHONES_MAX,
         "phone.csv:50002: rehome takes at most 50000 phones"},
        {TWO_POOLS PHONES, "p,", ",pg", AGENTS_MAX, "8001 agents' phones"},
        {TWO_POOLS PHONES, "p,,,,", "", PLACES_MAX, "1001 places"},
        {TWO_POOLS PHONES "a,p,,pg\n" POINTS, "p,", ",pg", DIALLED_MAX, "4001 dialled numbers"},
        {TWO_POOLS PHONES "a,p\n=== trunk.csv\nDEVICE NAME,DEVICE POOL,X\n", "p,", "", GATEWAYS_MAX,
         "at most 2100 trunks"},
        {PHONES "a,p\n" POOLS "p,g\n" GROUPS "g,0\n" MANAGERS, "", "", NODES_MAX,
         "at most 21 CallManagers"}};

    for (size_t i = 0; i < sizeof limits / sizeof limits[0]; i++) {
        assert_true(import_rows(limits[i].head, limits[i].before, limits[i].after, limits[i].most));
        assert_false(
            import_rows(limits[i].head, limits[i].before, limits[i].after, limits[i].most + 1));
        expect_in(x.why, limits[i].why);
    }
}

TEST_WITH(test_import__an_srst_reference_gives_the_place_a_router, NULL, reset)
{
    import(TWO_GROUPS POOLS "hq,ab,Main,,-1,Disable\n"
                            "port,ab,Port,,300,R1\n"
                            "lobby,ab,Port,,300,Disable\n"
                            "kiosk,ab,,,-1,R2\n"
                            "roaming,ab,,,-1,Use Default Gateway\n" PHONES
                            "SEP1,hq,1\nSEP2,port,2\nSEP3,lobby,3\nSEP4,kiosk,4\n"
                            "SEP5,roaming,5\n" ENTERPRISE "ConnectionMonitorDuration,120\n");

    expect_in(x.topology, "branches:\n"
                          "  - {name: \"Port\", srst: true, connection_monitor: 300s}\n"
                          "  - {name: \"R2\", srst: true}\n\n");
    assert_true(is_assumed("1 phone without a place has no SRST"));
    assert_true(is_assumed("although 1 has no SRST reference"));
    assert_false(is_assumed("in a pool that sets its own"));
}

#define TRUNKS \
    "=== trunk.csv\nDEVICE NAME,DEVICE POOL,RUN ON ALL ACTIVE UNIFIED CM NODES,DESCRIPTION\n"

TEST_WITH(test_import__an_answer_turns_a_guess_into_a_fact, NULL, reset)
{
    const char *const text =
        TWO_GROUPS POOLS "p,ab,\"Leeds, UK\"\n" PHONES "one,p,1,pg\n" TRUNKS "t,p\n";
    import(text);
    expect_in(x.topology, "\nguessed: [places, links, gateways, channels, traffic, timers]\n");

    x.answers[IMPORT_PLACES] = "a = leeds, uk, b=York,hq-pub=York,icmb=Hull";
    x.answers[IMPORT_CALLERS] = "T";
    import(text);
    expect_in(x.topology, "\nguessed: [links, channels, traffic, timers]\n");
    expect_in(x.topology, "ctimanager], place: \"Leeds, UK\"}");
    expect_in(x.topology, "b.example.com, place: \"York\", guessed: [server, place, ctimanager]}");
    expect_in(x.topology, "host: 52, place: \"Hull\", guessed: [server]}");
    assert_true(is_assumed("York has only servers"));
    assert_false(is_assumed("UK has only servers"));

    x.anonymous = true;
    import(text);
    assert_null(strstr(x.topology, "York"));
}

TEST_WITH(test_import__a_trunk_to_a_service_of_the_site_brings_no_callers, NULL, reset)
{
    import(
        TWO_POOLS PHONES
        "one,p,1,pg\n" TRUNKS "Simple,p\nPSTN_VM,p\nto-CUC1,p\nt1,p,f,Voicemail\nt2,p\nt3,p\nt4,p\n"
        "=== voicemailpilot.csv\nDIRECTORY NUMBER\n+4470\n"
        "=== routepattern.csv\nROUTE PATTERN,GATEWAY/ROUTE LIST\n\\+4470,t2\n\\+4470,t4\n9.!,t4\n"
        "=== conferencebridge.csv\nSIPTRUNK NAME\nt3\n");
    assert_true(is_assumed("are left out: to-CUC1, t1, t2, t3. "));
    assert_null(strstr(x.devices, "t3"));
}

TEST_WITH(test_import__a_trunk_on_all_nodes_gets_servers_in_two_places, NULL, reset)
{
    x.answers[IMPORT_PLACES] = "a=X,b=Y,c=X,d=X";
    import(MANAGERS "a,a\nb,b\nc,c\nd,d\n" GROUPS "g,a\nh,b\ni,c,d\n" POOLS "p,g\n" PHONES
                    "one,p\n" TRUNKS "t,p,t\nu,p,f\nv,p,TRUE\n");
    expect_in(x.topology, "{name: \"All nodes\", members: [a, b, d]}");
    expect_in(x.devices, "t,,All nodes,,fleet,30,,,\ntrunk,u,,g,,fleet,30,,,\ntrunk,v,,All nodes,");
    assert_true(is_assumed("2 trunks run on all nodes"));
}

TEST_WITH(test_import__agents_with_extension_mobility_get_phones_that_allow_it, NULL, reset)
{
#define SITE                                                             \
    TWO_POOLS POINTS "rp,p,80,pg\n"                                      \
                     "=== phone.csv\nDevice Name,Device Pool,Extension " \
                     "Mobility\n"                                        \
                     "a,p,t\nb,p,t\nc,q,t\nd,q,t\ne,q,f\n"
#define USER_ROWS \
    "=== appuser.csv\nAPPLICATION USER NAME,DEVICE NAME 1,DEVICE NAME 2,DEVICE NAME 3\n"

#define PROFILES "=== deviceprofile.csv\nDevice Profile Name\nSmith\nJones\nother\n"
    import(SITE PROFILES USER_ROWS "pg,Smith,Jones\n");
    expect_in(x.devices, "phone,b,99000002,ab,,fleet,,900001,");
    expect_in(x.devices, "phone,d,99000004,ba,,fleet,,900002,");
    expect_in(x.topology, "channels, agents, ");

    import(SITE PROFILES USER_ROWS "pg,Smith,Jones,a\n");
    assert_true(is_assumed("at work, 2 in all") && is_assumed("1 agent's phone is guessed"));
    import(SITE USER_ROWS "pg,Smith,Jones\n");
    assert_true(is_assumed("at work, 2 in all"));
    assert_false(is_assumed("devices are left out"));
    assert_true(is_assumed("2 devices count as device profiles"));
    import(SITE);
    assert_true(is_assumed("at work, 4 in all"));
#undef SITE
}

TEST_WITH(test_import__the_tables_of_gateway_csv_are_joined_by_name, NULL, reset)
{
#define SITE                                                                                     \
    TWO_GROUPS POOLS "p,ab,York\n" PHONES "one,p\n=== gateway.csv\n"                             \
                     "Entity:GATEWAY\nDOMAIN NAME,CALL MANAGER GROUP\nvg1,ba\nvg2,ba\nlift,ab\n" \
                     "Entity:ANALOG\nGATEWAY NAME,DEVICE POOL\nlift,p\nvg1,p\n"                  \
                     "Entity:PRI\nDEVICE NAME,DEVICE POOL\nS0/DS1-0@VG1,p\n"                     \
                     "\"Entity: H323\",\nDEVICE POOL,DEVICE NAME\np,192.0.2.1\n"
    import(SITE);
    expect_in(x.devices, "gateway,vg1,,ba,York,fleet,30,,,\ngateway,vg2,,ba,,fleet,30,,,\ntrunk,"
                         "192.0.2.1,,ab,York,");
    assert_true(is_assumed("left out: lift."));
    assert_false(is_assumed("gateway.csv"));

    import(SITE "gone,vg3\n");
    assert_true(is_assumed("A part of gateway.csv is left out"));
    import(SITE "Entity:NEW\nA,B\n1,2\n");
    assert_true(is_assumed("A part of gateway.csv is left out"));
#undef SITE
}

TEST_WITH(test_import__every_failover_timer_of_the_export_is_taken, NULL, reset)
{
    import(TWO_POOLS "=== phone.csv\nDevice Name,Device Pool,Device Protocol,SIP "
                     "Profile\na,p,SIP,Standard\nb,p,SIP,quick\nc,p,SIP,quick\n"
                     "=== sipprofile.csv\nNAME,TIMER REGISTER EXPIRES (SECONDS),TIMER T1 "
                     "(MSEC)\nquick,70,200\n" ENTERPRISE "ConnectionMonitorDuration,90\n"
                     "=== serviceparameter.csv\nPARAM NAME,PARAM "
                     "VALUE\nStationKeepaliveInterval,20\nStation2ndKeepaliveInterval,"
                     "45\nSIPStationKeepaliveInterval,150\n");
    expect_in(x.topology, "  phone_keepalive: 20s\n  standby_keepalive: 45s\n  fallback_watch: "
                          "90s\n  sip_keepalive: 70s\n  sip_timeout: 12800ms\n");
    expect_in(x.topology, "guessed: [places, links, traffic]");
    assert_true(is_assumed("although 1 has others"));
}

TEST_WITH(test_import__express_is_named_and_not_taken_for_a_pg, NULL, reset)
{
    import(TWO_POOLS PHONES "one,p,1,RmCmUser\n" POINTS "rp,p,80,RmCmUser\n");
    assert_true(is_assumed("rehome models Contact Center Enterprise"));
    assert_null(strstr(x.topology, "peripheral_gateways"));

    import(TWO_POOLS PHONES "one,p,1,desks\nport,p,2,jtapi_1,CTI Port\n" POINTS
                            "rp,p,80,jtapi_1\n");
    assert_true(is_assumed("Express"));
    import(TWO_POOLS PHONES "one,p,1,pguser\nport,p,2,jtapi_1,CTI Port\n" POINTS
                            "rp,p,80,jtapi_1\n");
    assert_false(is_assumed("Express"));
}
