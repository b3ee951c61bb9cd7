// A discussion in the browser, on another origin than its server, without any library: a thread, replies that survive a lost
// connection, and changes as they happen. The server must have this page's origin in cors.origins.
(() => {
  "use strict";
  const query = new URLSearchParams(location.search);
  const server = query.get("server") || "http://127.0.0.1:8080", post = query.get("post");
  const $ = (id) => document.getElementById(id);
  const keep = (key, value) => localStorage.setItem(key, JSON.stringify(value));
  const kept = (key) => JSON.parse(localStorage.getItem(key));
  const say = (text) => { $("notice").textContent = text; };
  const pause = (seconds) => new Promise((done) => setTimeout(done, seconds * 1000));

  // ask sends a request, and renews an access token that has expired. Without a connection, fetch throws a TypeError.
  async function ask(method, path, body, headers = {}) {
    const tokens = kept("tokens");
    const response = await fetch(server + path, {method, body: body && JSON.stringify(body), headers: {
      ...(body && {"Content-Type": "application/json"}), ...(tokens && {Authorization: `Bearer ${tokens.accessToken}`}), ...headers,
    }});
    if (response.ok) return response;
    const problem = await response.json();
    if (response.status === 401 && tokens && path !== "/api/token") {
      keep("tokens", null);
      if (problem.code === "token_expired") {
        keep("tokens", await (await ask("POST", "/api/token", {refreshToken: tokens.refreshToken})).json());
        return ask(method, path, body, headers);
      }
      show();
    }
    const wait = Number(response.headers.get("Retry-After"));
    throw Object.assign(new Error(problem.errors.map((e) => e.message).join(" ")), {code: problem.code, wait});
  }
  const read = async (path, headers) => (await ask("GET", path, null, headers)).json();

  // The outbox holds replies until the server has them. Each has a key, under which it may be sent any number of times.
  async function send() {
    for (let box = kept("outbox") || []; box.length > 0; box = kept("outbox")) {
      const {key, to, text} = box[0];
      try {
        await ask("POST", `/api/posts/${to}/comments`, {text}, {"Idempotency-Key": key});
        say("");
      } catch (e) {
        if (e instanceof TypeError || e.wait > 0) {
          say("Your reply is kept here, and sent as soon as the server can be reached.");
          return void setTimeout(send, 1000 * (e.wait || 5));
        }
        if (!kept("tokens")) return say("Sign in to send your reply.");
        say(e.message);
        $("reply").text.value = text;
      }
      keep("outbox", kept("outbox").filter((one) => one.key !== key));
      await show();
    }
  }

  function line(text, waiting) {
    const li = document.createElement("li");
    li.textContent = text;
    li.classList.toggle("waiting", waiting);
    return li;
  }

  async function show() {
    const signedIn = kept("tokens") !== null;
    $("enter").hidden = signedIn;
    $("reply").hidden = !signedIn || !post;
    if (!post) {
      const {items} = await read("/api/feed?" + new URLSearchParams({space: query.get("space") || ""}));
      return $("posts").replaceChildren(...items.map((one) => {
        const li = line(""), a = document.createElement("a");
        a.href = `?${new URLSearchParams({server, post: one.id})}`;
        a.textContent = one.title;
        li.append(a);
        return li;
      }));
    }
    const thread = await read(`/api/feed/${post}?sort=newest&limit=100`);
    $("title").textContent = thread.post.title;
    $("comments").replaceChildren(
      ...thread.comments.reverse().map((c) => line(`${c.author.name}: ${c.text}`, c.status === "pending")),
      ...(kept("outbox") || []).filter((one) => one.to === post).map((one) => line(one.text, true)));
  }

  // listen follows the server's events. EventSource would do the same, but cannot send a token.
  async function listen() {
    for (let last = ""; ; await pause(2 + 3 * Math.random())) {
      try {
        const path = post ? `/api/events?post=${post}` : "/api/events";
        const response = await ask("GET", path, null, last && {"Last-Event-ID": last});
        const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
        await show();
        for (let rest = "", part = await reader.read(); !part.done; part = await reader.read()) {
          const events = (rest + part.value).split("\n\n");
          rest = events.pop();
          for (const event of events) last = /^id: (.*)$/m.exec(event)?.[1] || last;
          if (events.some((event) => /^event: (feed|comment|item|reset)$/m.test(event))) await show();
        }
      } catch (e) {
        if (!(e instanceof TypeError)) say(e.message);
      }
    }
  }

  $("enter").addEventListener("submit", async (submitted) => {
    submitted.preventDefault();
    const {name, email, password} = Object.fromEntries(new FormData(submitted.target));
    try {
      if (submitted.submitter.value === "up") {
        const user = await (await ask("POST", "/api/users/signup", {name, email, password, tokens: true})).json();
        keep("tokens", user.tokens);
      } else {
        keep("tokens", await (await ask("POST", "/api/token", {email, password})).json());
      }
      say("");
      await show();
      await send();
    } catch (e) {
      say(e instanceof TypeError ? "The server cannot be reached." : e.message);
    }
  });
  $("reply").addEventListener("submit", async (submitted) => {
    submitted.preventDefault();
    const text = submitted.target.text.value;
    keep("outbox", [...(kept("outbox") || []), {key: crypto.randomUUID(), to: post, text}]);
    submitted.target.reset();
    $("comments").append(line(text, true));
    await send();
  });
  addEventListener("online", send);
  listen();
  send();
})();
