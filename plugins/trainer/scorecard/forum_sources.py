"""Reads the archives of real forums, and real and model-written topics to post on them."""

import re
from collections.abc import Iterator
from dataclasses import dataclass, replace
from datetime import UTC, datetime
from html import unescape
from pathlib import Path

import yaml

from sources import read_table

MAX_TEXT = 10_000  # characters; the server accepts no longer comment

# Each pattern undoes something that Discourse adds to the Markdown that an author typed. Uploads are left out.
RENDERED = [
    (r'<aside class="onebox.*?href="([^"]*)".*?</aside>', r"<p>\1</p>"),
    (r'<div class="title">\s*<div class="quote-controls">.*?(?=<blockquote>)', ""),
    (r'<a [^>]*class="(?:lightbox|anchor|attachment)".*?</a>|<video.*?</video>', ""),
    (r'<img (?=[^>]*class="emoji)[^>]*alt="([^"]*)"[^>]*>', r"\1"),
    (r'<a [^>]*class="(?:mention|hashtag)[^>]*>(.*?)</a>', r"\1"),
    (r'<a (?=[^>]*class="(?:inline-)?onebox)[^>]*href="([^"]*)".*?</a>', r"\1"),
]
MARKDOWN = [
    (r"<pre[^>]*>\s*<code[^>]*>|</code>\s*</pre>", "\n```\n"),
    (r"</?code[^>]*>", "`"),
    (r"</?(?:strong|b)>", "**"),
    (r"<h[1-6][^>]*>\s*", "\n## "),
    (r"<li>\s*(?:<p>)?", "* "),
    (r"<blockquote>\s*(?:<p>)?", "\n> "),
    (r"<br ?/?>\n?|</p>", "\n"),
    (r"<[^>]*>", ""),
]


@dataclass(frozen=True)
class Post:
    """A topic, or a reply if it has no title."""

    title: str
    text: str  # Markdown
    author: str = ""
    topic: int = 0
    created: datetime = datetime.min


def markdown(html: str) -> str:
    def link(match: re.Match[str]) -> str:
        target, words = match[1], re.sub(r"<[^>]*>", "", match[2]).strip()
        if not target.startswith("http"):
            return words
        return words if words and words in target else f"[{words}]({target})"

    for pattern, replacement in RENDERED:
        html = re.sub(pattern, replacement, html, flags=re.DOTALL)
    html = re.sub(r'<a [^>]*?href="([^"]*)"[^>]*>(.*?)</a>', link, html, flags=re.DOTALL)
    for pattern, replacement in MARKDOWN:
        html = re.sub(pattern, replacement, html)
    return tidy(unescape(html))


def tidy(text: str) -> str:
    """Remove control characters, and the white space that Markdown ignores."""
    text = re.sub(r"[\x00-\x08\x0b-\x1f\x7f]", " ", text)
    return re.sub(r"\n{3,}", "\n\n", re.sub(r"[ \t]+\n", "\n", text)).strip()[:MAX_TEXT]


def field(pattern: str, html: str) -> str:
    match = re.search(pattern, html, re.DOTALL)
    return match[1] if match else ""


def of_members(posts: list[Post]) -> list[Post]:
    """Leave out the forum software's posts, posts without text, and the replies to either."""
    kept = [p for p in posts if p.author not in ("", "system", "discobot") and re.search(r"\w", p.text)]
    opened: set[int] = set()
    result = []
    for post in kept:
        if post.title:
            opened.add(post.topic)
        if post.topic in opened:
            result.append(post)
    return result


def read_redash(root: Path) -> list[Post]:
    """Return the posts, oldest first."""
    posts = []
    for number, path in sorted({int(path.stem): path for path in sorted(root.glob("t/*/[0-9]*.html"))}.items()):
        head, *parts = path.read_text("utf-8").split('<div class="topic-body crawler-post" id="post_')
        title = unescape(field(r'<div id="topic-title">.*?<a [^>]*>(.*?)</a>', head))
        for part in parts:
            text = markdown(field(r'<div class="post" itemprop="\w+">(.*?)<div itemprop="interactionStatistic"', part))
            author = field(r'<span itemprop="name">(.*?)</span>', part)
            created = datetime.fromisoformat(field(r'datetime="(.*?)"', part))
            posts.append(Post(title if part.startswith('1"') else "", text, author, number, created))
    return of_members(sorted(posts, key=lambda post: post.created))


