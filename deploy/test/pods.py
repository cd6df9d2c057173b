"""Stands in for the kubelet: runs each pod of a real API server as a process, and reports its readiness.

A pod gets a network namespace, its volumes, its user and its command. It gets no image, and a Service is only a name in
/etc/hosts for the addresses of its ready pods. The caller has its own namespaces, with a bridge `lan` and a writable /etc.
"""

import base64
import http.client
import json
import os
import shlex
import signal
import ssl
import subprocess
from dataclasses import dataclass
from pathlib import Path
from typing import Any

Json = dict[str, Any]

GATEWAY = "10.1.0.1"
NAMESPACE = "/api/v1/namespaces/default"


class Api:
    """The API server on this network namespace's loopback address."""

    def __init__(self, token: str, authority: Path) -> None:
        self.token = token
        self.context = ssl.create_default_context(cafile=authority)

    def call(self, path: str, method: str = "GET", body: Json | None = None) -> Json:
        """Returns the answer, which is empty if the object is gone."""
        connection = http.client.HTTPSConnection("127.0.0.1", 6443, context=self.context, timeout=60)
        kind = "application/merge-patch+json" if method == "PATCH" else "application/json"
        headers = {"Authorization": f"Bearer {self.token}", "Content-Type": kind}
        connection.request(method, path, json.dumps(body) if body else None, headers)
        response = connection.getresponse()
        answer: Json = json.load(response)
        connection.close()
        if response.status == 404:
            return {}
        if response.status >= 300:
            raise RuntimeError(f"{method} {path}: {answer}")
        return answer


@dataclass
class Pod:
    name: str
    labels: dict[str, str]
    address: str
    directory: Path
    container: Json
    user: int
    process: subprocess.Popen[bytes]
    is_ready: bool = False
    is_stopping: bool = False

    def run(self, command: list[str]) -> str:
        """Runs a command in the pod, as `kubectl exec` does."""
        enter = ["nsenter", f"--target={self.process.pid}", "--mount", "--net", f"--setuid={self.user}", f"--setgid={self.user}"]
        return subprocess.run([*enter, *command], check=True, stdout=subprocess.PIPE, text=True).stdout

    def page(self, probe: str) -> tuple[int, str]:
        """Returns the status and text of the page that a probe asks for. The status is 0 if nothing answers."""
        request = self.container[probe]["httpGet"]
        port = next(port["containerPort"] for port in self.container["ports"] if port["name"] == request["port"])
        connection = http.client.HTTPConnection(self.address, port, timeout=2)
        try:
            connection.request("GET", request["path"])
            response = connection.getresponse()
            return response.status, response.read().decode()
        except (OSError, http.client.HTTPException):
            return 0, ""
        finally:
            connection.close()


