#!/usr/bin/env bats
# The limits of tests/sim/lasting/run.py.
# bats file_tags=no-program

# problems POLICY FAULT WHO PAUSE CALLS: what is found if WHO had this pause, and so many of the usual 100 calls.
problems() {
    PYTHONPATH=$BATS_TEST_DIRNAME/../sim/lasting python3 -B - "$@" <<'END'
import sys
from cases import Case, Fault, variant
from run import Outcome, Service, problems_of

policy, how, who, pause_s, calls = sys.argv[1:]
case = Case(variant(3, policy, True), "pub", (Fault(how, "sub1"),))
found = problems_of(case, Outcome("", {who: Service(int(pause_s), int(calls))}), {who: 100})
print(*found or ["none"])
END
}

@test "only packet loss may pause calls for more than 10 s, and not for more than 15 s" {
    [ "$(problems refuse "slow loss=30%" agents 11 100)" = none ]
    [ "$(problems refuse "slow loss=30%" agents 16 100)" = "agents: no call for 16.0 s" ]
    [ "$(problems refuse "slow latency=250ms" agents 11 100)" = "agents: no call for 11.0 s" ]
}

@test "only SIP phones in islands may lose most calls to packet loss, and not nearly all" {
    [ "$(problems islands "slow loss=30%" SIP 1 30)" = none ]
    [ "$(problems islands "slow loss=30%" SIP 1 29)" = "SIP: 29 calls instead of 100" ]
    [ "$(problems islands "slow loss=30%" agents 1 49)" = "agents: 49 calls instead of 100" ]
    [ "$(problems refuse "slow loss=30%" SIP 1 49)" = "SIP: 49 calls instead of 100" ]
    [ "$(problems islands hang SIP 1 49)" = "SIP: 49 calls instead of 100" ]
}

@test "only a cut between two busy nodes of a site that spreads its devices may cost most calls" {
    share() {
        PYTHONPATH=$BATS_TEST_DIRNAME/../sim/lasting python3 -B - "$@" <<'END'
import sys
from cases import Case, Fault, supplied
from run import least_share

site = next(site for site in supplied() if site.name == sys.argv[1])
print(least_share(Case(site, "pub", (Fault("partition", sys.argv[2]),)), "agents"))
END
    }
    [ "$(share split-cti sub1/sub2)" = 0.125 ]
    [ "$(share split-cti subc/sub2)" = 0.125 ]
    [ "$(share split-cti subd/sub2)" = 0.5 ]
    [ "$(share split-cti sub1/rest)" = 0.5 ]
    [ "$(share default sub1/sub2)" = 0.5 ]
}

# judged FAULT CALLS...: what is found if one seed after another has so many of the usual 100 calls.
judged() {
    PYTHONPATH=$BATS_TEST_DIRNAME/../sim/lasting python3 -B - "$@" <<'END'
import sys
from argparse import Namespace
import run
from cases import Case, Fault, variant

how, *calls = sys.argv[1:]
case = Case(variant(3, "islands", False), "pub", (Fault(how, "sub1"),))
run.play = lambda options, seed, case: run.Outcome("", {"agents": run.Service(1, int(calls[seed]))})
outcome = run.play_enough(Namespace(seed=0), {case.site: {"agents": 100}}, case)
print(*run.problems_of(case, outcome, {"agents": 100}) or ["none"])
END
}

@test "only under packet loss may the next seeds make up for too few calls, and they must do so" {
    [ "$(judged "slow loss=30%" 45 80 80)" = none ]
    [ "$(judged "slow loss=30%" 40 50 51)" = "agents: 47 calls instead of 100" ]
    [ "$(judged crash 45 80 80)" = "agents: 45 calls instead of 100" ]
}
