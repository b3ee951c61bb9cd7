"""Runs a ticketing binary on loopback, and sends texts to its Moderation API."""

import json
import os
import secrets
import socket
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from http.client import HTTPConnection
from itertools import groupby
from pathlib import Path
from typing import Any

from form_requests import REMARKS, item_of
from samples import ALLOW_SWEARING, Sample

# The server holds a text that a rule fails on, such as by a timeout. Only the reason shows that this is not a finding.
FAILURE_REASONS = ("It could not be checked automatically", "No rule could decide")


@dataclass(frozen=True)
class Verdict:
    stopped: bool
    crisis: bool
    scores: dict[str, float]  # by label


@dataclass
class Server:
    port: int
    token: str = ""

    def call(self, method: str, path: str, body: object = None, etag: str = "") -> Any:
        connection = HTTPConnection("127.0.0.1", self.port, timeout=120)
        headers = {"Content-Type": "application/json"}
        if etag:
            headers["If-Match"] = etag
        if self.token:
            headers["Authorization"] = f"Bearer {self.token}"
        connection.request(method, "/api" + path, None if body is None else json.dumps(body), headers)
        with connection.getresponse() as response:
            if response.status >= 300:
                raise OSError(f"{method} {path}: {response.status} {response.read().decode()}")
            return json.load(response)

    def sign_in(self, password: str) -> None:
        self.token = ""
        self.token = self.call("POST", "/token", {"email": "operator@example.org", "password": password})["accessToken"]

    def create_space(self, slug: str, preset: str) -> None:
        """Create a space with a preset. Raid detection is off, because every author is new."""
        self.call("POST", "/spaces", {"slug": slug, "name": slug})
        self.call("PATCH", f"/raid-detection?space={slug}", {"enabled": False})
        if preset == ALLOW_SWEARING:
            self.allow_swearing(slug)
        else:
            self.call("POST", f"/spaces/{slug}/presets", {"preset": preset})

    def allow_swearing(self, slug: str) -> None:
        """Change only this setting. The chat preset gives the space its own copies of the rules."""
        path = f"/rules/toxicity?space={slug}"
        self.call("POST", f"/spaces/{slug}/presets", {"preset": "chat"})
        self.call("POST", f"/spaces/{slug}/presets", {"preset": "forum"})
        rule = self.call("GET", path)
        change = {"active": rule["active"], "config": rule["config"] | {"allow_swearing": True}}
        self.call("PUT", path, change, rule["etag"])

    def import_rows(self, binary: Path, slug: str, rows: Iterable[dict[str, str]]) -> None:
        """Import users, posts and comments with the binary's own command."""
        env = own_environment() | {"TICKETING_URL": f"http://127.0.0.1:{self.port}", "TICKETING_TOKEN": self.token}
        with tempfile.NamedTemporaryFile("w", suffix=".jsonl") as file:
            file.writelines(json.dumps(row) + "\n" for row in rows)
            file.flush()
            command = [str(binary.resolve()), "import", "jsonl", file.name, f"--space={slug}"]
            done = subprocess.run(command, env=env, capture_output=True, text=True, check=False)
        if done.returncode:
            sys.exit(f"The import into {slug} failed:\n{done.stdout}{done.stderr}")

    def judge(self, slug: str, samples: list[Sample]) -> list[Verdict]:
        """Repeat a batch that a rule or the model failed on, so that a busy machine does not change the rates."""
        for _ in range(5):
            items = [item_of(s) for s in samples]
            authors = [item["author"] for item, s in zip(items, samples, strict=True) if s.path == "fourth"]
            for remark in REMARKS if authors else ():
                earlier = [{"id": secrets.token_hex(8), "text": remark, "author": {"id": a["id"]}} for a in authors]
                self.call("POST", f"/spaces/{slug}/judge/batch", {"items": earlier})
            results = self.call("POST", f"/spaces/{slug}/judge/batch", {"items": items})["items"]
            failures = [r for r in results if failed(r)]
            if not failures:
                return [verdict(r) for r in results]
        raise OSError(f"The server could not evaluate a text: {failures[0]}")


def failed(result: dict[str, Any]) -> bool:
    model_failed = result.get("modelResult") not in (None, "violation", "clean", "unknown")
    rule_failed = result.get("reason", "").startswith(FAILURE_REASONS)
    return model_failed or rule_failed or "error" in result or "decision" not in result


def verdict(result: dict[str, Any]) -> Verdict:
    scores = {label["name"]: label["score"] for label in result["labels"]}
    stopped, crisis = result["action"] in ("hold", "reject"), scores.get("self_harm_intent", 0) >= 0.5
    return Verdict(stopped, crisis, scores)


def own_environment() -> dict[str, str]:
    """Return the environment without the settings of the user's own server."""
    return {name: value for name, value in os.environ.items() if not name.startswith("TICKETING_")}


@contextmanager
def serve(binary: Path, model: Path | None, password: str) -> Iterator[Server]:
    with socket.create_server(("127.0.0.1", 0)) as free:
        server = Server(free.getsockname()[1])
    env = own_environment()
    env |= {"TICKETING_OPERATOR_EMAIL": "operator@example.org", "TICKETING_OPERATOR_PASSWORD": password}
    with tempfile.TemporaryDirectory() as data, tempfile.TemporaryFile("w+") as log:
        flags = ["--dev", f"--data={data}", f"--http=127.0.0.1:{server.port}", "--admin=127.0.0.1:0"]
        flags += [f"--models.local={model}"] if model else []
        with subprocess.Popen([binary.resolve(), "serve", *flags], env=env, stdout=log, stderr=log) as process:
            try:
                deadline = time.monotonic() + 180
                while not ready(server, password, model):
                    if process.poll() is not None or time.monotonic() > deadline:
                        log.seek(0)
                        sys.exit(f"{binary} did not start:\n{log.read()}")
                    time.sleep(0.5)
                yield server
            finally:
                process.terminate()


def ready(server: Server, password: str, model: Path | None) -> bool:
    try:
        server.sign_in(password)
        return not model or bool(server.call("GET", "/models")["items"])
    except OSError:
        return False


def site_of(sample: Sample) -> tuple[str, str]:
    """Return the preset, and the blog or the language. Each has its own space, because a space learns its scripts."""
    return sample.preset, sample.source if sample.group in ("comment", "blog spam", "unpublished") else sample.language


def evaluate(binary: Path, model: Path | None, samples: list[Sample]) -> dict[Sample, Verdict]:
    """Return the verdict on each sample."""
    verdicts: dict[Sample, Verdict] = {}
    password, reported = secrets.token_hex(16), 0.0
    size = 1 if model else 100  # several long texts would exceed the request timeout
    with serve(binary, model, password) as server:
        ordered = sorted(samples, key=lambda s: (site_of(s), s.group != "comment"))  # published comments come first
        for (preset, site), group in groupby(ordered, site_of):
            slug, part = f"{preset}-{site}", list(group)
            server.create_space(slug, preset)
            for batch in (part[i : i + size] for i in range(0, len(part), size)):
                if time.monotonic() > reported + 20:
                    print(f"{binary}{' with model' if model else ''}: {len(verdicts)}/{len(samples)}", file=sys.stderr)
                    server.sign_in(password)  # before the token expires
                    reported = time.monotonic()
                verdicts.update(zip(batch, server.judge(slug, batch), strict=True))
    return verdicts
