"""Relays TCP connections to local ports, and records each direction of each connection in a file.

    relay.py FOLDER LISTEN_PORT:NODE_PORT...

While the file FOLDER/drop-responses exists, a connection on which the client has submitted an envelope gets no further
response. The relay creates FOLDER/ready when it listens.
"""
import itertools
import pathlib
import socket
import sys
import threading

folder = pathlib.Path(sys.argv[1])
numbers = itertools.count()


def copy(source, target, file, submitted, is_response):
    with open(file, "wb", buffering=0) as record:
        try:
            while data := source.recv(65536):
                record.write(data)
                if not is_response and b"Ledger/Submit" in data:
                    submitted.set()
                if not (is_response and submitted.is_set() and (folder / "drop-responses").exists()):
                    target.sendall(data)
            target.shutdown(socket.SHUT_WR)
        except OSError:
            pass


def serve(listener, node_port):
    while True:
        client, _ = listener.accept()
        node = socket.create_connection(("127.0.0.1", node_port))
        name, submitted = f"{node_port}-{next(numbers)}", threading.Event()
        for source, target, suffix in (client, node, "request"), (node, client, "response"):
            source.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            arguments = (source, target, folder / f"{name}.{suffix}", submitted, suffix == "response")
            threading.Thread(target=copy, args=arguments, daemon=True).start()


for pair in sys.argv[2:]:
    listen_port, port = map(int, pair.split(":"))
    threading.Thread(target=serve, args=(socket.create_server(("127.0.0.1", listen_port)), port)).start()
(folder / "ready").touch()
