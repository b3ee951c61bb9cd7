#!/usr/bin/env python3
"""Convert Discourse's public JSON to rows for `ticketing import jsonl`. See docs/guides/importing.md."""

import argparse
import json
import re
import sys
from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from discourse_markdown import convert, split, without_controls

Record = dict[str, Any]

# The server's limits, in characters.
MAX_TOPIC = 20_000
MAX_COMMENT = 10_000

# Discourse's other types are notes such as "closed this topic", and whispers among staff.
REGULAR_POST = 1
MODERATOR_POST = 2

# The server converts a post with such markup better than discourse_markdown does.
HTML_BLOCK = re.compile(r"^ {0,3}<(?:table|ul|ol)\b", re.MULTILINE)


@dataclass
class Forum:
    """Everything that the files say, by Discourse's IDs."""

    categories: dict[int, Record] = field(default_factory=dict)
    topics: dict[int, Record] = field(default_factory=dict)
    posts: dict[int, Record] = field(default_factory=dict)

    def add(self, document: Record) -> None:
        """Add a response of Discourse's API, or a single post."""
        if "post_stream" in document:
            self.add_topic(document)
            posts = document["post_stream"]["posts"]
        elif "post_number" in document:
            posts = [document]
        else:
            posts = document.get("latest_posts", [])
        for post in posts:
            self.add_post(post)

        for topic in document.get("topic_list", {}).get("topics", []):
            self.add_topic(topic)
        for category in document.get("category_list", document).get("categories", []):
            for each in [category, *category.get("subcategory_list", [])]:
                self.categories[each["id"]] = each

    def add_topic(self, topic: Record) -> None:
        if "id" in topic:  # further pages of a long topic have only posts
            self.topics.setdefault(topic["id"], {}).update(topic)

    def add_post(self, post: Record) -> None:
        """Keep the newest version, because an archive can have a post under several file names."""
        if missing := {"id", "topic_id", "post_number", "created_at"} - post.keys():
            raise ValueError(f"a post lacks {', '.join(sorted(missing))}")

        known = self.posts.get(post["id"])
        if known is None or post.get("updated_at", "") >= known.get("updated_at", ""):
            self.posts[post["id"]] = post

    def unlisted_category_name(self, category_id: int) -> str:
        """Name a category that no file lists, by the topic with which Discourse describes it, or else by its ID."""
        for post in sorted(self.posts.values(), key=lambda post: post["topic_id"]):
            about = re.fullmatch("About the (.+) category", post.get("topic_title", ""))
            if about and post.get("category_id") == category_id:
                return about[1]
        return f"Category {category_id}"


def read(paths: list[Path]) -> Forum:
    forum = Forum()
    for path in paths:
        for file in sorted(path.rglob("*.json")) if path.is_dir() else [path]:
            try:
                forum.add(json.loads(file.read_bytes()))
            except (OSError, ValueError) as error:
                sys.exit(f"{file}: {error}")
            except (AttributeError, KeyError, TypeError) as error:
                sys.exit(f"{file}: this is not JSON from Discourse ({error!r})")
    return forum


def status_of(post: Record, is_topic: bool) -> str:
    """A topic cannot be a placeholder. If its author deleted it, Discourse has already replaced the text."""
    if not is_topic and (post.get("user_deleted") or post.get("deleted_at")):
        return "deleted"
    if post.get("hidden") or post.get("deleted_at"):
        return "rejected"
    return "approved"


