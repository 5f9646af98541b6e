# SPDX-License-Identifier: Apache-2.0
"""PyMongo writes and reads while the primary is killed: failover.py URI"""

import os
import signal
import sys
import threading
from concurrent.futures import ThreadPoolExecutor

from pymongo import MongoClient
from pymongo.errors import OperationFailure

WRITERS = 4
EACH = 200
UNAUTHORIZED = 13

client = MongoClient(sys.argv[1])
counters = client.shop.python
first_primary = client.admin.command("serverStatus")["pid"]
half_done = threading.Event()


def count_up(writer):
    try:
        for n in range(1, EACH + 1):
            counters.update_one({"_id": writer}, {"$inc": {"n": 1}}, upsert=True)
            assert counters.find_one({"_id": writer})["n"] == n
            if n == EACH // 2:
                half_done.set()
    finally:
        half_done.set()


with ThreadPoolExecutor(WRITERS) as threads:
    writers = [threads.submit(count_up, writer) for writer in range(WRITERS)]
    half_done.wait()
    os.kill(first_primary, signal.SIGKILL)
    for each in writers:
        each.result()

assert client.admin.command("serverStatus")["pid"] != first_primary
try:
    client.other.things.insert_one({})
    sys.exit("a write to another database was allowed")
except OperationFailure as refused:
    assert refused.code == UNAUTHORIZED
print(f"{WRITERS * EACH} writes, each done once: ALL WELL")
