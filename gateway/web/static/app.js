// What pages do beyond forms and links. Without this file everything still works.
(() => {
  "use strict";
  const body = document.body;
  const $ = (selector, within) => (within || document).querySelector(selector);

  // Buttons that copy a field.
  for (const b of document.querySelectorAll("[data-copy]")) {
    if (!navigator.clipboard) continue; // not on plain HTTP
    b.hidden = false;
    b.addEventListener("click", async () => {
      await navigator.clipboard.writeText(document.getElementById(b.dataset.copy).value);
      b.textContent = "Copied";
    });
  }

  // How long a claim still holds.
  function leases() {
    for (const e of document.querySelectorAll("[data-until]")) {
      const left = Math.ceil((new Date(e.dataset.until) - Date.now()) / 60000);
      e.textContent = left > 0 ? `${left} min left` : "reservation has expired";
    }
  }
  setInterval(leases, 15000);

  function say(text, bad, link, to) {
    const p = document.createElement("p");
    p.className = bad ? "notice bad" : "notice";
    p.textContent = text;
    if (link) {
      const a = document.createElement("a");
      a.href = to;
      a.textContent = link;
      p.append(" ", a);
    }
    $("#notice").replaceChildren(p);
  }

  function over() {
    connected(true); // the server has answered
    say("Your session has expired. Your draft was saved.", true, "Sign in again", "/login?next=" + encodeURIComponent(location.pathname + location.search));
  }

  // Opens a stream, and opens it anew after a refusal, such as a proxy's while the server starts: browsers come back by themselves only when a
  // connection broke. The pause grows from some 2 to 30 seconds.
  function listen(path, attend, again = false, pause = 2000) {
    const source = new EventSource(path);
    attend(source, again);
    source.addEventListener("open", () => { pause = 2000; });
    source.addEventListener("error", async () => {
      if (source.readyState !== EventSource.CLOSED) return;
      await new Promise((done) => { setTimeout(done, pause * (0.5 + Math.random())); }); // not everybody at once
      const answer = await fetch(path, { method: "HEAD" }).catch(() => null);
      if (answer?.status === 401) over();
      else if (answer?.status === 403) connected(true); // no longer a member of a private forum
      else listen(path, attend, true, Math.min(2 * pause, 20000));
    });
  }

  // The progress of a backtest. When it has ended, the page is made anew with its report.
  function backtests(root) {
    for (const e of root.querySelectorAll("[data-backtest]")) {
      listen(e.dataset.backtest, (events) => {
        const show = (m) => {
          const p = JSON.parse(m.data);
          if (p.total) $("progress", e).value = 100 * p.done / p.total;
          $("output", e).textContent = `${p.done} of ${p.total || "?"}`;
          if (p.type === "end" && p.state) { events.close(); location.reload(); }
        };
        events.addEventListener("progress", show);
        events.addEventListener("end", (m) => { if (JSON.parse(m.data).state) show(m); });
        addEventListener("pagehide", () => events.close());
      });
      delete e.dataset.backtest;
    }
  }

  function ready(root) {
    backtests(root);
    leases();
  }

  // What htmx does, and what to say about it.
  body.addEventListener("htmx:afterSettle", (e) => {
    ready(e.target);
    const faults = $("#faults");
    if (faults && e.detail.requestConfig && e.detail.requestConfig.verb === "post") faults.focus();
  });
  // A request that needs the password prompt is repeated as an ordinary form, which the server resumes afterward.
  body.addEventListener("htmx:beforeOnLoad", (e) => {
    const { verb, path, formData } = e.detail.requestConfig;
    if (verb !== "post" || !e.detail.xhr.getResponseHeader("HX-Redirect")?.endsWith("&again=1")) return;

    e.preventDefault();
    const form = Object.assign(document.createElement("form"), { method: "post", action: path });
    form.addEventListener("formdata", (sent) => formData.forEach((value, name) => sent.formData.append(name, value)));
    body.appendChild(form).submit();
  });
  body.addEventListener("htmx:responseError", (e) => {
    if (liveName(e)) return;
    const page = new DOMParser().parseFromString(e.detail.xhr.responseText, "text/html");
    const detail = page.querySelector("#detail");
    say(detail ? detail.textContent : "Something went wrong. Reload the page and try again.", true);
  });
  body.addEventListener("htmx:sendError", (e) => {
    if (!liveName(e)) say("The server cannot be reached. Try again.", true);
  });
  // What is being typed or chosen must not be swapped away.
  body.addEventListener("htmx:beforeSwap", (e) => {
    const verb = e.detail.requestConfig && e.detail.requestConfig.verb;
    const typing = document.activeElement;
    const busy = e.detail.target.contains(typing) && /^(TEXTAREA|INPUT|SELECT)$/.test(typing.tagName) || $("[name=id]:checked, dialog.confirm", e.detail.target);
    if (verb === "get" && busy && !e.detail.requestConfig.triggeringEvent?.type.startsWith("click")) {
      e.detail.shouldSwap = false;
    }
  });

  // Uploads with progress. The answer is a page, as without scripts.
  const upload = $("#upload");
  if (upload) upload.addEventListener("submit", (e) => {
    e.preventDefault();
    const bar = $("#progress"), button = $("button", upload), xhr = new XMLHttpRequest();
    bar.hidden = false;
    button.setAttribute("aria-busy", "true");
    xhr.upload.addEventListener("progress", (p) => { if (p.lengthComputable) bar.value = 100 * p.loaded / p.total; });
    xhr.addEventListener("loadend", () => {
      bar.hidden = true;
      button.removeAttribute("aria-busy");
    });
    xhr.addEventListener("load", () => {
      if (xhr.status === 401) { // only an ordinary submission can show the password prompt
        upload.submit();
        return;
      }
      const page = new DOMParser().parseFromString(xhr.responseText, "text/html");
      if (xhr.status < 300) {
        // The page has been shown once, to us: what it had to say goes along.
        const notice = page.querySelector("#notice");
        if (notice) sessionStorage.setItem("notice", notice.textContent.trim());
        location.assign(xhr.responseURL);
        return;
      }
      const faults = page.querySelector("#upload #faults, #detail");
      say(faults ? faults.innerText.trim() : "The upload failed.", true);
      const fresh = page.querySelector("#upload [name=idempotency_key]");
      if (fresh) $("[name=idempotency_key]", upload).value = fresh.value;
    });
    xhr.addEventListener("error", () => say("The server cannot be reached. Try again.", true));
    xhr.open("POST", upload.action);
    xhr.send(new FormData(upload));
  });

  // A form that backtests its change, or that waits for a model, takes a few seconds.
  document.addEventListener("submit", (e) => {
    const slow = e.target.elements.backtest || e.target.hasAttribute("data-slow");
    if (e.defaultPrevented || !slow || !e.submitter || e.submitter.formTarget) return;
    e.submitter.setAttribute("aria-busy", "true");
    addEventListener("pageshow", () => e.submitter.removeAttribute("aria-busy"), {once: true});
  });

  // With Shift, all tickets from the last one that was clicked are chosen, or none of them.
  let clicked;
  document.addEventListener("click", (e) => {
    if (!e.target.matches(":is(#waiting, #matches) [name=id]")) return;
    const boxes = [...e.target.form.querySelectorAll("[name=id]")];
    const ends = [boxes.indexOf(clicked), boxes.indexOf(e.target)].sort((a, b) => a - b);
    if (e.shiftKey && ends[0] >= 0) for (const box of boxes.slice(ends[0], ends[1] + 1)) box.checked = e.target.checked;
    clicked = e.target;
  });

  // The queue by keyboard.
  function step(by) {
    const links = [...document.querySelectorAll("#waiting ol a")];
    if (!links.length) return;
    const at = links.findIndex((a) => a.hasAttribute("aria-current"));
    const to = links[at < 0 ? 0 : Math.min(links.length - 1, Math.max(0, at + by))];
    if (to && !to.hasAttribute("aria-current")) to.click();
  }
  // What a key presses: if tickets are chosen, a and r are about them.
  const actions = /^[acrhenuys]$/;
  const pressed = (key) => $(`#waiting form:has(:checked) [data-many="${key}"]`) || $(`[data-key="${key}"]`);
  // The help lists the keys that do something here.
  function help() {
    for (const key of document.querySelectorAll("#keys dt")) {
      key.hidden = key.nextElementSibling.hidden = actions.test(key.textContent) && !pressed(key.textContent);
    }
    $("#keys")?.showModal();
  }
  document.addEventListener("keydown", (e) => {
    if (!$(".queue, .bulk, .lesson") || e.ctrlKey || e.metaKey || e.altKey || e.defaultPrevented) return;
    if (/^(TEXTAREA|INPUT|SELECT)$/.test(e.target.tagName) && !e.target.matches("#waiting [name=id]") || $("dialog[open]")) return;
    if (e.key === "j") step(1);
    else if (e.key === "k") step(-1);
    else if (e.key === "?") help();
    else if (/^[1-9]$/.test(e.key) && $("#f-usual")?.options[e.key]) {
      $("#f-usual").selectedIndex = e.key;
      $("#message")?.setAttribute("open", "");
    } else if (actions.test($(".lesson") ? e.key.toLowerCase() : e.key)) {
      const target = pressed(e.key.toLowerCase());
      if (!target || e.repeat) return;
      target.closest(".fold")?.setAttribute("open", "");
      target.click();
      if (e.key === "e") setTimeout(() => $("#f-why")?.focus());
    } else return;
    e.preventDefault();
  });
  document.addEventListener("click", (e) => {
    if (e.target.closest("[data-help]")) help();
  });

  // Changes as they happen: one tab of all holds the stream, and tells the others.
  const kinds = ["feed", "comment", "item", "ticket", "notice"];
  const waiting = new Map();
  function tell(names, pause = 150) {
    for (const name of names) {
      if (name === "ticket" || name === "notice") tell(["tally"], 2000);
      const due = Date.now() + pause, before = waiting.get(name);
      if (before?.due <= due) continue; // many changes at once are one
      clearTimeout(before?.timer);
      waiting.set(name, {due, timer: setTimeout(() => {
        waiting.delete(name);
        const detail = {headers: liveHeaders(name), finish: (status) => finish(name, status)};
        body.dispatchEvent(new CustomEvent("live:" + name, {detail}));
      }, pause)});
    }
  }

  // What changed is read again, by a balancer perhaps from another node, which may not answer, or not show the change yet. Then it is read
  // once more, after pauses that grow from a quarter of a second to half a minute; in the end as old as it is.
  let latest = ""; // id of an event
  const failing = new Map(); // the last pause by name
  const liveName = (e) => (e.detail.requestConfig || e.detail).triggeringEvent?.type.match(/^live:(.*)/)?.[1];
  const liveHeaders = (name) => name && latest && !(failing.get(name) > 8000) ? {"Last-Event-ID": latest} : {};
  body.addEventListener("htmx:configRequest", (e) => Object.assign(e.detail.headers, liveHeaders(liveName(e))));
  body.addEventListener("htmx:afterRequest", (e) => finish(liveName(e), e.detail.xhr.status));
  function finish(name, status) {
    if (!name) return;
    const bad = !status || status === 204 || status === 429 || status >= 500;
    connected(!bad, name);
    if (!bad) return failing.delete(name);
    const pause = Math.min(2 * (failing.get(name) || 125), 30000);
    failing.set(name, pause);
    tell([name], pause * (0.5 + Math.random()));
  }
  // Updates the counts of notifications and waiting tickets.
  body.addEventListener("live:tally", async () => {
    const url = $("[data-tally]")?.dataset.tally;
    if (!url) return;
    try {
      const response = await fetch(url, {headers: {...liveHeaders("tally"), "HX-Request": "true"}});
      const counts = new DOMParser().parseFromString(response.ok ? await response.text() : "", "text/html");
      for (const count of counts.querySelectorAll(".n")) document.getElementById(count.id)?.replaceWith(count);
      finish("tally", response.status);
    } catch {
      finish("tally", 0);
    }
  });
  function namesOf(kind, data) {
    if (kind === "reset") return kinds.concat($("#thread")?.dataset.topic ?? [], [...document.querySelectorAll("[hx-trigger*='live:']")].map((e) => e.getAttribute("hx-trigger").match(/live:(\S+)/)[1]));
    const names = [kind];
    for (const key of ["id", "postId", "post"]) if (typeof data[key] === "string" && data[key]) names.push(data[key]);
    return names;
  }
  // Says that the page does not change by itself, once that has lasted for a moment: the stream, or a part of the page.
  let losing;
  const lost = new Set();
  function connected(yes, what = "stream") {
    if (yes) lost.delete(what); else lost.add(what);
    if (!lost.size) {
      clearTimeout(losing);
      losing = null;
      $("#lost")?.remove();
    } else losing ||= setTimeout(() => {
      const p = document.createElement("p");
      p.id = "lost";
      p.className = "stale";
      p.setAttribute("role", "status");
      p.textContent = "The server cannot be reached, so this page may be out of date. Reconnecting…";
      $("#notice").before(p);
    }, 5000);
  }
  function hear({kind, data, at}) {
    latest = at || latest;
    if (kind === "connected") connected(data); else tell(namesOf(kind, data));
  }
  function follow(channel) {
    const spread = (kind, data, at) => {
      channel?.postMessage({kind, data, at});
      hear({kind, data, at});
    };
    const rendered = body.dataset.event; // the stream starts with what has changed since
    listen(rendered ? "/api/events?after=" + rendered : "/api/events", (source, again) => {
      for (const kind of kinds.concat("reset")) source.addEventListener(kind, (e) => {
        let data = {};
        try { data = JSON.parse(e.data); } catch { /* a hint without details */ }
        spread(kind, data, e.lastEventId);
      });
      source.addEventListener("ready", () => {
        body.dataset.live = "leads";
        spread("connected", true);
        if (again || !rendered) spread("reset", {});
        again = false;
      });
      source.addEventListener("error", () => {
        body.dataset.live = "lost";
        spread("connected", false);
      });
      source.addEventListener("end", (e) => {
        if (!e.data.includes('"session"')) return; // the browser comes back by itself
        source.close();
        over();
      });
    });
  }
  if (body.dataset.user && !("excluded" in body.dataset) && window.EventSource) {
    const name = "ticketing-" + body.dataset.user;
    if (window.BroadcastChannel && navigator.locks) {
      const channel = new BroadcastChannel(name);
      channel.onmessage = (e) => hear(e.data);
      body.dataset.live = "follows";
      // If another tab holds the stream, it may have relayed a change while this page loaded.
      const catchUp = setTimeout(() => tell(namesOf("reset", {})), 500);
      navigator.locks.request(name, () => new Promise(() => { // until this tab closes
        clearTimeout(catchUp);
        follow(channel);
      }));
    } else follow(null);
  }

  const told = sessionStorage.getItem("notice");
  sessionStorage.removeItem("notice");
  if (told) say(told);
  ready(document);
})();