class Converter:
    """Makes the rows, and counts what the owner should know about."""

    def __init__(self, forum: Forum, site: str) -> None:
        self.forum = forum
        self.site = site
        self.notes: Counter[str] = Counter()
        self.users: set[str] = set()

    def rows(self) -> Iterator[Record]:
        by_topic: dict[int, list[Record]] = {}
        for post in sorted(self.forum.posts.values(), key=lambda post: (post["topic_id"], post["post_number"])):
            by_topic.setdefault(post["topic_id"], []).append(post)
        for topic_id, posts in by_topic.items():
            yield from self.topic_rows(topic_id, posts)

    def category(self, category_id: int | None) -> Record:
        if not category_id:
            return {}
        if category_id not in self.forum.categories:
            self.notes["categories whose name is guessed, because no file lists them (add site.json)"] += 1
            self.forum.categories[category_id] = {"name": self.forum.unlisted_category_name(category_id)}
        return self.forum.categories[category_id]

    def topic_rows(self, topic_id: int, posts: list[Record]) -> Iterator[Record]:
        newest = max(posts, key=lambda post: post.get("updated_at", ""))
        topic: Record = {"title": newest.get("topic_title"), "category_id": newest.get("category_id")}
        topic |= self.forum.topics.get(topic_id, {})
        category = self.category(topic["category_id"])
        if topic.get("archetype") == "private_message" or category.get("read_restricted"):
            self.notes["private topics, which are left out"] += 1
            return

        saved = {post["id"] for post in posts}
        self.notes["posts that their topic lists, but no file has"] += len(
            set(topic.get("post_stream", {}).get("stream", [])) - saved
        )

        opening: Record = {
            "type": "post",
            "key": f"discourse-topic-{topic_id}",
            "title": topic["title"] or f"Topic {topic_id}",
            "category": "" if category.get("slug") == "uncategorized" else category.get("name", ""),
            "tags": [tag if isinstance(tag, str) else tag["name"] for tag in topic.get("tags") or []],
            "locked": bool(topic.get("closed") or topic.get("archived")),
            "status": "approved",
        }
        if posts[0]["post_number"] != 1:
            self.notes["topics whose first post no file has"] += 1
            yield opening | {"text": "The first post of this topic was not saved."}

        keys: dict[int, str] = {}  # of the comments, by post number
        for post in posts:
            if post is posts[0] and post["post_number"] == 1:
                yield from self.post_rows(post, opening)
            elif post.get("post_type", REGULAR_POST) in (REGULAR_POST, MODERATOR_POST):
                comment = {
                    "type": "comment",
                    "key": f"discourse-post-{post['id']}",
                    "post": opening["key"],
                    "parent": keys.get(post.get("reply_to_post_number") or 0),
                }
                keys[post["post_number"]] = comment["key"]
                yield from self.post_rows(post, comment)
            else:
                self.notes["whispers and action notes, which are left out"] += 1

    def post_rows(self, post: Record, row: Record) -> Iterator[Record]:
        """Complete a topic's or a comment's row. The rest of a long text follows in replies."""
        author = f"discourse-user-{post['user_id']}" if post.get("user_id") else ""
        if author and author not in self.users:
            self.users.add(author)
            yield {"type": "user", "key": author, "name": post["username"]}

        is_topic = row["type"] == "post"
        status = status_of(post, is_topic)
        shared = {"author": author, "createdAt": post["created_at"], "status": status, "format": "markdown"}

        self.notes["posts without Markdown, whose HTML is used (add include_raw=true)"] += "raw" not in post
        if "raw" not in post or HTML_BLOCK.search(post["raw"]):
            yield row | shared | {"format": "html", "text": without_controls(post.get("cooked", "")), "truncate": True}
            return

        text = convert(post["raw"], post.get("cooked", ""), self.site)
        first, *rest = split(text, MAX_TOPIC if is_topic else MAX_COMMENT, MAX_COMMENT)
        yield row | shared | {"text": first}

        self.notes["long posts, which continue in replies"] += bool(rest)
        for number, part in enumerate(rest, 2):
            yield shared | {
                "type": "comment",
                "key": f"discourse-post-{post['id']}-part-{number}",
                "post": row["key"] if is_topic else row["post"],
                "parent": None if is_topic else row["key"],
                "text": part,
            }


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--site", required=True, help="the old forum's address, for links to its uploads")
    parser.add_argument("paths", nargs="+", type=Path, help="JSON files, or directories of them")
    arguments = parser.parse_args()
    if not re.match(r"https?://[^/]", arguments.site):
        parser.error("--site must start with https:// or http://")

    forum = read(arguments.paths)
    if not forum.posts:
        sys.exit("The files have no posts.")

    converter = Converter(forum, arguments.site.rstrip("/"))
    for row in converter.rows():
        print(json.dumps({name: value for name, value in row.items() if value}))
    for note, count in (+converter.notes).items():
        print(f"{note}: {count}", file=sys.stderr)


if __name__ == "__main__":
    main()
