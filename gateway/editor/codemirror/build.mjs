// Bundles CodeMirror into the vendor directory, with the license of every package in the bundle.
// With --check, it writes nothing, and fails if the committed files differ from a fresh build.
import {readFileSync, writeFileSync} from "node:fs";
import {join} from "node:path";
import {fileURLToPath} from "node:url";
import {buildSync} from "esbuild";

const here = fileURLToPath(new URL(".", import.meta.url));
const {outputFiles: [bundle], metafile} = buildSync({
  absWorkingDir: here, entryPoints: ["index.mjs"], bundle: true, minify: true, format: "iife", globalName: "CodeMirror",
  target: "es2022", banner: {js: "/* CodeMirror 6. See codemirror.LICENSE. */"}, metafile: true, write: false,
});

const packages = new Set(Object.keys(metafile.inputs).flatMap((f) => f.match(/^node_modules\/(?:@.*?\/)?[^/]+/) ?? []));
const licenses = [...packages].sort().map((dir) => {
  const {name, version} = JSON.parse(readFileSync(join(here, dir, "package.json"), "utf8"));
  return `${name} ${version}\n\n${readFileSync(join(here, dir, "LICENSE"), "utf8").trim()}\n`;
});

const files = {"codemirror.min.js": bundle.text, "codemirror.LICENSE": licenses.join(`\n${"-".repeat(80)}\n\n`)};
for (const [name, text] of Object.entries(files)) {
  const path = join(here, "../../web/static/vendor", name);
  if (!process.argv.includes("--check")) {
    writeFileSync(path, text);
  } else if (readFileSync(path, "utf8") !== text) {
    console.error(`${name} is out of date. Run: node gateway/editor/codemirror/build.mjs`);
    process.exitCode = 1;
  }
}
