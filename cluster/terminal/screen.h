/* screen: full-screen use of the terminal: no echo, unbuffered keys, and an alternate page that
 * disappears afterwards. */
#ifndef CLUSTER_TERMINAL_SCREEN_H
#define CLUSTER_TERMINAL_SCREEN_H

#include "cluster/terminal/frame.h"

/* A key is its byte, or one of these. */
enum {
    SCREEN_KEY_NONE = 0,
    SCREEN_KEY_ENTER = '\n',
    SCREEN_KEY_ESCAPE = 0x1b,
    SCREEN_KEY_ERASE = 0x7f,
    SCREEN_KEY_UP = 0x100,
    SCREEN_KEY_DOWN,
    SCREEN_KEY_RIGHT,
    SCREEN_KEY_LEFT,
    SCREEN_KEY_GONE /* the terminal has gone */
};

/* Whether standard input and output are a terminal that can be drawn on. */
bool screen_possible(void);
/* Take over the terminal; false: it is not a terminal. screen_close restores it. */
bool screen_open(void);
void screen_close(void);
/* An empty frame of the terminal's current size. */
void screen_frame(struct frame *ret);
void screen_show(const struct frame *f);
/* Wait for a key; NONE after the time, or when a signal came. */
int screen_key(uint32_t wait_ms);

#endif
