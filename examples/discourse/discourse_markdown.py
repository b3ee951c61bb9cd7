"""Rewrite Discourse's additions to Markdown, and leave code as it is."""

import html
import re
from collections.abc import Callable, Iterator
from itertools import chain

FENCE = re.compile(r"(?P<indent>(?:[ \t>]|[-*+] |\d+[.)] )*)(?P<marks>`{3,}(?!.*`)|~{3,})(?P<info>.*)")
BLOCK_TAG = re.compile(r"(\[/?(?:quote|details)(?:=[^\]\n]*| open)?\])", re.IGNORECASE)
# The lines that open a block of code or a formula, with the line that ends it and its language.
LITERAL_BLOCKS = {"$$": ("$$", "latex"), "[code]": ("[/code]", ""), "<pre>": ("</pre>", "")}
LITERAL_START = re.compile(r"\s*(\$\$|\[code\]|<pre>)\s*| {0,3}(<pre>)(.*)")
LITERAL_FENCE = "~~~~"  # such a block may contain fences of backticks
# Code spans and formulas. Formulas become code, because Markdown would take their _, * and \ for markup.
VERBATIM = re.compile(
    r"\[code\](?P<code>.+?)\[/code\]|(?P<marks>`+).+?(?P=marks)"
    r"|(?P<math>\$\$[^$`]+\$\$|(?<![\w$\\])\$[^\s$`](?:[^$`]*[^\s$`])?\$(?![\w$]))"
)
IMAGE_SIZE = re.compile(r"\|(?:\d+x\d+[^\]]*|attachment|video|audio)(?=\]\()")
DEFINITION = re.compile(r"^ {0,3}\[([^\]^]+)\]:[ \t]*(https?://\S+).*$", re.MULTILINE)
INLINE_TAGS: list[tuple[str, str | Callable[[re.Match[str]], str]]] = [
    (r"<img\b[^>]*?\bsrc=[\"']([^\"']+)[^>]*>", r"![image](\1)"),
    (r"<a\b[^>]*?\bhref=[\"']([^\"']+)[^>]*>(.*?)</a>", r"[\2](\1)"),
    (r"\[url=\"?([^\]\"]+)\"?\](.*?)\[/url\]", r"[\2](\1)"),
    (r"</?(?:b|strong|summary)>|\[/?b\](?!\()", "**"),
    (r"</?(?:s|del|strike)>", "~~"),
    (r"\[/?spoiler\]", "||"),
    (r"<sup>(.*?)</sup>", r"^\1"),
    (r"<sub>(.*?)</sub>", r"\\_\1"),
    (r"^\s*<h([1-6])>", lambda found: "#" * int(found[1]) + " "),
    (r"^\s*<hr ?/?>\s*$", "***"),
    (r"\[date=(\S+) time=(\S+) timezone=\"?([^\"\]\s]+)[^\]]*\]", r"\1 \2 (\3)"),
    (r"<br ?/?>", " "),
    (r"</h[1-6]>|</?p(?: align[^>]*)?>", ""),
    (r"</?(?:details|small|div|kbd)\b[^>]*>|\[u\](?=.*\[/u\])|\[/u\]|<!--.*?-->", ""),
]


def fence_after(line: str, fence: str) -> str:
    """Return the line that opened the code block which continues after a line, or "" outside of code."""
    found = FENCE.fullmatch(line)
    opened = FENCE.fullmatch(fence)
    if not found:
        return fence
    if not opened:
        return line
    closes = found["marks"].startswith(opened["marks"]) and not found["info"].strip()
    return "" if closes else fence


def closing(fence: str) -> str:
    """Return the line that ends a code block."""
    opened = FENCE.fullmatch(fence)
    return re.sub(r"[^>\t]", " ", opened["indent"]) + opened["marks"] if opened else ""


