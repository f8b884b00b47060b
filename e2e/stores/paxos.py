# Correct: CASPaxos for three replicas. Each request prepares a ballot, and then has a value accepted.
import json, os, queue, threading, urllib.request
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

ME = os.environ["NODE"]
PEERS = [node for node in ("node1", "node2", "node3") if node != ME]
FILE = "/data/paxos.json"
NONE = [0, ""]
lock = threading.Lock()
promised, accepted = json.load(open(FILE)) if os.path.exists(FILE) else ({}, {})


def save():
    with open(FILE + ".new", "w") as file:
        json.dump([promised, accepted], file)
        file.flush()
        os.fsync(file.fileno())
    os.replace(FILE + ".new", FILE)


def acceptor(key, message):
    known = accepted.get(key, [NONE, None])
    highest = max(promised.get(key, NONE), known[0])
    if message["ballot"] < highest or message["ballot"] == known[0]:
        return {"ok": False, "highest": highest}
    promised[key] = message["ballot"]
    if "value" in message:
        accepted[key] = [message["ballot"], message["value"]]
    save()
    return {"ok": True, "known": known}


def ask_peers(key, message):
    """Returns the first peer's consent, or else a refusal, or None."""
    answers = queue.Queue()

    def ask(node):
        try:
            url = f"http://{node}:8000/paxos/{key}"
            with urllib.request.urlopen(url, json.dumps(message).encode(), 1) as response:
                answers.put(json.loads(response.read()))
        except Exception:
            answers.put(None)

    for node in PEERS:
        threading.Thread(target=ask, args=[node]).start()
    refusal = None
    for _ in PEERS:
        answer = answers.get()
        if answer and answer["ok"]:
            return answer
        refusal = answer or refusal
    return refusal


def propose(key, value):
    highest = NONE
    for _ in range(3):
        with lock:
            highest = max(highest, promised.get(key, NONE), accepted.get(key, [NONE])[0])
            prepare = {"ballot": [highest[0] + 1, ME]}
            own = acceptor(key, prepare)
        theirs = ask_peers(key, prepare)
        if not theirs:
            break
        if not theirs["ok"]:
            highest = theirs["highest"]
            continue
        if value is None:
            value = max(own["known"], theirs["known"], key=lambda known: known[0])[1]
        accept = {**prepare, "value": value}
        with lock:
            own = acceptor(key, accept)
        theirs = own["ok"] and ask_peers(key, accept)
        # A value that some replica accepted may take effect, so it is never proposed twice.
        if not theirs or not theirs["ok"]:
            break
        return (404, "") if value is None else (200, value)
    return 503, ""


class Handler(BaseHTTPRequestHandler):
    def serve(self):
        key = self.path.split("/")[-1]
        body = self.rfile.read(int(self.headers.get("Content-Length", 0))).decode()
        if self.command == "POST":
            with lock:
                status, text = 200, json.dumps(acceptor(key, json.loads(body)))
        else:
            status, text = propose(key, body if self.command == "PUT" else None)
        self.send_response(status)
        self.send_header("Content-Length", str(len(text)))
        self.end_headers()
        self.wfile.write(text.encode())

    do_GET = do_PUT = do_POST = serve

    def log_message(self, *_):
        pass


ThreadingHTTPServer(("", 8000), Handler).serve_forever()
