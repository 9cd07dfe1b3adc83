#!/usr/bin/env python3
"""Lets an earlier build write the files beside this script, with real nodes on loopback.

    write.py 0.1.0 OPTIONS POSTGRES_PORT    the directory 0.1.0, by commit 3adba58f
    write.py 0.2.0 OPTIONS                  the directory 0.2.0, by commit c9803e66
    write.py d9be332 JAR                    the directory d9be332, by that commit

OPTIONS is coordinator-service/server/target/application/options of that build. PostgreSQL needs an empty database
"golden" for the user postgres. Each *.json has what that build answered, by the request's path.

The files are what users have on their disks: never write them again to make a test pass.
"""
import hashlib
import json
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import time
import urllib.error
import urllib.request
import zipfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

OUT = Path(__file__).parent / sys.argv[1]
IS_RELEASE = OUT.name != "d9be332"
PROGRAM = ["@" + sys.argv[2]] if IS_RELEASE else ["-jar", sys.argv[2]]
HOME = Path(tempfile.mkdtemp())
FIRST, SECOND, THIRD = (f"2026-01-01T0{hour}:00:00Z" for hour in (1, 2, 3))
LISTS = ["locks", "elections", "jobs"]
STORY = LISTS + [
    "locks/ledger", "locks/catalog", "locks/printers", "locks/account-1", "holds/transfer", "elections/scheduler",
    "jobs/billing/runs", "topics/orders/events", "topics/orders/consumers", "topics/synod.locks/events",
    "topics/synod.elections/events", "topics/synod.runs/events"]
started = []


def until(what, condition):
    end = time.monotonic() + 180
    while not condition():
        if time.monotonic() > end:
            sys.exit(f"never came: {what}; see {HOME}")
        time.sleep(0.1)


def free_port():
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        return probe.getsockname()[1]


class Node:
    def __init__(self, name, *settings, patience="3s"):
        self.data = HOME / name
        self.port = free_port()
        self.settings = [f"--server.port={self.port}", f"--synod.node.data-dir={self.data}",
                         "--synod.cluster.id=golden", f"--synod.consensus.patience={patience}", *settings]

    def start(self):
        with open(f"{self.data}.log", "a") as log:
            self.process = subprocess.Popen(
                ["java", "-Xmx1g", "-XX:TieredStopAtLevel=1", *PROGRAM, "server", *self.settings],
                stdout=log, stderr=log)
        started.append(self.process)
        return self

    def kill(self):
        self.process.kill()
        self.process.wait()

    def send(self, method, path, body=None, caller="shop", **headers):
        headers = {name.replace("_", "-"): value for name, value in headers.items()}
        headers |= {"Content-Type": "application/json", "Authorization": "Bearer " + token(caller)}
        request = urllib.request.Request(
            f"http://127.0.0.1:{self.port}" + (path if path[0] == "/" else "/v1/" + path),
            None if body is None else json.dumps(body).encode(), headers, method=method)
        try:
            with urllib.request.urlopen(request, timeout=90) as answer:
                return answer.status, answer.read()
        except urllib.error.HTTPError as refused:
            return refused.code, refused.read()
        except OSError:
            return 0, b""

    def ask(self, method, path, body=None, **more):
        status, answer = self.send(method, path, body, **more)
        if status // 100 != 2:
            sys.exit(f"{method} {path}: {status} {answer}")
        return json.loads(answer) if answer else None

    def answering(self):
        until("an answer", lambda: self.send("GET", "cluster")[0] == 200)
        return self

    def ready(self):
        until("ready", lambda: self.send("GET", "/actuator/health/readiness")[0] == 200)
        return self

    def backup(self, name):
        status, state = self.send("GET", "cluster/snapshot")
        if status != 200:
            sys.exit(f"no backup: {status} {state}")
        (OUT / f"{name}.snapshot").write_bytes(state)

    def answers(self, name, paths):
        lines = (f'"/v1/{path}": {json.dumps(lasting(self.ask("GET", path)))}' for path in paths)
        (OUT / f"{name}.json").write_text("{\n" + ",\n".join(lines) + "\n}\n")


