/* sip_libre: the headers of libre that we use, in the order that they need.
 *
 * The edge takes only MD5 from libre. Its parsers serve the tests, as a second opinion. */
#ifndef NODE_EDGE_SIP_SIP_LIBRE_H
#define NODE_EDGE_SIP_SIP_LIBRE_H

/* pkg-config does not give these. Without RELEASE, a failed check in a header stops the process. */
#ifndef HAVE_INTTYPES_H
#define HAVE_INTTYPES_H
#endif
#ifndef HAVE_STDBOOL_H
#define HAVE_STDBOOL_H
#endif
#ifndef RELEASE
#define RELEASE
#endif

/* clang-format off */
#include <re/re_types.h>
#include <re/re_fmt.h>
#include <re/re_mbuf.h>
#include <re/re_list.h>
#include <re/re_sa.h>
#include <re/re_uri.h>
#include <re/re_msg.h>
#include <re/re_sip.h>
#include <re/re_httpauth.h>
#include <re/re_md5.h>
/* clang-format on */

#endif
