// Times as people say them, kept current, and in full in the reader's zone for whoever points at them. Without this file they are what agoText
// said when the page was made, and in full in UTC.
(() => {
  "use strict";
  // The server writes English dates with the day first.
  const locale = document.documentElement.lang === "en" ? "en-GB" : document.documentElement.lang;
  const short = new Intl.DateTimeFormat(locale, {dateStyle: "medium", timeStyle: "short"});
  const long = new Intl.DateTimeFormat(locale, {dateStyle: "full", timeStyle: "long"});
  const day = new Intl.DateTimeFormat(locale, {day: "numeric", month: "short"});
  const date = new Intl.DateTimeFormat(locale, {day: "numeric", month: "short", year: "numeric"});

  const midnight = (at) => new Date(at.getFullYear(), at.getMonth(), at.getDate());
  function ago(at, now) {
    const minutes = Math.floor((now - at) / 60000), hours = Math.floor(minutes / 60);
    if (minutes < -1) return short.format(at);
    if (minutes < 1) return "just now"; // also by a clock that is a little behind the server's
    if (hours < 1) return `${minutes} min ago`;
    if (hours < 24) return hours === 1 ? "1 hour ago" : `${hours} hours ago`;
    const days = Math.round((midnight(now) - midnight(at)) / 86400000); // not every day has 24 hours
    if (days < 2) return "yesterday";
    if (days < 7) return `${days} days ago`;
    return (at.getFullYear() === now.getFullYear() ? day : date).format(at);
  }

  function tell(root) {
    const now = new Date();
    for (const t of root.querySelectorAll("time[datetime]")) {
      const at = new Date(t.dateTime);
      if (isNaN(at)) continue;
      const text = t.matches(".exact") ? short.format(at) : ago(at, now), title = long.format(at);
      if (t.textContent !== text) t.textContent = text;
      if (t.title !== title) t.title = title;
    }
  }
  const all = () => tell(document);
  all();
  setInterval(all, 15000);
  addEventListener("pageshow", all); // back from the browser's history
  document.addEventListener("visibilitychange", all);
  document.body.addEventListener("htmx:afterSettle", (e) => tell(e.target));
})();
