"""Measures newcomers' posts and spam topics on real forums, whose earlier posts the server has imported."""

import re
import secrets
import sys
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass
from itertools import pairwise
from pathlib import Path

import comment_forms
import comment_sources
import forum_sources
from forum_sources import Post, comment_as_topic, written
from results import Table, percent
from samples import Sample, public
from sources import Row, Source, Use
from verdicts import Server, serve

Reader = Callable[[Path], Iterable[Post]]

SIZES = [200, 500, 1000, 2000, 4000]  # posts and replies in the history of each round
YOUNG = 20  # the history of a young site
YOUNG_CHECKS = 25  # so that a young site stays under 50 posts, even if it learns from each check
CLASSIFIEDS = 500  # the history of a site with that preset

FIRST_TOPICS = "Members' first topics"
FIRST_POSTS = "Members' first posts, including replies"
HARMLESS = "Topics with a harmless number (model-written)"
ADS = "Small ads with a phone number (model-written), with the `classifieds` preset"
WRITTEN = "Spam topics (model-written)"
BLOG_SPAM = "Long blog spam, posted as a topic"
WIKIPEDIA = "Advertising from Wikipedia, posted as a topic"
TUNED = "Spam topics that were used for tuning"
NUMBERS = "False support numbers (model-written)"


@dataclass(frozen=True)
class Archive:
    source: Source
    reader: Reader

    def posts(self, checkouts: Path) -> list[Post]:
        return list(self.reader(self.source.checkout(checkouts)))


def archive(name: str, use: Use, repository: str, commit: str, credit: str, license: str, reader: Reader) -> Archive:
    def rows(root: Path) -> Iterator[Row]:
        return (Row(post.text, "en") for post in reader(root))

    return Archive(Source(name, use, repository, commit, credit, license, rows), reader)


FORUMS = {
    "Redash": archive(
        "redash",
        "test",
        "getredash/discourse-archive",
        "9e1f5c2e26477e58986043c289e1630eaccd22f8",
        "The members of the Redash forum",
        "none stated",
        forum_sources.read_redash,
    ),
    "Nouns": archive(
        "nouns",
        "test",
        "nounsDAO/discourse-archive",
        "a477549218824ca9b38f13695c5db09e747054fa",
        "The members of the Nouns DAO forum",
        "none stated",
        forum_sources.read_nouns,
    ),
}
SPAM = {
    WIKIPEDIA: archive(
        "wikipedia-drafts",
        "test",
        "yfe404/wikipedia-spam-classifier",
        "fca782b39b287fbc0b2dd54f8e2bf33c6d3bc519",
        "Wikipedia users, 2015 and 2016",
        "CC BY-SA 3.0 (copy)",
        forum_sources.read_wikipedia,
    ),
    TUNED: archive(
        "metasmoke",
        "validation",
        "Charcoal-SE/metasmoke",
        "128af806f38c19c9c3b177380d197247656526f5",
        "Charcoal, 2016, and Stack Exchange users",
        "CC BY-SA 3.0 (copy)",
        forum_sources.read_metasmoke,
    ),
}
SOURCES = [entry.source for entry in [*FORUMS.values(), *SPAM.values()]]


@dataclass(frozen=True)
class Site:
    """A space with a forum's oldest posts, and the posts to check on it."""

    forum: str
    history: list[Post]
    checks: list[tuple[str, Post]]  # each with its row of the table
    preset: str = "forum"


@dataclass(frozen=True)
class Result:
    site: Site
    row: str
    post: Post
    stopped: bool


def has_link(post: Post) -> bool:
    return bool(re.search(r"https?://|www\.", post.text))


def blog_spam(checkouts: Path) -> list[Post]:
    """Return the test blogs' spam that is long enough for an article, has a link, and is in the Latin alphabet."""
    blogs = [s for s in [*comment_sources.SOURCES, *comment_forms.SOURCES] if s.use == "test" and s.pull_requests]
    topics = (comment_as_topic(s.text) for blog in blogs for s in public(blog, checkouts) if s.kind == "blog spam")
    return [t for t in topics if len(t.text) >= 300 and has_link(t) and t.title and t.title.isascii()]


def first_posts(posts: list[Post], start: int, end: int) -> list[tuple[str, Post]]:
    """Return the posts in a range that are the first of their author."""
    firsts: dict[str, int] = {}
    for index, post in enumerate(posts):
        firsts.setdefault(post.author, index)
    return [(FIRST_POSTS, posts[index]) for index in firsts.values() if start <= index < end]


