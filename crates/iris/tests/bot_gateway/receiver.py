"""Receives webhooks on loopback, and prints each event before it answers. The test of kills starts it with a port."""

import socket
import sys


def serve(connection: socket.socket) -> None:
    """Takes one request. One that is cut short, because the gateway was killed, is dropped."""
    reader = connection.makefile("rb")
    length = 0
    while line := reader.readline().strip():
        if line.startswith(b"content-length:"):
            length = int(line.split(b":")[1])
    body = reader.read(length)
    if body and len(body) == length:
        sys.stdout.buffer.write(body + b"\n")
        sys.stdout.flush()
        connection.sendall(b"HTTP/1.1 204 No Content\r\n\r\n")


with socket.create_server(("127.0.0.1", int(sys.argv[1])), reuse_port=True) as listener:
    while True:
        with listener.accept()[0] as accepted:
            try:
                serve(accepted)
            except ConnectionError:
                continue
