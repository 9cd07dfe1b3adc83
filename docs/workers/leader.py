"""Does some work while this process leads an election of Synod. Needs Python 3.9 and no package."""

import json
import os
import signal
import sys
import threading
import time
from http.client import HTTPException
from typing import Any, Optional
from urllib.error import HTTPError
from urllib.request import Request, urlopen

ENDPOINTS = os.environ.get("SYNOD_ENDPOINTS", "http://localhost:7171").split(",")
ELECTION = os.environ.get("ELECTION", "reports")
TTL = int(os.environ.get("TTL_SECONDS", "10"))
PATIENCE = TTL / 5  # for one answer: there must be time to ask another node before the session ends

session: Optional[str] = None
lead: Optional[tuple[int, float]] = None  # the fencing token, and the monotonic time until which it is safe
stopping = threading.Event()


def work(token: int) -> None:
    """One short step. Send the token with each write, and let the receiver reject a smaller one than it has seen."""
    print(f"working with token {token}", flush=True)


def ask(method: str, path: str, body: Any = None, wait: float = 0) -> Any:
    data = None if body is None else json.dumps(body).encode()
    request = Request(f"{ENDPOINTS[0]}/v1/{path}", data, {"Content-Type": "application/json"}, method=method)
    with urlopen(request, timeout=wait + PATIENCE) as answer:
        return json.loads(answer.read() or "null")


def follow() -> None:
    """Enters the election, then renews the session and watches the leader until a request fails."""
    global session, lead
    session = session or ask("POST", "sessions", {"process": "python-worker", "ttl": f"{TTL}s"})["id"]
    ask("PUT", f"elections/{ELECTION}/candidates/{str(session).replace('@', '-')}", {"session": session})
    position = 0
    while not stopping.is_set():
        # The TTL counts from before the request. A tenth of it is left for clocks of different speeds.
        deadline = time.monotonic() + 0.9 * TTL
        ask("POST", f"sessions/{session}/keep-alive")
        query = f"afterPosition={position}&wait={round(PATIENCE * 1000)}ms"
        election = ask("GET", f"elections/{ELECTION}?{query}", wait=PATIENCE)
        position, leader = election["position"], election.get("leader")
        lead = (election["term"], deadline) if leader and leader["session"] == session else None


def campaign() -> None:
    global session, lead
    while not stopping.is_set():
        try:
            follow()
        except (OSError, HTTPException, ValueError) as failure:
            print(f"{ENDPOINTS[0]}: {failure}", file=sys.stderr, flush=True)
            if isinstance(failure, HTTPError) and failure.code in (404, 410):  # the session has ended
                session, lead = None, None
            else:
                ENDPOINTS.append(ENDPOINTS.pop(0))
            stopping.wait(0.2)


def main() -> None:
    for name in (signal.SIGTERM, signal.SIGINT):
        signal.signal(name, lambda *_: stopping.set())
    threading.Thread(target=campaign, daemon=True).start()
    while not stopping.is_set():
        mine = lead
        if mine and time.monotonic() < mine[1]:
            work(mine[0])
        else:
            print("standing by", flush=True)
        time.sleep(0.5)
    if session:  # after the last step, so that the next leader need not wait for the TTL
        ask("DELETE", f"sessions/{session}")


if __name__ == "__main__":
    main()
