#!/usr/bin/env bash
# Installs both packages with apt on a fresh Debian 12 and 13, and runs a cluster with its own database on each. Machines of the
# other release have to be refused, and one that is upgraded from 12 to 13 has to keep its database.
# A step of the tests calls it as root: install.sh PACKAGES DEBIAN_12 DEBIAN_13, where PACKAGES is a directory with both packages,
# and the others are minimal Debian roots as tar files.
# shellcheck disable=SC2034 # The functions of machines.sh read these variables.
set -euo pipefail
packages=$1 here=$(dirname "$(realpath "$0")")
declare -A systems=([12]=$2 [13]=$3)

# Everything that the test starts ends with its namespaces. Only apt uses the caller's network, which is descriptor 4.
if [[ $# == 3 ]]; then
    cgroups=$(findmnt --noheadings --first-only --types cgroup2 --output TARGET)$(sed -n 's/^0:://p' /proc/self/cgroup)/iris-test-$$
    directory=$(mktemp -d)
    trap 'rm -rf "$directory"; find "$cgroups" -depth -type d -delete' EXIT
    mkdir "$cgroups"
    unshare --mount --net --pid --mount-proc --fork --kill-child --wd "$directory" "$here/install.sh" "$@" "$cgroups" 4</proc/self/ns/net
    exit
fi
cgroups=$4 top=$PWD
# shellcheck source=/dev/null
source "$here/machines.sh"
# shellcheck source=/dev/null
source "$here/several-machines.sh"
patience=240

# Runs a script that uses apt in a root that is switched off, and starts no service: with_mirror ROOT SCRIPT.
with_mirror() {
    cp /etc/resolv.conf "$1/etc"
    printf '#!/bin/sh\nexit 101\n' | install /dev/stdin "$1/usr/sbin/policy-rc.d"
    mount -t proc proc "$1/proc"
    nsenter --net=/proc/self/fd/4 chroot "$1" env -i PATH=/usr/sbin:/usr/bin DEBIAN_FRONTEND=noninteractive \
        http_proxy="${http_proxy-}" bash -e -c "$2; apt-get clean" </dev/null
    umount "$1/proc"
    rm "$1/usr/sbin/policy-rc.d"
}

# Makes the directory debian-RELEASE, a system with both packages. Debian's own servers would only take processor time.
install_on() {
    step "the packages on Debian $1"
    mkdir "debian-$1"
    tar --extract --file "${systems[$1]}" --directory "debian-$1"
    cp "$packages"/*.deb "debian-$1/srv"
    echo force-unsafe-io >"debian-$1/etc/dpkg/dpkg.cfg.d/test"
    with_mirror "debian-$1" 'apt-get update; apt-get install --yes --no-install-recommends /srv/*.deb; rm /srv/*.deb
        systemctl disable etcd postgresql'
    echo "127.0.0.1 localhost $NAME" >"debian-$1/etc/hosts"
}

# Replaces the machine by a copy of the system with Debian `release`.
copy_system() {
    if [[ -d machine ]]; then power_off; umount machine; fi
    mkdir -p machine
    mount -t tmpfs -o size=3G,mode=755 disk machine
    cp -a "$top/debian-${release:?}/." machine
    boot
}

# Runs a user's client on the first machine, with one command.
client() {
    on 1 "iris token --user $1 --device phone --secret-file /etc/iris/tokens.secret >$1.token
        echo '$2' | timeout $patience iris chat --json --as $1 --device phone --server $NAME:443 --ca /etc/iris/authority.pem \\
            --token-file $1.token --state $1 --recovery-file $1.recovery-key"
}
# A client ends some seconds after its input, and goes on with its outbox at the next start.
has_arrived() { client alice '{"devices": {}}' && client carol '{"history": {"with": "alice", "limit": 9}}' | grep -c "$1"; }
send() {
    client alice "{\"send\": {\"to\": \"carol\", \"text\": \"$1\"}}" >output 2>&1 || cat output
    eventually has_arrived "$1"
}

runs_postgresql() { on "$1" 'runuser -u postgres -- psql -h /var/lib/iris-database -Atc "SHOW server_version"' | grep "^$2\."; }
leads() { [[ $(leader "$1") == "$1" ]] && is_whole "$1"; }
make_primary() {
    [[ $(leader 1) == "$1" ]] || on 1 "iris-patronictl switchover --candidate db-$1 --force" >output
    eventually leads "$1"
}

# Checks that the third machine cannot join for lack of a version of PostgreSQL, and has no new file: check_refused TOKEN VERSION.
check_refused() {
    find 3/machine/etc/iris >files-before
    fails on 3 "iris setup --join $1" >output 2>&1
    grep -B 1 "the package postgresql-$2" output
    find 3/machine/etc/iris | diff - files-before
}

# Makes a cluster that carries a message: make_cluster RELEASE POSTGRESQL OTHER_RELEASE.
make_cluster() {
    local number first token
    step "a cluster on Debian $1"
    for number in 1 2; do release=$1 operate $number copy_system; done
    : >first.log
    on 1 "iris setup $NAME --own-authority --cluster 10.0.0.1,10.0.0.2,10.0.0.3" >first.log 2>&1 &
    first=$!
    eventually grep -o 'iris-join-1\..*' first.log
    token=$(<attempt.log)
    release=$3 operate 3 copy_system
    check_refused "$token" "$2"
    release=$1 operate 3 copy_system
    for number in 2 3; do on $number "iris setup --join $token"; done
    wait $first
    eventually is_whole 1
    for number in 1 2 3; do runs_postgresql $number "$2"; done
    on 1 'python3 --version; iris-etcdctl endpoint status; iris-patronictl edit-config --force --pg work_mem=8MB'
    for number in 1 2 3; do on $number 'systemctl is-active iris-database-repair.timer; systemctl start iris-database-repair'; done
    eventually client carol '{"devices": {}}'
    send 'at the start'
    make_primary $(($(leader 1) == 1 ? 2 : 1))
    send 'with another primary'
}

ip link add lan up type bridge
install_on 12
install_on 13
make_cluster 13 17 12
make_cluster 12 15 13

step 'a machine is upgraded to Debian 13, and also gets PostgreSQL 17'
on 3 'systemctl stop iris iris-patroni iris-etcd'
operate 3 power_off
with_mirror 3/machine 'sed -i s/bookworm/trixie/ /etc/apt/sources.list; apt-get update; apt-get full-upgrade --yes --no-install-recommends
    apt-get install --yes --no-install-recommends postgresql-17; pg_dropcluster 15 main; apt-get autoremove --yes'
operate 3 boot
on 3 'grep ^13 /etc/debian_version'
eventually is_whole 3
runs_postgresql 3 15
make_primary 3
send 'after the upgrade'
eventually has_arrived 'at the start'

step 'a fresh Debian 13 cannot replace it'
make_primary 1
release=13 operate 3 copy_system
eventually admin 1 'node token core-3 --role all'
token=$(grep -o -m 1 'iris-join-1\..*' attempt.log)
install -D -m 600 {1,3}/machine/etc/iris/database/secrets.json
check_refused "$token" 15
echo "both packages work on Debian 12 and 13, in $SECONDS s"
