"""Follows docs/operate/run-on-kubernetes.md with a real API server and controller manager, and runs the chart's pods.

The step "helm chart" calls it as root: chart.py IRIS TOOLS, where TOOLS is the directory of helm and the programs of
Kubernetes. Everything that it starts ends with its namespaces, which have no way out.
"""

import json
import os
import re
import secrets
import shlex
import signal
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable
from pathlib import Path

from pods import GATEWAY, Api, Runner

ROOT = Path(__file__).resolve().parents[2]
NAME = "chat.example.org"
PATIENCE_SECONDS = 300
BEGIN = time.monotonic()

# Overlays keep the test's changes away from the machine. The user of the pods has to reach the program.
MACHINE = f"""
ip link set lo up; ip link add lan up type bridge; ip address add {GATEWAY}/24 dev lan
mount -t tmpfs -o mode=755 run /run; mkdir /run/bin /run/test; touch /run/bin/iris; mount --bind "$1" /run/bin/iris
for name in etc var/lib; do
    mkdir -p /run/$name /run/$name-work; mount -t overlay -o lowerdir=/$name,upperdir=/run/$name,workdir=/run/$name-work overlay /$name
done
echo 'multi on' >/etc/host.conf; : >/etc/resolv.conf
"""
CERTIFICATES = f"""
new="openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes"
$new -subj /CN=authority -addext keyUsage=keyCertSign -out database-ca.pem -keyout ca.key
$new -subj /CN=test -CA database-ca.pem -CAkey ca.key -addext subjectAltName=IP:{GATEWAY},IP:127.0.0.1 \
    -addext basicConstraints=CA:FALSE -out server.pem -keyout server.key
openssl pkey -in server.key -pubout -out server.pub
cat database-ca.pem >>/etc/ssl/certs/ca-certificates.crt
openssl rand -hex 16 >database.password
"""
DATABASE = f"""
bin=$(ls -d /usr/lib/postgresql/*/bin | tail -n 1)
install -d -o postgres database
runuser -u postgres -- $bin/initdb -D database --no-sync --no-locale
install -o postgres -m 600 server.key database/server.key; cp server.pem database/server.crt
echo 'hostssl iris iris all scram-sha-256' >>database/pg_hba.conf
runuser -u postgres -- $bin/pg_ctl -D database -l database/log -o "-c ssl=on -h {GATEWAY} -k $PWD/database" start
runuser -u postgres -- psql -h $PWD/database -c "CREATE ROLE iris LOGIN PASSWORD '$(cat database.password)'" -c 'CREATE DATABASE iris OWNER iris'
"""
# The real schema of CloudNativePG is not at hand, so this one takes any fields.
ANY_CLUSTER = """
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: clusters.postgresql.cnpg.io}
spec:
  group: postgresql.cnpg.io
  scope: Namespaced
  names: {kind: Cluster, plural: clusters}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]
"""


def shell(script: str, *arguments: str, given: str = "") -> str:
    done = subprocess.run(["bash", "-eo", "pipefail", "-c", script, "-", *arguments], input=given, capture_output=True, text=True, check=False)
    if done.returncode != 0:
        raise RuntimeError(f"{script}\n{done.stdout}{done.stderr}")
    return done.stdout


def works(script: str) -> bool:
    return subprocess.run(["bash", "-ec", script], capture_output=True, check=False).returncode == 0


def start(command: str) -> None:
    with Path(f"{command.split()[0]}.log").open("w") as log:
        subprocess.Popen(shlex.split(command), stdout=log, stderr=log)


def wait_until(what: str, is_done: Callable[[], bool], runner: Runner | None = None) -> None:
    deadline = time.monotonic() + PATIENCE_SECONDS
    while not is_done():
        if time.monotonic() > deadline:
            raise RuntimeError(f"not in time: {what}")
        time.sleep(0.5)
        if runner is not None:
            runner.reconcile()
    print(f"--- {what}, at {time.monotonic() - BEGIN:.0f} s", flush=True)


def check(what: str, is_true: bool) -> None:
    if not is_true:
        raise RuntimeError(f"not true: {what}")


