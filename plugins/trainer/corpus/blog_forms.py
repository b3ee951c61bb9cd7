"""Reads what the comment form of a blog received, if its comments arrive as pull requests."""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

import yaml

from sources import git

HOST = re.compile(r"(?:https?://|www\.)(?:www\.)?([\w.-]+)", re.IGNORECASE)
COMMENT_FILE = re.compile(r"([0-9a-f]{40})(?: A)?\t.*comments/.*?([^/\n]+\.yml)$", re.MULTILINE)
LAST_PULL_REQUEST = "2026-05-01T00:00Z"  # pull requests are not pinned by a commit


@dataclass(frozen=True)
class Submission:
    text: str
    name: str
    website: str


def first_field(fields: dict[str, object], *names: str) -> str:
    return next((str(fields[name]).replace("\r\n", "\n").strip() for name in names if fields.get(name)), "")


def read_files(root: Path, blobs: list[str]) -> Iterator[Submission]:
    """Read Staticman's comment files. A few spam files are not valid YAML."""
    for file in git(root, "cat-file", "--batch=\x01", stdin="\n".join(blobs)).split("\x01\n")[1:]:
        try:
            fields = yaml.load(file, yaml.CBaseLoader)
        except yaml.YAMLError:
            continue
        if isinstance(fields, dict):
            text = first_field(fields, "message", "msg", "body", "comment")
            yield Submission(text, first_field(fields, "name"), first_field(fields, "url", "website"))


def read_submissions(root: Path) -> tuple[list[Submission], list[Submission]]:
    """Return the comments that the owner merged, and the others."""
    merged = COMMENT_FILE.findall(git(root, "ls-tree", "-r", "HEAD"))
    options = f"--no-walk --glob=refs/pull/*/head --until={LAST_PULL_REQUEST} --raw --no-abbrev --no-renames --format="
    names = {name for _, name in merged}
    unmerged = {blob for blob, name in COMMENT_FILE.findall(git(root, "log", *options.split())) if name not in names}
    return list(read_files(root, [blob for blob, _ in merged])), list(read_files(root, sorted(unmerged)))


def distinct_unpublished(merged: list[Submission], unmerged: list[Submission]) -> Iterator[Submission]:
    """Yield the unmerged comments of authors who have no merged one. Each name, host and opening counts once."""
    seen = {("name", s.name.lower()) for s in merged}
    for s in unmerged:
        keys = {("name", s.name.lower()), ("opening", s.text[:40].lower())}
        keys.update(("host", host) for host in HOST.findall(f"{s.text} {s.website}".lower())[:1])
        if seen.isdisjoint(keys):
            seen.update(keys)
            yield s
