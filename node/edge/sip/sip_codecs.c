#include "node/edge/sip/sip_codecs.h"

#include "proto/audio.h"

#define TYPE_PCMU 0
#define TYPE_PCMA 8
#define TYPE_DTMF 101 /* by custom */
#define MARKS_LEN sizeof "-copf"
#define FRAME_LEN (sizeof "|127  " - 1) /* of a codec's text, without its name and parameters */

/* RFC 3551, section 6. */
static const char *const static_names[] = {
    [0] = "PCMU/8000",    [3] = "GSM/8000",    [4] = "G723/8000",   [5] = "DVI4/8000",
    [6] = "DVI4/16000",   [7] = "LPC/8000",    [8] = "PCMA/8000",   [9] = "G722/8000",
    [10] = "L16/44100/2", [11] = "L16/44100",  [12] = "QCELP/8000", [14] = "MPA/90000",
    [15] = "G728/8000",   [16] = "DVI4/11025", [17] = "DVI4/22050", [18] = "G729/8000"};

/* ---- One codec ---- */

static bool begins(struct sip_text name, const char *start)
{
    const size_t n = strlen(start);
    return name.n >= n && sip_text_is_like((struct sip_text){name.at, n}, start);
}

static bool is_dtmf(const struct sip_codec *codec)
{
    return begins(codec->name, "telephone-event/");
}

/* These formats only accompany a codec, so a call that had nothing else would be silent. */
static bool is_companion(struct sip_text name)
{
    static const char *const starts[] = {"CN/",     "red/",   "rtx/",       "tone/",
                                         "ulpfec/", "X-NSE/", "X-ULPFECUC/"};
    for (size_t i = 0; i < sizeof starts / sizeof starts[0]; i++) {
        if (begins(name, starts[i])) {
            return true;
        }
    }
    return false;
}

/* The text goes into a message between nodes, and into the other party's description. */
static bool is_plain(struct sip_text text, char lowest)
{
    for (size_t i = 0; i < text.n; i++) {
        if (text.at[i] < lowest || text.at[i] > '~' || text.at[i] == '|') {
            return false;
        }
    }
    return true;
}

static bool same_name(const struct sip_codec *a, const struct sip_codec *b)
{
    return sip_text_eq_like(a->name, b->name);
}

static size_t length_of(const struct sip_codec *codec)
{
    return FRAME_LEN + codec->name.n + codec->params.n;
}

/* ---- Lists ---- */

void sip_codecs_clear(struct sip_codecs *list)
{
    list->complete = list->offered = list->pinned = list->fleet = false;
    list->n = 0;
}

/* A list may have a name twice, with other parameters, so the same payload type is preferred. */
static const struct sip_codec *find(const struct sip_codecs *list, const struct sip_codec *like)
{
    const struct sip_codec *found = NULL;
    for (const struct sip_codec *c = list->at; c < list->at + list->n; c++) {
        if ((found == NULL || c->type == like->type) && same_name(c, like)) {
            found = c;
        }
    }
    return found;
}

static void append(struct sip_codecs *list, struct sip_codec codec)
{
    for (uint32_t i = 0; i < list->n; i++) {
        if (list->at[i].type == codec.type) {
            return;
        }
    }
    if (codec.type < SIP_CODECS_TYPES) {
        list->at[list->n++] = codec;
    }
}

void sip_codecs_add(struct sip_codecs *list, struct sip_codec codec)
{
    if (codec.type < sizeof static_names / sizeof static_names[0] &&
        static_names[codec.type] != NULL) {
        codec.name = sip_text_of(static_names[codec.type]);
    } else if (codec.name.n > 2 && memcmp(codec.name.at + codec.name.n - 2, "/1", 2) == 0) {
        codec.name.n -= 2; /* one channel is the default */
    }

    if (codec.name.n > 0 && is_plain(codec.name, '!') && is_plain(codec.params, ' ') &&
        length_of(&codec) <= CODECS_LEN / 2 && !is_companion(codec.name)) {
        append(list, codec);
    }
}

const struct sip_codec *sip_codecs_voice(const struct sip_codecs *list)
{
    for (const struct sip_codec *c = list->at; c < list->at + list->n; c++) {
        if (!is_dtmf(c)) {
            return c;
        }
    }
    return NULL;
}

void sip_codecs_intersect(struct sip_codecs *list, const struct sip_codecs *other)
{
    uint32_t kept = 0;
    for (uint32_t i = 0; i < list->n; i++) {
        if (find(other, &list->at[i]) != NULL) {
            list->at[kept++] = list->at[i];
        }
    }
    list->n = kept;
}

/* ---- As text ---- */