def start_kubernetes() -> Api:
    token = secrets.token_hex()
    Path("tokens.csv").write_text(f"{token},admin,1,system:masters\n")
    start("etcd --data-dir etcd")
    start(
        "kube-apiserver --etcd-servers=http://127.0.0.1:2379 --tls-cert-file=server.pem --tls-private-key-file=server.key "
        f"--token-auth-file=tokens.csv --advertise-address={GATEWAY} --service-cluster-ip-range=10.2.0.0/24 "
        "--service-account-issuer=test --service-account-key-file=server.pub --service-account-signing-key-file=server.key"
    )
    shell(f"""kubectl config set-cluster test --server https://127.0.0.1:6443 --certificate-authority database-ca.pem
        kubectl config set-credentials test --token {token}; kubectl config set-context test --cluster test --user test
        kubectl config use-context test""")
    wait_until("the API server runs", lambda: works("curl -sf --cacert database-ca.pem -H 'Authorization: Bearer " + token + "' https://127.0.0.1:6443/readyz"))
    start(
        f"kube-controller-manager --kubeconfig={os.environ['KUBECONFIG']} --leader-elect=false --secure-port=0 "
        "--controllers=deployment,replicaset,statefulset,disruption,serviceaccount"
    )
    # The API server then refuses pods that ask for more than the strictest standard allows.
    shell("kubectl label namespace default pod-security.kubernetes.io/enforce=restricted pod-security.kubernetes.io/warn=restricted")
    return Api(token, Path("database-ca.pem"))


def validate_variants() -> None:
    """Lets the API server check the values that are not run, and Helm refuse incomplete ones."""
    shell("kubectl apply --filename - && kubectl wait --for condition=established crd --all", given=ANY_CLUSTER)
    chart = f"helm template iris {ROOT}/deploy/helm --set name={NAME},image=iris:1"
    others = "certificate.secret=tls,cores.backupClaim=backups,cores.storageClassName=fast,extraSecret=more,service.type=ClusterIP"
    for values in ["database.cloudNativePG.enabled=true", f"database.servers={{a,b}},{others},imagePullSecrets[0].name=login"]:
        shell(f"{chart} --set '{values}' | kubectl apply --dry-run=server --validate=strict --warnings-as-errors --filename -")
    for values, refusal in [("name=", "give `name`"), ("image=iris:1", "give database.servers"), ("cores.replica=1", "replica")]:
        check(refusal, refusal in shell(f"! {chart} --set '{values}' 2>&1"))


def validate_pod_values() -> None:
    """Checks that the values for pods reach both roles, and that the chart's database promotes only with a quorum."""
    settings = {"nodeSelector": {"pool": "chat"}, "tolerations": [{"key": "chat", "operator": "Exists"}], "serviceAccountName": "chat"}
    variable = {"name": "NO_PROXY", "value": "a.example.org,b.example.org"}
    Path("pods.json").write_text(json.dumps({**settings, "env": [variable], "podAnnotations": {"prometheus.io/port": "7480"}}))
    chart = f"helm template iris {ROOT}/deploy/helm --set name={NAME},image=iris:1,database.cloudNativePG.enabled=true --values pods.json"
    accepted = shell(f"{chart} | kubectl apply --dry-run=server --validate=strict --warnings-as-errors --output json --filename -")
    specs = {one["kind"]: one.get("spec") for one in json.loads(accepted)["items"]}
    for kind in ["StatefulSet", "Deployment"]:
        pod = specs[kind]["template"]
        check(f"the {kind} has the settings", all(pod["spec"][key] == value for key, value in settings.items()))
        check(f"the {kind} has the variable", variable in pod["spec"]["containers"][0]["env"])
        check(f"the {kind} has both annotations", set(pod["metadata"]["annotations"]) == {"checksum/configuration", "prometheus.io/port"})
    check("a fail-over needs a quorum", 'alpha.cnpg.io/failoverQuorum: "true"' in shell(chart))
    check("operator 1.25 knows the fields", set(specs["Cluster"]["postgresql"]["synchronous"]) == {"method", "number", "dataDurability"})
    check("two standbys are expected", "standbys = 2" in shell(f"{chart} --set database.standbys=2"))
    check("the quorum can be turned off", 'failoverQuorum: "false"' in shell(f"{chart} --set database.cloudNativePG.failoverQuorum=false"))
    check("the chart's own variables stay", "remove POD_IP" in shell(f"! {chart} --set 'env[0].name=POD_IP' 2>&1"))


def chat(user: str, command: dict[str, object]) -> str:
    return shell(
        f"""iris token --user {user} --device phone --secret-file iris-secrets/tokens.secret >{user}.token
        timeout 120 iris chat --json --as {user} --device phone --server {NAME}:443 --ca pebble.pem --token-file {user}.token \
            --state {user} --recovery-file {user}.recovery-key""",
        given=json.dumps(command) + "\n",
    )


def send(text: str) -> None:
    check(f"{text} is sent", '"sent"' in chat("alice", {"send": {"to": "carol", "text": text}}))


