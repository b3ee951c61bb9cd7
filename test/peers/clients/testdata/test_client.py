"""Tests of the Python client. clients_test.go provides the server and the proxy."""

import base64
import hashlib
import http.server
import os
import time
import unittest
from pathlib import Path
from unittest import mock

from ticketing_client import ApiConnectionError, ApiError, Client, SignatureError, types, verify_webhook

SERVER, PROXY, KEY = os.environ["SERVER"], os.environ["PROXY"], os.environ["TICKETING_KEY"]


def item(id: str, text: str, author: str) -> types.ModerationRequest:
    return {"id": id, "text": text, "author": {"id": author}, "keep": True}


class ClientTest(unittest.TestCase):
    def connect(self, url: str = SERVER, key: str = KEY, max_retries: int = 2) -> Client:
        return self.enterContext(Client(url, key=key, space="my-game", max_retries=max_retries))

    def test_life_of_an_item(self) -> None:
        client, id, author = self.connect(SERVER + "/"), "a/b?c&d=é", "kim 4+"
        self.assertEqual(client.judge(item(id, "You are a pathetic idiot. \ud83d", author))["action"], "hold")
        self.assertEqual(client.record_decision({"id": id, "decision": "reject"})["action"], "reject")
        self.assertEqual(client.get_item(id, author=author, revision=1)["by"], "moderator")
        self.assertEqual(client.appeal({"id": id, "author": {"id": author}, "reason": "A joke."})["kind"], "appeal")
        report = client.report(
            {"id": "x", "author": {"id": author}, "reporter": {"id": "bo"}, "reason": "Rude.", "text": "Hi"}
        )
        self.assertEqual(report["kind"], "report")
        self.assertTrue(client.delete_item(id, author=author))
        self.assertTrue(client.erase_author(author))
        with self.assertRaisesRegex(ApiError, "^404 "):
            client.get_item("x", author=author)

    def test_marketplace(self) -> None:
        client = self.connect()

        def list_bike(id: str, price: int) -> str:
            listing: types.ModerationRequest = {
                "id": id,
                "type": "listing",
                "title": f"Bike {id}",
                "keep": True,
                "author": {"id": "lee"},
                "attributes": {"price": price},
            }
            return client.judge(listing)["action"]

        self.assertEqual(list_bike("one", 40), "allow")
        client.create_author_label({"author": {"id": "lee"}, "name": "chargeback", "days": 90})
        self.assertEqual([label["name"] for label in client.author_labels(author="lee")], ["chargeback"])
        self.assertEqual([list_bike("two", 40), list_bike("three", 400)], ["hold", "allow"])
        client.delete_author_label("chargeback", author="lee")
        self.assertEqual(list(client.author_labels(name="chargeback")), [])

        policy = client.get_policies()["policies"][0]["id"]
        report: types.ExternalReport = {
            "id": "m2",
            "type": "message",
            "text": "See you at three.",
            "author": {"id": "lee"},
            "reporter": {"id": "max"},
            "policy": policy,
            "context": [{"id": "m1", "author": {"id": "max"}, "text": "Please stop."}],
        }
        self.assertEqual(client.report(report)["kind"], "report")

    def test_sanctions_notes_and_policies(self) -> None:
        client = self.connect()
        self.assertEqual(client.save_policy("scams", {"name": "Scams"})["name"], "Scams")
        ban = client.create_sanction({"author": {"id": "sam"}, "kind": "ban", "policy": "scams"})["id"]
        self.assertEqual([s["id"] for s in client.sanctions(author="sam")], [ban])
        self.assertEqual(client.judge(item("s1", "Hello", "sam"))["action"], "reject")
        self.assertIn("appeal", client.appeal_sanction(ban, {"text": "It was not me."}))
        self.assertEqual(client.lift_sanction(ban)["state"], "lifted")
        client.undo_sanction(ban)
        self.assertNotEqual(client.get_sanction(ban)["state"], "active")
        client.retire_policy("scams")
        self.assertNotIn("scams", [p["id"] for p in client.get_policies()["policies"]])

        note = client.create_author_note({"author": {"id": "sam"}, "text": "Warned by email."})
        self.assertEqual(client.list_author_notes("sam"), [note])
        client.delete_author_note(note["id"])
        self.assertEqual(client.list_author_notes("sam"), [])

    def test_reads_send_the_newest_position_of_each_log(self) -> None:
        client = self.connect(PROXY + "/positions")
        for position in ["tickets/1@1:9", "moderation/0@1:5,tickets/1@1:10", "tickets/1@1:2"]:
            client.delete_item(position, author="bo")
        self.assertEqual(client.get_item("", author="bo")["id"], "moderation/0@1:5 tickets/1@1:10")

    def test_images(self) -> None:
        client, file = self.connect(), Path("photo.jpg").read_bytes()
        avatar: types.ModerationRequest = {"id": "avatar", "author": {"id": "eve"}}
        (facts,) = client.judge({**avatar, "images": [{"data": base64.b64encode(file).decode()}]})["images"]
        self.assertEqual(facts["sha256"], hashlib.sha256(file).hexdigest())
        verdict = client.judge({**avatar, "images": [{"pdq": facts["pdq"], "quality": facts["quality"]}]})
        self.assertEqual(verdict["images"][0]["pdq"], facts["pdq"])

    def test_batches_and_pages(self) -> None:
        client = self.connect()
        hook = client.create_webhook({"events": ["item.decided", "item.held"]})["id"]
        verdicts = client.judge_batch([item(str(i), "Hi" if i else "", "ada") for i in range(131)], partial=True)
        self.assertEqual([v["id"] for v in verdicts if "error" in v], ["0"])
        self.assertEqual([len(page["items"]) for page in client.author_history("ada")], [100, 30])
        entries = list(client.events(hook))
        self.assertEqual([e["number"] for e in entries], list(range(1, 131)))
        self.assertEqual([e["number"] for e in client.events(hook, after=128)], [129, 130])
        event = entries[0]["event"]
        assert event["type"] == "item.decided"
        self.assertEqual(event["data"]["item"]["author"], "ada")
        client.delete_webhook(hook)

    def test_errors(self) -> None:
        with self.assertRaisesRegex(ApiError, "^400 .* text: Text is required") as invalid:
            self.connect().judge(item("1", "", "bo"))
        self.assertEqual((invalid.exception.code, invalid.exception.errors[0]["field"]), ("invalid_request", "text"))
        self.assertTrue(invalid.exception.request_id)
        with self.assertRaisesRegex(ApiError, "^401 "):
            self.connect(key="wrong").list_webhooks()
        with self.assertRaises(ApiError) as down:  # at once, because the wait would be too long
            self.connect(PROXY + "/down").list_webhooks()
        self.assertEqual((down.exception.status, down.exception.code, down.exception.retry_after), (502, None, 3600))

    def test_retries(self) -> None:
        lossy, before = self.connect(PROXY + "/lossy"), len(self.connect().list_webhooks())
        with mock.patch("time.sleep") as sleep:
            hook = lossy.create_webhook()
        self.assertEqual((sleep.call_count, sleep.call_args.args), (2, (1,)))
        self.assertEqual(len(self.connect().list_webhooks()), before + 1)
        self.connect().delete_webhook(hook["id"])
        with self.assertRaises(ApiConnectionError):
            lossy.judge({"id": "1", "text": "Hi", "author": {"id": "bo"}, "timeoutMs": 5000})
        with self.assertRaisesRegex(ApiError, "^503 "):
            self.connect(PROXY + "/lossy", max_retries=1).judge({"id": "1", "text": "Hi", "author": {"id": "bo"}})

    def test_unknown_values(self) -> None:
        verdict = self.connect(PROXY + "/future").judge({"id": "1", "text": "Hi", "author": {"id": "cy"}})
        self.assertTrue(verdict["action"] == "celebrate")  # mypy would refuse this for a closed enum

    def test_signatures(self) -> None:
        received: list[tuple[dict[str, str], bytes]] = []

        class Receiver(http.server.BaseHTTPRequestHandler):
            def do_POST(self) -> None:
                received.append((dict(self.headers), self.rfile.read(int(self.headers["Content-Length"]))))
                self.send_response(204)
                self.end_headers()

        client, receiver = self.connect(), self.enterContext(http.server.HTTPServer(("127.0.0.1", 0), Receiver))
        receiver.timeout = 60
        hook = client.create_webhook({"url": f"http://127.0.0.1:{receiver.server_port}/", "events": ["thread.pinned"]})
        old, new = hook["secret"], client.rotate_webhook_secret(hook["id"])["secret"]
        queued = client.test_webhook(hook["id"])["event"]
        receiver.handle_request()
        headers, body = received[0]
        self.assertEqual(verify_webhook(old, headers, body), queued)
        self.assertEqual(verify_webhook(new, headers, body.decode()), queued)
        headers = {name.lower(): value for name, value in headers.items()}
        for secret, changed, raw in [
            ("whsec_b3RoZXI=", headers, body),
            (new, headers, body + b" "),
            (new, {}, body),
            (new, headers | {"webhook-id": "other"}, body),
            (new, headers | {"webhook-timestamp": "nan"}, body),
            (new, headers | {"webhook-signature": "v1,é v1"}, body),
        ]:
            self.assertRaises(SignatureError, verify_webhook, secret, changed, raw)
        with mock.patch("time.time", return_value=time.time() + 400):
            self.assertRaises(SignatureError, verify_webhook, new, headers, body)
        self.assertRaises(ValueError, verify_webhook, "", headers, body)
        client.update_webhook(hook["id"], {"enabled": False})
        self.assertEqual(client.replay_webhook(hook["id"], {"event": queued["id"]})["waiting"], 1)
        self.assertFalse(client.get_webhook(hook["id"])["enabled"])
        client.delete_webhook(hook["id"])
