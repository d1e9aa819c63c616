/* switch: all mutants in one program, of which the environment selects one (switch.c).
 *
 * sites.py puts these macros into copies of the sources. MUTANT_SHIFT needs extensions of gcc and
 * clang to evaluate each operand once. */
#ifndef TESTS_META_MUTANTS_SWITCH_H
#define TESTS_META_MUTANTS_SWITCH_H

/* Two counts for each site: how often it was executed, and how often its mutant would have acted
 * differently there. The type is one that the product does not use, so the optimizer knows that
 * counting changes nothing else. */
extern unsigned long long switch_counts[][2];
extern long long switch_selected;

/* Select the site with the number $MUTANT, or none for 0, and limit time and memory. */
void switch_begin(void);
/* Write the verdict, the CPU time and the counts to the file $MUTANT_RESULT. */
void switch_end(const char *verdict);

#define MUTANT_ACTS(site, differs) \
    (switch_counts[site][0]++, (differs) && (switch_counts[site][1]++, switch_selected == (site)))

#define MUTANT_NEGATE(site, ...) (!(__VA_ARGS__) == MUTANT_ACTS(site, 1))
#define MUTANT_DROP(site)        if (!MUTANT_ACTS(site, 1))
#define MUTANT_SHIFT(site, a, op, b)                                                 \
    ({                                                                               \
        __auto_type left##site = a;                                                  \
        __auto_type right##site = b;                                                 \
        (left##site op right##site) != MUTANT_ACTS(site, left##site == right##site); \
    })

#endif
