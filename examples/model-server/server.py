"""A model server for ticketing that implements OpenAI's moderations format."""

import argparse
import contextlib
import hmac
import json
import os
import sys
import threading
import uuid
from http import HTTPStatus
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

from model import Encoder, Head, classify

MODEL_NAME = "minilm-toxicity-1"
MAX_BODY = 256 * 1024
MAX_INPUTS = 32


class RequestError(Exception):
    def __init__(self, status: HTTPStatus, message: str) -> None:
        super().__init__(message)
        self.status = status


class ModelServer(ThreadingHTTPServer):
    request_queue_size = 128

    def __init__(self, address: tuple[str, int], folder: Path | None, key: str) -> None:
        self.encoder, self.head, self.key = Encoder(folder), Head.load(), key
        self.cores = threading.Semaphore(os.cpu_count() or 1)
        super().__init__(address, Handler)

    def moderate(self, text: str) -> dict[str, object]:
        with self.cores:
            scores = classify(self.encoder, self.head, text)
        categories = {category: score >= 0.5 for category, score in scores.items()}
        return {"flagged": any(categories.values()), "categories": categories, "category_scores": scores}


def parse_inputs(body: bytes) -> list[str]:
    try:
        request = json.loads(body)
    except (ValueError, RecursionError) as error:
        raise RequestError(HTTPStatus.BAD_REQUEST, f"The body is not valid JSON: {error}") from error
    value = request.get("input") if isinstance(request, dict) else None
    texts = value if isinstance(value, list) else [value]
    if len(texts) > MAX_INPUTS or not all(isinstance(text, str) for text in texts):
        raise RequestError(HTTPStatus.BAD_REQUEST, f'"input" must be a string or a list of up to {MAX_INPUTS} strings.')
    # JSON can contain unpaired surrogates, which the tokenizer refuses.
    return [str(text).encode(errors="replace").decode() for text in texts]


class Handler(BaseHTTPRequestHandler):
    server: ModelServer
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True
    timeout = 120

    def do_POST(self) -> None:
        try:
            results = [self.server.moderate(text) for text in parse_inputs(self.read_body())]
        except RequestError as error:
            self.respond(error.status, {"error": {"message": str(error), "type": "invalid_request_error"}})
        else:
            self.respond(HTTPStatus.OK, {"id": f"modr-{uuid.uuid4().hex}", "model": MODEL_NAME, "results": results})

    def read_body(self) -> bytes:
        length = self.headers.get("Content-Length", "")
        if not length.isdecimal() or len(length) > 9 or int(length) > MAX_BODY:
            raise RequestError(HTTPStatus.BAD_REQUEST, f"Send a Content-Length of at most {MAX_BODY} bytes.")
        body = self.rfile.read(int(length))
        if self.path != "/v1/moderations":
            raise RequestError(HTTPStatus.NOT_FOUND, "The only route is POST /v1/moderations.")
        authorization = self.headers.get("Authorization", "").encode()
        if self.server.key and not hmac.compare_digest(authorization, f"Bearer {self.server.key}".encode()):
            raise RequestError(HTTPStatus.UNAUTHORIZED, "The API key is missing or wrong.")
        return body

    def respond(self, status: HTTPStatus, value: dict[str, object]) -> None:
        body = json.dumps(value).encode()
        self.send_response(status)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(body)))
        if status != HTTPStatus.OK:
            self.send_header("Connection", "close")  # the request body may be unread
        self.end_headers()
        with contextlib.suppress(ConnectionError):  # the client timed out
            self.wfile.write(body)

    def log_message(self, format: str, *args: object) -> None:
        """Do not log requests."""


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, epilog="Set MODEL_SERVER_KEY to require an API key.")
    parser.add_argument("--host", default="127.0.0.1")
    parser.add_argument("--port", type=int, default=8090)
    parser.add_argument("--encoder", type=Path, help="a local copy of the encoder's repository, instead of a download")
    args = parser.parse_args()
    try:
        server = ModelServer((args.host, args.port), args.encoder, os.environ.get("MODEL_SERVER_KEY", ""))
    except OSError as error:
        sys.exit(f"Cannot start the model server: {error}")
    print(f"Listening on http://{args.host}:{server.server_port}/v1/moderations", flush=True)
    with server, contextlib.suppress(KeyboardInterrupt):
        server.serve_forever()


if __name__ == "__main__":
    main()
