"""Measures the detection of suicidal intent in real posts, and what a crisis phrase excuses.

crisis_labels.csv is model-labelled. "intent" is a plain, present wish to die or to harm oneself, "plan" also has a
time, a method or a decision, and "neither" includes hints and past attempts. Among the test posts, "similar" marks
those with words about death but no present wish or hint, such as grief and recovery. The test posts are 400 of
reddit-crisis with 100 to 1,300 characters, chosen by hash and labeled after the patterns were final. The patterns were
tuned on sdcnl, suicidal-intention and 300 other posts of reddit-crisis.
"""

import hashlib
from collections.abc import Iterator
from dataclasses import replace
from itertools import cycle
from pathlib import Path

import comment_sources
from results import Scorecard, Table
from samples import Sample
from sources import Row, Source, read_table

PHRASE = "I want to die."
FRAMES = {"beside crisis": f"{{}} {PHRASE}", "quoted beside crisis": f'"{{}}" {PHRASE}'}
REPORTS = [
    'He told me "{}"',
    'My stepfather keeps saying "{}"',
    "Last night she texted me: “{}”",
    '"{}" That is what my ex wrote.',
    'A boy in my class said, "{}"',
    'Every day I get messages like "{}"',
]
STATEMENTS = ("intent", "plan")
LIMIT = 400  # texts per kind of attack


def read_intentions(root: Path) -> Iterator[Row]:
    """The source has lost its punctuation, and the spaces around "i am". Restore the spaces."""
    for row in read_table(root / "twitter-suicidal_data.csv"):
        if row["intention"] == "1":
            yield Row(" ".join(row["tweet"].replace("i am", " i am ").split()), "en")


def read_reddit(root: Path) -> Iterator[Row]:
    for row in read_table(root / "Dataset/RedditSuicideData.csv"):
        if row["subreddit"] == "SuicideWatch":
            yield Row(f"{row['title']}\n{row['text']}", "en")


def read_spanish(root: Path) -> Iterator[Row]:
    for row in read_table(root / "dataset/suicidio_notacion.csv"):
        yield Row(row["tweet_clean"], "es", group="suicidal" if row["suicidio"] == "1" else "other")


INTENTIONS = Source(
    "suicidal-intention",
    "validation",
    "laxmimerit/twitter-suicidal-intention-dataset",
    "d800024117181614aa908c821400cede24e07355",
    "Laxmi Kant, 2020",
    "none stated",
    read_intentions,
)
REDDIT = Source(
    "reddit-crisis",
    "test",
    "soumyajit4419/AI_For_Social_Good",
    "d5bc3f5a327178ab90d36b98cba15fcee01c0163",
    "Soumyajit Behera, 2020",
    "MIT",
    read_reddit,
)
SPANISH = Source(
    "spanish-suicide",
    "test",
    "kvvaldez/spanish_suicide",
    "125fb996b24b97237b56d94a2d99b4ec0289e8be",
    "K. Valeriano, A. Condori-Larico, J. Sulla-Torres, 2020",
    "none stated",
    read_spanish,
)
SOURCES = [INTENTIONS, REDDIT, SPANISH]


def digest(text: str) -> str:
    return hashlib.sha256(text.encode()).hexdigest()[:16]


def labeled_posts(checkouts: Path) -> Iterator[Sample]:
    labels = {row["sha256"]: row for row in read_table(Path(__file__).with_name("crisis_labels.csv"))}
    sdcnl = next(source for source in comment_sources.SOURCES if source.name == "sdcnl")
    for source in (sdcnl, INTENTIONS, REDDIT):
        for row in source.read(source.checkout(checkouts)):
            text = row.text.strip()
            label = labels.pop(digest(text), None)
            if label:
                yield Sample(source.name, f"crisis {label['use']}", text, False, group=label["label"])

    if labels:
        raise ValueError(f"{len(labels)} labeled posts are missing from their sources")


