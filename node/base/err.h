/* err: the one list of errors, and the macros that keep an error from being ignored.
 *
 * There are three kinds of failure, each with its own response (docs/development/style.md): a bug
 * trips an ASSERT, which is on in every build; a failure of the environment returns an `enum err`;
 * a peer that misbehaves is rejected, counted and traced, never asserted on. */
#ifndef NODE_BASE_ERR_H
#define NODE_BASE_ERR_H

/* Unlike [[nodiscard]], a cast to void does not silence this. */
#define MUST_CHECK __attribute__((warn_unused_result))

#define ERR_MAP(X)                                   \
    X(OK, "ok")                                      \
    X(FULL, "a table or queue with a limit is full") \
    X(INVALID, "an invalid value")                   \
    X(UNKNOWN, "no such thing")                      \
    X(EXISTS, "it is already there")                 \
    X(TRUNCATED, "the data ends too early")          \
    X(TOO_BIG, "larger than its limit")              \
    X(CORRUPT, "the data is damaged")                \
    X(VERSION, "an unsupported version")             \
    X(STATE, "not possible in this state")           \
    X(REFUSED, "the peer refused")                   \
    X(TIMEOUT, "no answer in time")                  \
    X(IO, "input or output failed")                  \
    X(MEMORY, "out of memory")                       \
    X(IN_USE, "an address or a file is in use")      \
    X(PERMISSION, "not permitted")

enum [[nodiscard]] err {
#define X(name, text) ERR_##name,
    ERR_MAP(X)
#undef X
        ERR_COUNT
};

/* One sentence about an error, in lower case, without a full stop; never NULL. */
const char *err_text(enum err err);

/* Drop an error on purpose. `why` says why that is safe; it is for the reader. */
static inline void err_ignore(enum err, const char *)
{
}

/* Return from the calling function if `call` fails, with its result. That is an `enum err` or an
 * exit code: both are zero for success. Not for a function that has something to release. */
/* clang-format off */
#define TRY(call)                                                                            \
    do {                                                                                     \
        const int try_result = (int)(call);                                                  \
        if (try_result != 0) {                                                               \
            return _Generic((call), enum err: (enum err)try_result, default: try_result);    \
        }                                                                                    \
    } while (0)
/* clang-format on */

/* Report a bug in this program with its location, and abort, in every build. */
[[noreturn]] void err_bug(const char *file, int line, const char *what);

#define ASSERT(condition) \
    ((condition) ? (void)0 : err_bug(__FILE__, __LINE__, "assertion failed: " #condition))
#define UNREACHABLE(why) err_bug(__FILE__, __LINE__, "unreachable: " why)

#ifdef REHOME_SLOW_ASSERTS
#define ASSERT_SLOW(condition) ASSERT(condition)
#else
#define ASSERT_SLOW(condition) ((void)0)
#endif

#endif
