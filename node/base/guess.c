#include "node/base/guess.h"

#define ROW(name, word, meaning) {word, meaning},
static const struct {
    const char *word, *meaning;
} rows[GUESSES] = {GUESS_SERVER_MAP(ROW) GUESS_SITE_MAP(ROW)};
#undef ROW

const char *guess_word(enum guess guess)
{
    return rows[guess].word;
}

const char *guess_meaning(enum guess guess)
{
    return rows[guess].meaning;
}
