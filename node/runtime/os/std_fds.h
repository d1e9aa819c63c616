/* std_fds: guards the descriptors 0, 1 and 2 when the parent closed them, as some job runners do.
 * Otherwise the next files opened get those numbers, and a socket could become stderr. */
#ifndef NODE_RUNTIME_OS_STD_FDS_H
#define NODE_RUNTIME_OS_STD_FDS_H

/* Occupy the free descriptors before anything else is opened. Writes to them still fail, so lost
 * output is not mistaken for written. */
void std_fds_hold(void);

#endif
