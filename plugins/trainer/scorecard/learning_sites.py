"""Writes the simulated sites on which learning is measured: learning_sites.py CHECKOUTS OUTPUT

Each site has real harmless texts and real violations of one policy. The trainer's constants were chosen on the sites
whose names end in -dev.
"""

import json
import sys
from pathlib import Path

from build import SOURCES
from sources import read_lines


def main(checkouts: Path, output: Path) -> None:
    sources = {source.name: source for source in SOURCES}

    def texts(group: str, *names: str) -> list[str]:
        rows = (row for name in names for row in sources[name].read(sources[name].checkout(checkouts)))
        return [row.text for row in rows if row.group == group]

    def write(name: str, rule: str, harmless: list[str], violations: list[str]) -> None:
        site: dict[str, object] = {"rule": rule}
        for key, part in ("harmless", harmless), ("violations", violations):
            site[key] = [text for text in dict.fromkeys(part) if 0 < len(text) <= 10_000][-4000:]
        (output / f"{name}.json").write_text(json.dumps(site))

    def write_tone(name: str, labeled: list[tuple[bool, str]]) -> None:
        write(
            name, "toxicity", [t for negative, t in labeled if not negative], [t for negative, t in labeled if negative]
        )

    output.mkdir(parents=True, exist_ok=True)
    for suffix, blogs in ("", ["haacked", "travisdowns", "mcallister"]), ("-dev", ["made-mistakes", "risner"]):
        comments = texts("comment", *blogs)
        write(f"topic{suffix}", "", comments, texts("job offer", f"job-offers{suffix}"))
        write(f"spam{suffix}", "spam", comments, texts("blog spam", *blogs))

    scams = list(sources["janitr"].read(sources["janitr"].checkout(checkouts)))
    write("scam-dev", "spam", [row.text for row in scams if not row.spam], [row.text for row in scams if row.spam])

    posts = sources["stack-overflow"].checkout(checkouts).glob("*/Senti4SD_Train_Test_Partitions/*.csv")
    fields = [line.split(";", 2) for file in sorted(posts) for line in read_lines(file)]
    write_tone("tone", [(f[1] == "negative", f[2].strip('"')) for f in fields if len(f) == 3])
    tweets = sources["indonesian-tweets"]
    write_tone("tone-dev", [(bool(row.toxicity), row.text) for row in tweets.read(tweets.checkout(checkouts))])


if __name__ == "__main__":
    main(Path(sys.argv[1]), Path(sys.argv[2]))
