// The reference's buttons: copy an example, and send a request to this server as whoever is signed in.
(() => {
  "use strict";
  const button = (text, act) => {
    const b = document.createElement("button");
    b.type = "button";
    b.className = "quiet copy";
    b.textContent = text;
    b.addEventListener("click", act);
    return b;
  };
  if (navigator.clipboard) {
    for (const pre of document.querySelectorAll(".reference pre")) {
      pre.before(button("Copy", async (clicked) => {
        await navigator.clipboard.writeText(pre.textContent);
        clicked.target.textContent = "Copied";
        setTimeout(() => { clicked.target.textContent = "Copy"; }, 2000);
      }));
    }
  }

  // token is what requests need that change something with the session cookie; nobody has none.
  async function token() {
    const response = await fetch("/api/csrf");
    return response.ok ? (await response.json()).csrfToken : "";
  }
  for (const form of document.querySelectorAll("form.try")) {
    form.hidden = false;
    form.addEventListener("submit", async (submitted) => {
      submitted.preventDefault();
      const method = form.dataset.method, body = form.body?.value, out = form.querySelector("output");
      const headers = {};
      if (body) headers["Content-Type"] = "application/json";
      if (form.dataset.match) headers["If-Match"] = "*";
      if (method !== "GET") headers["X-CSRF-Token"] = await token();
      try {
        const response = await fetch(form.path.value, {method, headers, body: body || undefined});
        const text = await response.text();
        let shown = text;
        try { shown = JSON.stringify(JSON.parse(text), null, 2); } catch { /* not every answer is JSON */ }
        out.textContent = `${response.status} ${response.statusText}\n${shown.slice(0, 20000)}`;
      } catch (e) {
        out.textContent = e.message;
      }
      out.hidden = false;
    });
  }
})();
