// Bundles src into embed.min.js. With --check, it writes nothing, and fails if the committed file is out of date.
import {readFileSync, writeFileSync} from "node:fs";
import {createRequire} from "node:module";
import {fileURLToPath} from "node:url";

// The script editor's package pins the version of esbuild.
const {buildSync} = createRequire(new URL("../editor/codemirror/", import.meta.url))("esbuild");

const bundle = (entry, options) => buildSync({
  absWorkingDir: fileURLToPath(new URL("src", import.meta.url)), entryPoints: [entry], bundle: true, minify: true,
  write: false, ...options,
}).outputFiles[0].text;

const styles = bundle("widget.css").trim();
const script = bundle("index.js", {format: "iife", target: "es2022", define: {STYLES: JSON.stringify(styles)}});

const output = new URL("embed.min.js", import.meta.url);
if (!process.argv.includes("--check")) {
  writeFileSync(output, script);
} else if (readFileSync(output, "utf8") !== script) {
  console.error("embed.min.js is out of date. Run: node gateway/widget/build.mjs");
  process.exitCode = 1;
}
