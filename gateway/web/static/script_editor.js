// @ts-check
// Replaces the text areas of the script editor with tabs of CodeMirror editors. The text areas stay in the form and
// receive every change, so submitting and saving drafts work as they do without this script. Tab is not bound, and
// moves the focus as usual.
(() => {
  "use strict";
  /** @typedef {typeof import("../../editor/codemirror/index.mjs")} CodeMirror */
  /** @typedef {InstanceType<CodeMirror["EditorView"]>} View */
  /** @typedef {{area: HTMLTextAreaElement, panel: HTMLElement, tab: HTMLElement, view: View}} OpenFile */

  /** @type {CodeMirror} */
  const cm = Reflect.get(window, "CodeMirror");
  // The page's Content-Security-Policy forbids style elements. In a shadow root, CodeMirror uses a constructed style
  // sheet instead, which older browsers lack.
  if (!cm || !("adoptedStyleSheets" in document)) return;

  /** @param {string} id */
  const element = (id) => /** @type {HTMLElement} */ (document.getElementById(id));
  /** @param {number} percent */
  const tint = (percent) => `color-mix(in srgb, var(--pico-primary) ${percent}%, transparent)`;

  const theme = cm.EditorView.theme({
    "&": {height: "var(--code-height)", color: "var(--ink)", fontSize: "13px"},
    "&.cm-focused": {outline: "2px solid var(--pico-primary)", outlineOffset: "-1px"},
    ".cm-scroller": {fontFamily: "var(--code-font)", lineHeight: "1.6"},
    ".cm-content": {padding: "8px 0", caretColor: "var(--ink)"},
    ".cm-gutters": {border: "0", background: "none", color: "var(--soft)"},
    ".cm-activeLine, .cm-activeLineGutter": {background: "none"},
    "&.cm-focused .cm-activeLine, &.cm-focused .cm-activeLineGutter": {background: tint(7)},
    ".cm-selectionMatch, &.cm-focused .cm-matchingBracket": {background: tint(18)},
    ".cm-searchMatch": {background: tint(18), outline: "1px solid var(--pico-primary)"},
    ".cm-lintRange-error": {background: "var(--bad)", textDecoration: "underline wavy var(--bad-ink)"},
    ".cm-tooltip, .cm-panels": {border: "1px solid var(--line)", background: "var(--card)", color: "var(--ink)"},
    ".cm-tooltip": {borderRadius: "6px", boxShadow: "0 4px 16px #0003"},
    ".cm-tooltip.cm-tooltip-autocomplete > ul": {maxWidth: "min(26rem, 80vw)", fontFamily: "var(--code-font)"},
    ".cm-tooltip.cm-tooltip-autocomplete > ul > li": {padding: "3px 8px"},
    ".cm-tooltip-autocomplete ul li[aria-selected]": {background: "var(--pico-primary-background)", color: "#fff"},
    ".cm-completionDetail": {fontStyle: "normal", fontSize: "11px"},
    ".cm-textfield, .cm-button": {border: "1px solid var(--soft)", background: "none", color: "inherit"},
    ".cm-panel.cm-search [name=close]": {color: "inherit"},
  });

  const {tags} = cm;
  const colors = cm.HighlightStyle.define([
    {tag: tags.keyword, color: "var(--code-keyword)"},
    {tag: [tags.string, tags.regexp], color: "var(--code-string)"},
    {tag: [tags.number, tags.bool, tags.null, tags.escape], color: "var(--code-literal)"},
    {tag: [tags.propertyName, tags.function(tags.variableName)], color: "var(--code-name)"},
    {tag: tags.comment, color: "var(--soft)"},
  ]);

  // When Chromium replaces a selection itself, it writes style attributes, which violate the Content-Security-Policy.
  const typeOverSelection = cm.EditorView.domEventHandlers({
    beforeinput({inputType, data}, view) {
      const {state} = view, {from, to} = state.selection.main;
      if (inputType !== "insertText" || !data || from === to) return false;
      const insert = () => state.update(state.replaceSelection(data), {userEvent: "input.type", scrollIntoView: true});
      const handled = state.facet(cm.EditorView.inputHandler).some((handle) => handle(view, from, to, data, insert));
      if (!handled) view.dispatch(insert());
      return true;
    },
  });

  /**
   * @param {HTMLTextAreaElement} area
   * @param {string} label
   */
  function createView(area, label) {
    const host = document.createElement("div");
    host.className = "codemirror";
    area.after(host);
    const root = host.attachShadow({mode: "open"});
    const run = () => {
      element(area.name === "tests" ? "run-tests" : "try").click();
      return true;
    };
    return new cm.EditorView({doc: area.value, root, parent: root, extensions: [
      area.name === "script" ? [cm.javascript(), Reflect.get(window, "scriptCompletion") ?? []] : cm.json(),
      theme, cm.syntaxHighlighting(colors), cm.EditorView.lineWrapping, cm.highlightSpecialChars(), typeOverSelection,
      cm.lintGutter(), cm.lineNumbers(), cm.highlightActiveLine(), cm.highlightActiveLineGutter(),
      cm.history(), cm.indentOnInput(), cm.bracketMatching(), cm.closeBrackets(), cm.highlightSelectionMatches(),
      cm.autocompletion({icons: false}), cm.indentUnit.of(/^\t/m.test(area.value) ? "\t" : "  "),
      cm.keymap.of([{key: "Mod-Enter", run}, {key: "Ctrl-Enter", run},
        ...cm.closeBracketsKeymap, ...cm.defaultKeymap, ...cm.searchKeymap, ...cm.historyKeymap]),
      cm.EditorView.contentAttributes.of({"aria-label": label, tabindex: "0"}),
      cm.EditorView.updateListener.of((update) => {
        if (!update.docChanged) return;
        area.value = update.state.doc.toString();
        area.dispatchEvent(new Event("input", {bubbles: true})); // for drafts.js
      }),
    ]});
  }

  const form = element("script-form"), tabs = document.createElement("div");
  tabs.setAttribute("role", "tablist");
  tabs.setAttribute("aria-label", "Files");
  element("files").prepend(tabs);
  element("files").classList.add("enhanced");
  element("draft-notes").append(...form.querySelectorAll(".kept")); // drafts.js may have put them into a hidden tab

  /** @type {OpenFile[]} */
  const files = [...element("files").querySelectorAll("textarea")].map((area) => {
    const panel = element(`file-${area.name}`), tab = tabs.appendChild(document.createElement("button"));
    const label = area.labels[0].textContent ?? "";
    Object.assign(tab, {type: "button", id: `tab-${area.name}`, textContent: label});
    tab.setAttribute("role", "tab");
    tab.setAttribute("aria-controls", panel.id);
    panel.setAttribute("role", "tabpanel");
    panel.setAttribute("aria-labelledby", tab.id);
    return {area, panel, tab, view: createView(area, label)};
  });
  /** @param {string | undefined} name */
  const fileNamed = (name) => files.find((f) => f.area.name === name);

  /** @param {OpenFile} chosen */
  function select(chosen) {
    for (const file of files) {
      file.panel.hidden = file !== chosen;
      file.tab.tabIndex = file === chosen ? 0 : -1;
      file.tab.setAttribute("aria-selected", String(file === chosen));
    }
  }

  files.forEach((file, i) => {
    file.tab.addEventListener("click", () => select(file));
    file.tab.addEventListener("keydown", (e) => {
      const to = {ArrowLeft: i - 1, ArrowRight: i + 1, Home: 0, End: -1}[e.key];
      const next = to === undefined ? undefined : files.at(to % files.length);
      if (!next) return;
      e.preventDefault();
      select(next);
      next.tab.focus();
    });
  });

  /**
   * Replaces a file's text in a step that can be undone.
   * @param {OpenFile} file
   * @param {string} text
   */
  function replaceText({view}, text) {
    const {doc} = view.state;
    if (text !== doc.toString()) view.dispatch({changes: {from: 0, to: doc.length, insert: text}});
  }

  /** Marks the line of the error in the output panel, and shows its file. The cursor stays where it is. */
  function markProblem() {
    const problem = document.getElementById("problem"), file = fileNamed(problem?.dataset.field);
    for (const {view} of files) view.dispatch(cm.setDiagnostics(view.state, []));
    if (!file) return;
    if (!element("files").contains(document.activeElement)) select(file);
    const {state} = file.view, number = Number(problem?.dataset.line);
    if (!number) return;
    const line = state.doc.line(Math.min(number, state.doc.lines));
    const from = line.from + Math.max(0, line.text.search(/\S/));
    const message = problem?.querySelector("span")?.textContent ?? "";
    file.view.dispatch(cm.setDiagnostics(state, [{from, to: line.to, severity: "error", message}]),
      {effects: cm.EditorView.scrollIntoView(from)});
    return from;
  }

  document.addEventListener("click", (e) => {
    const target = /** @type {HTMLElement} */ (e.target);
    // The buttons of drafts.js change the text areas without an event.
    if (target.closest(".kept")) for (const file of files) replaceText(file, file.area.value);
    const file = fileNamed(target.closest("a")?.getAttribute("href")?.match(/^#f-(\w+)$/)?.[1]);
    if (!file) return;
    e.preventDefault();
    const anchor = target.closest("#problem") ? markProblem() : undefined;
    select(file);
    if (anchor !== undefined) file.view.dispatch({selection: {anchor}, scrollIntoView: true});
    file.view.focus();
  });

  element("f-text").addEventListener("keydown", (e) => {
    if (e.key === "Enter" && (e.ctrlKey || e.metaKey)) element("try").click();
  });
  form.addEventListener("htmx:beforeRequest", () => document.getElementById("faults")?.remove());
  form.addEventListener("htmx:afterSwap", () => {
    const added = document.getElementById("new-tests"), tests = fileNamed("tests");
    if (added instanceof HTMLInputElement && tests) {
      replaceText(tests, added.value);
      added.remove();
      element("run-tests").focus(); // the button that had the focus is gone
    }
    markProblem();
  });

  history.replaceState(null, "", form.getAttribute("action")); // after a refused save, reloading reopens the editor
  select(files[0]);
  markProblem();
})();
