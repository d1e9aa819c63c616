#include "cluster/judge/text/json_text.h"

#include "node/base/err.h"
#include "node/base/memory.h"
#include "node/base/utf8.h"

#include <errno.h>
#include <limits.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

json_t *json_text_of(const char *bytes)
{
    if (bytes == NULL) {
        return json_null();
    }

    size_t size = strlen(bytes) * UTF8_FIT_FACTOR + 1;
    char *text = memory_bytes(size);

    json_t *string = json_string(utf8_escape(bytes, text, size));
    free(text);
    memory_need(string != NULL);
    return string;
}

const char *json_text_bytes(const json_t *string, char *ret, size_t size)
{
    const char *text = json_string_value(string);
    return utf8_unescape(text != NULL ? text : "", ret, size);
}

const char *json_text_at(const json_t *object, const char *key)
{
    const char *text = json_string_value(json_object_get(object, key));
    return text != NULL ? text : "";
}

void json_text_add(json_t *string, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    const int more = vsnprintf(NULL, 0, format, args);
    va_end(args);
    ASSERT(more >= 0);

    const size_t used = json_string_length(string);
    char *bytes = memory_new(used + (size_t)more + 1, 1);
    memcpy(bytes, json_string_value(string), used);
    va_start(args, format);
    vsnprintf(bytes + used, (size_t)more + 1, format, args);
    va_end(args);

    json_t *whole = json_text_of(bytes);
    json_string_set(string, json_string_value(whole));
    json_decref(whole);
    free(bytes);
}

/* json_dump_file would overlook a write that fails in the middle of a key. */
static bool dump(const json_t *value, const char *path)
{
    FILE *out = fopen(path, "we");
    if (out == NULL) {
        return false;
    }

    const bool written = json_dumpf(value, out, JSON_INDENT(1)) == 0 && ferror(out) == 0;
    return fclose(out) == 0 && written;
}

bool json_text_save(const json_t *value, const char *path)
{
    char draft[PATH_MAX + sizeof ".new"];
    snprintf(draft, sizeof draft, "%s.new", path);
    if (dump(value, draft) && rename(draft, path) == 0) {
        return true;
    }

    const int why = errno;
    (void)remove(draft);
    errno = why;
    return false;
}
