#include "node/edge/sip/sip_dialog.h"

static uint64_t identity_of(struct sip_text call_id, struct sip_text tag)
{
    return sip_text_hash(sip_text_hash(call_id.n, call_id), tag) | 1;
}

/* Store what the edge's writer holds. */
static bool keep(struct sip_edge *e, struct sip_stored *stored)
{
    return !e->writer.overflow && sip_store_put(e->store, stored, sip_writer_all(&e->writer));
}

static bool keep_routes(struct sip_dialog *d, struct sip_edge *e, const struct sip_message *m)
{
    const struct sip_list *hops = &m->record_routes;
    sip_writer_reset(&e->writer);

    /* The nearest proxy is the first in a request, and the last in a response. */
    for (uint32_t i = 0; i < hops->n; i++) {
        const struct sip_text hop = hops->values[m->status == 0 ? i : hops->n - 1 - i];
        struct sip_address proxy;
        if (i > 0 || !sip_message_address(hop, &proxy) ||
            sip_text_param(proxy.uri_params, "lr", NULL)) {
            sip_writer_header(&e->writer, "Route", hop);
        } else if (!sip_store_put(e->store, &d->strict, sip_text_cut(&proxy.uri, '?'))) {
            return false;
        }
    }
    return keep(e, &d->routes);
}

bool sip_dialog_accept(struct sip_dialog *d, struct sip_edge *e, const struct sip_input *invite)
{
    const struct sip_message *m = invite->message;
    d->identity = identity_of(m->call_id, m->from.tag);
    d->remote_cseq = m->cseq;
    d->path = invite->path;

    sip_writer_reset(&e->writer);
    sip_writer_text(&e->writer, m->to.value);
    sip_writer_add(&e->writer, ";tag=");
    sip_writer_add(&e->writer, d->tag);
    return keep(e, &d->from) && keep_routes(d, e, m) &&
           sip_store_put(e->store, &d->to, m->from.value) &&
           sip_store_put(e->store, &d->call_id, m->call_id) &&
           sip_store_put(e->store, &d->target, m->contact.uri.n > 0 ? m->contact.uri : m->from.uri);
}

static void write_address(struct sip_edge *e, const char *number)
{
    struct sip_writer *w = &e->writer;
    sip_writer_reset(w);

    sip_writer_add(w, number[0] != '\0' ? "<sip:" : "<sip:anonymous");
    for (const char *c = number; *c != '\0'; c++) {
        sip_writer_text(w, *c == '#' ? sip_text_of("%23") : (struct sip_text){c, 1});
    }
    sip_writer_add(w, "@");
    sip_writer_endpoint(w, (struct endpoint){.ip = e->ip});
    sip_writer_add(w, ">");
}

bool sip_dialog_open(struct sip_dialog *d, struct sip_edge *e, struct device_id phone,
                     const char *from)
{
    char uri[SIP_URI_MAX + 1];
    char call_id[SIP_TAG_LEN];
    sip_edge_tag(e, call_id);
    if (!sip_binding_reach(e, phone, &d->path, uri) ||
        !sip_store_put(e->store, &d->target, sip_text_of(uri)) ||
        !sip_store_put(e->store, &d->call_id, sip_text_of(call_id))) {
        return false;
    }

    write_address(e, topology_device_number(e->config.topology, phone));
    if (!keep(e, &d->to)) {
        return false;
    }

    write_address(e, from);
    sip_writer_add(&e->writer, ";tag=");
    sip_writer_add(&e->writer, d->tag);
    return keep(e, &d->from);
}

/* If the store is exhausted, the old target will do, since the path decides. */
void sip_dialog_retarget(struct sip_dialog *d, struct sip_edge *e, struct sip_text uri)
{
    struct sip_stored target = {0};
    if (uri.n > 0 && sip_store_put(e->store, &target, uri)) {
        sip_store_drop(e->store, &d->target);
        d->target = target;
    }
}

void sip_dialog_follow(struct sip_dialog *d, const struct wire_path *path)
{
    d->path = *path;
    d->cut = false;
}

