/* For gmtime_r, which reads no clock. */
#define _POSIX_C_SOURCE 200809L

#include "node/base/stamp.h"

#include "node/base/err.h"

#include <stdio.h>
#include <time.h>

const char *stamp_text(int64_t wall_us, enum stamp_form form, char ret_text[STAMP_LEN])
{
    const int us = (int)((wall_us % 1000000 + 1000000) % 1000000); /* not negative before 1970 */
    const time_t seconds = (time_t)(wall_us / 1000000 - (wall_us % 1000000 < 0));
    struct tm tm;
    size_t n = 0;
    gmtime_r(&seconds, &tm);

    switch (form) {
    case STAMP_US:
        n = strftime(ret_text, STAMP_LEN, "%Y-%m-%dT%H:%M:%S", &tm);
        snprintf(ret_text + n, STAMP_LEN - n, ".%06dZ", us);
        return ret_text;
    case STAMP_MS:
        n = strftime(ret_text, STAMP_LEN, "%Y-%m-%dT%H:%M:%S", &tm);
        snprintf(ret_text + n, STAMP_LEN - n, ".%03dZ", us / 1000);
        return ret_text;
    case STAMP_SQL:
        n = strftime(ret_text, STAMP_LEN, "%Y-%m-%d %H:%M:%S", &tm);
        snprintf(ret_text + n, STAMP_LEN - n, ".%03d", us / 1000);
        return ret_text;
    case STAMP_NAME:
        strftime(ret_text, STAMP_LEN, "%Y%m%dT%H%M%SZ", &tm);
        return ret_text;
    case STAMP_DAY:
        strftime(ret_text, STAMP_LEN, "%Y-%m-%d", &tm);
        return ret_text;
    }
    UNREACHABLE("each form has its text");
}
