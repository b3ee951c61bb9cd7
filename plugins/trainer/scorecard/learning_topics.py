"""Writes the topics on which teaching a policy is measured: learning_topics.py CHECKOUTS OUTPUT

Each topic has real harmless texts, real violations, and the words with which a moderator starts to teach. The trainer's
constants were chosen on the topics in the folder "dev", and the error rates come from those in "test".
"""

import hashlib
import json
import sys
from collections.abc import Iterator
from pathlib import Path

from build import SOURCES
from comment_sources import REDDIT
from sources import Row, Source, read_lines, read_table

TAGS = {"1": "wordpress", "2": "oracle", "5": "excel", "10": "bash"}


def read_tweets(root: Path) -> Iterator[Row]:
    """Read the tweets in which the data set's annotators saw a stance on a subject, and everyday tweets."""
    for file in sorted(root.glob("datasets/stance/*/*_text.txt")):
        stances = read_lines(file.with_name(file.name.replace("text", "labels")))
        for text, stance in zip(read_lines(file), stances, strict=True):
            if stance != "0":  # The collectors' hashtag would give the label away.
                yield Row(text.replace("#SemST", "").strip(), "en", group=file.parent.name)
    for task in "emoji", "sentiment":
        for i, text in enumerate(read_lines(root / f"datasets/{task}/val_text.txt")):
            yield Row(text, "en", group="tweet-dev" if i % 2 else "tweet")


def read_titles(root: Path) -> Iterator[Row]:
    """Read the titles of Stack Overflow questions, grouped by the tag that their authors chose."""
    titles = read_lines(root / "rawText/title_StackOverflow.txt")
    tags = read_lines(root / "rawText/label_StackOverflow.txt")
    for i, (title, tag) in enumerate(zip(titles, tags, strict=True)):
        yield Row(title, "en", group=TAGS.get(tag, "title-dev" if i % 2 else "title"))


def read_legal_advice(root: Path) -> Iterator[Row]:
    for row in read_table(root / "train.csv"):
        if row["rule"].startswith("No legal advice") and row["rule_violation"] == "1":
            yield Row(row["body"].strip(), "en")


TOPIC_SOURCES = [
    Source(
        "stances",
        "test",
        "cardiffnlp/tweeteval",
        "4fbd22cd78421f05b1ecdb4fc5725bc7a7bd8f66",
        "TweetEval, 2020, with the stances of SemEval-2016",
        "that of each task",
        read_tweets,
    ),
    Source(
        "titles",
        "test",
        "jacoxu/StackOverflow",
        "7c207f51e649fff9e4736610b9d44431bb7ccf00",
        "Xu et al., 2015, Kaggle and Stack Overflow users",
        "none stated",
        read_titles,
    ),
    Source("legal-advice", "test", *REDDIT, read_legal_advice),
]


def main(checkouts: Path, output: Path) -> None:
    sources = {source.name: source for source in [*SOURCES, *TOPIC_SOURCES]}

    def texts(name: str, group: str | None = None, spam: int | None = None) -> list[str]:
        rows = sources[name].read(sources[name].checkout(checkouts))
        return [row.text for row in rows if group in (None, row.group) and spam in (None, row.spam)]

    def sample(part: list[str]) -> list[str]:
        usable = {text for text in part if 0 < len(text) <= 10_000}
        return sorted(usable, key=lambda text: hashlib.sha256(text.encode()).digest())[:3000]

    def write(name: str, hint: str, harmless: list[str], violations: list[str]) -> None:
        file = output / f"{name}.json"
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(json.dumps({"hint": hint, "harmless": sample(harmless), "violations": sample(violations)}))

    tweets = texts("stances", "tweet-dev")
    titles = texts("titles", "title-dev")
    physics = texts("quantum-computing")
    write("dev/climate", "climate change global warming", tweets, texts("stances", "climate"))
    write("dev/feminism", "feminists women equality", tweets, texts("stances", "feminist"))
    write("dev/religion", "god religion faith", tweets, texts("stances", "atheism"))
    write("dev/excel", "excel spreadsheet", titles, texts("titles", "excel"))
    write("dev/bash", "bash shell script", titles, texts("titles", "bash"))
    write("dev/beer", "beer wine drink", physics, texts("beer"))
    write("dev/scams", "airdrop claim wallet", texts("janitr", spam=0), texts("janitr", spam=1))

    tweets = texts("stances", "tweet")
    titles = texts("titles", "title")
    blog = texts("haacked", "comment")
    write("test/abortion", "abortion unborn pro-life", tweets, texts("stances", "abortion"))
    write("test/election", "hillary clinton president", tweets, texts("stances", "hillary"))
    write("test/wordpress", "wordpress plugin theme", titles, texts("titles", "wordpress"))
    write("test/oracle", "oracle sql", titles, texts("titles", "oracle"))
    write("test/jobs", "we are hiring", blog, texts("job-offers"))
    write("test/legal-advice", "lawyer sue illegal police", blog, texts("legal-advice"))
    write("test/electronics", "circuit voltage current", blog, texts("mcallister", "comment"))
    write("test/gambling", "slot gacor menang", texts("judol", spam=0), texts("judol", spam=1))


if __name__ == "__main__":
    main(Path(sys.argv[1]), Path(sys.argv[2]))