bool sip_dialog_confirm(struct sip_dialog *d, struct sip_edge *e, const struct sip_message *ok)
{
    d->identity = identity_of(ok->call_id, ok->to.tag);
    sip_dialog_retarget(d, e, ok->contact.uri);
    return sip_store_put(e->store, &d->to, ok->to.value) && keep_routes(d, e, ok);
}

bool sip_dialog_adopt(struct sip_dialog *d, struct sip_edge *e, const struct sip_input *ok)
{
    const struct sip_message *m = ok->message;
    d->path = ok->path;
    d->cseq = m->cseq;
    return sip_store_put(e->store, &d->call_id, m->call_id) &&
           sip_store_put(e->store, &d->from, m->from.value) &&
           sip_store_put(e->store, &d->target, m->to.uri) && sip_dialog_confirm(d, e, m);
}

void sip_dialog_drop(struct sip_dialog *d, struct sip_edge *e)
{
    sip_store_drop(e->store, &d->call_id);
    sip_store_drop(e->store, &d->from);
    sip_store_drop(e->store, &d->to);
    sip_store_drop(e->store, &d->target);
    sip_store_drop(e->store, &d->routes);
    sip_store_drop(e->store, &d->strict);
}

bool sip_dialog_matches(const struct sip_dialog *d, struct sip_dialog_id id)
{
    return sip_text_is(id.our_tag, d->tag) && d->identity == identity_of(id.call_id, id.their_tag);
}

bool sip_dialog_take(struct sip_dialog *d, struct sip_edge *e, const struct sip_input *request)
{
    const struct sip_message *m = request->message;
    if (d->remote_cseq != 0 && m->cseq <= d->remote_cseq) {
        return false;
    }

    d->remote_cseq = m->cseq;
    sip_dialog_follow(d, &request->path);
    if (m->method == SIP_METHOD_INVITE || m->method == SIP_METHOD_UPDATE) {
        sip_dialog_retarget(d, e, m->contact.uri);
    }
    return true;
}

void sip_dialog_contact(const struct sip_dialog *d, const struct sip_edge *e, struct sip_writer *w)
{
    sip_writer_add(w, "Contact: <sip:rehome@");
    sip_writer_endpoint(w, (struct endpoint){e->ip, e->port});
    sip_writer_add(w, d->path.stream != 0 ? ";transport=tcp>\r\n" : ">\r\n");
    sip_writer_add(w, SIP_ALLOW);
}

static struct sip_text fetch(const struct sip_edge *e, struct sip_stored stored,
                             struct sip_writer *w)
{
    const size_t start = w->n;
    sip_store_get(e->store, stored, w);
    return (struct sip_text){w->bytes + start, w->n - start};
}

struct sip_request sip_dialog_request(struct sip_dialog *d, const struct sip_edge *e,
                                      enum sip_method method, const struct sip_content *content,
                                      struct sip_writer *w)
{
    struct sip_request r = {.method = method, .path = d->path};
    if (method != SIP_METHOD_ACK) {
        r.cseq = ++d->cseq;
    }
    if (content != NULL) {
        r.content = *content;
    }

    sip_writer_reset(w);
    r.uri = fetch(e, d->strict.n > 0 ? d->strict : d->target, w);
    r.from = fetch(e, d->from, w);
    r.to = fetch(e, d->to, w);
    r.call_id = fetch(e, d->call_id, w);

    const size_t start = w->n;
    sip_store_get(e->store, d->routes, w);
    if (d->strict.n > 0) {
        sip_writer_add(w, "Route: <");
        sip_store_get(e->store, d->target, w);
        sip_writer_add(w, ">\r\n");
    }
    if (method == SIP_METHOD_INVITE || method == SIP_METHOD_NOTIFY) {
        sip_dialog_contact(d, e, w);
    }
    sip_writer_text(w, r.content.headers);
    r.content.headers = (struct sip_text){w->bytes + start, w->n - start};
    return r;
}