void sip_codecs_read(const char *text, struct sip_codecs *ret)
{
    struct sip_text rest = sip_text_of(text[0] != '\0' ? text : "-c" AUDIO_PCMU);
    const struct sip_text marks = {rest.at, strcspn(rest.at, "|")};
    (void)sip_text_cut(&rest, '|'); /* gcc 14 assumes an impossible length for its result */

    ret->complete = sip_text_has(marks, 'c');
    ret->offered = sip_text_has(marks, 'o');
    ret->pinned = sip_text_has(marks, 'p');
    ret->fleet = sip_text_has(marks, 'f');
    ret->n = 0;

    while (rest.n > 0) {
        struct sip_codec codec = {.params = sip_text_cut(&rest, '|')};
        if (sip_text_number(sip_text_cut(&codec.params, ' '), &codec.type)) {
            codec.name = sip_text_cut(&codec.params, ' ');
            append(ret, codec);
        }
    }
}

static char *put_word(char *at, struct sip_text word)
{
    if (word.n > 0) {
        *at++ = ' ';
        memcpy(at, word.at, word.n);
    }
    return at + word.n;
}

static char *put_codec(char *at, const struct sip_codec *codec)
{
    *at++ = '|';
    for (uint32_t unit = 100; unit > 0; unit /= 10) {
        if (codec->type >= unit || unit == 1) {
            *at++ = (char)('0' + codec->type / unit % 10);
        }
    }
    return put_word(put_word(at, codec->name), codec->params);
}

/* The order in which codecs get the room of a text. */
enum rank { RANK_FIRST, RANK_DTMF, RANK_OTHER, RANK_COUNT };

static enum rank rank_of(const struct sip_codec *codec, const struct sip_codec *preferred)
{
    if (codec == preferred || codec->type == TYPE_PCMU || codec->type == TYPE_PCMA) {
        return RANK_FIRST;
    }
    return is_dtmf(codec) ? RANK_DTMF : RANK_OTHER;
}

void sip_codecs_write(const struct sip_codecs *list, char ret[CODECS_LEN])
{
    const struct sip_codec *preferred = sip_codecs_voice(list);
    bool fits[SIP_CODECS_TYPES] = {false};
    size_t room = CODECS_LEN - MARKS_LEN;
    for (enum rank rank = 0; rank < RANK_COUNT; rank++) {
        for (uint32_t i = 0; i < list->n; i++) {
            if (!fits[i] && rank_of(&list->at[i], preferred) == rank &&
                length_of(&list->at[i]) <= room) {
                fits[i] = true;
                room -= length_of(&list->at[i]);
            }
        }
    }

    char text[CODECS_LEN];
    char *at = text;
    const bool marked[] = {true, list->complete, list->offered, list->pinned, list->fleet};
    for (size_t i = 0; i < sizeof marked / sizeof marked[0]; i++) {
        if (marked[i]) {
            *at++ = "-copf"[i];
        }
    }
    for (uint32_t i = 0; i < list->n; i++) {
        if (fits[i]) {
            at = put_codec(at, &list->at[i]);
        }
    }

    *at++ = '\0';
    memcpy(ret, text, (size_t)(at - text));
}

/* ---- The choice ---- */

/* The lowest cost wins, and it is the same from both sides. Two codecs of one name that differ in
 * both payload type and parameters may be two variants, so they are the last resort. */
static uint64_t cost_of(const struct sip_codec *a, const struct sip_codec *b, uint32_t places)
{
    const bool alike = a->type == b->type || sip_text_eq(a->params, b->params);
    const uint64_t rank = alike ? places : places + 2 * SIP_CODECS_TYPES;
    const uint64_t names = sip_text_hash(0, a->name) + sip_text_hash(0, b->name);
    return rank << 48 | (uint64_t)(a->type + b->type) << 32 | names >> 32;
}

/* The shared codec that stands highest in both lists together, as `far` has it; or NULL. A fleet
 * goes by its own order, as audio_needs_pcma does. */
static const struct sip_codec *choose(const struct sip_codecs *own, const struct sip_codecs *far)
{
    const struct sip_codec *best = NULL;
    uint64_t lowest = UINT64_MAX;
    for (uint32_t i = 0; i < far->n; i++) {
        for (uint32_t k = 0; k < own->n; k++) {
            if (!same_name(&far->at[i], &own->at[k]) || is_dtmf(&far->at[i])) {
                continue;
            }

            const uint64_t cost = cost_of(&far->at[i], &own->at[k], far->fleet ? i : i + k);
            if (cost < lowest) {
                lowest = cost;
                best = &far->at[i];
            }
        }
    }
    return best;
}

/* A party whose list is not complete most likely has G.711 and DTMF, too. */
static void offer_all(const struct sip_codecs *far, struct sip_codecs *ret)
{
    ret->complete = far->complete;
    for (uint32_t i = 0; i < far->n; i++) {
        append(ret, far->at[i]);
    }
    if (far->complete) {
        return;
    }

    struct sip_codecs usual;
    sip_codecs_read(AUDIO_FLEET, &usual);
    for (uint32_t i = 0; i < usual.n; i++) {
        if (find(far, &usual.at[i]) == NULL) {
            append(ret, usual.at[i]);
        }
    }
}

