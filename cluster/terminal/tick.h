/* tick: the command's clocks, sleeping, and detection of ^C. */
#ifndef CLUSTER_TERMINAL_TICK_H
#define CLUSTER_TERMINAL_TICK_H

#include <stddef.h>
#include <stdint.h>

int64_t tick_now_us(void);  /* monotonic */
int64_t tick_wall_us(void); /* since 1970 */
void tick_sleep_ms(uint32_t ms);
/* How long the machine has kept the command waiting for a processor so far, by the thread that
 * waited longest; 0 if the kernel does not tell. */
int64_t tick_starved_us(void);

/* From now on SIGINT, SIGTERM, SIGHUP and SIGPIPE only set the flag that tick_interrupted reads. */
void tick_catch_interrupts(void);
bool tick_interrupted(void);
/* Clear the handled interrupt, so that clean-up can wait again. */
void tick_forget_interrupt(void);

#endif
