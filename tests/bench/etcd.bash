# etcd: three members on the loopback, with the timers of the profile lab and their data in $work.
#
#   etcd_fetch                                        unpack the etcd of Debian 13 into $work, on any Debian
#   etcd_measure puts CLIENTS | gap SIGNAL ROUNDS     on a new cluster; prints JSON with the keys of `rehome bench`
#   etcd_measure gets CLIENTS | gets-at-follower CLIENTS | rate PER_SECOND
#
# shellcheck disable=SC2154 # the caller sets work, client and curve_s

# shellcheck source=tests/jq.bash
source "${BASH_SOURCE[0]%/*}/../jq.bash"

etcd_block=127.$((RANDOM % 100 + 100)).$((RANDOM % 250))
etcd_pids=()
etcd=$work/etcd-server/usr/bin/etcd

# The package is not installed, because it would start a service, and Debian 12 has an older version. apt gets lists of its own.
# shellcheck disable=SC1091 # a file of the system, and one that is checked on its own
etcd_fetch() (
    [ ! -x "$etcd" ] || return 0
    source /etc/os-release && source deploy/provision/packages || return
    local apt=$work/apt
    local options=(-o Dir::Etc::sourcelist=/dev/null -o "Dir::Etc::sourceparts=$apt" -o "Dir::State::lists=$apt/lists" -o "Dir::Cache=$apt")

    rm -rf "$apt" && mkdir -p "$apt/lists/partial" && cd "$apt" &&
        derived /etc/apt "$VERSION_CODENAME" trixie >trixie.sources &&
        apt-get "${options[@]}" update && apt-get "${options[@]}" download etcd-server &&
        dpkg-deb --extract etcd-server_*.deb "$work/etcd-server"
)

etcd_version() { "$etcd" --version | sed -n 's/^etcd Version: /etcd /p'; }

etcd_start() {
    local at=http://$etcd_block
    ETCD_UNSUPPORTED_ARCH=$(dpkg --print-architecture) "$etcd" --name "m$1" --data-dir "$work/etcd/$1" \
        --election-timeout 150 --heartbeat-interval 30 --pre-vote --logger zap --log-level error \
        --listen-client-urls "$at.$1:2379" --advertise-client-urls "$at.$1:2379" \
        --listen-peer-urls "$at.$1:2380" --initial-advertise-peer-urls "$at.$1:2380" \
        --initial-cluster "m1=$at.1:2380,m2=$at.2:2380,m3=$at.3:2380" >>"$work/etcd.log" 2>&1 &
    etcd_pids[$1]=$!
    disown
}

etcd_gone() { [ ! -e "/proc/$1" ]; }

etcd_stop() {
    local pid
    for pid in "${etcd_pids[@]}"; do
        ! kill -KILL "$pid" 2>/dev/null || until_true 10 etcd_gone "$pid"
    done
    etcd_pids=()
    rm -rf "$work/etcd"
}

# Succeeds and sets etcd_leader if all three members report the same leader and the same log index.
etcd_steady() {
    etcd_leader=$(curl --noproxy '*' -sfm 1 -d '{}' "http://$etcd_block."{1,2,3}":2379/v3/maintenance/status" |
        jq_true -s 'select(length == 3 and (unique_by([.leader, .raftIndex]) | length) == 1) | map(.header.member_id == .leader) | index(true) | values + 1')
}

etcd_await() { until_true 30 etcd_steady || { tail "$work/etcd.log" >&2 && return 1; }; }

etcd_measure() {
    local i pid
    for i in 1 2 3; do etcd_start $i; done
    etcd_await
    case $1 in
        puts | gets) "$client" "$etcd_block.$etcd_leader" "$1" "$2" 2000 ;;
        rate) "$client" "$etcd_block.$etcd_leader" rate "$2" "${curve_s}000" ;;
        gets-at-follower) "$client" "$etcd_block.$((etcd_leader % 3 + 1))" gets "$2" 2000 ;;
    esac
    for ((i = 0; i < ${3:-0}; i++)); do
        etcd_await
        pid=${etcd_pids[etcd_leader]}
        "$client" "$etcd_block.$(((etcd_leader + i % 2) % 3 + 1))" gap "$pid" "$(kill -l "$2")"
        if [ "$2" = STOP ]; then
            kill -CONT "$pid"
        else
            until_true 10 etcd_gone "$pid"
            etcd_start "$etcd_leader"
        fi
    done
    etcd_stop
}
