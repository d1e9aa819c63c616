#include "cluster/judge/store/promises.h"

#include "cluster/judge/text/json_text.h"

static void set_word(json_t *object, const char *key, const char *word)
{
    if (word[0] != '\0') {
        json_object_set_new(object, key, json_text_of(word));
    }
}

json_t *promises_json(const struct promise *promises, size_t n)
{
    json_t *list = json_array();
    for (size_t i = 0; i < n; i++) {
        const struct promise *p = &promises[i];
        json_t *o = json_pack("{s:s, s:s, s:b, s:o}", "id", p->id, "judge", p->judge, "must",
                              (int)p->must, "text", json_text_of(p->text));
        set_word(o, "when", p->when);
        set_word(o, "at_most", p->at_most);
        set_word(o, "at_least", p->at_least);
        json_array_append_new(list, o);
    }
    return list;
}

char *promises_write(const struct promise *promises, size_t n)
{
    json_t *list = promises_json(promises, n);
    char *text = json_dumps(list, JSON_COMPACT);
    json_decref(list);
    ASSERT(text != NULL);
    return text;
}

static void read_word(const json_t *object, const char *key, char *ret, size_t size)
{
    (void)json_text_bytes(json_object_get(object, key), ret, size);
}

bool promises_read(const char *text, struct promise ret_promises[PROMISES_MAX], size_t *ret_n)
{
    size_t i = 0;
    size_t n = 0;
    json_t *promise = NULL;
    json_t *list = json_loads(text, 0, NULL);
    bool good = json_is_array(list);

    json_array_foreach(list, i, promise)
    {
        if (n < PROMISES_MAX) {
            struct promise *p = &ret_promises[n++];
            *p = (struct promise){.must = json_is_true(json_object_get(promise, "must"))};
            read_word(promise, "id", p->id, sizeof p->id);
            read_word(promise, "judge", p->judge, sizeof p->judge);
            read_word(promise, "text", p->text, sizeof p->text);
            read_word(promise, "when", p->when, sizeof p->when);
            read_word(promise, "at_most", p->at_most, sizeof p->at_most);
            read_word(promise, "at_least", p->at_least, sizeof p->at_least);
        }
    }

    json_decref(list);
    *ret_n = n;
    return good;
}
