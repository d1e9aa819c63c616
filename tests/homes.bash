# homes_remove FOLDER: remove a folder that is a REHOME_HOME or holds some, once no process uses it. After a signal, rehome still has
# to stop its daemons, and finds them only through that folder.
homes_remove() {
    local end=$((SECONDS + 60))
    unset REHOME_HOME # or grep would find itself

    while grep -qszF "REHOME_HOME=$1" /proc/[0-9]*/environ; do
        if [ "$SECONDS" -ge "$end" ]; then
            echo "processes still use $1, so it is kept" >&2
            return 1
        fi
        read -rt 0.1 <> <(:) || true
    done

    rm -rf "$1"
}
