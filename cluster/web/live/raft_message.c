#include "cluster/web/live/raft_message.h"

#include "cluster/judge/text/json_text.h"
#include "node/base/event.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* `key` has the form " prev=". 0 if the message has no such field. */
static long long field_of(const char *text, const char *key)
{
    const char *at = strstr(text, key);
    return at != NULL ? strtoll(at + strlen(key), NULL, 10) : 0;
}

static bool is_type(const char *text, const char *type)
{
    return strcspn(text, " ") == strlen(type) && strncmp(text, type, strlen(type)) == 0;
}

static void append_words(const char *text, char *ret, size_t size)
{
    const unsigned long long prev = (unsigned long long)field_of(text, " prev=");
    const unsigned long long entries = (unsigned long long)field_of(text, " entries=");
    if (entries == 0) {
        snprintf(ret, size, "a heartbeat");
    } else if (entries == 1) {
        snprintf(ret, size, "entry %llu", prev + 1);
    } else {
        snprintf(ret, size, "entries %llu to %llu", prev + 1, prev + entries);
    }
}

static void read_words(const char *text, char *ret, size_t size)
{
    if (is_type(text, "read_index")) {
        snprintf(ret, size, "a request for a read index");
    } else if (is_type(text, "read_round")) {
        snprintf(ret, size, "a request to confirm its lead");
    } else if (is_type(text, "read_round_result")) {
        snprintf(ret, size, "a confirmation of the lead");
    } else if (field_of(text, " index=") != 0) {
        snprintf(ret, size, "the read index %lld", field_of(text, " index="));
    } else {
        snprintf(ret, size, "a refusal of the read");
    }
}

void raft_message_words(const char *text, char *ret, size_t size)
{
    const char *ballot = strncmp(text, "pre_", strlen("pre_")) == 0 ? "pre-vote" : "vote";

    if (is_type(text, "append")) {
        append_words(text, ret, size);
    } else if (is_type(text, "append_result") && field_of(text, " rejected=") != 0) {
        snprintf(ret, size, "a refusal at entry %lld", field_of(text, " rejected="));
    } else if (is_type(text, "append_result")) {
        snprintf(ret, size, "an ack of entry %lld", field_of(text, " last="));
    } else if (is_type(text, "vote") || is_type(text, "pre_vote")) {
        snprintf(ret, size, "a request for a %s", ballot);
    } else if (is_type(text, "vote_result") || is_type(text, "pre_vote_result")) {
        snprintf(ret, size, "a %s: %s", ballot, field_of(text, " granted=") != 0 ? "yes" : "no");
    } else if (strncmp(text, "read_", strlen("read_")) == 0) {
        read_words(text, ret, size);
    } else if (is_type(text, "snapshot")) {
        snprintf(ret, size, "a snapshot up to entry %lld", field_of(text, " last="));
    } else {
        snprintf(ret, size, "%s",
                 is_type(text, "timeout_now") ? "the order to stand" : "a message");
    }
}

json_t *raft_message_json(const char *text)
{
    char words[EVENT_TEXT_LEN], parts[EVENT_TEXT_LEN];
    raft_message_words(text, words, sizeof words);
    snprintf(parts, sizeof parts, "%s", text);

    char *rest = NULL;
    const char *type = strtok_r(parts, " ", &rest);
    json_t *fields = json_object();
    for (char *key = strtok_r(NULL, " ", &rest); key != NULL; key = strtok_r(NULL, " ", &rest)) {
        char *equals = strchr(key, '=');
        if (equals != NULL) {
            *equals = '\0';
            json_object_set_new(fields, key, json_integer(strtoll(equals + 1, NULL, 10)));
        }
    }

    return json_pack("{s:o, s:s, s:o}", "type", json_text_of(type), "text", words, "fields",
                     fields);
}
