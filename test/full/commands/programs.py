"""Programs for `fuzz --exec`: `programs.py NAME` has a bug, and `programs.py NAME fixed` has not."""
import logging
import os
import subprocess
import sys
import threading
import time
import uuid

from kazoo.client import KazooClient
from kazoo.exceptions import BadVersionError, ConnectionLoss, NodeExistsError, NoNodeError
from kazoo.recipe.lock import Lock

FIXED = "fixed" in sys.argv
logging.basicConfig()


def connect():
    zk = KazooClient(os.environ["ZOOKEEPER"], command_retry={"max_tries": -1})
    zk.start()
    return zk


def ensure(zk, path, data=b""):
    try:
        zk.retry(zk.create, path, data)
    except NodeExistsError:
        pass


def settle(zk):
    """Any write is ordered after the writes that are still under way."""
    try:
        zk.delete("/nothing")
    except NoNodeError:
        pass


def add_visit(zk, name):
    """Only the fixed version notices that its own update has happened. It trusts no reply: see `mistaken`."""
    while True:
        data, stat = zk.get("/visits")
        names = data.decode().split()
        if FIXED and name in names:
            return
        try:
            zk.set("/visits", " ".join(names + [name]).encode(), stat.version)
            if not FIXED:
                return
        except BadVersionError:
            pass


def check_visits(zk, expected):
    zk.retry(settle, zk)
    names = sorted(zk.retry(zk.get, "/visits")[0].decode().split())
    assert names == expected, f"the visits are {names}"


def counter():
    zk = connect()
    ensure(zk, "/visits")
    zk.retry(add_visit, zk, "a")
    check_visits(zk, ["a"])


def threads():
    zk = connect()
    ensure(zk, "/visits")
    workers = [threading.Thread(target=zk.retry, args=(add_visit, zk, name)) for name in "ab"]
    for worker in workers:
        worker.start()
    for worker in workers:
        worker.join()
    check_visits(zk, ["a", "b"])


def mistaken():
    """kazoo numbers the requests of each connection from 1. Both sets have the number 2, so the first one's commit answers the second."""
    zk = connect()
    ensure(zk, "/visits")
    try:
        zk.set("/visits", b"a", 0)
    except ConnectionLoss:
        zk.retry(zk.get, "/visits")
        zk.set("/visits", b"b", 0)
        data = zk.get("/visits")[0].decode()
        assert data == "b", f"b was acknowledged, and the data is {data}"


def visitor():
    zk = connect()
    zk.retry(add_visit, zk, sys.argv[2])


def processes():
    zk = connect()
    ensure(zk, "/visits")
    children = [subprocess.Popen([sys.executable, __file__, "visitor", name, *sys.argv[2:]]) for name in "ab"]
    assert [child.wait() for child in children] == [0, 0]
    check_visits(zk, ["a", "b"])


def job():
    zk = connect()
    ensure(zk, "/job", b"print")

    def take():
        if FIXED and zk.exists("/taken"):
            return zk.get("/taken")[0]
        try:
            data = zk.get("/job")[0]
        except NoNodeError:
            return take() if FIXED else None
        change = zk.transaction()
        change.delete("/job")
        change.create("/taken", data)
        return take() if isinstance(change.commit()[0], Exception) else data

    assert zk.retry(take) == b"print", "the job is lost"


def ticket():
    zk = connect()
    ensure(zk, "/line")
    name = str(uuid.uuid4())

    def join():
        if FIXED:
            settle(zk)
        if not any(name in child for child in zk.get_children("/line")):
            zk.create(f"/line/{name}-", ephemeral=True, sequence=True)

    zk.retry(join)
    assert len(zk.retry(zk.get_children, "/line")) < 2, "it is in the line twice"


def publish():
    writer, _, reader = connect(), connect(), connect()
    ensure(writer, "/release")

    def read():
        if FIXED:
            reader.sync("/release")
        return reader.exists("/release")

    assert reader.retry(read), "the release is not there"


def watch():
    waiter, opener = connect(), connect()
    ensure(opener, "/gate")
    waiter.retry(settle, waiter)
    threading.Timer(0.3, lambda: opener.retry(opener.delete, "/gate", recursive=True)).start()
    woken = threading.Event()
    if FIXED:
        waiter.add_listener(lambda _state: woken.set())
    while waiter.retry(waiter.exists, "/gate", lambda event: event.type == "DELETED" and woken.set()):
        woken.wait()
        woken.clear()


class SettlingLock(Lock):
    def _find_node(self):
        settle(self.client)
        return super()._find_node()


def lock():
    zk = connect()
    ensure(zk, "/lock")
    with (SettlingLock if FIXED else Lock)(zk, "/lock"):
        time.sleep(0.01)
    assert not zk.retry(zk.get_children, "/lock"), "the lock is still held"


globals()[sys.argv[1]]()
