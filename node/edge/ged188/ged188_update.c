#include "node/edge/ged188/ged188_update.h"

#include "node/edge/ged188/ged188_agents.h"
#include "node/edge/ged188/ged188_calls.h"
#include "node/edge/ged188/ged188_data.h"
#include "node/edge/ged188/ged188_tell.h"

#include <stdio.h>

/* Wrap-up data go into the call record, which takes only printable ASCII from a client. */
static enum reason enter_wrapup(struct ged188_server *s, const struct ged188_agent *a,
                                struct call_id call, const char *text)
{
    struct msg_desktop_wrapup data = {.agent = ged188_agents_row(s, a)->id, .call = call};
    snprintf(data.text, sizeof data.text, "%s", text);
    for (char *c = data.text; *c != '\0'; c++) {
        if ((unsigned char)*c < ' ' || (unsigned char)*c > '~') {
            *c = '?';
        }
    }
    return s->pg.wrapup(s->pg.context, &data);
}

enum ged188_status ged188_update_request(struct ged188_server *s, struct ged188_session *session,
                                         const struct ged188_message *request)
{
    const struct device_id phone =
        topology_number(s->topology, ged188_text(request, GED188_TAG_CONNECTION_DEVICE_ID));
    const struct ged188_agent *a = ged188_agents_at(s, phone);
    if (a == NULL || !ged188_agents_obeys(s, a, session)) {
        return GED188_E_NOT_CALL_PARTY;
    }

    struct ged188_call *call = ged188_calls_find(s, request->connection_call_id);
    const char *wrapup = ged188_text(request, GED188_TAG_WRAPUP_DATA);
    const bool live = ged188_calls_party(call, phone) != NULL;
    const bool wrapping =
        (a->state == GED188_AGENT_WORK_READY || a->state == GED188_AGENT_WORK_NOT_READY) &&
        call_id_some(a->wrapping) &&
        ged188_calls_number(a->wrapping) == request->connection_call_id;
    if (!live && !(wrapping && wrapup != NULL)) {
        return call != NULL ? GED188_E_NOT_CALL_PARTY : GED188_E_INVALID_CALLID;
    }

    struct call_data changes;
    enum ged188_status status = ged188_data_read(request, &changes);
    if (status == GED188_E_NO_ERROR && live) {
        status = ged188_data_store(s, call->id, &changes);
    }
    if (status != GED188_E_NO_ERROR) {
        return status;
    }
    if (wrapup != NULL &&
        enter_wrapup(s, a, live ? call->id : a->wrapping, wrapup) != REASON_NONE) {
        return GED188_E_UNSPECIFIED_FAILURE;
    }

    ged188_tell_done(s, session, request);
    if (live) {
        ged188_events_update(s, call, phone);
    }
    return GED188_E_NO_ERROR;
}
