# The checks of a basic scenario's verdict that passed without a case of their own subject, or did not pass; one line each.
# A check's sentence must match its pattern, in which N is a number above 0. A new check needs a pattern.
def patterns: {
    "S[13]-PHONES": "^N of N idle phones",
    "S[24]-PHONES": "^N of N phones and gateways stayed",
    "GATEWAYS": "^N of N gateways on",
    "NONE-LOST": "^N devices? moved, N kept their call",
    "PUBLISHER": "of N registrations",
    "IN-CALL": "^N phones? stayed unregistered",
    "S[13]-MEDIA": "^N preserved leg",
    "S[24]-MEDIA": "^N connected leg",
    "S[13]-FEATURES": "^N button press",
    "S[24]-FEATURES": "^N times? a call from before",
    "AFTER-HANGUP": "^N phones? registered after",
    "SETUP": "^N legs? in setup",
    "TCD-AT-FAULT": "^N legs? in progress",
    "WRAPUP": "^N agents? entered wrap-up",
    "DATA-LOST": "data for N calls? and N wrap-up",
    "UNCHANGED": "^N rows?",
    "S[13]-SECOND-ROW": "^N of N legs? in progress outlasted",
    "S[24]-SECOND-ROW": "outlasted their record, and N ha(s|ve) a further one",
    "NOTICED": "^pgb missed pga after N ms",
    "PG-A": "^pga lost its provider",
    "PG-B": "^pgb active after N ms, with N of N monitors",
    "PG": "pga stays active",
    "ROUTED(-AGAIN)?": "^N calls? routed",
    "AGENTS-OUT": "^N of N agents logged out",
    "AGENTS-BACK": "^N of N logged in again",
    "AGENTS-OTHERS": "^N of N agents of other subscribers",
    "AGENTS-IN": "^0 of N agents",
    "AGENTS-KEPT": "^N available agents? stayed so, N not ready, N returned",
    "HOME-IDLE": "^N of N idle phones at home",
    "HOME-BUSY": "^N of N phones? that (were|was) busy",
    "HOME-GATEWAYS": "^N of N gateways went home.*; N (were|was) let go",
    "STANDBY": "^pga opened N providers? .* state of pgb N time",
    "S[124]-PG-STAYS": "^pgb is active",
    "S3-PG-STAYS": "^pga is active",
    "SAME-HASH": "^N of N nodes",
    "ACKNOWLEDGED": "^N registrations",
    "S[13]-LEDGER": " N truncated",
    "S[24]-LEDGER": " N split"
};

def has_subject:
    . as $check
    | any(patterns | to_entries[];
          . as {$key, $value}
          | ($check.id | test("^(S[1-4]-)?\($key)$")) and ($check.observed | test($value | gsub("N"; "[1-9][0-9]*"))));

[.checks[] | select(.id | test("^S[1-4]-"))]
| if . == [] then "      the verdict has no check of the scenario"
  else .[] | select(.verdict != "pass" or (has_subject | not)) | "      \(.id) has no case of its subject: \(.observed)" end
