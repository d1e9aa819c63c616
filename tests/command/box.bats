#!/usr/bin/env bats
# The box that `vagrant up` makes from a disk image. The images are small and boot nothing, and a mirror on the loopback serves
# them. tests/machines/vagrant/run boots machines from such a box.

# bats file_tags=no-program
bats_require_minimum_version 1.5.0
load helper

image=debian-13-generic-amd64.qcow2

# make_image FILE: 1100 MiB with text, bytes that do not compress, and gaps that span whole tables of both formats.
make_image() {
    truncate --size 1100M "$1.raw"
    seq 100000 | dd of="$1.raw" conv=notrunc status=none
    for mebibyte in 40 1099; do
        head -c 200000 /dev/urandom | dd of="$1.raw" bs=1M seek="$mebibyte" conv=notrunc status=none
    done
    qemu-img convert -c -f raw -O qcow2 -o compat=1.1 "$1.raw" "$1"
    rm "$1.raw"
}

list_sums() { (cd "$1" && sha512sum -- *.qcow2 >SHA512SUMS); }

setup() {
    local tool
    for tool in vagrant qemu-img bsdtar xmllint; do
        command -v "$tool" >/dev/null || skip "$tool is not installed"
    done
    cd "$BATS_TEST_DIRNAME/../.." || return

    export VAGRANT_DOTFILE_PATH="$BATS_TEST_TMPDIR/dot" VAGRANT_HOME="$BATS_TEST_TMPDIR/Jürgen [home]"
    export VAGRANT_CHECKPOINT_DISABLE=1 VAGRANT_HOST_ARCHITECTURE=amd64 VAGRANT_DEFAULT_PROVIDER=virtualbox no_proxy=127.0.0.1
    published=$BATS_TEST_TMPDIR/published mirror=$BATS_TEST_TMPDIR/mirror
    mkdir "$published" "$mirror"
    make_image "$published/$image"
    make_image "$published/debian-13-generic-arm64.qcow2"
    list_sums "$published"

    touch "$mirror/requests"
    tests/machines/vagrant/mirror.py "$published" "$mirror" 2>/dev/null 3>&- &
    server=$!
    await test -e "$mirror/address"
    REHOME_BOX_URL=$(cat "$mirror/address")
    export REHOME_BOX_URL
}

teardown() {
    [ -z "${server:-}" ] || kill "$server"
}

await() {
    # shellcheck source=tests/stages.bash
    (source tests/stages.bash && until_true 120 "$@")
}

# make_box PROVIDER: the step of `vagrant up` alone, which spares the seconds that Vagrant takes to start.
make_box() { ruby tests/machines/vagrant/make-box.rb "$1"; }

