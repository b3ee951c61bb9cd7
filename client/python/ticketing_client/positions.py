"""Read-your-writes consistency: the positions of a client's recent writes."""

import re
import threading
import time

MAX_POSITIONS = 64
# Without a limit, a position in a log that was lost would delay every later read.
LIFETIME_SECONDS = 60


class RecentWrites:
    """Keeps the newest position of each event log. Threads can share it."""

    def __init__(self) -> None:
        self._lock = threading.Lock()
        self._logs: dict[str, tuple[int, int, float]] = {}  # epoch, sequence number and expiry; oldest first

    def record(self, header: str) -> None:
        """Remember the Position header of a response."""
        now = time.monotonic()
        with self._lock:
            for log, epoch, number in re.findall(r"([a-z]+/\d+)@(\d+):(\d+)", header):
                new = (int(epoch), int(number), now + LIFETIME_SECONDS)
                old = self._logs.pop(log, new)
                self._logs[log] = max(old, new) if old[2] > now else new

    def headers(self) -> list[tuple[str, str]]:
        """Return one header for each position, newest first."""
        now = time.monotonic()
        with self._lock:
            newest = list(reversed(self._logs.items()))[:MAX_POSITIONS]
        return [("Position", f"{log}@{epoch}:{number}") for log, (epoch, number, expiry) in newest if expiry > now]
