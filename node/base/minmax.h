/* minmax: the smaller and the larger of two numbers, and their order.
 *
 * min and max evaluate each argument once. Their result has the type of `a + b`, so the compiler
 * warns about a mix of signed and unsigned arguments, as it does for a comparison. */
#ifndef NODE_BASE_MINMAX_H
#define NODE_BASE_MINMAX_H

#define MINMAX_DEFINE(name, type)                        \
    static inline type minmax_min_##name(type a, type b) \
    {                                                    \
        return b < a ? b : a;                            \
    }                                                    \
    static inline type minmax_max_##name(type a, type b) \
    {                                                    \
        return b > a ? b : a;                            \
    }

MINMAX_DEFINE(int, int)
MINMAX_DEFINE(uint, unsigned)
MINMAX_DEFINE(long, long)
MINMAX_DEFINE(ulong, unsigned long)
MINMAX_DEFINE(llong, long long)
MINMAX_DEFINE(ullong, unsigned long long)
MINMAX_DEFINE(double, double)

/* clang-format off */
#define MINMAX_FOR(which, sum)                          \
    _Generic(sum,                                       \
             int: minmax_##which##_int,                 \
             unsigned: minmax_##which##_uint,           \
             long: minmax_##which##_long,               \
             unsigned long: minmax_##which##_ulong,     \
             long long: minmax_##which##_llong,         \
             unsigned long long: minmax_##which##_ullong, \
             double: minmax_##which##_double)
/* clang-format on */

#define min(a, b) MINMAX_FOR(min, (a) + (b))(a, b)
#define max(a, b) MINMAX_FOR(max, (a) + (b))(a, b)

/* -1, 0 or 1 if `a` is below, equal to or above `b`, as qsort expects. It also orders pointers into
 * one array. Unlike min and max, it evaluates its arguments twice. */
#define compare(a, b) (((a) > (b)) - ((a) < (b)))

#endif
