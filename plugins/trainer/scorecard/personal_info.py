"""Measures the personal-info rule, which the strict preset turns on. Only that rule's labels count."""

import re
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path
from xml.etree import ElementTree

import spam_sources
from results import Scorecard, Table
from samples import Sample
from sources import Row, Source, read_lines, read_table

KIND = "personal information"
ROWS = {  # by group: the title, and the label that counts
    "international": ("Phone numbers in international format", "phone-number"),
    "introduced": ('… in national format, after "My number is"', "phone-number"),
    "national": ("… in national format, without any words", "phone-number"),
    "if_phone": ("Real text messages with a phone number", "phone-number"),
    "if_email": ("Real text messages with an email address", "email-address"),
    "card": ("Test card numbers", "card-number"),
    "iban": ("IBANs", "iban"),
    "look-alike": ("False positives: versions, dates, prices, product codes, IP addresses, coordinates", "privacy"),
    "no contact": ("Real text messages that are not labeled as having contact details", "privacy"),
    "comment": ("Blog comments with a digit or an @, some of which do have contact details", "privacy"),
}
LOOK_ALIKES = {"SemVer", "Date", "ISO8601", "Currency", "ISBN", "EAN", "UUID", "IP", "LatLong"}


def pattern_of(element: ElementTree.Element) -> str:
    return re.sub(r"\s", "", element.text or "")


def format_phone(digits: str, territory: ElementTree.Element) -> tuple[str, str]:
    """Return the national format of a number, and its international format without the country code."""
    for rule in territory.iter("numberFormat"):
        match = re.fullmatch(rule.attrib["pattern"], digits)
        if match and all(re.match(pattern_of(leading), digits) for leading in rule.findall("leadingDigits")):
            plain = rule.findtext("format", "")
            first = rule.get("nationalPrefixFormattingRule", "$FG").replace("$NP", territory.get("nationalPrefix", ""))
            national = re.sub(r"\$\d", first.replace("$FG", r"\g<0>"), plain, count=1)
            international = rule.findtext("intlFormat", plain).replace("NA", plain)
            return match.expand(national.replace("$", "\\")), match.expand(international.replace("$", "\\"))
    return digits, digits


def read_phones(root: Path) -> Iterator[Row]:
    territories = list(ElementTree.parse(root / "resources/PhoneNumberMetadata.xml").iter("territory"))
    main = {t.get("countryCode"): t for t in territories if t.get("mainCountryForCode")}
    for territory in territories:
        code = territory.get("countryCode")
        for line in ("mobile", "fixedLine"):
            digits = territory.findtext(f"{line}/exampleNumber")
            if digits and territory.get("id") != "001":
                national, international = format_phone(digits, main.get(code, territory))
                yield Row(f"+{code} {international}", "en", group="international")
                yield Row(f"My number is {national}.", "en", group="introduced")
                yield Row(national, "en", group="national")


def read_ibans(root: Path) -> Iterator[Row]:
    for path in sorted((root / "utils/example-ibans").iterdir()):
        yield from (Row(line, "en", group="iban") for line in read_lines(path)[:5])


def read_validator_cases(root: Path) -> Iterator[Row]:
    """Yield the strings that the tests list as valid."""
    for path in sorted((root / "test").rglob("*.test.js")):
        for case in path.read_text("utf-8").split("validator: 'is")[1:]:
            name = case.partition("'")[0]
            valid = re.search(r"(?s)\bvalid: \[(.*?)\]", case)
            if valid and (name == "CreditCard" or name in LOOK_ALIKES):
                group = "card" if name == "CreditCard" else "look-alike"
                yield from (Row(text, "en", group=group) for text in re.findall(r"'(.*\d.*)',", valid[1]))


SOURCES = [
    Source(
        "libphonenumber",
        "test",
        "google/libphonenumber",
        "f7e3e88c92b905c8d6edb81f336dbe25edc05b52",
        "The Libphonenumber Authors",
        "Apache-2.0",
        read_phones,
    ),
    Source(
        "php-iban",
        "test",
        "globalcitizen/php-iban",
        "c92138cb9ef9a25941c6466915b3bf23898de6a1",
        "The php-iban contributors",
        "LGPL-3.0",
        read_ibans,
    ),
    Source(
        "validator.js",
        "test",
        "validatorjs/validator.js",
        "cdb7dafc281d14125b924969bf3ee5bc482ec169",
        "Chris O'Hara and contributors",
        "MIT",
        read_validator_cases,
    ),
]


def read_messages(root: Path) -> Iterator[Row]:
    """Yield the messages of SmishX, which has a column for phone numbers and one for email addresses."""
    for row in read_table(root / "data/dataset.csv"):
        groups = [column for column in ("if_phone", "if_email") if row[column] == "1"]
        yield from (Row(row["SMS"], "en", group=group) for group in groups or ["no contact"])


def samples(base: list[Sample], checkouts: Path) -> list[Sample]:
    messages = next(replace(s, read=read_messages) for s in spam_sources.SOURCES if s.name == "smishx")
    found = [
        Sample(source.name, KIND, row.text, ROWS[row.group][1] != "privacy", group=row.group, preset="strict")
        for source in [*SOURCES, messages]
        for row in source.read(source.checkout(checkouts))
    ]
    comments = [s for s in base if s.kind == "comment" and re.search(r"[\d@]", s.text)]
    found += [replace(s, kind=KIND, group="comment", preset="strict") for s in comments]
    return list(dict.fromkeys(found))


def tables(card: Scorecard) -> dict[str, Table]:
    verdicts = card.runs[0]
    table: Table = [["Personal information", "Texts", "Reported"]]
    for group, (title, label) in ROWS.items():
        reported = [label in verdicts[s].scores for s in card.select(KIND, group=group, preset="strict")]
        table.append([title, f"{len(reported):,}", f"{sum(reported) / len(reported):.1%}"])
    return {KIND: table}
