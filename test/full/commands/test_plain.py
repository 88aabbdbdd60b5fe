"""A test that expects no fault, with a fixture and a random path."""
import os
import uuid

import pytest
from kazoo.client import KazooClient


@pytest.fixture
def zk():
    client = KazooClient(os.environ["ZOOKEEPER"])
    client.start()
    client.create("/fixture")
    yield client
    client.stop()


def test_create(zk):
    path = f"/{uuid.uuid4().hex}"
    assert zk.create(path) == path
