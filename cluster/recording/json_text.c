#include "cluster/recording/json_text.h"

#include "node/base/memory.h"
#include "node/base/utf8.h"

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
