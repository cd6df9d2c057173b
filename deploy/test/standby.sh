#!/usr/bin/env bash
# Lets servers of the database fall behind the log that the primary keeps, on three Debian systems with both packages. They have to be
# reported, to follow again without help, and to carry a fail-over.
# The step "standby that fell behind" calls it as root, with the arguments of cluster.sh: standby.sh PACKAGES SYSTEM.
# shellcheck disable=SC2034 # The functions of machines.sh read these variables.
set -euo pipefail
packages=$1 system=$2 here=$(dirname "$(realpath "$0")")

# Everything that the test starts ends with its namespaces.
if [[ $# == 2 ]]; then
    cgroups=$(findmnt --noheadings --first-only --types cgroup2 --output TARGET)$(sed -n 's/^0:://p' /proc/self/cgroup)/iris-test-$$
    directory=$(mktemp -d)
    trap 'rm -rf "$directory"; find "$cgroups" -depth -type d -delete' EXIT
    mkdir "$cgroups"
    unshare --mount --net --pid --mount-proc --fork --kill-child --wd "$directory" "$here/standby.sh" "$@" "$cgroups"
    exit
fi
cgroups=$3 top=$PWD
# shellcheck source=/dev/null
source "$here/machines.sh"
# shellcheck source=/dev/null
source "$here/several-machines.sh"
patience=240 sent=0

# Starts a machine with both packages. Its timer is masked, and later runs more often than usual.
installed_machine() {
    mkdir machine
    mount -t tmpfs -o size=11G,mode=755 disk machine
    tar --extract --file "$system" --directory machine --exclude './dev/*'
    echo "127.0.0.1 localhost $NAME" >machine/etc/hosts
    cp "$packages"/*.deb "$here/../database/tests/test_repair.py" machine/srv
    printf '[Timer]\nOnActiveSec=10\nOnUnitInactiveSec=10\n' |
        install -D -m 644 /dev/stdin machine/etc/systemd/system/iris-database-repair.timer.d/test.conf
    # Debian's own servers would only take processor time.
    rm machine/etc/systemd/system/multi-user.target.wants/{etcd,postgresql}.service
    boot
    inside 'dpkg --install ./*.deb; systemctl mask --quiet iris-database-repair.timer' >"$top/output"
}

# Repeats a command like `eventually`, but seldom, because each attempt starts several programs.
await() { eventually or_pause "$@"; }
or_pause() { "$@" || { sleep 2 && false; }; }

sql() { on "$1" "runuser -u postgres -- psql -h /var/lib/iris-database -XAtq -v ON_ERROR_STOP=1 <<<${2@Q}"; }
answers() { [[ $(sql "$1" "$2") == "$3" ]]; }
has_followers() { answers "$1" "SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming' AND sync_state = 'quorum'" "$2"; }
has_logged() { on "$1" "journalctl --unit $2" | grep -c "$3"; }
was_copied() { [[ -e $1/machine/var/lib/iris-database/linked || -e $1/machine/var/lib/iris-database/last-copy ]]; }
settings() { on 1 'iris-patronictl show-config'; }
has_first_settings() { settings | diff - first-settings; }
readiness() { on "$away" 'curl --silent http://127.0.0.1:7480/readyz'; }
is_reported() { readiness | grep 'followed by 1 of its 2 standbys'; }
is_sound() { readiness >page && grep '^ready' page && ! grep standby page; }

# Uses up files of the write-ahead log, of 16 MiB each, and removes those that nobody holds: write_log MACHINE FILES.
write_log() {
    sql "$1" "$(seq --format "SELECT pg_logical_emit_message(true, 'test', '%g'); SELECT pg_switch_wal();" "$2") CHECKPOINT;" >output
}

client() {
    on "$away" "iris token --user $1 --device phone --secret-file /etc/iris/tokens.secret >$1.token
        echo '$2' | timeout $patience iris chat --json --as $1 --device phone --server $NAME:443 --ca /etc/iris/authority.pem \\
            --token-file $1.token --state $1 --recovery-file $1.recovery-key"
}
# A client ends some seconds after its input, and goes on with its outbox at the next start.
is_acknowledged() { grep '"sent"' events || { client alice '{"devices": {}}' >>events && false; }; }
send() {
    sent=$((sent + 1))
    await client alice '{"devices": {}}'
    client alice "{\"send\": {\"to\": \"carol\", \"text\": \"number $sent.\"}}" >events || cat events
    await is_acknowledged
}

ip link add lan up type bridge
for number in 1 2 3; do operate $number installed_machine; done
on 1 'PYTHONPATH=/usr/lib/iris-database python3 -B -m unittest test_repair'
on 1 "iris setup $NAME --own-authority --cluster 10.0.0.1,10.0.0.2,10.0.0.3" >first.log 2>&1 &
first=$!
eventually grep -o 'iris-join-1\..*' first.log
token=$(<attempt.log)
for number in 2 3; do on $number "iris setup --join $token" >output; done
wait $first
primary=$(leader 1)
away=$((primary % 3 + 1)) other=$(((primary + 1) % 3 + 1))
# One core is enough here.
for number in "$primary" $other; do on "$number" 'systemctl stop iris'; done
await has_followers "$primary" 2
await client carol '{"devices": {}}'
send

step 'a database with the settings of 0.3 gets those of a new one from the package'
settings >first-settings
grep 'max_slot_wal_keep_size: 2GB' first-settings
on 1 'iris-patronictl edit-config --force --quiet --set slots=null --set failsafe_mode=null --pg max_slot_wal_keep_size=null'
fails has_first_settings >output
for number in 1 2 3; do on $number 'systemctl unmask --quiet iris-database-repair.timer; dpkg --install iris-database_*.deb' >output; done
await has_first_settings
[[ -z $(on 1 'systemd-analyze verify iris-database-repair.timer iris-database-repair.service 2>&1') ]]
on 1 'iris-patronictl edit-config --force --quiet --set member_slots_ttl=1 --pg max_slot_wal_keep_size=128MB --pg wal_keep_size=16MB'
await answers "$primary" 'SHOW max_slot_wal_keep_size' 128MB

step 'a standby returns within the kept log'
on $away 'systemctl stop iris-patroni'
is_forgotten() { on 1 'iris-patronictl list' >members && ! grep "db-$away" members; }
await is_forgotten
await is_reported
write_log "$primary" 4
on $away 'systemctl start iris-patroni'
await has_followers "$primary" 2
fails was_copied $away
await is_sound

step 'a standby falls beyond the kept log, and keeps its data while they are the second copy'
sql "$primary" 'CREATE TABLE earlier AS SELECT 42'
await answers $away 'TABLE earlier' 42
on $away 'systemctl stop iris-patroni'
send
sql "$primary" 'DROP TABLE earlier'
write_log "$primary" 12
on $other 'systemctl stop iris-patroni'
on $away 'systemctl start iris-patroni'
await has_logged $away iris-database-repair 'the primary would have the only copy'
fails was_copied $away

step 'it is reported, and left alone while Patroni is paused'
on $away 'systemctl stop iris-database-repair.timer iris-database-repair.service'
on $other 'systemctl start iris-patroni'
await has_followers "$primary" 1
await is_reported
on $away 'iris-patronictl pause --wait; systemctl start iris-database-repair.service' >output
fails was_copied $away
await is_reported
on $away 'iris-patronictl resume --wait; systemctl start iris-database-repair.timer' >output

step 'it follows again by itself'
await has_followers "$primary" 2
was_copied $away
await is_sound

step 'its former data are reported, and open with what no other server has'
has_reminder() { readiness | grep 'iris-database/replaced-'; }
await has_reminder
on $away "$(block runbooks/fail-over.md 'Replaced data' 1)
    runuser -u postgres -- psql -h /var/lib/iris-database -p 5433 -XAtc 'TABLE earlier'
    $(block runbooks/fail-over.md 'Replaced data' 2)" >output
grep --line-regexp 42 output
await fails has_reminder

step 'it carries a fail-over, as the only standby with the last message'
on $other 'systemctl stop iris-patroni'
await answers "$primary" 'SHOW synchronous_standby_names' "ANY 1 (\"db-$away\")"
send
# The mask keeps systemd from starting it again.
on "$primary" 'systemctl mask --quiet iris-patroni; systemctl kill --signal KILL iris-patroni; systemctl stop iris-patroni'
await answers $away 'SELECT pg_is_in_recovery()' f
on $other 'systemctl start iris-patroni'
await has_followers $away 1
send

step 'the former primary returns beyond the kept log'
write_log $away 12
on "$primary" 'systemctl unmask --quiet iris-patroni; systemctl start iris-patroni'
await has_followers $away 2
was_copied "$primary"
fails was_copied $other
await is_sound

step 'the primary stays while etcd has no majority'
for number in "$primary" $other; do on "$number" 'systemctl kill --signal STOP iris-etcd'; done
await has_logged $away iris-patroni 'continue to run as a leader because failsafe mode is enabled'
send

client carol '{"history": {"with": "alice", "limit": 99}}' | grep '"history": *true' | grep -o 'number [0-9]*\.' >received
diff received <(seq --format 'number %g.' $sent)
for number in 1 2 3; do on $number 'journalctl --quiet --output cat --unit iris-database-repair' | sort --unique; done
echo "two servers were copied anew, and all $sent messages are kept, in $SECONDS s"
