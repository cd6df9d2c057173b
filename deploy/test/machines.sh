# Functions for the tests beside it: fresh Debian systems with systemd as their first process, and a stand-in for Let's Encrypt.
# The caller runs in namespaces of its own for mounts, network and processes, in an empty directory.

NAME=chat.example.org
AUTHORITY=acme-v02.api.letsencrypt.org
# The caller may change these: the machine's address and the size of its disk, and times in seconds.
address=192.0.2.10 disk=1G patience=60 certificate_life=7776000

# Repeats a command until it succeeds, for at most `patience` seconds.
eventually() {
    local end=$((SECONDS + patience))
    until "$@" >attempt.log 2>&1; do
        ((SECONDS < end)) || { cat attempt.log; echo "not in time: $*"; return 1; }
        sleep 0.1
    done
}

# Runs a script as root on the machine.
inside() {
    nsenter --target "$init" --all --wdns=/srv env -i PATH=/usr/sbin:/usr/bin bash -e -o pipefail -c "$1" </dev/null
}

# Makes FILE.pem and FILE.key for these subject names, signed by an authority that all machines trust.
certificate() {
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 90 -subj /CN=test -CA ca.pem -CAkey ca.key \
        -addext "subjectAltName=$2" -addext basicConstraints=CA:FALSE -out "$1.pem" -keyout "$1.key" 2>/dev/null
}

# Starts Pebble. nginx serves its directory at the address of Let's Encrypt, so the server needs no other configuration.
start_authority() {
    ip link set lo up
    ip link add lan type bridge
    ip address add 192.0.2.1/24 dev lan
    ip link set lan up
    printf '127.0.0.1 localhost\n192.0.2.1 %s\n192.0.2.10 %s\n' $AUTHORITY $NAME >hosts
    mount --bind hosts /etc/hosts
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=authority -out ca.pem -keyout ca.key 2>/dev/null
    certificate acme "DNS:$AUTHORITY,IP:192.0.2.1"
    echo '{"pebble": {"listenAddress": ":14000", "managementListenAddress": ":15000", "tlsPort": 443,
        "certificate": "acme.pem", "privateKey": "acme.key", "certificateValidityPeriod": '$certificate_life'}}' >pebble.json
    PEBBLE_VA_NOSLEEP=1 PEBBLE_WFE_NONCEREJECT=0 pebble -strict -config pebble.json >pebble.log 2>&1 &
    echo "daemon off; master_process off; pid nginx.pid; events {} http { access_log off; server {
        listen 192.0.2.1:443 ssl; ssl_protocols TLSv1.3; ssl_certificate acme.pem; ssl_certificate_key acme.key;
        location = /directory { proxy_pass https://192.0.2.1:14000/dir; } } }" >nginx.conf
    nginx -p "$PWD" -c nginx.conf -e nginx.log &
    eventually curl --fail --noproxy '*' --cacert ca.pem https://$AUTHORITY/directory
    eventually curl --fail --noproxy '*' --cacert ca.pem --output pebble.pem https://$AUTHORITY:15000/roots/0
}

# Replaces the machine by a fresh one, with the `package` in /srv if there is one.
new_machine() {
    new_disk
    boot
    inside 'update-ca-certificates >/dev/null 2>&1'
}

# Writes the files of such a machine.
new_disk() {
    if [[ -d machine ]]; then power_off; umount machine; fi
    mkdir -p machine
    mount -t tmpfs -o size=$disk,mode=755 disk machine
    tar --extract --file "$system" --directory machine --exclude './dev/*'
    cp hosts machine/etc/hosts
    cp ca.pem machine/usr/local/share/ca-certificates/test.crt
    cp pebble.pem machine/usr/local/share/ca-certificates/pebble.crt
    [[ -z ${package-} ]] || cp "$package" machine/srv
}

# Starts systemd. It gets its own control group, and can change no setting of the kernel.
boot() {
    (
        echo 0 >"$cgroup/cgroup.procs"
        exec unshare --mount --net --pid --ipc --uts --cgroup --fork --kill-child bash -e -c '
            cd machine
            mount -t proc proc proc
            mount --bind -o ro proc/sys proc/sys
            mount -t sysfs -o ro sysfs sys
            mount -t cgroup2 cgroup sys/fs/cgroup
            mount -t tmpfs -o mode=755 dev dev
            for device in null zero full random urandom tty; do cp -a /dev/$device dev; done
            ln -s pts/ptmx dev/ptmx
            pivot_root . mnt
            umount --lazy /mnt
            exec setpriv --bounding-set -sys_module,-sys_time,-sys_rawio,-sys_boot,-audit_control,-audit_read \
                env -i container=test /lib/systemd/systemd'
    ) </dev/null >boot.log 2>&1 &
    machine=$!
    eventually pgrep --parent $machine --exact systemd
    init=$(<attempt.log)
    ip link add "to$init" master lan up type veth peer eth0 netns "$init"
    nsenter --target "$init" --net sh -ec "ip address add $address/24 dev eth0; ip link set eth0 up; ip route add default dev eth0"
    ip neighbour flush dev lan
    eventually inside 'systemctl is-active multi-user.target'
}

# Ends all processes of the machine at once.
power_off() {
    ip link delete "to$init"
    kill -KILL "$init"
    wait "$machine" || true
    find "$cgroup" -mindepth 1 -depth -type d -delete
}
