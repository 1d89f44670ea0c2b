"""Runs an example client behind a proxy that fails, and checks that the client sends the same signed bytes each time.

    lost_response_check.py NODE COMMAND...      the word NODES in COMMAND is replaced by the proxy's two addresses

The node accepts the first envelope, but the proxy drops the connection. It then responds with 503, and with "pending".
"""
import http.server
import subprocess
import sys
import threading
import urllib.request

node, *command = sys.argv[1:]
posts = []
completions = []


class Proxy(http.server.BaseHTTPRequestHandler):
    def forwarded(self, body=None):
        headers = {name: value for name, value in self.headers.items() if name.lower() == "authorization"}
        return urllib.request.urlopen(urllib.request.Request(node + self.path, body, headers))

    def respond(self, status, body):
        self.send_response(status)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def do_GET(self):
        response = self.forwarded()
        if not self.path.startswith("/v1/log"):
            return self.respond(200, response.read())
        self.send_response(200)
        self.end_headers()
        for line in response:
            self.wfile.write(line)

    def do_POST(self):
        body = self.rfile.read(int(self.headers["Content-Length"]))
        if self.path == "/v1/complete":
            completions.append(self.server.server_port)
            return self.respond(200, self.forwarded(body).read())
        posts.append((self.server.server_port, body))
        if len(posts) == 1:
            self.forwarded(body).read()
        elif len(posts) == 2:
            self.respond(503, b'{"reason":"UNAVAILABLE"}')
        elif len(posts) == 3:
            self.respond(200, b'{"outcome":"pending"}')
        else:
            self.respond(200, self.forwarded(body).read())

    def log_message(self, *_):
        pass


proxies = [http.server.ThreadingHTTPServer(("127.0.0.1", 0), Proxy) for _ in range(2)]
for proxy in proxies:
    threading.Thread(target=proxy.serve_forever, daemon=True).start()
ports = [proxy.server_port for proxy in proxies]
addresses = ",".join(f"http://127.0.0.1:{port}" for port in ports)
subprocess.run([addresses if word == "NODES" else word for word in command], check=True, stdout=subprocess.DEVNULL)
assert [port for port, _ in posts] == ports * 2, f"the client did not try both nodes in turn: {posts}"
assert completions == ports[:1], "the client did not have its event encoded once, by the first node"
assert len({body for _, body in posts}) == 1, "the client sent different bytes"
