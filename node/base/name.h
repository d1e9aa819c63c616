/* name: the rules for valid names. One rule each, for topology files, scenario files and
 * options. */
#ifndef NODE_BASE_NAME_H
#define NODE_BASE_NAME_H

#include <stdbool.h>

/* The name of a process or a gateway. It is used as a command argument, a host name, a network
 * namespace and a part of paths: letters, digits, - and _, a letter first. */
bool name_is_host(const char *name);
/* Whether the name has the form of a phone's or route point's name: SEP000000000001, RP80001. */
bool name_is_device(const char *name);
/* Whether commands use this word for something other than a process, such as `leader`. */
bool name_is_reserved(const char *name);
/* Host names are compared without regard to case. */
bool name_is_same_host(const char *a, const char *b);
/* The name of a scenario: lower-case letters, digits and dashes, a letter first. */
bool name_is_scenario(const char *name);
/* Returns why a folder cannot have this name, as the end of a sentence that begins with the name,
 * or NULL if it can. A cluster may have any other name that a file system accepts. */
const char *name_folder_problem(const char *name);

#endif
