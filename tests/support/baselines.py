"""Writes baselines, and reads what gets past them."""

import json

UPDATE = "check --baseline old.json --update-baseline"


def entries(splat_ls):
    return json.loads(splat_ls.read("old.json"))["findings"]


def new_messages(splat_ls, arguments=""):
    """Returns the messages of the findings that old.json doesn't accept."""
    ran = splat_ls(f"check --baseline old.json --format json {arguments}")
    messages = [finding["message"] for finding in json.loads(ran.out)]
    assert ran.status == (1 if messages else 0), ran
    return messages


def make_old(splat_ls):
    """Removes the optional keys from old.json, as in the first baselines of version 1."""
    old = [{key: entry[key] for key in ("path", "code", "text", "count")} for entry in entries(splat_ls)]
    splat_ls.write({"old.json": json.dumps({"version": 1, "findings": old})})
