#!/usr/bin/env bash
# Follows the README to a first chat, runs every block of commands in docs/operate/operations.md on fresh Debian systems, and checks
# what the page promises. Also runs a gateway as a service, as docs/build/gateway.md describes.
# `cargo xtask operations` calls it as root: operations.sh PACKAGE SYSTEM, where SYSTEM is a Debian root as a tar file.
set -euo pipefail
package=$1 system=$2 here=$(dirname "$(realpath "$0")")

# Everything that the test starts ends with its namespaces.
if [[ $# == 2 ]]; then
    cgroup=$(findmnt --noheadings --first-only --types cgroup2 --output TARGET)$(sed -n 's/^0:://p' /proc/self/cgroup)/iris-test-$$
    directory=$(mktemp -d)
    trap 'rm -rf "$directory"; find "$cgroup" -depth -type d -delete' EXIT
    mkdir "$cgroup"
    unshare --mount --net --pid --mount-proc --fork --kill-child --wd "$directory" "$here/operations.sh" "$package" "$system" "$cgroup"
    exit
fi
cgroup=$3
source "$here/machines.sh"
trap 'status=$?; ((status == 0)) || { cat boot.log; inside "journalctl --unit iris --unit iris-gateway@shop --lines 40"; }; exit $status' EXIT

# Each block becomes a file that is named after its section and its number there.
mkdir blocks done
awk '/^## / { section = substr($0, 4); number = 0 } /^```$/ { file = "" } file { print > file }
    /^```sh$/ { file = "blocks/" section " " ++number }' "$here/../../docs/operate/operations.md"

# Runs a block of the page. Its output is also in the file `output`.
documented() {
    echo "--- $1, at $SECONDS s"
    inside "$(<"blocks/$1")" 2>&1 | tee output | tail -n 14 | cut -c -150
    touch "done/$1"
}

# Prints a command that runs the client of a user's phone with one command for it.
client() {
    echo "iris token --user $1 --device phone --secret-file /etc/iris/tokens.secret >$1-phone.token
        echo '$2' | iris chat --json --as $1 --device phone --server $NAME:443 --ca /etc/ssl/certs/ca-certificates.crt \\
            --token-file $1-phone.token --state $1-phone --recovery-file $1.recovery-key"
}
send() { inside "$(client alice "{\"send\": {\"to\": \"carol\", \"text\": \"$1\"}}") | grep -c '\"sent\"' >/dev/null"; }
history() { inside "$(client carol '{"history": {"with": "alice", "limit": 9}}')"; }
ready() { inside "curl --silent http://127.0.0.1:7480/readyz" | grep -x "${1:-ready}"; }
logged() { inside 'journalctl --unit iris' | grep -c "$1" >/dev/null; }
serves_browsers() { inside "curl --silent --fail https://$NAME/" | grep -c '<html' >/dev/null; }
serial() { openssl s_client -connect $NAME:443 </dev/null 2>/dev/null | openssl x509 -noout -serial; }
fails() { ! "$@"; }
# Runs a command while connections are opened all the time, and fails if one is refused.
refuses_nobody() {
    rm -f ended
    while [[ ! -e ended ]]; do
        if (: </dev/tcp/$NAME/443) 2>/dev/null; then echo accepted; else echo refused; fi
        sleep 0.01
    done >connections &
    local connecting=$!
    "$@"
    touch ended
    wait $connecting
    sort connections | uniq -c
    [[ $(sort -u connections) == accepted ]]
}
gateway_ready() { inside 'curl --silent --fail http://127.0.0.1:7446/readyz'; }
# Has the gateway write to carol. A repetition with the same text sends nothing more.
gateway_sends() {
    inside "curl --silent --fail-with-body http://127.0.0.1:7446/api/v2/messages -H \"Authorization: Bearer \$(<checkout.token)\" \
        -H 'Idempotency-Key: $1' -d '{\"to\": \"carol\", \"text\": \"$1\"}'" | grep -c '"state":"sent"' >/dev/null
}

start_authority
new_machine

# The browsers trust the stand-in for Let's Encrypt as they would trust the real one.
mkdir -p home/.pki/nssdb
certutil -d sql:home/.pki/nssdb -N --empty-password
certutil -d sql:home/.pki/nssdb -A -t C,, -n pebble -i pebble.pem
awk '/^## / { section = $0 } /^```$/ { inside = 0 } inside { print } /^```sh$/ { inside = section == "## Install it" }' \
    "$here/../../README.md" | diff - 'blocks/Install 1'
echo "--- the README, from the package to a first chat"
start=$EPOCHREALTIME
tell() { awk -v start="$start" -v now="$EPOCHREALTIME" '{ printf "%6.1f s  %-14s %s\n", now - start, "Anna, server", $0 }'; }
while read -r command; do
    tell <<<"\$ $command"
    inside "$command" >output 2>&1 || { cat output; exit 1; }
    sed -n '/^Next: \|^ok /,$p' output | grep . | sed 's/\(#link=[^:]*:\).*/\1…/' | tell
done <'blocks/Install 1'
touch 'done/Install 1'
HOME=$PWD/home no_proxy=$NAME node "$here/../../web/tests/first-chat.mjs" "$(grep -o 'https://.*#link=.*' output)" "$start"
grep -q 'ok       certificate' output
serves_browsers
[[ -z $(inside 'systemd-analyze verify iris.service 2>&1') ]]
inside 'systemd-analyze security iris.service | tail -n 1'
[[ $(inside 'stat -c "%U:%G %a" /etc/iris/master.key /var/lib/iris/certificates/*.pem') == $'root:iris 640\niris:iris 600' ]]
# Nobody can write to carol before her first login.
history >/dev/null
send 'before the backup'
# Reading the message puts its key into carol's key backup, from which her new device gets it after the restore.
history | grep -c 'before the backup' >/dev/null

documented 'Let people in 1'
printf '{"link": "%s", "device": "old-phone", "password": "green tea at five"}' "$(sed -n 's/.*#link=//p' output)" >machine/srv/join.json
inside "curl --silent --fail --json @join.json https://$NAME/api/v1/sign-in/link" |
    sed -n 's/.*"token":"\([^"]*\)".*/\1/p' >machine/srv/lost.token
old_phone="echo '{\"devices\": {}}' | iris chat --json --as alice --device old-phone --server $NAME:443 \
    --ca /etc/ssl/certs/ca-certificates.crt --token-file lost.token --state lost"
inside "$old_phone" | grep -c '"devices"' >/dev/null
documented 'Let people in 2'

documented 'Back up 1'
eventually logged 'a server starts with it'
documented 'Back up 2'
documented 'Install 2'
documented 'Lost phone 1'
documented 'Lost phone 2'
grep -q '#link=alice:' output
documented 'Leaver 1'
grep -q 'groups left: 1' output
documented 'Leaver 2'
send 'after the backup'
documented 'Restore 1'
rm -r machine/srv/*-phone
history >output
grep -q 'before the backup' output
fails grep -q 'after the backup' output
{ inside "$old_phone" 2>&1 || true; } | grep -c revoked >/dev/null

# The next package has the same program, so the data are marked as those of an earlier version.
dpkg-deb --raw-extract "$package" next
sed -i 's/^Version: .*/&+1/' next/DEBIAN/control
rm machine/srv/*.deb
dpkg-deb --build -Znone next machine/srv/iris_next.deb >/dev/null
inside 'echo 0.0.1 >/var/lib/iris/data/version'
refuses_nobody documented 'Upgrade 1'
grep -q 'most of the backup is made' output
eventually logged 'has the data as version 0.0.1 left them'
send 'after the upgrade'
refuses_nobody inside 'systemctl restart iris'
# The sockets of the old address must not keep the server from taking their port for a new one.
inside "cp /etc/iris/iris.toml iris.toml; printf '\n[server]\nlisten = \"0.0.0.0:443\"\n' >>/etc/iris/iris.toml"
inside 'systemctl restart iris; cat iris.toml >/etc/iris/iris.toml; systemctl restart iris'
[[ $(inside 'systemctl show --value --property NRestarts iris') == 0 ]]

inside 'head -c $(($(df --output=avail -B1 / | tail -n 1) - 20000000)) /dev/zero >/var/cache/apt/archives/large.deb'
# The server looks at the room for messages and at that for files apart, each once a second.
eventually ready 'ready, but the disk is nearly full.*'
eventually ready '.*the disk for files is nearly full.*'
documented 'Disk full 1'
eventually fails ready '.*nearly full.*'
eventually ready
send 'after the full disk'

before=$(serial)
documented 'Certificate 1'
documented 'Watch 1'
echo "--- a gateway as a service, at $SECONDS s"
inside 'iris admin bot create shop --scope chat --config /etc/iris/iris.toml >shop.key'
inside "$(sed -n '/^### As a service/,/^```$/p' "$here/../../docs/build/gateway.md" | sed '1,/^```sh$/d; $d')"
[[ -z $(inside 'systemd-analyze verify iris-gateway@shop.service 2>&1') ]]
eventually gateway_ready
eventually gateway_sends 'before the boot'
[[ $(inside 'stat -c "%U %a" /var/lib/iris-gateway/shop{,/recovery-key}') == $'iris-gateway 700\niris-gateway 600' ]]
inside 'systemctl stop iris-gateway@shop'
fails inside 'systemctl is-failed --quiet iris-gateway@shop'
echo "--- a kill, and a new boot, at $SECONDS s"
inside 'systemctl kill --signal=KILL iris'
eventually inside '[[ $(systemctl show --value --property NRestarts iris) == 1 ]] && systemctl is-active iris'
power_off
boot
eventually ready
[[ $(serial) == "$before" ]]
eventually gateway_sends 'after the boot'
history | grep -c 'after the full disk' >/dev/null
documented 'Back up 2'
cp -r machine/var/backups/iris backups
cp machine/srv/iris-secrets.tar machine/srv/carol.recovery-key .
inside 'apt purge --yes iris >/dev/null 2>&1; test -e /etc/iris/master.key -a -e /var/lib/iris/data/keys'
fails serves_browsers
fails inside 'systemctl is-active --quiet iris-gateway@shop'
inside 'test -e /var/lib/iris-gateway/shop/recovery-key -a ! -L /etc/systemd/system/multi-user.target.wants/iris-gateway@shop.service'

new_machine
mv backups machine/var/backups/iris
mv iris-secrets.tar carol.recovery-key machine/srv
documented 'Restore 2'
history | grep -c 'after the full disk' >/dev/null

new_machine
inside 'apt install --yes ./iris_*.deb >/dev/null 2>&1'
echo "--- a name that the authority cannot find, at $SECONDS s"
fails inside 'iris setup unknown.example.org' >output 2>&1
cat output
grep -q 'is not validated.*lookup unknown.example.org\|is not validated.*resolve' output
inside 'rm /etc/iris/iris.toml'
documented 'Certificate 2'
fails serves_browsers
documented 'Certificate 3'
serves_browsers

inside 'rm /etc/iris/iris.toml'
for round in first renewed; do
    certificate own DNS:$NAME
    mv own.pem machine/srv/fullchain.pem
    mv own.key machine/srv/privkey.pem
    if [[ $round == first ]]; then documented 'Certificate 4'; else
        inside "$(head -n 2 'blocks/Certificate 4')"
        documented 'Certificate 1'
    fi
    shows_the_file() { [[ $(serial) == $(openssl x509 -noout -serial -in machine/srv/fullchain.pem) ]]; }
    eventually shows_the_file
done

echo "--- a start without the data, at $SECONDS s"
inside 'systemctl stop iris && mv /var/lib/iris /var/lib/iris-away && systemctl start --no-block iris'
eventually logged 'the data of this server are missing'
documented 'Data missing 1'
eventually ready
power_off

diff <(ls blocks) <(ls done) || { echo 'these blocks of docs/operate/operations.md were not run'; exit 1; }
echo "all $(ls done | wc -l) blocks of docs/operate/operations.md work, in $SECONDS s"
