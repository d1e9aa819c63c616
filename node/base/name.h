/* name: the rules for valid names. One rule each, for topology files, scenario files and
 * options. */
#ifndef NODE_BASE_NAME_H
#define NODE_BASE_NAME_H

#define NAME_FOLDER_MAX 31 /* bytes; the paths of sockets contain the name, and must be short */

#define NAME_HOST_RULE \
    "letters, digits, - and _ with a letter first, a full host name, or an address"
#define NAME_DEVICE_RULE "letters, digits, blanks and - _ . @ : / +, a letter or a digit first"

/* The name of a process. It is used as a command argument, a host name, a network namespace and a
 * part of paths. */
bool name_is_host(const char *name);
/* The name of a phone, a gateway or a route point. */
bool name_is_device(const char *name);
/* The login and the password of a SIP phone. They need no escapes in a SIP message or in the
 * account file of a phone. */
bool name_is_sip_user(const char *name);
bool name_is_sip_secret(const char *text);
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