static void offer_one(const struct sip_codecs *own, const struct sip_codecs *far,
                      struct sip_codec codec, struct sip_codecs *ret)
{
    const struct sip_codec *known = find(own, &codec);
    const bool differs = known != NULL && known->type != codec.type;
    if (differs && far->fleet && is_dtmf(&codec)) {
        codec.type = known->type;
    }

    /* The mark makes the offer a new one, whose answer sip_codecs_learn then takes. */
    ret->pinned = ret->pinned || (differs && far->pinned && !own->pinned);
    append(ret, codec);
}

/* A party that has only answered offers without DTMF may have it all the same. */
static bool may_hide_dtmf(const struct sip_codecs *list)
{
    for (uint32_t i = 0; i < list->n; i++) {
        if (is_dtmf(&list->at[i])) {
            return false;
        }
    }
    return !list->complete && !list->offered;
}

bool sip_codecs_offer(const struct sip_codecs *own, const struct sip_codecs *far,
                      struct sip_codecs *ret)
{
    const struct sip_codec *chosen = choose(own, far);
    sip_codecs_clear(ret);
    ret->fleet = far->fleet;
    if (chosen == NULL) {
        offer_all(far, ret);
        return false;
    }

    offer_one(own, far, *chosen, ret);
    for (uint32_t i = 0; i < far->n; i++) {
        if (is_dtmf(&far->at[i])) {
            offer_one(own, far, far->at[i], ret);
        }
    }

    if (may_hide_dtmf(own) && may_hide_dtmf(far)) {
        struct sip_codec dtmf = {TYPE_DTMF, sip_text_of("telephone-event/8000"),
                                 sip_text_of("0-16")};
        while (dtmf.type == chosen->type || dtmf.type == find(own, chosen)->type) {
            dtmf.type++;
        }
        append(ret, dtmf);
    }
    return true;
}

/* ---- Answers ---- */

/* Put `codec` in the place of `old`, or last if that is NULL. No other keeps its payload type. */
static void replace(struct sip_codecs *list, const struct sip_codec *old, struct sip_codec codec)
{
    uint32_t kept = 0;
    for (const struct sip_codec *c = list->at; c < list->at + list->n; c++) {
        if (c == old) {
            list->at[kept++] = codec;
        } else if (c->type != codec.type) {
            list->at[kept++] = *c;
        } else {
            list->complete = list->offered = false;
        }
    }

    list->n = kept;
    append(list, codec);
}

/* After a transfer, two devices may be offered each other's payload type at once. If both adopted
 * it, they would swap for ever. So a type only falls, unless one of the two insists on its own. */
bool sip_codecs_learn(struct sip_codecs *own, const struct sip_codecs *far,
                      const struct sip_codecs *offer, const struct sip_codecs *answer)
{
    const bool was_pinned = own->pinned;
    bool changed = false;
    bool insists = false;
    bool yields = false;

    for (const struct sip_codec *c = answer->at; c < answer->at + answer->n; c++) {
        const struct sip_codec *offered = find(offer, c);
        const struct sip_codec *known = find(own, c);
        if (known != NULL && find(answer, known) != c) {
            known = NULL; /* the answer has two variants of this name */
        }

        const bool chosen = offered != NULL && offered->type != c->type;
        const bool moved = known != NULL && known->type != c->type;
        insists = insists || chosen;
        yields = yields || (moved && !chosen);

        if (known == NULL || (moved && (chosen || far->pinned || c->type < known->type))) {
            replace(own, known, *c);
            changed = true;
        }
    }

    own->pinned = insists || (was_pinned && !yields);
    return changed || own->pinned != was_pinned;
}

/* Whether `codec` is the first voice codec of `list` that `other` has too. */
static bool leads(const struct sip_codec *codec, const struct sip_codecs *list,
                  const struct sip_codecs *other)
{
    for (const struct sip_codec *c = list->at; c < list->at + list->n; c++) {
        if (!is_dtmf(c) && find(other, c) != NULL) {
            return same_name(c, codec);
        }
    }
    return false;
}

bool sip_codecs_settled(const struct sip_codecs *offer, const struct sip_codecs *answer,
                        const struct sip_codecs *next)
{
    for (const struct sip_codec *c = next->at; c < next->at + next->n; c++) {
        const struct sip_codec *offered = find(offer, c);
        if (offered == NULL || (offered->type != c->type && !next->fleet) ||
            !sip_text_eq(offered->params, c->params)) {
            return false;
        }
    }

    /* Some devices send the first codec of the offer, and some that of their answer. A fleet takes
     * either. */
    const struct sip_codec *voice = sip_codecs_voice(next);
    return voice != NULL && leads(voice, offer, answer) &&
           (next->fleet || leads(voice, answer, offer));
}