def read_nouns(root: Path) -> list[Post]:
    """Return the topics, oldest first, each with its replies.

    The archive has no dates, so the posts are spread evenly over the forum's lifetime. Only a topic's first 19 replies
    are read, because later ones can be much younger than the next topic.
    """
    posts = []
    for number, path in sorted((int(path.parent.name), path) for path in root.glob("t/*/*/index.html")):
        head, *parts = path.read_text("utf-8").split('<div class="post_container">')
        title = unescape(re.sub(r"<[^>]*>", "", field(r'<h1 class="topic-title">(.*?)</h1>', head)))
        for index, part in enumerate(parts[:20]):
            text = markdown(field(r'<div class="post_content">(.*)', part))
            posts.append(Post("" if index else title, text, field(r'"user_name">(.*?)</div>', part), number))

    opened, archived = datetime(2021, 9, 6, tzinfo=UTC), datetime(2025, 5, 15, tzinfo=UTC)
    step = (archived - opened) // len(posts)
    return of_members([replace(post, created=opened + index * step) for index, post in enumerate(posts)])


def read_metasmoke(root: Path) -> list[Post]:
    """Return the reported questions that have a link. All of them are model-labelled as spam."""
    source = re.sub(r"(?m)^(    \w+:) [&*]\d+", r"\1", (root / "test/fixtures/posts.yml").read_text("utf-8"))
    reports = yaml.load(source, yaml.BaseLoader).values()
    linked = (r for r in reports if "/questions/" in r.get("link", "") and "href=" in r.get("body", ""))
    return list(dict.fromkeys(Post(r["title"], markdown(r["body"])) for r in linked))


def read_wikipedia(root: Path) -> Iterator[Post]:
    """Yield the new pages with a link that administrators deleted as advertising, without their wiki markup."""
    for row in read_table(root / "notebooks/data/enwiki.draft_quality.75_not_OK_sample.censored.tsv", "\t"):
        text = row["censored_text"].replace("\\n", "\n")
        text = re.sub(r"\{\{[^{}]*?(https?://[^\s|{}]+)[^{}]*\}\}", r" \1 ", text)
        text = re.sub(r"\[(https?://[^\s\]]+) ([^\]]+)\]", r"[\2](\1)", text)
        text = re.sub(r"\[\[(?:[^\]]*\|)?([^\]|]*)\]\]", r"\1", text)
        text = tidy(re.sub(r"\{\{[^{}]*\}\}|<[^>]*>|'{2,}|={2,}", " ", text))
        if row["draft_quality"] == "spam" and re.search(r"https?://", text):
            yield Post(row["page_title"].replace("_", " "), text)


def comment_as_topic(comment: str) -> Post:
    """Rewrite a blog comment's links in Markdown, and use its first words as the title."""
    html = re.sub(r"\[(?:url|link)=([^\]]*)\](.*?)\[/(?:url|link)\]", r'<a href="\1">\2</a>', comment)
    text = markdown(re.sub(r"""<a\s[^<>]*?href=["']?([^\s"'<>]+)[^<>]*>""", r'<a href="\1">', html))
    return Post(" ".join(re.findall(r"\w+", re.sub(r"\(?https?://\S+", "", text))[:8]), text)


def written(kind: str) -> list[Post]:
    """Return a section of forum_topics.txt. Its domains get the ending .com, because real spam has no reserved ones."""
    source = Path(__file__).with_name("forum_topics.txt").read_text("utf-8").replace(".example", ".com")
    section = field(rf"\n\[{kind}\](\n.*?)(?:\n\n\[[a-z ]+\]\n|\Z)", source)
    topics = (topic.partition("\n") for topic in section.split("\n# ")[1:])
    return [Post(title, re.sub(r"(?<!\n)\n(?!\n)", " ", text.strip())) for title, _, text in topics]