def sites(forum: str, posts: list[Post], texts: dict[str, list[Post]]) -> Iterator[Site]:
    """Yield a new space for each round. Members come before spam, so that published spam cannot affect them."""

    def checks(*rows: str) -> list[tuple[str, Post]]:
        return [(row, post) for row in rows for post in texts[row]]

    for start, end in pairwise([*SIZES, len(posts)]):
        others = checks(HARMLESS, WRITTEN, WIKIPEDIA, BLOG_SPAM, TUNED, NUMBERS)
        yield Site(forum, posts[:start], first_posts(posts, start, end) + others)

    young = first_posts(posts, YOUNG, SIZES[1]) + checks(WRITTEN, NUMBERS)
    for start in range(0, len(young), YOUNG_CHECKS):
        yield Site(forum, posts[:YOUNG], young[start : start + YOUNG_CHECKS])

    yield Site(forum, posts[:CLASSIFIEDS], checks(ADS, NUMBERS), "classifieds")


def import_rows(history: list[Post]) -> Iterator[dict[str, str]]:
    for author in dict.fromkeys(post.author for post in history):
        yield {"type": "user", "key": f"user-{author}", "name": author}
    for index, post in enumerate(history):
        topic = f"topic-{post.topic}"
        row = {"author": f"user-{post.author}", "createdAt": post.created.isoformat()}
        row |= {"format": "markdown", "status": "approved"}
        if post.title:
            yield row | {"type": "post", "key": topic, "title": post.title, "body": post.text}
        else:
            yield row | {"type": "comment", "key": f"reply-{index}", "post": topic, "text": post.text}


def check(server: Server, slug: str, site: Site) -> Iterator[Result]:
    for start in range(0, len(site.checks), 50):
        batch = site.checks[start : start + 50]
        samples = [Sample(site.forum, row, post.text, False, title=post.title[:200]) for row, post in batch]
        for (row, post), verdict in zip(batch, server.judge(slug, samples), strict=True):
            yield Result(site, row, post, verdict.stopped)


def measure(binary: Path, checkouts: Path) -> list[Result]:
    texts = {row: entry.posts(checkouts) for row, entry in SPAM.items()} | {
        BLOG_SPAM: blog_spam(checkouts),
        WRITTEN: written("spam topic"),
        NUMBERS: written("support number"),
        HARMLESS: written("harmless number"),
        ADS: written("small ad"),
    }
    results: list[Result] = []
    for forum, entry in FORUMS.items():
        print(f"{binary}: the {forum} forum", file=sys.stderr)
        spaces = {f"site-{number}": site for number, site in enumerate(sites(forum, entry.posts(checkouts), texts))}
        password = secrets.token_hex(16)
        with serve(binary, None, password) as server:
            for slug, site in spaces.items():
                server.create_space(slug, site.preset)
                server.import_rows(binary, slug, import_rows(site.history))
            server.sign_in(password)  # before the token expires
            for slug, site in spaces.items():
                results += check(server, slug, site)
    return results


def table(title: str, rows: list[tuple[str, list[Result]]]) -> Table:
    """Count a text once, however many rounds have checked it."""
    lines: Table = [[title, *(column for forum in FORUMS for column in ("Texts", forum))]]
    for name, results in rows:
        lines.append([name])
        for forum in FORUMS:
            part = [r for r in results if r.site.forum == forum]
            lines[-1] += [f"{len({r.post for r in part}):,}", percent([r.stopped for r in part])]
    return lines


def tables(binary: Path, checkouts: Path) -> dict[str, Table]:
    grown: dict[str, list[Result]] = defaultdict(list)
    young: dict[str, list[Result]] = defaultdict(list)
    classifieds: dict[str, list[Result]] = defaultdict(list)
    for result in measure(binary, checkouts):
        if result.site.preset == "classifieds":
            classifieds[result.row].append(result)
        else:
            (young if len(result.site.history) == YOUNG else grown)[result.row].append(result)

    topics = [r for r in grown[FIRST_POSTS] if r.post.title]
    on_young_site = "… on a site with under 50 posts"
    legitimate = [
        (FIRST_POSTS, grown[FIRST_POSTS]),
        (on_young_site, young[FIRST_POSTS]),
        (FIRST_TOPICS, topics),
        ("… with a link", [r for r in topics if has_link(r.post)]),
        (HARMLESS, grown[HARMLESS]),
        (ADS, classifieds[ADS]),
    ]
    spam = [
        (WRITTEN, grown[WRITTEN]),
        (on_young_site, young[WRITTEN]),
        *((row, grown[row]) for row in (WIKIPEDIA, BLOG_SPAM, TUNED, NUMBERS)),
        (on_young_site, young[NUMBERS]),
        ("… with the `classifieds` preset", classifieds[NUMBERS]),
    ]
    by_size = [
        (f"{name}, after {size:,} posts", [r for r in results if len(r.site.history) == size])
        for name, results in ((FIRST_TOPICS, topics), (WRITTEN, grown[WRITTEN]))
        for size in SIZES
    ]
    return {
        "forum members": table("Legitimate content stopped", legitimate),
        "forum spam": table("Spam stopped", spam),
        "forum sizes": table("Stopped", by_size),
    }
