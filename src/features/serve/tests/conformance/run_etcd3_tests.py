"""Runs the tests of the etcd3 package in the current folder, and writes each one's outcome as JSON to argv[1]."""
import json
import os
import sys
from urllib.parse import urlparse

import etcd3
import pytest
from hypothesis import HealthCheck, settings

# The first two stop processes that they find by name. The third runs etcdctl against port 2379.
UNSAFE_TESTS = {"test_get_key_serializable", "test_get_prefix_serializable", "test_user_pwd_auth"}


class Outcomes:
    def __init__(self):
        self.by_test = {}

    def pytest_collection_modifyitems(self, items):
        items[:] = [item for item in items if item.name not in UNSAFE_TESTS]

    def pytest_runtest_logreport(self, report):
        name = report.nodeid.split("::", 1)[1]
        if self.by_test.get(name, "passed") == "passed":
            self.by_test[name] = report.outcome


# Some tests use the client's default address, where someone's real etcd may be listening.
url = urlparse(os.environ["PYTHON_ETCD_HTTP_URL"])
etcd3.client.__defaults__ = (url.hostname, url.port, *etcd3.client.__defaults__[2:])

# Each example starts etcdctl, so the default of 100 would take minutes. The examples of a test share its client.
settings.register_profile(
    "short",
    max_examples=10,
    derandomize=True,
    database=None,
    suppress_health_check=[HealthCheck.function_scoped_fixture],
)
settings.load_profile("short")

outcomes = Outcomes()
pytest.main(["-q", "--tb=short", "-p", "no:cacheprovider", "tests/test_etcd3.py"], plugins=[outcomes])
with open(sys.argv[1], "w") as file:
    json.dump(outcomes.by_test, file)