box() { echo "$VAGRANT_HOME"/boxes/rehome-debian-13-"$VAGRANT_HOST_ARCHITECTURE"/*/"$1"; }
no_box() { [ -z "$(find "$VAGRANT_HOME/boxes" -type f)" ]; }
downloads() { sed -n 's/.*\.qcow2 //p' "$mirror/requests" | paste -sd ' '; }
half() { echo $(($(stat -c %s "$published/$image") / 2)); }
download_has_begun() { [ -n "$(find "$VAGRANT_HOME/rehome" -name '*.download' -size +0)" ]; }

# has_image DISK [IMAGE]: the disk has 16 GiB, begins with the image and has zeros after it.
has_image() {
    qemu-img compare "$1" "$published/${2:-$image}"
    [ "$(qemu-img info --output=json "$1" | jq '."virtual-size"')" = $((16 * 2 ** 30)) ]
}

is_seed() {
    qemu-img convert -O raw "$1" "$BATS_TEST_TMPDIR/seed"
    [ "$(PATH=$PATH:/sbin blkid --probe -o value -s LABEL -s TYPE "$BATS_TEST_TMPDIR/seed" | paste -sd ' ')" = "CIDATA iso9660" ]
    bsdtar -xOf "$BATS_TEST_TMPDIR/seed" META-DATA | grep -q '^instance-id: '
    bsdtar -xOf "$BATS_TEST_TMPDIR/seed" USER-DATA | ruby -r yaml -e '
        text = $stdin.read
        user = YAML.safe_load(text)["users"].first
        exit text.start_with?("#cloud-config\n") && user["name"] == "vagrant" && user["ssh_authorized_keys"][0].start_with?("ssh-")'
}

# fails_with TEXT: making the box must fail, print TEXT and a next step, and leave no box.
fails_with() {
    run make_box libvirt
    echo "$output"
    [ "$status" = 1 ]
    [[ "$output" == *"was not made: "*"$1"*$'\n'"next:  "* ]]
    no_box
}

# pretend_virtualbox VERSION: fake a VirtualBox that has one machine, `existing`, and fails at an import or a change.
pretend_virtualbox() {
    mkdir -p "$BATS_TEST_TMPDIR/bin"
    cat >"$BATS_TEST_TMPDIR/bin/VBoxManage" <<END
#!/bin/sh
case "\$1 \$2" in
    --version*) echo $1r1 ;;
    "showvminfo existing") echo 'VMState="poweroff"' ;;
    import* | modifyvm*) echo "\$*" >"$BATS_TEST_TMPDIR/stopped" && exit 1 ;;
    "list systemproperties") echo "Default machine folder: $BATS_TEST_TMPDIR/machines" ;;
esac
END
    chmod +x "$BATS_TEST_TMPDIR/bin/VBoxManage"
    PATH="$BATS_TEST_TMPDIR/bin:$PATH"
}

stopped_at() { [[ "$(cat "$BATS_TEST_TMPDIR/stopped")" == "$1"* ]]; }

@test "libvirt: the box holds the image on a larger disk and the cloud-init seed, and is built only once" {
    run make_box libvirt
    echo "$output"
    [ "$status" = 0 ]
    has_image "$(box libvirt)/disk.qcow2"
    is_seed "$(box libvirt)/seed.qcow2"
    qemu-img check "$(box libvirt)/disk.qcow2"
    qemu-img check "$(box libvirt)/seed.qcow2"
    [ "$(ls "$VAGRANT_HOME/rehome")" = lock ]

    run make_box libvirt
    [[ "$status" = 0 && -z "$output" ]]
    REHOME_BOX_URL=$published run make_box libvirt
    [[ "$output" == *"REHOME_BOX_URL is not used"*"vagrant box remove rehome-debian-13-amd64" ]]
    [ "$(wc -l <"$mirror/requests")" = 2 ]
}

@test "VirtualBox: the disks are the image and the seed, and the appliance attaches both, for each processor" {
    local ovf disk uuid
    ask() { xmllint --xpath "string($1)" <(sed 's/ xmlns="[^"]*"//; s/\b\(ovf\|vbox\):\([A-Za-z]\)/\1-\2/g' "$ovf"); }

    for VAGRANT_HOST_ARCHITECTURE in amd64 arm64; do
        make_box virtualbox
        has_image "$(box virtualbox)/disk.vmdk" "debian-13-generic-$VAGRANT_HOST_ARCHITECTURE.qcow2"
        is_seed "$(box virtualbox)/seed.vmdk"
        ruby -c "$(box virtualbox)/Vagrantfile"

        ovf=$(box virtualbox)/box.ovf
        xmllint --noout "$ovf"
        for port in 0 1; do
            uuid=$(ask "//AttachedDevice[@port=$port]/Image/@uuid" | tr -d '{}')
            disk=$(box virtualbox)/$(ask "//File[@ovf-id=//Disk[@vbox-uuid='$uuid']/@ovf-fileRef]/@ovf-href")
            [[ "$port ${disk##*/}" =~ ^(0 disk|1 seed).vmdk$ ]]
            [ "$(qemu-img info --output=json "$disk" | jq -r '"\(."virtual-size") \(."format-specific".data."create-type")"')" = \
                "$(ask "//Disk[@vbox-uuid='$uuid']/@ovf-capacity") streamOptimized" ]
        done
        ask 'concat(//vbox-Machine/@OSType, " ", //StorageController/@type, " ", //Firmware/@type, //Platform/@architecture)' \
            >>"$BATS_TEST_TMPDIR/kinds"
    done
    diff "$BATS_TEST_TMPDIR/kinds" <(printf '%s\n' "Debian_64 AHCI " "Debian_arm64 VirtioSCSI EFIARM")
}

