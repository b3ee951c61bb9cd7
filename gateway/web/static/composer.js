// @ts-check
// Adds a toolbar, a preview and suggestions to the forms for posts and comments, and opens replies and quotes in place.
(() => {
  "use strict";

  /**
   * @template {keyof HTMLElementTagNameMap} T
   * @param {T} tag
   * @param {Partial<HTMLElementTagNameMap[T]>} properties
   */
  const create = (tag, properties) => Object.assign(document.createElement(tag), properties);

  /**
   * A toolbar button. It either wraps the selection in marks, or puts a prefix before each selected line.
   * @typedef {{icon: string, label: string, marks?: [string, string], prefix?: string, key?: string}} Tool
   */
  const backtick = "\x60"; // written as an escape, because the translator reads backticks as string delimiters
  /** @type {Tool[]} */
  const tools = [
    {icon: "bold", label: "Bold", marks: ["**", "**"], key: "b"},
    {icon: "italic", label: "Italic", marks: ["*", "*"], key: "i"},
    {icon: "link", label: "Link", marks: ["[", "](https://)"], key: "k"},
    {icon: "quote", label: "Quote", prefix: "> "},
    {icon: "code", label: "Code", marks: [backtick, backtick]},
    {icon: "list", label: "List", prefix: "- "},
    {icon: "at", label: "Mention", marks: ["@", ""]},
  ];

  /**
   * Replaces a range of a field's text. Unlike setRangeText, execCommand keeps the browser's undo history.
   * @param {HTMLTextAreaElement} field
   * @param {number} start
   * @param {number} end
   * @param {string} text
   */
  function replace(field, start, end, text) {
    field.focus();
    field.setSelectionRange(start, end);
    document.execCommand("insertText", false, text);
  }

  /**
   * @param {HTMLTextAreaElement} field
   * @param {Tool} tool
   */
  function apply(field, {marks, prefix}) {
    const {value, selectionStart: start, selectionEnd: end} = field;
    if (!marks) {
      const from = value.slice(0, start).lastIndexOf("\n") + 1;
      return replace(field, from, end, value.slice(from, end).replace(/^/gm, prefix ?? ""));
    }
    const text = value.slice(start, end).trimEnd(); // a space before the closing mark would disable it
    if (marks[0] === backtick && text.includes("\n")) {
      const fence = backtick.repeat(3), lead = start && value[start - 1] !== "\n" ? "\n" : "";
      replace(field, start, start + text.length, [lead + fence, text, fence, ""].join("\n"));
      return field.setSelectionRange(start + lead.length + 3, start + lead.length + 3); // for the language
    }
    const open = marks[0] === "@" && /\S/.test(value[start - 1] ?? "") ? " @" : marks[0];
    replace(field, start, start + text.length, open + text + marks[1]);
    field.setSelectionRange(start + open.length, start + open.length + text.length);
  }

  /**
   * Posts values with the token of a field's form. It returns the response's text, or undefined after any error.
   * @param {string} path
   * @param {HTMLTextAreaElement | HTMLInputElement} field
   * @param {Record<string, string>} values
   */
  async function ask(path, field, values) {
    const body = new URLSearchParams({...values, csrf_token: field.form?.csrf_token.value});
    const response = await fetch(path, {method: "POST", body, headers: {"HX-Request": "true"}}).catch(() => null);
    return response?.ok ? response.text() : undefined;
  }

  /**
   * Switches between a field and the server's rendering of its text.
   * @param {HTMLTextAreaElement} field
   * @param {HTMLButtonElement} button
   */
  async function togglePreview(field, button) {
    const show = !field.hidden;
    field.hidden = show;
    button.ariaPressed = String(show);
    for (const tool of button.parentElement?.querySelectorAll("button") ?? []) tool.disabled = show && tool !== button;
    field.parentElement?.querySelector(".preview")?.remove();
    if (!show) return field.focus();
    const preview = create("div", {dir: "auto", role: "status"});
    preview.classList.add("preview", "text", "prose");
    field.after(preview);
    const html = await ask("/preview", field, {text: field.value});
    if (html === undefined) preview.textContent = "The preview could not be loaded. Your text is unchanged.";
    else preview.innerHTML = html || "Nothing to preview yet.";
  }

  /** @param {HTMLTextAreaElement} field */
  function addToolbar(field) {
    const bar = create("div", {className: "toolbar", role: "toolbar", ariaLabel: "Formatting"});
    for (const tool of tools) {
      const button = create("button", {title: tool.label, ariaLabel: tool.label, onclick: () => apply(field, tool)});
      button.dataset.icon = tool.icon;
      bar.append(button);
    }
    const preview = create("button", {textContent: "Preview", ariaPressed: "false"});
    preview.onclick = () => togglePreview(field, preview);
    const buttons = [...bar.querySelectorAll("button"), preview];
    for (const button of buttons) Object.assign(button, {type: "button", className: "ghost", tabIndex: -1});
    preview.tabIndex = 0; // the toolbar is one tab stop, and arrow keys move within it
    bar.onkeydown = (e) => {
      const step = Number(e.key === "ArrowRight") - Number(e.key === "ArrowLeft");
      if (step) buttons.at((buttons.findIndex((b) => b === e.target) + step) % buttons.length)?.focus();
    };
    bar.append(preview);
    field.before(bar);
    field.form?.querySelector("[name=preview]")?.remove();
    field.addEventListener("invalid", () => field.hidden && togglePreview(field, preview));
    field.addEventListener("keydown", (e) => {
      if (!(e.ctrlKey || e.metaKey) || e.altKey || e.shiftKey) return;
      const tool = tools.find(({key}) => key === e.key);
      if (tool) apply(field, tool);
      else if (e.key === "Enter") field.form?.requestSubmit();
      else return;
      e.preventDefault();
    });
  }

  /**
   * Places a list below the caret. A hidden copy of the text before the caret shows where that is.
   * @param {HTMLTextAreaElement} field
   * @param {HTMLElement} list
   */
  function placeAtCaret(field, list) {
    const mirror = create("div", {className: "caret-mirror", dir: "auto"}), caret = create("span", {textContent: "."});
    mirror.append(field.value.slice(0, field.selectionStart), caret);
    field.after(mirror);
    list.style.top = field.offsetTop + caret.offsetTop + caret.offsetHeight + 4 - field.scrollTop + "px";
    list.style.left = Math.max(0, Math.min(caret.offsetLeft - 32, field.offsetWidth - list.offsetWidth)) + "px";
    mirror.remove();
  }

  /**
   * Returns the start of a handle that is being typed at the caret, or undefined.
   * @param {HTMLTextAreaElement} field
   */
  const typedHandle = (field) =>
    /(?:^|[^\w@＠/.=+\\-]|[@＠][\w-]+[/+])[@＠]([\w-]{0,30})$/.exec(field.value.slice(0, field.selectionEnd))?.[1];

  /** @param {{id: string, name: string, handle: string}} member */
  function suggestion({id, name, handle}) {
    const option = create("div", {role: "option"}), initial = /[\p{L}\p{Nd}]/u.exec(name)?.[0] ?? "";
    option.dataset.handle = handle;
    option.append(create("img", {className: "avatar", alt: "", src: `/avatars/${id}.svg?name=${initial}`}),
      create("bdi", {textContent: name}), create("span", {className: "handle", textContent: "@" + handle}));
    return option;
  }

  /**
   * @param {HTMLTextAreaElement} field
   * @param {string} source the URL of the suggestions, without the typed prefix
   */
  function addSuggestions(field, source) {
    const list = create("div", {id: field.id + "-suggestions", className: "suggestions", role: "listbox", hidden: true});
    list.ariaLabel = "Members";
    field.ariaAutoComplete = "list";
    field.setAttribute("aria-controls", list.id);
    field.parentElement?.append(list);
    let selected = 0, timer = 0;

    const select = (/** @type {number} */ index) => {
      selected = (index + list.children.length) % list.children.length;
      [...list.children].forEach((option, i) => Object.assign(option, {id: list.id + i, ariaSelected: i === selected}));
      field.setAttribute("aria-activedescendant", list.id + selected);
    };
    const close = () => {
      clearTimeout(timer);
      list.hidden = true;
      field.removeAttribute("aria-activedescendant");
    };
    const accept = (/** @type {Element | null} */ option) => {
      const typed = typedHandle(field), end = field.selectionEnd, handle = option?.getAttribute("data-handle");
      if (handle && typed !== undefined) replace(field, end - typed.length, end, handle + " ");
      close();
    };
    const load = async () => {
      const typed = typedHandle(field);
      if (typed === undefined) return close();
      const found = await fetch(source + typed).then((response) => response.json()).catch(() => ({}));
      if (typed !== typedHandle(field) || document.activeElement !== field) return; // typing has moved on
      list.replaceChildren(...(found.items ?? []).map(suggestion));
      if (!list.children.length) return close();
      list.hidden = false;
      placeAtCaret(field, list);
      list.scrollIntoView({block: "nearest"});
      select(0);
    };
    field.addEventListener("input", () => {
      clearTimeout(timer);
      if (typedHandle(field) === undefined) close();
      else timer = setTimeout(load, 120);
    });
    field.addEventListener("blur", close);
    field.addEventListener("keydown", (e) => {
      if (list.hidden || e.isComposing || e.ctrlKey || e.metaKey) return;
      if (e.key === "ArrowDown" || e.key === "ArrowUp") select(selected + (e.key === "ArrowDown" ? 1 : -1));
      else if (e.key === "Enter" || e.key === "Tab") accept(list.children[selected]);
      else if (e.key === "Escape") close();
      else return;
      e.preventDefault();
    });
    list.onmousedown = (e) => {
      e.preventDefault(); // keeps the focus in the field
      accept(/** @type {Element} */ (e.target).closest("[role=option]"));
    };
  }

  /** @param {ParentNode} root */
  function enhance(root) {
    /** @type {HTMLTextAreaElement | null} */
    const field = root.querySelector(".editor textarea[data-markdown]");
    const suggestions = field?.form?.dataset.mentions;
    if (field) addToolbar(field);
    if (field) explainRefusedFiles(field);
    if (field && suggestions) addSuggestions(field, suggestions);
  }

  /**
   * Says why a pasted or dropped file is not attached, in a form that takes no images.
   * @param {HTMLTextAreaElement} field
   */
  function explainRefusedFiles(field) {
    if (field.form?.querySelector(".attachments input[type=file]")) return;

    const note = create("p", {className: "refused", role: "status"});
    field.closest(".editor")?.after(note);
    /**
     * @param {Event} event
     * @param {DataTransfer | null} data
     */
    const refuse = (event, data) => {
      // Office programs put a picture of the copied text beside it.
      if (!data?.types.includes("Files") || (data.getData("text/html") && data.getData("text/plain"))) return;
      event.preventDefault(); // the browser would open a dropped file in place of the page
      if (event.type === "dragover") return;
      note.textContent = "Image uploads are turned off here. You can link to the image instead.";
    };
    field.addEventListener("paste", (e) => refuse(e, e.clipboardData));
    field.addEventListener("dragover", (e) => refuse(e, e.dataTransfer));
    field.addEventListener("drop", (e) => refuse(e, e.dataTransfer));
  }

  /**
   * Creates a composer for a reply from the page's template.
   * @param {HTMLTemplateElement} template
   * @param {Element} comment
   */
  function newComposer(template, comment) {
    const parent = comment.id.slice("c-".length);
    const holder = create("div", {innerHTML: template.innerHTML.replaceAll("PARENT", parent)});
    const composer = holder.children[0];
    composer.querySelector("bdi")?.append(comment.querySelector(".name")?.textContent ?? "");
    comment.querySelector("article")?.after(composer);
    const form = /** @type {HTMLFormElement} */ (composer.querySelector("form"));
    form.idempotency_key.value += "-" + Date.now(); // a second reply to the same comment is not a retry
    form.dispatchEvent(new Event("form:added", {bubbles: true})); // adds its toolbar, and restores its draft
    return composer;
  }

  /**
   * Appends a quote to the reply that is being written, or else to a new reply to the quoted item.
   * @param {HTMLAnchorElement} link the item's Quote link
   * @param {string} text the selection, or "" for the whole item
   */
  async function quote(link, text) {
    const comment = link.closest("li[id^=c-]"), template = document.querySelector("template");
    const own = comment?.querySelector(":scope > .composer:not([data-change])");
    const writing = [...document.querySelectorAll(".composer")].find((open) => open.querySelector("textarea")?.value);
    const composer = writing ?? own ?? (comment && template ? newComposer(template, comment) : null);
    const field = (composer ?? document.getElementById("reply"))?.querySelector("textarea");
    link.closest("details.menu")?.removeAttribute("open");
    if (field?.hidden) /** @type {HTMLElement | null} */ (field.form?.querySelector(".toolbar [aria-pressed]"))?.click();
    field?.focus(); // before the request, while a phone still allows its keyboard to open
    const markdown = field && await ask("/quote", field, {id: new URL(link.href).searchParams.get("quote") ?? "", text});
    if (!field || !markdown) return location.assign(link.href);
    const end = field.value.trimEnd().length;
    replace(field, end, field.value.length, (end ? "\n\n" : "") + markdown);
    field.form?.scrollIntoView({block: "nearest"});
  }

  /** Shows a Quote button below a selection that lies within one post or comment. */
  function offerQuotes() {
    const button = create("button", {type: "button", id: "quote-selection", textContent: "Quote", hidden: true});
    button.dataset.icon = "quote";
    button.onpointerdown = (e) => e.preventDefault(); // keeps the selection
    document.querySelector("main")?.append(button);
    document.addEventListener("selectionchange", () => {
      const selection = getSelection(), range = selection?.rangeCount ? selection.getRangeAt(0).cloneRange() : null;
      const start = range?.startContainer, element = start instanceof Element ? start : start?.parentElement;
      const item = element?.closest("article"), body = element?.closest("article .text");
      const link = item?.querySelector("a[data-icon=quote]");
      let text = selection?.toString().trimEnd() ?? "";
      if (range && body && !body.contains(range.endContainer)) { // as after a triple click on the last paragraph
        range.setEndAfter(body);
        if (text.length > range.toString().length) text = range.toString().trim();
      }
      button.hidden = !(text && body && link);
      if (!range || button.hidden) return;
      const box = range.getBoundingClientRect(), maxLeft = document.documentElement.clientWidth - button.offsetWidth - 8;
      button.style.top = scrollY + box.bottom + 22 + "px"; // below a touch screen's selection handles
      button.style.left = scrollX + Math.max(8, Math.min(box.left, maxLeft)) + "px";
      button.onclick = () => quote(/** @type {HTMLAnchorElement} */ (link), text);
    });
  }

  /**
   * Lists existing topics below the title of a new one.
   * @param {HTMLElement} list
   */
  function offerSimilarTopics(list) {
    const field = /** @type {HTMLInputElement} */ (document.getElementById("f-title"));
    let timer = 0;
    const load = async () => {
      const title = field.value, html = title.trim() && await ask("/new/similar", field, {title});
      if (title === field.value) list.innerHTML = html?.trim() ?? "";
    };
    field.addEventListener("input", () => {
      clearTimeout(timer);
      timer = setTimeout(load, 400);
    });
  }

  document.addEventListener("click", (e) => {
    const link = /** @type {Element} */ (e.target).closest("a"), comment = link?.closest("li[id^=c-]");
    const template = document.querySelector("template");
    if (!link || e.ctrlKey || e.metaKey || e.shiftKey) return;
    if (comment && link.matches(".composer [data-cancel]")) {
      link.closest(".composer")?.remove();
      /** @type {HTMLElement | null} */ (comment.querySelector("[data-icon=reply]"))?.focus();
    } else if (comment && template && link.matches("[data-icon=reply]")) {
      const composer = comment.querySelector(":scope > .composer:not([data-change])") ?? newComposer(template, comment);
      composer.querySelector("textarea")?.focus({preventScroll: true});
      composer.scrollIntoView({block: "nearest"});
    } else if (link.matches("article [data-icon=quote]")) {
      quote(link, "");
    } else if (link.getAttribute("href") === "#reply") {
      document.getElementById("f-text")?.focus();
    } else return;
    e.preventDefault();
  });

  enhance(document);
  document.addEventListener("form:added", (e) => enhance(/** @type {Element} */ (e.target)));
  const similar = document.getElementById("similar");
  if (similar) offerSimilarTopics(similar);
  if (document.getElementById("thread")) offerQuotes();
})();
