/* doubt: the words for an order that failed, but may have taken effect or still may. Scripts look
 * for them (docs/reference/failing.md), and the meaning of REASON_ROLLED_BACK has them too. */
#ifndef NODE_BASE_DOUBT_H
#define NODE_BASE_DOUBT_H

#define DOUBT_WORDS "it is unknown whether it was done"

#endif
