#include "cluster/judge/text/page_time.h"

#include <stdio.h>

const char *page_time(int64_t us, char ret_text[PAGE_TIME_LEN])
{
    if (us < 0) {
        snprintf(ret_text, PAGE_TIME_LEN, "–");
    } else if (us < 1000000) {
        snprintf(ret_text, PAGE_TIME_LEN, "%lld ms", (long long)(us / 1000));
    } else if (us < 120000000) {
        snprintf(ret_text, PAGE_TIME_LEN, "%lld.%02lld s", (long long)(us / 1000000),
                 (long long)(us / 10000 % 100));
    } else {
        snprintf(ret_text, PAGE_TIME_LEN, "%lld min %02lld s", (long long)(us / 60000000),
                 (long long)(us / 1000000 % 60));
    }
    return ret_text;
}