class Rewriter:
    """Rewrites one post."""

    def __init__(self, raw: str, cooked: str, site: str) -> None:
        self.site = site
        self.references = {name.lower(): url for name, url in DEFINITION.findall(raw)}
        self.images = {  # by the name that follows upload://
            name: html.unescape(url)
            for url, name in re.findall(r'<img src="([^"]+)"[^>]*? data-base62-sha1="(\w+)"', cooked)
        }
        self.quoted: list[str] = []  # the authors of the open quotes
        self.lines: list[str] = []

    def write(self, line: str) -> None:
        self.lines.append("> " * len(self.quoted) + line)

    def end_paragraph(self) -> None:
        blank = ("> " * len(self.quoted)).rstrip()
        if self.lines and self.lines[-1].rstrip() != blank:
            self.lines.append(blank)

    def rewrite(self, raw: str) -> str:
        lines = iter(raw.replace("\r\n", "\n").split("\n"))
        for line in lines:
            if opened := LITERAL_START.fullmatch(line):
                self.literal_block(opened[1] or opened[2], opened[3] or "", lines)
            elif FENCE.fullmatch(line):
                self.fenced_block(line, lines)
            else:
                self.prose(line)
        return "\n".join(self.lines).strip("\n")

    def literal_block(self, opening: str, first: str, lines: Iterator[str]) -> None:
        """Write a block whose tags may share their lines with its text. first is the text after the opening tag."""
        end, language = LITERAL_BLOCKS[opening]
        self.write(LITERAL_FENCE + language)
        after = ""
        for line in chain([first] if first else [], lines):
            if self.ends_quote(line, LITERAL_FENCE):
                return
            text, closed, after = line.partition(end)
            if opening == "<pre>":
                text = html.unescape(re.sub(r"^<code\b[^>]*>|</code>$", "", text))
            if text.strip() or not closed:
                self.write(text)
            if closed:
                break
        self.write(LITERAL_FENCE)
        if after.strip():
            self.prose(after.strip())

    def fenced_block(self, fence: str, lines: Iterator[str]) -> None:
        self.write(fence)
        for line in lines:
            if self.ends_quote(line, fence):
                return
            self.write(line)
            if not fence_after(line, fence):
                return

    def ends_quote(self, line: str, fence: str) -> bool:
        """Close a code block and its quote, if the line ends the quote within the code."""
        if not self.quoted or line.strip() != "[/quote]":
            return False
        self.write(closing(fence))
        self.block_tag("[/quote]")
        return True

    def prose(self, line: str) -> None:
        is_indented_code = line.startswith(("    ", "\t")) and not re.match(r"\s*([-*+]|\d+[.)]) |.*upload://", line)
        if is_indented_code and not BLOCK_TAG.fullmatch(line.strip()):
            self.write(line)
        elif not line.strip():
            self.end_paragraph()
        elif not BLOCK_TAG.search(VERBATIM.sub("", line)):
            self.write(self.inline(line))
        else:
            for piece in BLOCK_TAG.split(line):
                if BLOCK_TAG.fullmatch(piece):
                    self.block_tag(piece)
                elif piece.strip("> \t"):
                    self.write(self.inline(piece.strip()))

    def block_tag(self, tag: str) -> None:
        name, _, value = tag[1:-1].partition("=")
        name = name.lower()
        value = value.strip("\"'“”")
        self.end_paragraph()
        if name == "quote":
            username = re.search(r"username:\s*([^,]+)", value)
            self.quoted.append(username[1] if username else value.split(",")[0])
        elif name == "/quote" and self.quoted:
            if self.quoted[-1]:
                self.write("— " + re.sub(r"([\\`*_\[\]<|~])", r"\\\1", self.quoted[-1]))
            self.quoted.pop()
            self.end_paragraph()
        elif name == "details" and value:
            self.write(f"**{value.strip()}**")
            self.end_paragraph()

    def inline(self, line: str) -> str:
        return "".join(self.inline_pieces(line))

    def inline_pieces(self, line: str) -> Iterator[str]:
        done = 0
        for found in VERBATIM.finditer(line):
            yield self.markup(line[done : found.start()])
            if found["code"]:
                yield f"`` {found['code']} ``"
            else:
                yield f"`{found[0]}`" if found["math"] else found[0]
            done = found.end()
        yield self.markup(line[done:])

    def markup(self, text: str) -> str:
        for pattern, replacement in INLINE_TAGS:
            text = re.sub(pattern, replacement, text)
        text = re.sub(r"\[([^\[\]]+)\](?:\[([^\[\]]*)\])?(?![(:])", self.reference_link, text)
        text = IMAGE_SIZE.sub("", text).replace("![](", "![image](")
        text = re.sub(r"\]\(/(?!/)", lambda _: f"]({self.site}/", text)
        return re.sub(r"upload://(\w+)(\.\w+)?", self.upload_url, text)

    def reference_link(self, found: re.Match[str]) -> str:
        url = self.references.get((found[2] or found[1]).lower())
        return f"[{found[1]}]({url})" if url else found[0]

    def upload_url(self, found: re.Match[str]) -> str:
        return self.images.get(found[1]) or f"{self.site}/uploads/short-url/{found[1]}{found[2] or ''}"


def convert(raw: str, cooked: str, site: str) -> str:
    """Return a post's Markdown in the syntax that ticketing renders. cooked is its HTML, which locates its images."""
    return Rewriter(raw, cooked, site).rewrite(raw)


def without_controls(cooked: str) -> str:
    """Return a post's HTML without the icons, avatars and image sizes that Discourse adds."""
    controls = r'<div class="meta">.*?</div>|<svg\b.*?</svg>|<img [^>]*class="avatar"[^>]*>'
    return re.sub(controls, "", cooked, flags=re.DOTALL)


def split(text: str, first_limit: int, limit: int) -> list[str]:
    """Divide a text into parts within the limits, between paragraphs if possible. Divided code stays code."""
    parts = []
    room = first_limit
    while len(text) > room:
        end, fence = cut(text[: room - 100])  # leaves room to close a code block
        parts.append(f"{text[:end]}\n{closing(fence)}".rstrip())
        rest = text[end:].removeprefix("\n")
        text = f"{fence}\n{rest}" if fence else rest.lstrip("\n")
        room = limit
    return [*parts, text]


def cut(text: str) -> tuple[int, str]:
    """Return the best place to end a part in the second half of a text, and the code block that is open there."""
    at_paragraph = None
    at_line = None
    fence = ""
    end = -1
    for line in text.split("\n")[:-1]:
        end += len(line) + 1
        fence = fence_after(line, fence)[:80]  # the next part repeats it
        if end > len(text) // 2:
            at_line = (end, fence)
            if not line and not fence:
                at_paragraph = at_line
    return at_paragraph or at_line or (len(text), fence)
