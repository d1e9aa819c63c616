static void judge(struct audit_node *n, uint64_t before, uint64_t now)
{
    /* PLANTED: a rule around Raft needs values */
    audit_rule_always(n->c, now >= before, "the term falls");

    /* PLANTED: a rule around Raft names its server */
    audit_rule_safety(n->c, now >= before,
                      "the term falls: "
                      "from %" PRIu64 " to %" PRIu64,
                      before, now);
}
