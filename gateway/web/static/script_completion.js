// @ts-check
// Completes the script API in the script editor. The completions are read from the API's declaration file, which the
// page shows as its reference, so the two cannot disagree.
(() => {
  "use strict";
  /** @typedef {typeof import("../../editor/codemirror/index.mjs")} CodeMirror */
  /** @typedef {NonNullable<Parameters<CodeMirror["autocompletion"]>[0]>["override"]} Sources */
  /** @typedef {NonNullable<Sources>[0]} Source */
  /** @typedef {InstanceType<CodeMirror["EditorView"]>} View */
  /** @typedef {{label: string, type: string, detail: string, info?: string}} Entry */

  /** @type {CodeMirror | undefined} */
  const cm = Reflect.get(window, "CodeMirror");
  if (!cm) return;

  /**
   * Returns the members of each interface and object by its lowercase name, and the module's exports under "".
   * @param {string} declarations has one member per line, below its doc comment
   */
  function parse(declarations) {
    /** @type {Map<string, Entry[]>} */
    const scopes = new Map();
    let scope = "", info;
    const withOneLineComments = declarations.replace(/\n\s*(?:\* |(?=\*\/))/g, " ");
    for (const line of withOneLineComments.split("\n").map((l) => l.trim())) {
      const member = line.match(/^(?:readonly |export (?:const|function) )?(\w+)\??([:(].*)/);
      if (member && member[1] !== "constructor") {
        const [, label, rest] = member, callable = rest.startsWith("(");
        const entry = {label, type: callable ? "function" : "property", detail: rest.replace(/^: (\{$)?/, ""), info};
        scopes.set(scope, [...scopes.get(scope) ?? [], entry]);
      }
      const opened = line.match(/(?:interface|const|class) (\w+):? \{$/);
      if (opened || line === "}") scope = opened?.[1].toLowerCase() ?? "";
      info = line.match(/^\/\*\* (.*) \*\/$/)?.[1];
    }
    return scopes;
  }

  const scopes = parse(document.getElementById("declarations")?.textContent ?? "");

  /**
   * Inserts one of the module's exports, and imports it if the script does not yet.
   * @param {View} view
   * @param {{label: string}} entry
   * @param {number} from
   * @param {number} to
   */
  function insertExport(view, {label}, from, to) {
    const changes = [{from, to, insert: label}];
    const found = /(import\s*\{\s*)([^}]*)\}\s*from\s*["']ticketing["']/.exec(view.state.doc.toString());
    if (!found) {
      changes.unshift({from: 0, to: 0, insert: `import { ${label} } from "ticketing"\n`});
    } else if (!found[2].split(/\W+/).includes(label) && from > found.index + found[0].length) {
      const at = found.index + found[1].length;
      changes.unshift({from: at, to: at, insert: `${label}, `});
    }
    const set = view.state.changes(changes);
    view.dispatch({changes: set, selection: {anchor: set.mapPos(to, 1)}, userEvent: "input.complete"});
  }

  /** @type {Source} */
  const complete = (context) => {
    const node = cm.syntaxTree(context.state).resolveInner(context.pos, -1);
    const from = context.matchBefore(/\w*/)?.from ?? context.pos;
    /** @param {{label: string}[] | undefined} options */
    const offer = (options) => options ? {from, options, validFor: /^\w*$/} : null;

    if (context.matchBefore(/\baction: *["']\w*/)) {
      const actions = scopes.get("verdict")?.find((e) => e.label === "action")?.detail.match(/\w+/g);
      return offer(actions?.map((label) => ({label, type: "constant"})));
    }
    if (/Comment|String|RegExp|VariableDefinition/.test(node.name)) return null;
    const owner = context.matchBefore(/\w*\??\.\w*/)?.text.match(/^\w*/)?.[0];
    if (owner !== undefined) return owner ? offer(scopes.get(owner)) : null;
    if (from === context.pos && !context.explicit) return null;
    if (node.name === "PropertyDefinition" || node.name === "ObjectExpression") return offer(scopes.get("verdict"));
    return offer(scopes.get("")?.map((entry) => ({...entry, apply: insertExport})));
  };

  Reflect.set(window, "scriptCompletion", cm.javascriptLanguage.data.of({autocomplete: complete}));
})();
