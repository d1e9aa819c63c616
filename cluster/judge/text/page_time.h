/* page_time: a duration as the summary and the pages show it. */
#ifndef CLUSTER_JUDGE_TEXT_PAGE_TIME_H
#define CLUSTER_JUDGE_TEXT_PAGE_TIME_H

#include <stdint.h>

#define PAGE_TIME_LEN 32

/* Format a duration: "412 ms", "1.90 s", "2 min 05 s"; "–" if it is negative. */
const char *page_time(int64_t us, char ret_text[PAGE_TIME_LEN]);

#endif