class Runner:
    def __init__(self, api: Api, directory: Path, aliases: dict[str, str]) -> None:
        """`aliases` gives Services a further name."""
        self.api = api
        self.directory = directory
        self.aliases = aliases
        self.pods: dict[str, Pod] = {}
        self.started = 0

    def ready(self, component: str) -> list[Pod]:
        pods = self.pods.values()
        return [pod for pod in pods if pod.is_ready and pod.labels["app.kubernetes.io/component"] == component]

    def reconcile(self) -> None:
        """Starts new pods, stops deleted ones, and publishes the results of the probes. Fails if a pod has ended by itself."""
        for item in self.api.call(f"{NAMESPACE}/pods")["items"]:
            metadata = item["metadata"]
            path = f"{NAMESPACE}/pods/{metadata['name']}"
            pod = self.pods.get(metadata["uid"])
            if "deletionTimestamp" in metadata:
                self.stop(pod, metadata["uid"], path)
            elif pod is None:
                self.api.call(f"{path}/binding", "POST", {"metadata": {"name": metadata["name"]}, "target": {"name": "runner"}})
                self.pods[metadata["uid"]] = self.start(item)
            elif pod.process.poll() is not None:
                raise RuntimeError(f"{pod.name} has ended")
            elif pod.is_ready != (pod.page("readinessProbe")[0] == 200):
                pod.is_ready = not pod.is_ready
                now = subprocess.check_output(["date", "--utc", "+%FT%TZ"], text=True).strip()
                condition = {"type": "Ready", "status": str(pod.is_ready), "lastTransitionTime": now}
                self.api.call(f"{path}/status", "PATCH", {"status": {"phase": "Running", "conditions": [condition]}})
        self.publish_services()

    def stop(self, pod: Pod | None, uid: str, path: str) -> None:
        if pod is not None and not pod.is_stopping:
            pod.is_stopping = True
            pod.is_ready = False
            pod.process.send_signal(signal.SIGTERM)
        if pod is not None and pod.process.poll() not in (None, 0):
            raise RuntimeError(f"{pod.name} has not stopped cleanly")
        if pod is None or pod.process.poll() == 0:
            self.api.call(path, "DELETE", {"gracePeriodSeconds": 0})
            self.pods.pop(uid, None)

    def publish_services(self) -> None:
        lines = ["127.0.0.1 localhost"]
        for service in self.api.call(f"{NAMESPACE}/services")["items"]:
            name = service["metadata"]["name"]
            selector = service["spec"].get("selector")
            for pod in self.pods.values():
                if selector and pod.is_ready and selector.items() <= pod.labels.items():
                    lines.append(f"{pod.address} {name} {self.aliases.get(name, '')}")
        Path("/etc/hosts.new").write_text("\n".join(lines) + "\n")
        Path("/etc/hosts.new").replace("/etc/hosts")

    def start(self, item: Json) -> Pod:
        self.started += 1
        name = item["metadata"]["name"]
        spec = item["spec"]
        [container] = spec["containers"]
        security = spec["securityContext"]
        address = f"10.1.0.{1 + self.started}"
        directory = self.directory / f"{self.started}-{name}"
        space = f"pod{self.started}"
        subprocess.run(["sh", "-ec", f"ip netns add {space}; ip link add {space} master lan up type veth peer eth0 netns {space}"], check=True)
        script = ["ip link set lo up", f"ip address add {address}/24 dev eth0", "ip link set eth0 up"]
        script += [f"echo {one['value']} >/proc/sys/{one['name'].replace('.', '/')}" for one in security["sysctls"]]
        for mount in container["volumeMounts"]:
            volume = next(volume for volume in spec["volumes"] if volume["name"] == mount["name"])
            source = self.volume(volume, directory / mount["name"], security["fsGroup"])
            script += [f"mkdir -p {mount['mountPath']}", f"mount --bind {source} {mount['mountPath']}"]
        fields = {"metadata.name": name, "status.podIP": address}
        variables = [f"{one['name']}={fields[one['valueFrom']['fieldRef']['fieldPath']]}" for one in container["env"]]
        user = [f"--reuid={security['runAsUser']}", f"--regid={security['runAsGroup']}", "--clear-groups", "--no-new-privs"]
        command = ["setpriv", *user, "env", "-i", f"PATH={os.environ['PATH']}", *variables, *container["command"]]
        script.append(f"exec {shlex.join(command)}")
        with (directory / "log").open("w") as log:
            process = subprocess.Popen(["ip", "netns", "exec", space, "sh", "-ec", "\n".join(script)], stdout=log, stderr=log)
        return Pod(name, item["metadata"]["labels"], address, directory, container, security["runAsUser"], process)

    def volume(self, volume: Json, directory: Path, group: int) -> Path:
        """Fills the directory of a volume, and returns it. That of a claim outlasts its pod."""
        if "persistentVolumeClaim" in volume:
            directory = self.directory / volume["persistentVolumeClaim"]["claimName"]
        directory.mkdir(parents=True, exist_ok=True)
        if "configMap" in volume:
            for name, text in self.api.call(f"{NAMESPACE}/configmaps/{volume['configMap']['name']}")["data"].items():
                (directory / name).write_text(text)
        elif "projected" in volume:
            for source in volume["projected"]["sources"]:
                data = self.api.call(f"{NAMESPACE}/secrets/{source['secret']['name']}")["data"]
                for item in source["secret"]["items"]:
                    file = directory / item["path"]
                    file.write_bytes(base64.b64decode(data[item["key"]]))
                    file.chmod(volume["projected"]["defaultMode"])
                    os.chown(file, 0, group)
        else:
            os.chown(directory, 0, group)
            directory.chmod(0o2775)
        return directory