def lasting(answer):
    """The position of an answer grows with the next presidency."""
    return {field: value for field, value in answer.items() if field != "position"}


def token(caller):
    return "only-for-these-files-" + caller


def with_callers():
    entries = (f"  - name: {name}\n    token: sha256:{hashlib.sha256(token(name).encode()).hexdigest()}\n"
               '    rights: ["*:*:*"]\n' for name in ("shop", "mailer"))
    (HOME / "callers.yaml").write_text("callers:\n" + "".join(entries))
    return [f"--synod.security.callers={HOME}/callers.yaml", "--synod.audit.file=none"]


def members(ids):
    return "--synod.cluster.members=" + ",".join(f"{id}=127.0.0.1:{free_port()}" for id in ids)


def store(name, *nodes):
    with zipfile.ZipFile(OUT / f"{name}.zip", "w", zipfile.ZIP_DEFLATED, compresslevel=9) as packed:
        for node in nodes:
            for file in sorted(node.data.rglob("*")):
                packed.write(file, file.relative_to(HOME))


def session(node, process, caller="shop"):
    body = {"process": process, "ttl": "1h", "metadata": {"host": "Köln-" + process}}
    return {"session": node.ask("POST", "sessions", body, caller=caller, Idempotency_Key=process)["id"]}


def publish(node, by, topic, kind, data, **more):
    return node.ask("POST", f"topics/{topic}/events", by | {"type": kind, "key": "order-7", "data": data}, **more)


def story(node, after_each_part=lambda part: None):
    """Leaves something in each table of the state."""
    shop, mailer, gone = session(node, "shop"), session(node, "mailer", "mailer"), session(node, "gone")
    node.ask("PUT", "locks/ledger/holds/first", shop | {"lockDelay": "5s"})
    node.send("PUT", "locks/ledger/holds/second", mailer | {"queue": True}, caller="mailer")
    node.ask("PUT", "holds/transfer", shop | {"locks": [{"lock": "account-1"}, {"lock": "account-2"}]})
    node.ask("PUT", "locks/alone/holds/own", {"ttl": "1h", "process": "script"})
    node.ask("PUT", "elections/scheduler/candidates/shop", shop | {"value": "http://shop"})
    node.ask("PUT", "elections/scheduler/candidates/mailer", mailer | {"priority": -3}, caller="mailer")
    after_each_part("plain")
    node.ask("PUT", "locks/catalog/holds/one", shop | {"mode": "shared"})
    node.ask("PUT", "locks/catalog/holds/two", mailer | {"mode": "shared"}, caller="mailer")
    node.ask("PUT", "locks/printers/holds/one", shop | {"mode": "permit", "permits": 2})
    after_each_part("shared")
    placed = publish(node, shop, "orders", "placed", {"price": "7 €"}, Idempotency_Key="order-7")
    node.ask("POST", "topics/orders/events", mailer | {"type": "mailed", "data": 1, "causes": [placed["id"]]},
             caller="mailer")
    publish(node, gone, "orders", "paid", [])
    if IS_RELEASE:
        publish(node, gone, "scratch", "tried", {})
        node.ask("DELETE", "topics/scratch")
    node.ask("PUT", "topics/orders/consumers/mailer", {"sequence": 2})
    for firing, outcome in ((FIRST, "succeeded"), (SECOND, "failed"), (THIRD, None)):
        run = node.ask("PUT", f"jobs/billing/runs/{firing}", shop | {"runner": "shop", "maxAttempts": 3})
        if outcome:
            node.ask("POST", f"jobs/billing/runs/{firing}/outcome",
                     {"fencingToken": run["fencingToken"], "outcome": outcome, "detail": "42 bills"})
    node.ask("PUT", f"jobs/sweep/runs/{FIRST}", gone | {"runner": "gone"})
    if IS_RELEASE:
        node.ask("PUT", "jobs/sweep/pause", {"reason": "no broom"})
    node.ask("PUT", "locks/left/holds/a", gone)
    node.ask("PUT", "elections/left/candidates/a", gone)
    node.ask("DELETE", "sessions/" + gone["session"])
    node.ask("PUT", "locks/stuck/holds/a", shop)
    node.ask("DELETE", "locks/stuck?reason=it+hangs")
    node.ask("PUT", "locks/used/holds/a", shop)
    node.ask("DELETE", "locks/used/holds/a")
    after_each_part("whole")
    return shop


