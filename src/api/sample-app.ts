/**
 * The program of the image `lab/shop`, which the lessons about load use. The simulated Docker Hub and real mode
 * build the image from this one source. The loop reads its own CPU time, so a request costs the same on any
 * computer, and little to simulate (linux/kernel/busy-loops.ts).
 */
export const SHOP_PROGRAM = `"""A web server that answers one request at a time. Each costs COST_MS of CPU time."""
import os
import signal
import socket
import sys
import time

COST_MS = int(os.environ.get("COST_MS", 50))
BACKLOG = int(os.environ.get("BACKLOG", 20))
HEAD = b"HTTP/1.0 200 OK\\r\\nContent-Type: text/plain\\r\\nContent-Length: %d\\r\\n\\r\\n"
PAGE = f"Thanks for your order. It took {COST_MS} ms of CPU time.\\n".encode()


def answer(client):
    request = client.recv(65536)
    if not request:
        return
    page = b"OK\\n"
    if not request.startswith(b"GET /health "):
        page = PAGE
        done = time.process_time() + COST_MS / 1000
        while time.process_time() < done:
            pass
    client.sendall(HEAD % len(page) + page)


signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))
server = socket.socket()
server.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
server.bind(("0.0.0.0", 80))
server.listen(BACKLOG)
print("Listening on port 80", flush=True)
while True:
    client, _ = server.accept()
    try:
        client.settimeout(1)
        answer(client)
    except OSError:
        pass  # The client has left.
    client.close()
`;
