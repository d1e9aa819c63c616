#!/usr/bin/env bats
# Something outside the machines changes between two commands of Vagrant. Vagrant is the real one; Docker is a stand-in that starts nothing.

# bats file_tags=no-program
bats_require_minimum_version 1.5.0

setup() {
    command -v vagrant >/dev/null || skip "vagrant is not installed"
    cd "$BATS_TEST_DIRNAME/../.."
    mkdir "$BATS_TEST_TMPDIR"/{bin,clone}
    cp -r Vagrantfile deploy "$BATS_TEST_TMPDIR/clone/"
    ln -s "$PWD/tests/machines/vagrant/engine.py" "$BATS_TEST_TMPDIR/bin/docker"

    unset VAGRANT_DOTFILE_PATH VAGRANT_CWD REHOME_MACHINES REHOME_TOPOLOGY
    export PATH=$BATS_TEST_TMPDIR/bin:$PATH ENGINE=$BATS_TEST_TMPDIR/engine
    export VAGRANT_HOME=$BATS_TEST_TMPDIR/vagrant VAGRANT_CHECKPOINT_DISABLE=1 VAGRANT_DEFAULT_PROVIDER=docker
    echo '{"networks": {}, "containers": {}}' >"$ENGINE"

    cd "$BATS_TEST_TMPDIR/clone"
    sed 's/168.56/168.60/; s/168.57/168.61/' deploy/topologies/vagrant.yaml >my.yaml
}

# engine FILTER: change the engine with jq.
engine() { jq "$1" "$ENGINE" >"$ENGINE.new" && mv "$ENGINE.new" "$ENGINE"; }
subnets() { jq -r '[.networks[].subnet] | sort | join(" ")' "$ENGINE"; }

# made NAME...: stopped containers that never reached the provisioner.
made() {
    local name
    for name; do
        mkdir -p ".vagrant/machines/$name/docker"
        printf 'id-of-%s' "$name" >".vagrant/machines/$name/docker/id"
        engine ".containers[\"id-of-$name\"] = {}"
    done
}

kept() { ruby -r ./deploy/vagrant/settings -e 'Rehome::Settings.new(".vagrant", "deploy/topologies/vagrant.yaml").keep'; }

starts() {
    run -1 vagrant up "$1"
    [[ "$output" == *"the stand-in stops here"* ]]
}

@test "the settings last until the last machine is destroyed, also if none was ever provisioned" {
    REHOME_TOPOLOGY=my.yaml kept
    made pub sub1

    vagrant destroy -f sub1
    grep 192.168.60 .vagrant/rehome/topology.yaml

    vagrant destroy -f pub
    [ ! -e .vagrant/rehome ]
}

@test "damaged settings count as missing, and the delivered topology is not stored in their place" {
    kept
    made pub
    : >.vagrant/rehome/settings
    head -c 100 /dev/zero >.vagrant/rehome/topology.yaml

    starts pub
    run -1 grep networks .vagrant/rehome/topology.yaml
}

@test "a lost topology is fetched from a stopped container, before that is put into other networks" {
    made pub
    cp my.yaml "$ENGINE.topology.yaml"

    run -1 vagrant up pub
    [[ "$output" == *"restored from pub."*"next:  vagrant up" && -z "$(subnets)" ]]
    starts pub
    [ "$(subnets)" = "192.168.60.0/24 192.168.61.0/24 192.168.62.0/24" ]
}

@test "settings that would move the processes of existing machines are refused, and the stored ones stay" {
    kept
    made pub pga
    cp -r .vagrant/rehome before

    REHOME_TOPOLOGY=my.yaml run -1 vagrant up
    [[ "$output" == *"other settings"*": pga, pub. "*"To keep their data"* ]]
    REHOME_MACHINES=all run -1 vagrant up
    [[ "$output" == *"other settings"*": pga. "* ]]
    diff -r before .vagrant/rehome
}

@test "a container starts after its clone was renamed, and after its networks were removed; destroy then leaves none" {
    local three="192.168.56.0/24 192.168.57.0/24 192.168.58.0/24"
    made pub
    starts pub

    cd .. && mv clone moved && cd moved
    starts pub
    [ "$(subnets)" = "$three" ]

    # The new networks have the old names, and other ids.
    engine '.networks = {}'
    starts pub
    [ "$(subnets)" = "$three" ]
    [ "$(jq '.containers["id-of-pub"] | length' "$ENGINE")" = 3 ]

    cd .. && mv moved again && cd again
    vagrant destroy -f pub
    [ -z "$(subnets)" ]
}

@test "a network that others use is named before a container is made, and one that a deleted clone has left is taken over" {
    engine '.networks["rehome-01234567-visible"] = {id: 1, subnet: "192.168.56.0/24"} | .containers.theirs = {"rehome-01234567-visible": 1}'
    run -1 vagrant up pub
    [[ "$output" == *"another clone"*"192.168.56.0/24"*"docker rm -f theirs;"* && "$output" != *Creating* ]]
    vagrant destroy -f pub
    [ "$(subnets)" = 192.168.56.0/24 ]

    engine 'del(.containers.theirs) | .networks.shop = {id: 2, subnet: "192.168.57.128/25"}'
    run -1 vagrant up pub
    [[ "$output" == *"network shop has the addresses 192.168.57.0/24"*"docker network rm shop"* ]]

    engine 'del(.networks.shop)'
    starts pub
}

@test "suspend, resume and snapshot say what to do with containers instead" {
    made pub
    for words in suspend resume "snapshot save pub monday"; do
        # shellcheck disable=SC2086 # several words
        run -1 vagrant $words
        [[ "$output" == *"Containers cannot be suspended"*"vagrant halt"* ]]
    done
}
