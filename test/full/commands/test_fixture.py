"""Tests that need the reset and the verbs of the fixture. Only the second cannot survive a lost reply."""
import pytest
from kazoo.client import KazooClient
from kazoo.exceptions import NodeExistsError


@pytest.fixture
def zk(zookeeper):
    client = KazooClient(zookeeper.hosts, command_retry={"max_tries": -1})
    client.start()
    assert zookeeper.do("ls /") == '["zookeeper"]'
    yield client
    client.stop()


def test_careful(zookeeper, zk):
    try:
        zk.retry(zk.create, "/a")
    except NodeExistsError:
        pass
    assert '"a"' in zookeeper.do("ls /")


def test_careless(zk):
    zk.retry(zk.create, "/a")