# qemu-img follows the directory at the end of the file. An import reads from the beginning, and relies on the markers.
@test "VirtualBox: the disk can be read as a stream" {
    make_box virtualbox
    ruby -r zlib -e '
        File.open(ARGV[0], "rb") do |vmdk|
          raw = File.open(ARGV[1], "wb")
          vmdk.seek(512 * vmdk.read(512).unpack1("@64 Q<"))
          loop do
            number, size = vmdk.read(12).unpack("Q< V")
            if size > 0
              raw.pwrite(Zlib.inflate(vmdk.read(size)), 512 * number)
              vmdk.read(-vmdk.pos % 512)
            elsif vmdk.read(500).unpack1("V") == 0
              exit vmdk.eof?
            else
              vmdk.read(512 * number)
            end
          end
        end' "$(box virtualbox)/disk.vmdk" "$BATS_TEST_TMPDIR/raw"
    qemu-img compare "$BATS_TEST_TMPDIR/raw" "$published/$image"
}

@test "libvirt on ARM: the image for arm64, and a machine with firmware that Vagrant accepts" {
    export VAGRANT_HOST_ARCHITECTURE=arm64 VAGRANT_DEFAULT_PROVIDER=libvirt
    make_box libvirt
    has_image "$(box libvirt)/disk.qcow2" debian-13-generic-arm64.qcow2
    grep -q 'machine_type = "virt"' "$(box libvirt)/Vagrantfile"
    [[ "$(vagrant --no-tty plugin list)" == *libvirt* ]] || skip "vagrant-libvirt is not installed"
    vagrant --no-tty validate
}

@test "the box is for the host's architecture, even where Ruby is an emulated Intel program" {
    run ruby -r ./deploy/vagrant/box/host -e '
        def host(system, machine, version = "", environment = {})
          print Rehome::Box::Host.architecture(environment, { sysname: system, machine: machine, version: version }), " "
        end
        host "Linux", "x86_64"
        host "Linux", "aarch64"
        host "Darwin", "x86_64", "Darwin Kernel Version 24.1.0: root:xnu-11215.41.3~2/RELEASE_X86_64"
        host "Darwin", "x86_64", "Darwin Kernel Version 24.1.0: root:xnu-11215.41.3~2/RELEASE_ARM64_T6000"
        host "Windows_NT", "x64", "", "PROCESSOR_IDENTIFIER" => "AMD64 Family 25 Model 80 Stepping 0, AuthenticAMD"
        host "Windows_NT", "x86", "", "PROCESSOR_ARCHITEW6432" => "AMD64"
        host "Windows_NT", "x64", "", "PROCESSOR_IDENTIFIER" => "ARMv8 (64-bit) Family 8 Model 1 Revision 201"'
    [ "$output" = "amd64 arm64 amd64 arm64 amd64 amd64 arm64 " ]
    VAGRANT_HOST_ARCHITECTURE=riscv64 fails_with "this host is riscv64"
}

