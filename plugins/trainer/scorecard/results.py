"""Holds the verdicts of all runs, and turns them into rates and tables."""

from dataclasses import dataclass

from samples import Sample
from verdicts import Verdict

RUNS = ["Rules", "With model"]
Table = list[list[object]]


def percent(values: list[bool]) -> str:
    return f"{100 * sum(values) / len(values):.1f}%" if values else "–"


@dataclass
class Scorecard:
    samples: list[Sample]
    runs: list[dict[Sample, Verdict]]  # in the order of RUNS

    def select(self, *kinds: str, **fields: object) -> list[Sample]:
        fields = {"preset": "forum", "path": "typed"} | fields
        return [s for s in self.samples if s.kind in kinds and all(getattr(s, k) == v for k, v in fields.items())]

    def rates(self, samples: list[Sample]) -> list[object]:
        return [f"{len(samples):,}", *(percent([run[s].stopped for s in samples if s in run]) for run in self.runs)]

    def table(self, title: str, rows: dict[str, list[Sample]]) -> Table:
        return [[title, "Texts", *RUNS], *([name, *self.rates(samples)] for name, samples in rows.items())]
