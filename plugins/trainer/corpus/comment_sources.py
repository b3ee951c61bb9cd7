"""Public archives of real blog and forum comments, with their links, code, prices and quotes, and of their spam."""

import hashlib
import html
import re
from collections.abc import Callable, Iterator
from pathlib import Path
from xml.etree import ElementTree

from blog_forms import HOST, distinct_unpublished, read_submissions
from sources import Row, Source, Use, read_table

Reader = Callable[[Path], Iterator[Row]]


def as_typed(source: str) -> str:
    """Undo the HTML that a site added to a comment."""
    source = re.sub(r'<a [^>]*?href="([^"]*)"[^>]*>.*?</a>', r"\1", source, flags=re.DOTALL)
    for tag, text in {r"(</?(pre|code)>)+": "```", "<blockquote>": "\n> ", r"<br ?/?>|</p>": "\n", "<.*?>": ""}.items():
        source = re.sub(tag, text, source)
    return html.unescape(source).strip()


def read_blog(root: Path) -> Iterator[Row]:
    """Read a blog whose comments arrive as pull requests. Those that its owner merged are ordinary.

    An unmerged comment is spam if it has a link or a website. Without either, it may also have been overlooked.
    """
    merged, unmerged = read_submissions(root)
    for s in merged:
        generated = re.search(r'<p>|<br ?/?>|rel="nofollow', s.text)
        text = as_typed(s.text) if generated else s.text
        yield Row(text, "en", spam=0, group="comment", name=s.name, website=s.website)
    for s in distinct_unpublished(merged, unmerged):
        if s.website or HOST.search(s.text):
            yield Row(s.text, "en", spam=1, group="blog spam", name=s.name, website=s.website)
        else:
            yield Row(s.text, "en", group="unpublished", name=s.name)


def stack_exchange(*files: str) -> Reader:
    """Read comments, and the first revision of each post, which has the Markdown that its author typed."""

    def read(root: Path) -> Iterator[Row]:
        for file in files:
            for row in ElementTree.parse(root / "data" / file).getroot():
                if row.get("PostHistoryTypeId", "2") == "2":
                    yield Row(row.get("Text", "").replace("\r\n", "\n"), "en", spam=0, group="comment")

    return read


def reddit_advertising(half: int) -> Reader:
    """Read the comments that broke a rule against advertising, in one half of the subreddits."""

    def read(root: Path) -> Iterator[Row]:
        for row in read_table(root / "train.csv"):
            violation = row["rule"].startswith("No Advertising") and row["rule_violation"] == "1"
            if violation and hashlib.sha256(row["subreddit"].encode()).digest()[0] % 2 == half:
                yield Row(row["body"].strip(), "en", spam=1, group="advertising")

    return read


def job_offers(month: str) -> Reader:
    """Read the top-level comments of a "Who is hiring?" thread on Hacker News."""

    def read(root: Path) -> Iterator[Row]:
        for comment in (root / f"server/stories/{month}.html").read_text("utf-8").split('class="athing comtr')[1:]:
            text = re.search(r'width="0">.*?class="c00">(.*?)<div class="reply">', comment, re.DOTALL)
            if text:
                yield Row(as_typed(text[1].replace("<p>", "\n")), "en", spam=0, group="job offer")

    return read


def read_suicide_watch(root: Path) -> Iterator[Row]:
    for row in read_table(root / "data/testing-set.csv"):
        if row["is_suicide"] == "1":
            yield Row(f"{row['title']}\n{row['selftext']}", "en", group="crisis")


def blog(name: str, use: Use, repository: str, commit: str) -> Source:
    credit = f"The readers of {repository.split('/')[0]}'s blog"
    return Source(name, use, repository, commit, credit, "none stated for comments", read_blog, pull_requests=True)


REDDIT = (
    "Sugakabiyrarosha1/Jigsaw-Agile-Community-Rules-Classification",
    "600a053e4420468ecf87b9a4564559898d9c7a67",
    "Jigsaw, 2025, and Reddit users",
    "none stated (copy)",
)
JOBS = ("demircancelebi/whoishiring", "3a9614685d036454485ded779e7214a45ba6fa19", "Hacker News users", "none stated")
STACK_EXCHANGE = ("Stack Exchange users", "CC BY-SA (copy)")
SOURCES: list[Source] = [
    blog("haacked", "test", "haacked/haacked.com", "3a513ff4a334c29ba7065da151e28a657d433d2e"),
    blog("travisdowns", "test", "travisdowns/travisdowns.github.io", "c520951155d9595328a9c6929606919dad66334d"),
    blog("mcallister", "test", "willymcallister/willymcallister.github.io", "ef76b2eb641220bea2fe6a9f2a671b0f93655a70"),
    blog("made-mistakes", "validation", "mmistakes/made-mistakes-jekyll", "778e5cd667af1da070d55bc7ed20cbd5b61d504f"),
    blog("risner", "validation", "ChrisRisner/chrisrisner.github.io", "97bd476d5e6f56c39726e28a01da15d02f75bf5b"),
    Source("reddit-ads", "test", *REDDIT, reddit_advertising(0)),
    Source("reddit-ads-dev", "validation", *REDDIT, reddit_advertising(1)),
    Source("job-offers", "test", *JOBS, job_offers("May2018")),
    Source("job-offers-dev", "validation", *JOBS, job_offers("February2017")),
    Source(
        "sdcnl",
        "validation",
        "ayaanzhaque/SDCNL",
        "ddf995aabd028657385cac6cee92c5d53774992d",
        "A. Haque, V. Reddi, T. Giallanza, 2021",
        "none stated",
        read_suicide_watch,
    ),
    Source(
        "beer",
        "train",
        "michkam89/big-data-pw-project",
        "d05486a067434127d7e7e22f2dca8a0a01738384",
        *STACK_EXCHANGE,
        stack_exchange("Comments.xml", "meta/Comments.xml", "meta/PostHistory.xml"),
    ),
    Source(
        "bicycles-meta",
        "train",
        "woodstock-dev/code-challenge-10-18-2023",
        "7399398f756abd45523d51a8bf8679a28959971e",
        *STACK_EXCHANGE,
        stack_exchange("Comments.xml", "PostHistory.xml"),
    ),
    Source(
        "quantum-computing",
        "validation",
        "Jean-Low/StackERedes",
        "b6ea69d57d00b90370d0b6f89fae522ffebf6a6e",
        *STACK_EXCHANGE,
        stack_exchange("Comments.xml"),
    ),
]
