"""Measures what the WordPress comment blocklist adds to the default rules, and compares it with a lower threshold."""

import argparse
import html
import re
import secrets
import sys
from collections import defaultdict
from collections.abc import Iterator
from http.client import HTTPConnection
from pathlib import Path
from typing import Any

import comment_forms
import comment_sources
from form_requests import item_of
from results import Table, percent
from samples import Sample, public
from scorecard import show
from sources import Row, Source, read_lines
from verdicts import Server, serve

BLOCKLIST = Source(
    "wordpress-blocklist",
    "test",
    "splorp/wordpress-comment-blocklist",
    "84ae0062d9d5f4ec69722065ff8f34e47bff27cf",
    "Grant Hutchinson",
    "MIT",
    lambda root: (Row(line, "en") for line in read_lines(root / "blacklist.txt")),
)
FURTHER_BLOG = comment_sources.blog(
    "yasoob", "test", "yasoob/personal_blog", "37ab2e8b2450a29377e09f9c65939e59e1931f0d"
)
BLOGS = {s.name: s for s in [*comment_sources.SOURCES, *comment_forms.SOURCES, FURTHER_BLOG] if s.pull_requests}
SPACE = "blog"
IN_LIST = {"field": "content", "op": "inList", "value": "wordpress"}
HAS_LINK = {"field": "links.count", "op": "gte", "value": 1}
THRESHOLDS = (25, 22, 20)
MATCHED_ENTRY = re.compile(r'name="drop" value="([^"]*)"( checked)?')


def batches(samples: list[Sample]) -> Iterator[list[Sample]]:
    return (samples[i : i + 100] for i in range(0, len(samples), 100))


def store(server: Server, history: list[Sample]) -> None:
    """Store comments with their websites. The backtest then searches those that the default rules have published."""
    for batch in batches(history):
        server.call("POST", f"/spaces/{SPACE}/judge/batch", {"items": [item_of(s) | {"keep": True} for s in batch]})


def save_list(server: Server, entries: list[str]) -> Any:
    return server.call("PUT", "/lists/wordpress", {"kind": "words", "entries": entries, "skip": True}, "*")


def hold_if(server: Server, *conditions: object) -> None:
    rules = [{"name": "WordPress blocklist", "when": {"all": conditions}}] if conditions else []
    server.call("PUT", "/conditions", {"config": {"rules": rules}}, server.call("GET", "/conditions")["etag"])


def set_threshold(server: Server, points: int) -> None:
    rule = server.call("GET", "/rules/spam")
    change = {"active": rule["active"], "config": rule["config"] | {"hold": points}}
    server.call("PUT", "/rules/spam", change, rule["etag"])


def matched_entries(server: Server, version: int) -> dict[str, bool]:
    """Return the entries that the list's backtest names, and whether the page selects each."""
    connection = HTTPConnection("127.0.0.1", server.port, timeout=120)
    headers = {"Authorization": f"Bearer {server.token}", "Content-Type": "application/x-www-form-urlencoded"}
    connection.request("POST", "/moderation/lists/wordpress", f"version={version}&backtest=only&long=1", headers)
    with connection.getresponse() as response:
        page = response.read().decode()

    found = {html.unescape(entry).replace("\u206f", ""): bool(box) for entry, box in MATCHED_ENTRY.findall(page)}
    if not found:
        sys.exit(f"The backtest names no entries:\n{page}")
    return found


def variants(server: Server, entries: list[str]) -> Iterator[str]:
    """Configure the server for each row of the table in turn, and yield the row's name."""
    yield "Nothing"

    server.call("PUT", "/lists/wordpress", {"kind": "words", "entries": entries, "skip": True})
    stored = server.call("GET", "/lists/wordpress")
    matched = matched_entries(server, stored["version"])
    hold_if(server, IN_LIST)
    yield "The whole list"

    hold_if(server, IN_LIST, HAS_LINK)
    yield "The whole list, for comments with a link"

    pruned = [entry for entry in stored["entries"] if "*" not in entry and not matched.get(entry)]
    save_list(server, pruned)
    yield "The pruned list, for comments with a link"

    save_list(server, [entry for entry in pruned if entry not in matched])
    yield "… also without the entries that matched once"

    hold_if(server)
    for points in THRESHOLDS:
        set_threshold(server, points)
        yield f"A hold threshold of {points}"


def measure(binary: Path, samples: list[Sample], entries: list[str]) -> Iterator[tuple[str, Sample, bool]]:
    """Store half of a blog's published comments. For each row, yield whether its spam and the others are stopped."""
    comments = [s for s in samples if s.group == "comment"]
    checks = comments[1::2] + [s for s in samples if s.group == "blog spam"]
    password = secrets.token_hex(16)
    with serve(binary, None, password) as server:
        server.create_space(SPACE, "forum")
        store(server, comments[::2])
        for row in variants(server, entries):
            server.sign_in(password)  # before the token expires
            for batch in batches(checks):
                for sample, verdict in zip(batch, server.judge(SPACE, batch), strict=True):
                    yield row, sample, verdict.stopped


def table(binary: Path, checkouts: Path) -> Table:
    entries = [row.text for row in BLOCKLIST.read(BLOCKLIST.checkout(checkouts))]
    held: dict[str, list[bool]] = defaultdict(list)
    missed: dict[str, list[bool]] = defaultdict(list)
    for blog in BLOGS.values():
        print(f"{binary}: {blog.name}", file=sys.stderr)
        for row, sample, stopped in measure(binary, list(public(blog, checkouts)), entries):
            if sample.violation:
                missed[row].append(not stopped)
            else:
                held[row].append(stopped)

    columns = [f"Published comments held, of {len(held['Nothing']):,}", f"Spam missed, of {len(missed['Nothing']):,}"]
    result: Table = [["Added to the default rules", *columns]]
    for row, stopped_comments in held.items():
        result.append([row, percent(stopped_comments), percent(missed[row])])
    return result


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("checkouts", type=Path, help="the folder for the public repositories")
    parser.add_argument("binary", type=Path)
    args = parser.parse_args()
    show("WordPress comment blocklist", table(args.binary, args.checkouts))


if __name__ == "__main__":
    main()
