// The parts of CodeMirror that static/script_editor.js uses. The bundle exposes them as the global CodeMirror.
export {autocompletion, closeBrackets, closeBracketsKeymap} from "@codemirror/autocomplete";
export {defaultKeymap, history, historyKeymap} from "@codemirror/commands";
export {javascript, javascriptLanguage} from "@codemirror/lang-javascript";
export {json} from "@codemirror/lang-json";
export {
  bracketMatching, HighlightStyle, indentOnInput, indentUnit, syntaxHighlighting, syntaxTree,
} from "@codemirror/language";
export {lintGutter, setDiagnostics} from "@codemirror/lint";
export {highlightSelectionMatches, searchKeymap} from "@codemirror/search";
export {
  EditorView, highlightActiveLine, highlightActiveLineGutter, highlightSpecialChars, keymap, lineNumbers,
} from "@codemirror/view";
export {tags} from "@lezer/highlight";
