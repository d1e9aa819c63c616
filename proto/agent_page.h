/* agent_page: one page of a list of agents. The reader asks for the ids above the last one that it
 * has, so a page must hold the lowest of them, whatever the order of the topology file. */
#ifndef PROTO_AGENT_PAGE_H
#define PROTO_AGENT_PAGE_H

#include "proto/msg.h"

/* Make `page` an empty last page. */
void agent_page_begin(struct msg_op_agents *page);
/* Add `row` in the order of ids. A full page drops its highest row, and is no longer the last. */
void agent_page_add(struct msg_op_agents *page, const struct msg_op_agent *row);

#endif
