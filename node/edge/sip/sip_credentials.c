#include "node/edge/sip/sip_credentials.h"

bool sip_credentials_read(struct sip_text value, struct sip_credentials *ret)
{
    *ret = (struct sip_credentials){0};
    if (!sip_text_is_like(sip_text_word(&value), "Digest")) {
        return false;
    }

    struct sip_text stale = {0};
    const struct {
        const char *name;
        struct sip_text *text;
    } fields[] = {
        {"username", &ret->user}, {"realm", &ret->realm},       {"nonce", &ret->nonce},
        {"uri", &ret->uri},       {"response", &ret->response}, {"qop", &ret->qop},
        {"nc", &ret->nc},         {"cnonce", &ret->cnonce},     {"algorithm", &ret->algorithm},
        {"stale", &stale},
    };

    while (value.n > 0) {
        struct sip_text field = sip_text_next(&value, ',');
        const struct sip_text name = sip_text_trim(sip_text_cut(&field, '='));
        for (size_t i = 0; i < sizeof fields / sizeof fields[0] && name.n > 0; i++) {
            if (sip_text_lower(name.at[0]) == fields[i].name[0] &&
                sip_text_is_like(name, fields[i].name)) {
                *fields[i].text = sip_text_unquote(field);
                break;
            }
        }
    }

    ret->stale = sip_text_is_like(stale, "true");
    return ret->realm.n > 0 && ret->nonce.n > 0;
}
