#include "cluster/terminal/abbreviations.h"

/* clang-format off */
static const struct abbreviation kept[] = {
    {"bench", "n", "node"},
    {"bench", "no", "node"},
    {"bench", "nod", "node"},
    {"calls", "c", "cluster"},
    {"chaos", "a", "at-most"},
    {"chaos", "ju", "junit"},
    {"check", "j", "json"},
    {"config", "n", "no-wait"},
    {"config", "no", "no-wait"},
    {"events", "c", "cluster"},
    {"events", "k", "kind"},
    {"scenario", "a", "at-most"},
    {"scenario", "b", "backend"},
    {"scenario", "j", "json"},
    {"scenario", "ju", "junit"},
    {"sim", "p", "profile"},
    {"sim", "pr", "profile"},
    {"topology", "a", "agents"},
    {"topology", "c", "ctimanagers"},
    {"topology", "p", "phones"},
    {"up", "l", "listen"},
    {"up", "po", "power"},
    {"up", "pow", "power"},
    {"up", "powe", "power"},
};
/* clang-format on */

_Static_assert(sizeof kept / sizeof kept[0] <= ABBREVIATIONS_MAX, "getopt's table has room");

const struct abbreviation *abbreviations_kept(size_t *ret_n)
{
    *ret_n = sizeof kept / sizeof kept[0];
    return kept;
}
