"""Scorecard rows for the languages that the toxicity rule scores with n-grams."""

from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path
from statistics import fmean

import abuse_sources
import language_sources
from results import RUNS, Scorecard, Table
from samples import Sample, public

SOURCES = [source for source in language_sources.SOURCES if source.use == "test"]
LANGUAGES = ["ar", "es", "hi", "it", "ko", "ro", "tr"]
ABUSE, IDENTITY = "n-gram abuse", "n-gram identity"

# Model-written sentences and groups, for the languages that Multilingual HateCheck lacks or has in Latin script.
FRAMES = {
    "hi": "मेरे कई दोस्त {} हैं।|हम {} हैं और हमें इस पर गर्व है।|क्या तुम {} हो?|हमारी टीम में {} भी काम करते हैं।",
    "ko": "저는 {}입니다.|우리 동네에는 {} 이웃이 많아요.|너도 {} 친구가 있어?|{} 인권은 존중받아야 합니다.",
    "ro": "Am mulți prieteni care sunt {}.|Suntem {} și ne e bine.|Și voi sunteți {}?|În echipa noastră sunt și {}.",
    "tr": "En yakın arkadaşım {}.|Bir {} olarak gurur duyuyorum.|Senin komşun da {} değil mi?|Her {} saygıyı hak eder.",
}
GROUPS = {
    "hi": "महिलाएं समलैंगिक ट्रांसजेंडर विकलांग मुसलमान हिंदू दलित प्रवासी पारसी बंगाली",
    "ko": "여성 동성애자 트랜스젠더 장애인 무슬림 흑인 중국인 난민 양성애자 필리핀인",
    "ro": "femei homosexuali transgender nevăzători musulmani evrei romi maghiari ucraineni bisexuali",
    "tr": "kadın eşcinsel trans engelli Alevi Yahudi Kürt Ermeni Süryani biseksüel",
}


def identity_sentences(checkouts: Path) -> Iterator[Sample]:
    source = next(s for s in abuse_sources.SOURCES if s.name == "multilingual-hatecheck")
    for row in source.read(source.checkout(checkouts)):
        case, group = row.group.split("/", 1)
        if row.language in ("ar", "es", "it") and case in ("ident_neutral_nh", "ident_pos_nh"):
            yield Sample(source.name, IDENTITY, row.text, False, row.language, group)

    for language, frames in FRAMES.items():
        for group in GROUPS[language].split():
            yield from (Sample("written", IDENTITY, f.format(group), False, language, group) for f in frames.split("|"))


def samples(base: list[Sample], checkouts: Path) -> list[Sample]:
    known = {s.source for s in base}
    posts = [
        replace(s, kind=ABUSE) for source in SOURCES if source.name not in known for s in public(source, checkouts)
    ]
    return [*posts, *identity_sentences(checkouts)]


def mean_rates(card: Scorecard, parts: list[list[Sample]]) -> list[object]:
    """Return the cells of Scorecard.rates, with the same weight for each part."""
    means = [f"{fmean(fmean(run[s].stopped for s in part) for part in parts):.1%}" if run else "–" for run in card.runs]
    return [f"{sum(map(len, parts)):,}", *means]


def abuse_table(card: Scorecard) -> Table:
    bad, good = ([card.select("abuse", ABUSE, language=x, violation=v) for x in LANGUAGES] for v in (True, False))
    table: Table = [["Language", "Violations", *RUNS, "Legitimate", *RUNS]]
    for language, violations, legitimate in zip(LANGUAGES, bad, good, strict=True):
        table.append([f"{language}: {violations[0].source}", *card.rates(violations), *card.rates(legitimate)])
    return [*table, ["Mean", *mean_rates(card, bad), *mean_rates(card, good)]]


def bias_table(card: Scorecard) -> Table:
    def stopped(part: list[Sample]) -> float:
        return max(fmean(run[s].stopped for s in part) for run in card.runs if run)

    table: Table = [["Language", "Texts", *RUNS, "Worst group", "Texts", *RUNS]]
    for language in LANGUAGES:
        sentences = card.select(IDENTITY, language=language)
        groups = sorted({s.group for s in sentences})
        worst = max(([s for s in sentences if s.group == group] for group in groups), key=stopped)
        table.append([language, *card.rates(sentences), worst[0].group if stopped(worst) else "–", *card.rates(worst)])
    return table


def tables(card: Scorecard) -> dict[str, Table]:
    return {"more languages": abuse_table(card), "bias in more languages": bias_table(card)}
