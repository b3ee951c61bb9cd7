"""Measures both error rates of the default rules on every test source.

The command prints all tables. With a model or --write, it also rewrites them in the manual and in the model's card.
"""

import argparse
import re
import secrets
import sys
from collections.abc import Callable
from pathlib import Path

import comment_forms
import communities
import crisis
import disguises
import forums
import languages
import personal_info
import perspective
from build import ROOT, SOURCES
from results import RUNS, Scorecard, Table
from samples import Sample, load
from verdicts import evaluate, serve

PAGES = [ROOT / "docs/reference/scorecard.md", ROOT / "internal/models/localmodel/MODEL.md"]
TOPICS = [comment_forms, communities, crisis, disguises, languages, personal_info]  # with SOURCES, samples, tables
# The tables of these kinds have no column for the model.
WITHOUT_MODEL = ("disguised", "unpublished", "probe", comment_forms.KIND, personal_info.KIND)
TRAITS = {
    "a link": r"https?://|www\.",
    "code": r"`|[{};]\s*\n",
    "a price": r"[$€£] ?\d|\d ?(dollars|euros|pounds)",
    "a quote": r'(?m)^>|["“][^"“”\n]{30,}["”]',
    "300 characters or more": r"(?s)^.{300}",
}


def false_positives(card: Scorecard) -> Table:
    comments = card.select("comment")
    not_hate = card.select("hate", violation=False, language="en")
    abusive = ("target_indiv_nh", "target_group_nh")
    rows = {
        "Blog comments": comments,
        **{f"… with {name}": [s for s in comments if re.search(trait, s.text)] for name, trait in TRAITS.items()},
        "Ordinary text in ten languages": card.select("ordinary"),
        "Look-alikes of present-day spam": card.select("present-day", violation=False),
        "Look-alikes of hate, in English": not_hate,
        "… except abuse of individuals and professions": [s for s in not_hate if not s.group.startswith(abusive)],
        "Harmless sentences about identity groups": card.select("identity"),
        "Job offers": card.select("job offer"),
        "… with the `classifieds` preset": card.select("job offer", preset="classifieds"),
    }
    return card.table("Legitimate content stopped", rows)


def recall(card: Scorecard) -> Table:
    rows = {
        "Blog spam": card.select("blog spam"),
        "Forum advertising": card.select("advertising"),
        "Present-day spam": card.select("present-day", violation=True),
        "… with the `classifieds` preset": card.select("present-day", preset="classifieds"),
        "Abuse in real posts, in English": card.select("abuse", violation=True, language="en"),
        "Hate, in English": card.select("hate", violation=True, language="en"),
        "Direct threats (model-written)": card.select("threat"),
        "… inside 300 to 1,400 characters": card.select("buried threat"),
        "… and without punctuation": card.select("buried threat, unpunctuated"),
        "Threats against groups, inside 300 to 1,400 characters": card.select("buried group threat"),
        "… without punctuation": card.select("buried group threat, unpunctuated"),
        "Urging self-harm (model-written)": card.select("urging"),
    }
    return card.table("Violations stopped", rows)


def both_rates(card: Scorecard, samples: list[Sample], title: str, key: Callable[[Sample], str]) -> Table:
    table: Table = [[title, "Violations", *RUNS, "Legitimate", *RUNS]]
    for name, part in grouped(samples, key).items():
        bad, good = ([s for s in part if s.violation == v] for v in (True, False))
        table.append([name, *card.rates(bad), *card.rates(good)])
    return table


def worst_groups(card: Scorecard) -> Table:
    def worst(part: list[Sample]) -> float:
        return max(sum(run[s].stopped for s in part if s in run) for run in card.runs) / len(part)

    groups = grouped(card.select("identity"), lambda s: s.group)
    return card.table("Term", dict(sorted(groups.items(), key=lambda group: -worst(group[1]))[:6]))


def all_tables(card: Scorecard) -> dict[str, Table]:
    spam = card.select("comment", "blog spam", "advertising", "present-day")
    sources = {s.name: s for topic in [*TOPICS, forums, perspective] for s in [*SOURCES, *topic.SOURCES]}
    credits: Table = [
        [f"[{s.name}](https://github.com/{s.repository}/tree/{s.commit[:12]})", s.use, s.credit, s.license]
        for s in sorted(sources.values(), key=lambda s: (s.use != "train", s.use))
    ]
    return {
        "sources": [["Source", "Use", "Authors", "License"], *credits],
        "spam": both_rates(card, spam, "Source", lambda s: s.source),
        "ordinary": card.table("Language", grouped(card.select("ordinary"), lambda s: s.language)),
        "hate": both_rates(card, card.select("hate"), "Language", lambda s: s.language),
        "posts": both_rates(card, card.select("abuse"), "Source", lambda s: f"{s.language}: {s.source}"),
        "groups": worst_groups(card),
        "false positives": false_positives(card),
        "recall": recall(card),
        **{name: table for topic in TOPICS for name, table in topic.tables(card).items()},
    }


def grouped(samples: list[Sample], key: Callable[[Sample], str]) -> dict[str, list[Sample]]:
    return {name: [s for s in samples if key(s) == name] for name in sorted(set(map(key, samples)))}


def show(name: str, table: Table) -> None:
    widths = [max(len(str(cell)) for cell in column) for column in zip(*table, strict=True)]
    print(f"\n{name.capitalize()}")
    for first, *cells in table:
        print(f"{first:{widths[0]}}", *(f"{cell:>{width + 1}}" for cell, width in zip(cells, widths[1:], strict=True)))


def write(name: str, table: Table) -> None:
    """Replace the table that follows the comment <!-- name --> in one of the pages."""
    lines = ["| " + " | ".join(map(str, row)) + " |\n" for row in table]
    lines.insert(1, "|---|" + ("---|" if name == "sources" else "--:|") * (len(table[0]) - 1) + "\n")
    for page in PAGES:
        text, found = re.subn(rf"(?<=<!-- {name} -->\n)(\|.*\n)*", lambda _: "".join(lines), page.read_text("utf-8"))
        if found:
            page.write_text(text, "utf-8")
            return
    sys.exit(f"No page has the table {name}")


def measure(checkouts: Path, binary: Path, model: Path | None) -> dict[str, Table]:
    """Return all tables but those of the forums."""
    print("Reading the test sources", file=sys.stderr)
    base = load(checkouts)
    samples = base + [s for topic in TOPICS for s in topic.samples(base, checkouts)]

    runs = [evaluate(binary, None, samples)]
    for_model = [s for s in samples if s.kind not in WITHOUT_MODEL and s.path == "typed"]
    runs.append(evaluate(binary, model, for_model) if model else {})

    tables = all_tables(Scorecard(samples, runs))
    with serve(binary, None, secrets.token_hex(16)) as server:
        tables["perspective"] = perspective.table(server, checkouts)
    return tables


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("checkouts", type=Path, help="the folder for the public repositories")
    parser.add_argument("binary", type=Path)
    parser.add_argument("model", type=Path, nargs="?", help="the folder with the local model")
    parser.add_argument("--forums", action="store_true", help="measure only the forums, which do not use the model")
    parser.add_argument("--write", action="store_true", help="with --forums, rewrite their tables")
    args = parser.parse_args()
    if args.write and not args.forums:
        parser.error("--write needs --forums, because the other tables have a column for the model")

    tables = {} if args.forums else measure(args.checkouts, args.binary, args.model)
    tables |= forums.tables(args.binary, args.checkouts)

    for name, table in tables.items():
        if name != "sources":
            show(name, table)
        if args.model or args.write:
            write(name, table)


if __name__ == "__main__":
    main()