def backups():
    node = Node("backups", *with_callers()).start().ready()

    def keep(part):
        name = f"state-{dict(empty=1, plain=2, shared=3, whole=4)[part]}"
        node.backup(name)
        node.answers(name, STORY if part == "whole" else LISTS)

    keep("empty")
    story(node, keep)
    node.kill()


def keep_cluster(name, nodes):
    """Kills the nodes, and stores their directories. Then each tells alone which state its journal leads to."""
    nodes[0].answers(name, STORY + ["sessions"])
    for node in nodes:
        node.kill()
    store(name, *nodes)
    for node in nodes:
        node.start().answering().backup(f"{name}-{node.data.name}")
        node.kill()


def cluster():
    common = [members((1, 2, 3)), *with_callers()]
    founders = [Node(f"node-{id}", f"--synod.node.id={id}", *common).start() for id in (1, 2, 3)]
    shop = story([node.ready() for node in founders][1])
    address = f"127.0.0.1:{free_port()}"
    new = Node("node-4", "--synod.node.id=4", f"--synod.peer.advertised={address}",
               "--synod.peer.port=" + address.split(":")[1], *common).start()
    nodes = [*founders[1:], new]
    new.answering()
    until("its adding", lambda: nodes[0].send("POST", "cluster/members", {"id": 4, "address": address})[0] // 100 == 2)
    new.ready()
    until("a removal", lambda: nodes[0].send("DELETE", "cluster/members/1")[0] // 100 == 2)
    until("three members", lambda: len(nodes[0].ask("GET", "cluster/members")["members"]) == 3)
    founders[0].kill()
    keep_cluster("before-snapshot", nodes)

    for node in [node.start() for node in nodes]:
        node.ready()
    while not all(any(node.data.glob("snapshots/*.snapshot")) for node in nodes):
        publish(nodes[0], shop, "ballast", "large", "x" * 200_000)
        nodes[0].ask("DELETE", "topics/ballast")
    publish(nodes[0], shop, "orders", "shipped", {})
    keep_cluster("after-snapshot", nodes)


def founding():
    """Requests wait at a node while the third founder is paused. They guess the id of their session."""
    common = [members((1, 2, 3)), *with_callers()]
    nodes = [Node(f"founder-{id}", f"--synod.node.id={id}", *common, patience="400ms") for id in (1, 2, 3)]
    first, second, third = nodes
    third.start().answering().process.send_signal(signal.SIGSTOP)
    first.start().answering()
    second.start().answering()
    requests = [("POST", "sessions", {"process": "early", "ttl": "1h"})]
    for slot in range(2, 7):
        by = {"session": f"early@{slot}"}
        requests += [("PUT", "locks/early/holds/a", by), ("POST", "topics/early/events", by | {"type": "t", "data": 1})]
    with ThreadPoolExecutor(len(requests)) as pool:
        for request in requests:
            pool.submit(first.send, *request)
            time.sleep(0.1)
        third.process.send_signal(signal.SIGCONT)
    first.ready().answers("founding", ["locks/early", "topics/early/events", "sessions"])
    for node in nodes:
        node.kill()
    store("founding", *nodes)


def database(port):
    url = f"jdbc:postgresql://127.0.0.1:{port}/golden"
    node = Node("database", "--synod.journal.type=jpa", f"--synod.journal.url={url}",
                "--synod.journal.username=postgres", f"--synod.archive.url={url}", "--synod.archive.username=postgres",
                "--synod.events.per-topic=2", *with_callers()).start().ready()
    story(node)
    until("the archive", lambda: node.ask("GET", "topics?prefix=orders")["topics"][0]["firstSequence"] > 1)
    node.answers("database", STORY + ["sessions"])
    node.kill()
    dump = subprocess.check_output(
        ["pg_dump", "-h", "127.0.0.1", "-p", port, "-U", "postgres", "--inserts", "--no-owner", "golden"], text=True)
    lines = (line for line in dump.splitlines() if line and not line.startswith(("--", "\\", "SET ", "SELECT pg_cat")))
    (OUT / "database.sql").write_text("\n".join(lines) + "\n")


def level_12():
    """One node with a snapshot and a journal after it. Its jobs have schedules, a retry and a request."""
    node = Node("node-1", *with_callers()).start().ready()
    shop = story(node)
    uses = [{"kind": "job", "name": "billing", "value": "shop"},
            {"kind": "schedule", "name": "billing", "value": "cron 0 0 * 1 1 * in Europe/Berlin"},
            {"kind": "schedule", "name": "settlement", "value": "every PT1H"},
            {"kind": "cumulative", "name": "settlement", "value": "-"}]
    node.ask("POST", f"sessions/{shop['session']}/names", {"uses": uses})
    for election in ("tenants:partitions", "tenants:partitions:acme", "tenants:partitions:globex"):
        node.ask("PUT", f"elections/{election}/candidates/shop", shop)
    while not any(node.data.glob("snapshots/*.snapshot")):
        publish(node, shop, "ballast", "large", "x" * 200_000)
        node.ask("DELETE", "topics/ballast")
    run = node.ask("PUT", f"jobs/settlement/runs/{FIRST}", shop | {"runner": "shop"})
    node.ask("POST", f"jobs/settlement/runs/{FIRST}/outcome",
             {"fencingToken": run["fencingToken"], "outcome": "failed", "retries": 3, "retryPause": "1h"})
    node.ask("POST", "jobs/billing/run-requests", {"firing": SECOND})
    node.backup("backup")
    # The list of jobs depends on the time at which it is asked for.
    node.answers("answers", [path for path in STORY if path != "jobs"] + ["jobs/settlement/runs", "partitions/tenants"])
    node.kill()
    store("directory", node)


def early():
    """A crowd of publishers gives one session a longer context than later builds would store."""
    node = Node("early").start().ready()
    shop = story(node)
    crowd = [session(node, f"{'crowd-' * 10}{number}") for number in range(30)]
    causes = [publish(node, one, "crowd", "came", {})["id"] for one in crowd]
    for one in crowd:
        node.ask("PUT", "locks/gate/holds/a", one)
        node.ask("DELETE", "locks/gate/holds/a")
    node.ask("POST", "topics/crowd/events", crowd[-1] | {"type": "counted", "data": 30, "causes": causes[:1]})
    node.ask("PUT", "topics/orders/consumers/audit", {"sequence": 1})
    node.ask("PUT", "topics/crowd/consumers/counter", {"sequence": 30})
    node.ask("PUT", "locks/delayed/holds/a", {"ttl": "1s", "lockDelay": "50s"})
    until("an expiry", lambda: node.send("GET", "locks/delayed/holds/a")[0] != 200)
    node.send("PUT", "holds/waiting", shop | {"locks": [{"lock": "delayed"}, {"lock": "free"}], "queue": True})
    node.backup("backup")
    # That build lacks these listings, and its API gives another state to a hold or a candidate that has ended.
    later = ["elections", "jobs", "topics/orders/consumers", "topics/synod.locks/events",
             "topics/synod.elections/events"]
    node.answers("backup", [path for path in STORY if path not in later] + [
        "jobs/sweep/runs", "topics/orders/consumers/mailer", "topics/crowd/events?after=29", "holds/waiting",
        "topics/orders/consumers/audit", "topics/crowd/consumers/counter",
        "topics/synod.locks/events?limit=9", "topics/synod.elections/events?limit=5"])
    node.kill()
    store("directory", node)


try:
    OUT.mkdir(exist_ok=True)
    if OUT.name == "0.2.0":
        level_12()
    elif IS_RELEASE:
        backups()
        founding()
        database(sys.argv[3])
        cluster()
    else:
        early()
    shutil.rmtree(HOME)
finally:
    for process in started:
        process.kill()
