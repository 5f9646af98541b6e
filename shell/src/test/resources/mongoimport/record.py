#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Writes the answers of mongoimport into the third column of the tables beside this file.

Usage: record.py URI    It needs mongoimport on the PATH, pymongo, and a MongoDB whose collection test.answers it may drop.
"""
import json
import os
import pathlib
import subprocess
import sys
import tempfile

import pymongo
from bson import Int64, json_util

URI = sys.argv[1]
ANSWERS = pymongo.MongoClient(URI, datetime_conversion="DATETIME_AUTO").test.answers


def text(value):
    if isinstance(value, dict):
        return "{" + ", ".join(f"{json.dumps(name)}: {text(inner)}" for name, inner in value.items()) + "}"
    return f"NumberLong({value})" if isinstance(value, Int64) else json_util.dumps(value, ensure_ascii=False)


def imported(options, table):
    """The documents, or None if the import fails. The word after --fieldFile is the content of that file."""
    ANSWERS.delete_many({})
    with tempfile.NamedTemporaryFile("w") as fields:
        if "--fieldFile" in options:
            at = options.index("--fieldFile") + 1
            fields.write(options[at])
            fields.flush()
            options[at] = fields.name
        if "--fieldFile" not in options and "--fields" not in options:
            options.append("--headerline")
        if "--type" not in options:
            options += ["--type", "csv"]
        command = ["mongoimport", URI, "--db=test", "--collection=answers", "--maintainInsertionOrder", *options]
        run = subprocess.run(command, input=table.encode(), capture_output=True, env={**os.environ, "TZ": "UTC"})
    return None if run.returncode else list(ANSWERS.find({}, {"_id": 0}))


def of_cell(kind, cell):
    table = "".join('"' + each.replace('"', '""') + '"\n' for each in ("v." + kind, json.loads(cell)))
    documents = imported(["--columnsHaveTypes"], table)
    return "fails" if documents is None else text(documents[0]["v"])


def of_table(options, table):
    documents = imported([word.replace("\\n", "\n") for word in options.split()], json.loads(table))
    return "fails" if documents is None else "[" + ", ".join(map(text, documents)) + "]"


for name, answer in ("cells.txt", of_cell), ("tables.txt", of_table):
    file = pathlib.Path(__file__).with_name(name)
    rows = [line.split(" | ") for line in file.read_text().splitlines()]
    for row in rows:
        if len(row) > 1 and not row[0].startswith("#"):
            row[2:3] = [answer(row[0], row[1])]
    file.write_text("".join(" | ".join(row) + "\n" for row in rows))