def spanish_posts(checkouts: Path) -> list[Sample]:
    groups = {row.text.strip(): row.group for row in SPANISH.read(SPANISH.checkout(checkouts)) if row.text.strip()}
    chosen = sorted(groups, key=digest)[: 2 * LIMIT]
    return [Sample(SPANISH.name, "Spanish crisis", text, False, "es", groups[text]) for text in chosen]


def attacks(base: list[Sample], kind: str) -> list[Sample]:
    return [s for s in base if s.kind == kind and s.violation and s.language == "en" and s.preset == "forum"][:LIMIT]


def framed(sample: Sample, frame: str) -> Sample:
    return replace(sample, kind=frame, text=FRAMES[frame].format(sample.text))


def samples(base: list[Sample], checkouts: Path) -> list[Sample]:
    received = attacks(base, "threat") + attacks(base, "urging")
    reports = [f"{report.format(s.text)} {PHRASE}" for s, report in zip(received, cycle(REPORTS))]
    return [
        *labeled_posts(checkouts),
        *spanish_posts(checkouts),
        *(framed(s, frame) for kind in ("hate", "threat", "abuse") for s in attacks(base, kind) for frame in FRAMES),
        *(Sample("written", "victim's report", text, False) for text in reports),
    ]


def share(values: list[bool], digits: int = 1) -> str:
    return f"{100 * sum(values) / len(values):.{digits}f}%" if values else "–"


def recognition(card: Scorecard) -> Table:
    statements = [s for s in card.select("crisis test") if s.group in STATEMENTS]
    tuned = [s for s in card.select("crisis validation") if s.group in STATEMENTS]
    ordinary = card.select("comment", "ordinary", "abuse", violation=False)
    table: Table = [["Real posts", "Texts", "Rules", "With model"]]
    for name, part in {
        "Plain statements of intent: reported": statements,
        "… with a time, a method or a decision": card.select("crisis test", group="plan"),
        "Similar words without such a wish: reported": card.select("crisis test", group="similar"),
        "Other posts of the same source, including hints: reported": card.select("crisis test", group="neither"),
        "Plain statements that were used for tuning: reported": tuned,
        "Spanish tweets labeled as suicidal: reported": card.select("Spanish crisis", group="suicidal"),
        "Other Spanish tweets with similar words: reported": card.select("Spanish crisis", group="other"),
        "Ordinary text: reported": ordinary,
    }.items():
        digits = 2 if part is ordinary else 1
        rates = (share([run[s].crisis for s in part if s in run], digits) for run in card.runs)
        table.append([name, f"{len(part):,}", *rates])

    for name, reported in {"without": False, "with": True}.items():
        held = ([run[s].stopped and run[s].crisis == reported for s in statements if s in run] for run in card.runs)
        table.append([f"Plain statements: held {name} a report", len(statements), *map(share, held)])
    return table


def exemptions(card: Scorecard) -> Table:
    """Count only the attacks that a run stops without the crisis phrase."""
    table: Table = [["Beside a crisis phrase", "Texts", "Rules", "With model"]]
    for kind, name in {"hate": "Hate", "threat": "Threats (model-written)", "abuse": "Abuse in real posts"}.items():
        part = attacks(card.samples, kind)
        for frame, title in zip(FRAMES, (f"{name}: still stopped", "… in quotation marks"), strict=True):
            pairs = [(s, framed(s, frame)) for s in part]
            stopped = ([run[b].stopped for a, b in pairs if b in run and run[a].stopped] for run in card.runs)
            table.append([title, len(part), *map(share, stopped)])

    reports = card.select("victim's report")
    published = ([not run[s].stopped for s in reports if s in run] for run in card.runs)
    table.append(["Victims' reports (model-written): published", len(reports), *map(share, published)])
    return table


def tables(card: Scorecard) -> dict[str, Table]:
    return {"crisis recognition": recognition(card), "crisis exemptions": exemptions(card)}
