// What people type stays in this browser until it has been sent: neither the end of a session nor a lost connection takes it. It belongs to the
// account that typed it, and goes when that signs out.
(() => {
  "use strict";
  const user = document.body.dataset.user;
  let store;
  try { store = window.localStorage; } catch { /* the browser keeps nothing */ }
  if (!user || !store) return;

  const prefix = "draft ", oldest = Date.now() - 14 * 24 * 3600 * 1000;
  const names = () => Object.keys(store).filter((name) => name.startsWith(prefix));
  function read(name) {
    try { return JSON.parse(store.getItem(name)); } catch { return null; }
  }

  // Forms with room for a text, and in them what is text.
  const fields = (form) => form.method === "post" && form.querySelector("textarea") && !("noDrafts" in form.dataset)
    ? [...form.querySelectorAll("textarea, input[type=text]")] : [];
  const nameOf = (field, parent = field.form.elements.parent?.value || "") => {
    const to = new URL(field.form.action);
    return [prefix + user, to.pathname + to.search, parent, field.name].join(" ");
  };

  function keep(field, sent) {
    const name = nameOf(field);
    if (field.value === field.defaultValue && !sent) return store.removeItem(name);
    if (field.value === "") return store.removeItem(name);
    try {
      store.setItem(name, JSON.stringify({text: field.value, was: field.defaultValue, at: Date.now(), sent}));
    } catch { /* it is full */ }
  }

  let typing; // the field whose text is not kept yet
  let timer;
  function flush() {
    clearTimeout(timer);
    if (typing) keep(typing);
    typing = null;
  }
  document.addEventListener("input", (e) => {
    const field = e.target;
    if (!field.form || !fields(field.form).includes(field)) return;
    if (typing !== field) flush();
    typing = field;
    clearTimeout(timer);
    timer = setTimeout(flush, 300);
  });
  addEventListener("pagehide", flush);

  document.addEventListener("submit", (e) => {
    flush();
    if (new URL(e.target.action).pathname === "/logout") {
      for (const name of names()) if (name.startsWith(prefix + user + " ")) store.removeItem(name);
      return;
    }
    const key = e.target.elements.idempotency_key?.value;
    for (const field of fields(e.target)) keep(field, key);
  });

  // Says below a field that there is a text, and offers to do something about it.
  function offer(field, text, button, act) {
    const note = document.createElement("small"), does = document.createElement("button");
    note.className = "kept";
    field.closest("#message")?.setAttribute("open", ""); // a restored message must not be sent unseen
    does.type = "button";
    does.className = "quiet";
    does.textContent = button;
    does.addEventListener("click", () => {
      act();
      note.remove();
      field.focus();
    });
    note.append(text, " ", does);
    field.after(note);
  }

  // Puts what was typed back into a form, unless what the form is about has changed since: then its author decides.
  function restore(form) {
    const back = [];
    for (const field of fields(form)) {
      const draft = read(nameOf(field));
      if (!draft || draft.text === field.value) continue;
      if (draft.was !== field.defaultValue) {
        offer(field, "You have unsent changes to an earlier version of this text.", "Restore draft", () => { field.value = draft.text; });
        continue;
      }
      back.push([field, field.value]);
      field.value = draft.text;
    }
    if (back.length) offer(back.at(-1)[0], "Your draft was restored.", "Discard draft", () => {
      for (const [field, before] of back) {
        field.value = before;
        store.removeItem(nameOf(field));
      }
    });
  }

  // Deletes old drafts, and those that were sent with an idempotency key.
  function purge(sent) {
    for (const name of names()) {
      const draft = read(name);
      if (!draft || draft.at < oldest || sent && draft.sent === sent) store.removeItem(name);
    }
  }
  purge(document.body.dataset.sent);
  document.addEventListener("form:sent", (e) => purge(e.target.idempotency_key.value));
  for (const form of document.forms) restore(form);
  document.addEventListener("form:added", (e) => {
    flush();
    restore(e.target);
  });

  // After Back, the browser refills fields by their position, so a reply's text can land in the form for new comments.
  addEventListener("pageshow", (e) => {
    const field = document.querySelector("#reply textarea");
    if (e.persisted || !field) return;
    flush();
    const draft = read(nameOf(field));
    const text = draft?.was === field.defaultValue ? draft.text : field.defaultValue;
    if (field.value !== text) field.value = text;
  });

  // Appends the draft of a reply to the event's field, and cancels the event if there was one.
  document.addEventListener("draft:move", (e) => {
    const field = e.target;
    const name = nameOf(field, e.detail);
    const draft = read(name);
    if (!draft) return;
    field.value = (field.value + "\n\n" + draft.text).trimStart();
    store.removeItem(name);
    keep(field);
    e.preventDefault();
  });
})();
