// The recommended rules, for the scripts that are ours: those of the pages run in browsers, the others in Node.js.
import js from "@eslint/js"
import globals from "globals"

export default [
	{ ignores: ["**/vendor/", "**/testdata/", "**/.venv/", "**/*.min.js", ".ci/"] },
	js.configs.recommended,
	{ linterOptions: { reportUnusedDisableDirectives: "error" } },
	{ files: ["**/*.js"], languageOptions: { sourceType: "script", globals: globals.browser } },
	// Plugin scripts and their runtime are modules. tsc checks their globals.
	{ files: ["**/rule.js", "plugins/javascript/*.js"], languageOptions: { sourceType: "module" } },
	// The comment widget is bundled from modules. gateway/widget/src/types.d.ts describes its two globals.
	{
		files: ["gateway/widget/src/*.js"],
		languageOptions: { sourceType: "module", globals: { STYLES: "readonly", BUILTIN_STRINGS: "readonly" } },
	},
	{
		files: ["gateway/web/static/{altcha,forum,image_upload,messages,patch,topic_*}.js"],
		languageOptions: { sourceType: "module" },
	},
	{ files: ["**/*.mjs"], languageOptions: { globals: globals.node } },
]
