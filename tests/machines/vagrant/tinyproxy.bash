# tinyproxy: a proxy on the loopback that asks for a login, as a company's does.
#
#   tinyproxy_start FOLDER [LINE...]   start it, with more lines for its configuration; sets tinyproxy_port and tinyproxy_pid.
#                                      It logs each request in FOLDER/tinyproxy.log
#   tinyproxy_login                    USER:PASSWORD
#   tinyproxy_secret                   the password, which must turn up nowhere

tinyproxy_secret=Xq7-open.sesame
tinyproxy_login=user:$tinyproxy_secret

tinyproxy_free_port() { python3 -c 'import socket; print(socket.create_server(("127.0.0.1", 0)).getsockname()[1])'; }

tinyproxy_listens() { : <"/dev/tcp/127.0.0.1/$tinyproxy_port"; }

tinyproxy_start() {
    tinyproxy_port=$(tinyproxy_free_port) || return
    printf '%s\n' "Port $tinyproxy_port" "Listen 127.0.0.1" "Timeout 600" "LogLevel Connect" "LogFile \"$1/tinyproxy.log\"" \
        "BasicAuth ${tinyproxy_login/:/ }" "${@:2}" >"$1/tinyproxy.conf"

    tinyproxy -d -c "$1/tinyproxy.conf" </dev/null >"$1/tinyproxy.out" 2>&1 3>&- &
    # shellcheck disable=SC2034 # for the caller
    tinyproxy_pid=$!

    # shellcheck disable=SC1091 # a file of the tests
    (source tests/stages.bash && until_true 30 tinyproxy_listens) || { cat "$1/tinyproxy.out"; return 1; }
}
