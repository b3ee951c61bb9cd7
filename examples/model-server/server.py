"""A custom model endpoint for ticketing, in OpenAI's moderations format. Replace `classify` with your own model."""

import argparse
import hmac
import json
import os
from http import HTTPStatus
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

MAX_BODY = 256 * 1024


def classify(text: str) -> dict[str, float]:
    """Return a score from 0 to 1 for each category. This example measures the share of capital letters."""
    letters = [c for c in text if c.isalpha()]
    return {"shouting": sum(c.isupper() for c in letters) / max(len(letters), 10)}


class Handler(BaseHTTPRequestHandler):
    timeout = 30

    def do_POST(self) -> None:
        length, key = self.headers.get("Content-Length", ""), os.environ.get("MODEL_SERVER_KEY")
        if not length.isdecimal() or len(length) > 9 or int(length) > MAX_BODY:
            return self.fail(HTTPStatus.BAD_REQUEST, f"Send a Content-Length of at most {MAX_BODY} bytes.")
        body = self.rfile.read(int(length))
        if key and not hmac.compare_digest(self.headers.get("Authorization", "").encode(), f"Bearer {key}".encode()):
            return self.fail(HTTPStatus.UNAUTHORIZED, "The API key is missing or wrong.")
        try:
            text = json.loads(body)["input"]
        except ValueError, TypeError, KeyError, RecursionError:
            text = None
        if not isinstance(text, str):
            return self.fail(HTTPStatus.BAD_REQUEST, 'Send a JSON object with the string "input".')
        scores = classify(text)
        categories = {category: score >= 0.5 for category, score in scores.items()}
        result = {"flagged": any(categories.values()), "categories": categories, "category_scores": scores}
        self.respond(HTTPStatus.OK, {"model": "example", "results": [result]})

    def fail(self, status: HTTPStatus, message: str) -> None:
        self.respond(status, {"error": {"message": message}})

    def respond(self, status: HTTPStatus, value: dict[str, object]) -> None:
        self.send_response(status)
        self.send_header("Content-Type", "application/json")
        self.end_headers()
        self.wfile.write(json.dumps(value).encode())


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__, epilog="Set MODEL_SERVER_KEY to require an API key.")
    parser.add_argument("--host", default="127.0.0.1")
    parser.add_argument("--port", type=int, default=8090)
    args = parser.parse_args()
    with ThreadingHTTPServer((args.host, args.port), Handler) as server:
        print(f"Listening on http://{args.host}:{server.server_port}/v1/moderations", flush=True)
        server.serve_forever()
