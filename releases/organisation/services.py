"""The other services of the organisation: a provider of OpenID Connect, and the receiver of a gateway's webhook."""

import base64
import json
import queue
import ssl
import subprocess
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import parse_qsl

from .processes import POLL_S, Fields, Machine

# Accounts store the issuer, so it cannot have a port that changes. The server reaches it through `HTTPS_PROXY` instead.
ISSUER = "https://provider.test"


class Services(ThreadingHTTPServer):
    """One listener on loopback. As a proxy, it answers each tunnel itself."""

    def __init__(self, machine: Machine) -> None:
        super().__init__(("127.0.0.1", 0), _Handler)
        self.address = f"127.0.0.1:{self.server_port}"
        self.machine = machine
        self.refresh_tokens: list[str] = []
        self.takes_events = True
        self.events: queue.Queue[Fields] = queue.Queue()
        threading.Thread(target=self.serve_forever, args=[POLL_S], daemon=True).start()
        machine.stack.callback(self.server_close)
        machine.stack.callback(self.shutdown)

    def answer(self, path: str, body: str) -> tuple[int, Fields]:
        if path == "/events" and self.takes_events:
            self.events.put(json.loads(body))
            return 200, {}
        if path == "/token":
            form = dict(parse_qsl(body))
            # The server tests its client secret with an invented code.
            is_known = form.get("code", "{").startswith("{")
            return (200, self._tokens(form)) if is_known else (400, {"error": "invalid_grant"})
        if path == "/keys":
            modulus = bytes.fromhex(self._openssl("rsa -in provider.key -noout -modulus").decode().removeprefix("Modulus="))
            return 200, {"keys": [{"kty": "RSA", "n": _base64(modulus), "e": "AQAB"}]}
        if path == "/.well-known/openid-configuration":
            paths = {"issuer": "", "authorization_endpoint": "/authorize", "token_endpoint": "/token", "jwks_uri": "/keys"}
            return 200, {key: ISSUER + value for key, value in paths.items()} | {"scopes_supported": ["openid", "offline_access"]}
        return 503, {}

    def _tokens(self, form: dict[str, str]) -> Fields:
        """Redeems a refresh token, or a code. A code is the JSON of the claims that its ID token shall have."""
        tokens = {"token_type": "Bearer", "access_token": "unused"}
        if form["grant_type"] == "refresh_token":
            self.refresh_tokens.append(form["refresh_token"])
            return tokens
        now = self.machine.now()
        claims = json.loads(form["code"]) | {"iss": ISSUER, "aud": "iris", "iat": now, "auth_time": now, "exp": now + 600}
        signed = ".".join(_base64(json.dumps(part).encode()) for part in ({"alg": "RS256"}, claims))
        signature = _base64(self._openssl("dgst -sha256 -sign provider.key", signed))
        return tokens | {"id_token": f"{signed}.{signature}", "refresh_token": f"grant-of-{claims['sub']}"}

    def _openssl(self, words: str, text: str = "") -> bytes:
        return subprocess.check_output(["openssl", *words.split()], cwd=self.machine.folder, input=text.encode())


class _Handler(BaseHTTPRequestHandler):
    server: Services

    def do_CONNECT(self) -> None:
        self.send_response_only(200)
        self.end_headers()
        folder = self.server.machine.folder
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(folder / "server.pem", folder / "server.key")
        with context.wrap_socket(self.connection, server_side=True) as tunnel:
            _Handler(tunnel, self.client_address, self.server)

    def do_POST(self) -> None:
        request = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        status, answer = self.server.answer(self.path, request.decode())
        body = json.dumps(answer).encode()
        self.send_response_only(status)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    do_GET = do_POST


def _base64(data: bytes) -> str:
    return base64.urlsafe_b64encode(data).decode().rstrip("=")