@test "the image is downloaded through the proxy, whose password is never printed" {
    local proxy=${REHOME_BOX_URL#http://}
    unset {http,https,no}_proxy {HTTP,HTTPS,NO}_PROXY

    # Nothing listens on 127.0.0.2, and the mirror also answers what is meant for a proxy.
    REHOME_BOX_URL=${REHOME_BOX_URL/127.0.0.1/127.0.0.2}
    http_proxy="http://user:open/se same@127.0.0.2:1" fails_with "could not be downloaded"
    [[ "$output" == *https_proxy* && "$output" != *open/se* ]]
    all_proxy="http://user:open/se same@127.0.0.2:1" fails_with "could not be downloaded"
    [[ "$output" != *open/se* ]]

    HTTP_PROXY="user:open/se same@${proxy%/*}" make_box libvirt
    has_image "$(box libvirt)/disk.qcow2"
}

@test "a download that broke off is resumed" {
    touch "$mirror/break"
    fails_with "$image could not be downloaded"
    rm "$mirror/break"
    make_box libvirt
    [ "$(downloads)" = "0 $(half)" ]
    has_image "$(box libvirt)/disk.qcow2"
}

@test "a download restarts from the beginning if the server does not support ranges" {
    touch "$mirror/break" "$mirror/no-ranges"
    fails_with "could not be downloaded"
    rm "$mirror/break"
    make_box libvirt
    has_image "$(box libvirt)/disk.qcow2"
}

@test "a partial download that was damaged on disk is downloaded again" {
    touch "$mirror/break"
    fails_with "could not be downloaded"
    rm "$mirror/break"
    echo damage | dd of="$(echo "$VAGRANT_HOME"/rehome/*.download)" conv=notrunc status=none
    make_box libvirt
    [ "$(downloads)" = "0 $(half) 0" ]
    has_image "$(box libvirt)/disk.qcow2"
}

@test "a partial download is not resumed if Debian has replaced the image since" {
    touch "$mirror/break"
    fails_with "could not be downloaded"
    rm "$mirror/break"
    make_image "$published/$image"
    list_sums "$published"
    make_box libvirt
    [ "$(downloads)" = "0 0" ]
    has_image "$(box libvirt)/disk.qcow2"
    [ "$(ls "$VAGRANT_HOME/rehome")" = lock ]
}

@test "an image that Debian replaced after the checksums were read is verified with the new ones" {
    mkdir "$mirror/next"
    make_image "$mirror/next/$image"
    list_sums "$mirror/next"
    cp "$mirror/next/$image" "$published/"
    make_box libvirt
    has_image "$(box libvirt)/disk.qcow2"
}

@test "an image with a wrong checksum is refused and not kept" {
    echo >>"$published/$image"
    fails_with "does not have the checksum that SHA512SUMS lists"
    [ "$(downloads)" = 0 ]
    [ "$(ls "$VAGRANT_HOME/rehome")" = lock ]
}

@test "a download source with missing or wrong files is refused with the reason" {
    REHOME_BOX_URL=$REHOME_BOX_URL/other.qcow2 fails_with "SHA512SUMS does not list other.qcow2"
    REHOME_BOX_URL=$published/debian-13-generic-arm64.qcow2 fails_with "is for arm64, and this host is amd64"

    echo "<html>" >"$published/$image"
    list_sums "$published"
    fails_with "is not a qcow2 image"

    rm "$published/SHA512SUMS"
    REHOME_BOX_URL=$published/$image fails_with "$published/SHA512SUMS is missing"
    REHOME_BOX_URL=${REHOME_BOX_URL/\/\////me:secret@} fails_with "SHA512SUMS could not be downloaded (The requested URL returned error: 404"
    [[ "$output" != *secret* ]]
}

@test "REHOME_BOX_URL is the address or the path of a folder or of an image" {
    local dated=debian-13-generic-amd64-20261201-2400.qcow2 folder="$BATS_TEST_TMPDIR/Köln 1" location
    mkdir "$folder"
    cp "$published/$image" "$folder/$dated"
    cp "$published/debian-13-generic-arm64.qcow2" "$folder/debian-13-genericcloud-amd64-20261201-2400.qcow2"
    list_sums "$folder"

    for location in "$REHOME_BOX_URL/" "$REHOME_BOX_URL/$image" "$folder" "$folder/$dated" "file://${folder// /%20}"; do
        REHOME_BOX_URL=$location make_box libvirt
        has_image "$(box libvirt)/disk.qcow2"
        rm -r "$VAGRANT_HOME/boxes"
    done
    [ -f "$folder/$dated" ]
}

@test "two clones that run at the same time build the box only once" {
    touch "$mirror/stall"
    make_box libvirt 3>&- &
    local first=$!
    await download_has_begun
    make_box libvirt >"$BATS_TEST_TMPDIR/second" 3>&- &
    local second=$!
    await grep -q "Waiting for another" "$BATS_TEST_TMPDIR/second"
    rm "$mirror/stall"
    wait "$first"
    wait "$second"
    [ "$(downloads)" = 0 ]
    has_image "$(box libvirt)/disk.qcow2"
}

@test "Ctrl-C during vagrant up leaves no box, and the next vagrant up resumes the download and imports the box" {
    pretend_virtualbox 7.0.20
    touch "$mirror/stall"
    setsid env --default-signal=INT vagrant --no-tty up pub >"$BATS_TEST_TMPDIR/said" 2>&1 3>&- &
    local up=$!
    await download_has_begun
    kill -INT -- "-$up"
    wait "$up" && false
    grep "you interrupted it" "$BATS_TEST_TMPDIR/said"
    no_box

    rm "$mirror/stall"
    run vagrant --no-tty up pub
    echo "$output"
    [[ "$(downloads)" =~ ^0\ [1-9][0-9]*$ ]]
    stopped_at "import -n $(box virtualbox)/box.ovf"
}

@test "Ctrl-C counts as an interruption even if it ends curl before Vagrant has handled it" {
    pretend_virtualbox 7.0.20
    touch "$mirror/stall"
    setsid env --default-signal=INT vagrant --no-tty up pub >"$BATS_TEST_TMPDIR/said" 2>&1 3>&- &
    local up=$!
    await download_has_begun
    pkill -INT --session "$up" --exact curl
    wait "$up" && false
    cat "$BATS_TEST_TMPDIR/said"
    grep "you interrupted it" "$BATS_TEST_TMPDIR/said"
    no_box
}

@test "validate, status and destroy download nothing; nor does up for a machine that exists, which keeps its box" {
    local machine=$VAGRANT_DOTFILE_PATH/machines/pub/virtualbox
    pretend_virtualbox 7.0.20
    vagrant --no-tty validate
    vagrant --no-tty status pub
    vagrant --no-tty destroy --force pub

    mkdir -p "$machine"
    printf existing >"$machine/id"
    run vagrant --no-tty up pub
    echo "$output"
    stopped_at "modifyvm existing"
    [ ! -s "$mirror/requests" ]
}

@test "REHOME_BOX selects another box; if the registry lacks that box, the error advises to do without REHOME_BOX" {
    pretend_virtualbox 7.0.20
    VAGRANT_SERVER_URL=$REHOME_BOX_URL REHOME_BOX=debian/trixie64 run vagrant --no-tty up pub
    echo "$output"
    [ "$status" = 1 ]
    [[ "$output" == *"unset REHOME_BOX"*"The box 'bento/debian-13' could not be found"* ]]
    [ -z "$(downloads)" ]
}

@test "a VirtualBox that cannot boot small machines on ARM is refused before anything is made" {
    pretend_virtualbox 7.0.20

    # Debian's Vagrant has no driver for 7.2, so the one for 7.0 reports that version.
    mkdir -p "$VAGRANT_HOME"
    cat >"$VAGRANT_HOME/Vagrantfile" <<'END'
require Vagrant.source_root.join("plugins/providers/virtualbox/driver/meta").to_s
VagrantPlugins::ProviderVirtualBox::Driver::Meta.prepend(Module.new { def version = ENV.fetch("VERSION") })
END
    imports() { rm -f "$BATS_TEST_TMPDIR/stopped" && run -1 env "$@" vagrant --no-tty up pub && stopped_at import; }

    VAGRANT_HOST_ARCHITECTURE=arm64 VERSION=7.2.8 run -1 vagrant --no-tty up pub
    [[ "$output" == *"VirtualBox 7.2.8"*"512 MiB"*"next:  "*7.2.10*REHOME_MEMORY=1024* ]]
    [ ! -s "$mirror/requests" ]

    imports VAGRANT_HOST_ARCHITECTURE=arm64 VERSION=7.2.8 REHOME_MEMORY=1024
    imports VAGRANT_HOST_ARCHITECTURE=arm64 VERSION=7.2.10
    imports VAGRANT_HOST_ARCHITECTURE=amd64 VERSION=7.2.8
}

@test "the error for a VirtualBox that is too new for Vagrant names a remedy" {
    pretend_virtualbox 99.0.0
    run vagrant --no-tty up --provider virtualbox pub
    echo "$output"
    [ "$status" = 1 ]
    [[ "$output" == *"7.2 needs Vagrant 2.4.9"* ]]
}
