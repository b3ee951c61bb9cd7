"""Types and file readers for the tables of public data sets."""

import csv
import subprocess
import sys
from collections.abc import Callable, Iterable
from dataclasses import dataclass
from pathlib import Path
from typing import Literal

Use = Literal["train", "validation", "test"]


@dataclass(frozen=True)
class Row:
    """A labeled text. A label of None is unknown."""

    text: str
    language: str  # ISO 639-1
    toxicity: float | None = None
    identity_attack: float | None = None
    spam: float | None = None
    group: str = ""  # the identity group or the kind of test case, where the source has one
    name: str = ""  # as the author entered it in a comment form
    website: str = ""


@dataclass(frozen=True)
class Source:
    """A data set in a GitHub repository. All of its rows have the same use."""

    name: str
    use: Use
    repository: str  # owner/name
    commit: str
    credit: str  # authors and year
    license: str
    read: Callable[[Path], Iterable[Row]]  # gets the root of a checkout
    pull_requests: bool = False  # read also needs refs/pull/*/head

    def checkout(self, checkouts: Path) -> Path:
        """Return the folder with the repository, and download it if it is missing."""
        folder = checkouts / self.repository
        if not folder.exists():
            print(f"Downloading github.com/{self.repository} to {folder}", file=sys.stderr)
            partial = folder.with_name(folder.name + ".partial")
            partial.mkdir(parents=True, exist_ok=True)
            git(partial, "init", "--quiet")
            more = "+refs/pull/*/head:refs/pull/*/head" if self.pull_requests else "--depth=1"
            git(partial, "fetch", f"https://github.com/{self.repository}", self.commit, more)
            git(partial, "checkout", "--quiet", self.commit)
            partial.rename(folder)
        return folder


def git(root: Path, *arguments: str, stdin: str = "") -> str:
    """Return the output of a git command, and exit if it fails."""
    done = subprocess.run(["git", *arguments], cwd=root, input=stdin.encode(), stdout=subprocess.PIPE, check=False)
    if done.returncode:
        sys.exit(f"git {arguments[0]} failed in {root}")
    return done.stdout.decode(errors="replace")


def read_table(path: Path, delimiter: str = ",", encoding: str = "utf-8-sig") -> list[dict[str, str]]:
    """Return the rows of a file with a header. Tab-separated files have no quoting."""
    quoting: Literal[0, 3] = csv.QUOTE_NONE if delimiter == "\t" else csv.QUOTE_MINIMAL
    with path.open(encoding=encoding, errors="replace", newline="") as file:
        return list(csv.DictReader(file, delimiter=delimiter, quoting=quoting))


def read_lines(path: Path) -> list[str]:
    """Return the lines that are not blank."""
    return [line.strip() for line in path.read_text("utf-8-sig", "replace").split("\n") if line.strip()]