def follow_guide(runner: Runner) -> None:
    page = (ROOT / "docs/operate/run-on-kubernetes.md").read_text()
    make_secrets, install, order, invite = re.findall(r"```sh\n(.*?)```", page, re.DOTALL)
    shell(make_secrets)
    here = f" --set database.singleDatabase=true,certificate.acmeDirectory=https://{GATEWAY}:14000/dir"
    install = re.sub(r"servers=\{.*\}", f"servers={{{GATEWAY}}}", install).replace("deploy/helm", f"{ROOT}/deploy/helm")
    shell(install.rstrip() + here)
    wait_until("three cores and two edges are ready", lambda: (len(runner.ready("core")), len(runner.ready("edge"))) == (3, 2), runner)

    def execute(block: str) -> str:
        _, _, name, _, *command = shlex.split(block.replace("\\\n", ""))
        pod = next(pod for pod in runner.pods.values() if pod.name == name)
        # The pods share the numbers of their processes with this test.
        return pod.run([word.replace("-HUP 1", f"-{signal.SIGHUP.value} {pod.process.pid}") for word in command])

    def pages() -> list[str]:
        return [pod.page("readinessProbe")[1] for pod in runner.ready("edge")]

    # The first order may come before any edge is ready.
    wait_until("the first order has ended", lambda: all("no new certificate" in text or "no certificate yet" not in text for text in pages()), runner)
    execute(order)
    wait_until("both edges have the certificate", lambda: pages() == ["ready\n"] * 2, runner)
    check("the owner gets a link", execute(invite).startswith(f"https://{NAME}/#link="))
    for pod in runner.pods.values():
        check("the probe of liveness passes", pod.page("livenessProbe")[0] == 200)
    for pod in runner.ready("edge"):
        check("an edge has only its secrets", pod.run(["ls", "/etc/iris/secrets"]).split() == ["cluster-ca.pem", "edges.secret", "tokens.secret"])
    chat("carol", {"devices": {}})
    send("number 1")

    before = set(runner.pods)
    Path("more.yaml").write_text("cores: {replicas: 2}\nconfiguration: |\n  [limits]\n  group_members = 400\n")
    shell(f"helm upgrade iris {ROOT}/deploy/helm --reuse-values --values more.yaml")

    def is_rolled() -> bool:
        check("an edge is ready throughout", len(runner.ready("edge")) > 0)
        return before.isdisjoint(runner.pods) and (len(runner.ready("core")), len(runner.ready("edge")), len(runner.pods)) == (2, 2, 4)

    wait_until("all pods are replaced, and one core is gone", is_rolled, runner)
    send("number 2")
    lines = chat("carol", {"history": {"with": "alice", "limit": 9}}).splitlines()
    texts = [text for line in lines if json.loads(line).get("message", {}).get("history") for text in re.findall(r"number \d", line)]
    check(f"both messages are there once: {lines}", texts == ["number 1", "number 2"])
    check("the budgets cover the pods", shell("kubectl get pdb --output 'jsonpath={..expectedPods}'") == "2 2")


def main() -> None:
    program, tools, *inner = sys.argv[1:]
    if not inner:
        with tempfile.TemporaryDirectory() as directory:
            spaces = ["unshare", "--mount", "--net", "--pid", "--ipc", "--mount-proc", "--fork", "--kill-child", "--wd", directory]
            sys.exit(subprocess.run([*spaces, sys.executable, "-B", __file__, program, tools, "inner"], check=False).returncode)
    shell(MACHINE, program)
    os.chdir("/run/test")
    path = f"/run/bin:{tools}:/usr/sbin:/usr/bin"
    os.environ.clear()
    os.environ.update(PATH=path, HOME="/run/test", KUBECONFIG="/run/test/kubeconfig", PEBBLE_VA_NOSLEEP="1", PEBBLE_WFE_NONCEREJECT="0")
    shell(CERTIFICATES)
    shell(DATABASE)
    authority = {"listenAddress": ":14000", "managementListenAddress": ":15000", "tlsPort": 443, "certificate": "server.pem", "privateKey": "server.key"}
    Path("pebble.json").write_text(json.dumps({"pebble": authority}))
    start("pebble -strict -config pebble.json")
    runner = Runner(start_kubernetes(), Path("/run/test/pods"), {"iris-edge": NAME})
    shell(f"curl -sSf --cacert database-ca.pem --output pebble.pem https://{GATEWAY}:15000/roots/0")
    try:
        validate_variants()
        validate_pod_values()
        follow_guide(runner)
    except Exception:
        print(shell("tail -n 20 ./*.log pods/*/log | cut -c -260; kubectl get events | tail || true"))
        raise
    print(f"the chart works with {runner.started} pods, in {time.monotonic() - BEGIN:.0f} s")


if __name__ == "__main__":
    main()
