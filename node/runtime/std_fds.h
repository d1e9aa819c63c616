/* std_fds: the descriptors 0, 1 and 2 of a program whose parent closed them, as some job runners
 * do. Whatever a program opens next would get their numbers: a socket would be "standard error". */
#ifndef NODE_RUNTIME_STD_FDS_H
#define NODE_RUNTIME_STD_FDS_H

/* Take the numbers that are free, before anything else is opened. To write there fails as it did:
 * what is lost is not taken for written. */
void std_fds_hold(void);

#endif
