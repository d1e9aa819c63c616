/* std_fds: the descriptors 0, 1 and 2 of a program whose parent closed them, as some job runners
 * do. Whatever a program opens next would get their numbers: a socket would be "standard error". */
#ifndef NODE_RUNTIME_STD_FDS_H
#define NODE_RUNTIME_STD_FDS_H

/* Occupy the free descriptors before anything else is opened. Writes to them still fail, so lost
 * output is not mistaken for written. */
void std_fds_hold(void);

#endif
