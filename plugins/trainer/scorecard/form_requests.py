"""Builds the request for a sample, as each kind of comment form sends it."""

import html
import re
import secrets
from typing import Any

from samples import Sample

REMARKS = ("Good point.", "I agree with that.", "Same here.")
LINK_TAG = re.compile(r"""<a\s[^<>]*?href=["']?(https?://[^\s"'<>]+)[^<>]*>""", re.IGNORECASE)
STRAY_SPACE = re.compile(r" (?=\n \n)|(?<= \n) (?=\n)|(?<=[a-zI\x80-\uffff]) (?=\n[a-z\x80-\uffff])")


def through_wordpress(text: str) -> str:
    """Imitate WordPress, which normalizes link tags, and the plugin, which keeps typed markup and spaces visible."""
    tags = [html.escape(f'<a href="{target}">') for target in LINK_TAG.findall(text)]
    text = STRAY_SPACE.sub("&ensp;", LINK_TAG.sub("<a>", text))
    return "\n\n".join([text, *tags]).replace("\n", "<br>\n")


def item_of(sample: Sample) -> dict[str, Any]:
    """Return an item of the Moderation API by a new author."""
    author = {"id": secrets.token_hex(8), "name": sample.name, "url": "" if sample.path == "widget" else sample.website}
    return {
        "id": secrets.token_hex(8),
        **({"title": sample.title} if sample.title else {}),
        "text": through_wordpress(sample.text) if sample.path == "wordpress" else sample.text,
        "format": "html" if sample.path in ("html", "wordpress") else "text",
        "author": author,
    }
