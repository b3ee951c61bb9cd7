package authoring

import (
	"encoding/json"
	"errors"
	"fmt"
	"path/filepath"
	"strings"

	esbuild "github.com/evanw/esbuild/pkg/api"

	"ticketing/internal/textfile"
)

// A bundled script has no types, and imports only "ticketing".
type bundled struct {
	script string
	lines  []string // the origin of each line, such as "rule.ts:12"
	files  int      // that went into it
}

// bundle checks the syntax of a script, strips its types and inlines its imports. dir must be absolute, and free of
// symbolic links.
func bundle(dir, entry string, warn func(string)) (bundled, error) {
	result := esbuild.Build(bundleOptions(dir, entry, decodeSources(everyFile)))
	if len(result.Errors) > 0 {
		var imports *importGraph
		result, imports = bundleForBrowser(dir, entry)
		if len(result.Errors) > 0 {
			return bundled{}, bundleError(dir, result.Errors, imports)
		}
	}
	for _, m := range result.Warnings {
		warn(formatDiagnostic(m))
	}

	var b bundled
	var meta struct{ Inputs map[string]struct{} }
	err := json.Unmarshal([]byte(result.Metafile), &meta)
	b.files = len(meta.Inputs)
	for _, f := range result.OutputFiles {
		switch filepath.Ext(f.Path) {
		case ".js":
			b.script = string(f.Contents)
		case ".map":
			var sourceMap struct {
				Sources  []string
				Mappings string
			}
			err = errors.Join(err, json.Unmarshal(f.Contents, &sourceMap))
			b.lines = lineOrigins(sourceMap.Sources, sourceMap.Mappings)
		}
	}
	return b, err
}

// bundleOptions returns the options that select each package's general build.
func bundleOptions(dir, entry string, plugins ...esbuild.Plugin) esbuild.BuildOptions {
	return esbuild.BuildOptions{
		AbsWorkingDir:  dir,
		EntryPoints:    []string{entry},
		Outfile:        "bundle.js",
		Bundle:         true,
		External:       []string{"ticketing"},
		Format:         esbuild.FormatESModule,
		Target:         esbuild.ES2024,
		Platform:       esbuild.PlatformNeutral,
		MainFields:     []string{"module", "main"},
		Charset:        esbuild.CharsetUTF8,
		Sourcemap:      esbuild.SourceMapExternal,
		SourcesContent: esbuild.SourcesContentExclude,
		Metafile:       true,
		LogLevel:       esbuild.LogLevelSilent,
		Plugins:        plugins,
	}
}

// bundleForBrowser uses the browser builds of the packages whose general builds cannot be bundled, and of their
// dependencies. The other packages keep their general builds, because a browser build can need a DOM.
func bundleForBrowser(dir, entry string) (esbuild.BuildResult, *importGraph) {
	var general importGraph
	failed := esbuild.Build(bundleOptions(dir, entry, general.plugin(), decodeSources(everyFile)))

	imports := &importGraph{pinned: general.workingImports(dir, failed.Errors)}
	// Esbuild omits a file that the field "browser" maps to false only if no plugin loads it.
	ownFile := func(file string) bool { return packageOf(dir, file) == "" }
	options := bundleOptions(dir, entry, imports.plugin(), decodeSources(ownFile))
	options.Platform = esbuild.PlatformBrowser
	options.MainFields = nil                          // the platform's default starts with "browser"
	options.Conditions = []string{"worker", "module"} // a build for web workers needs no DOM
	options.Define = map[string]string{"process.env.NODE_ENV": `"production"`, "self": "globalThis"}
	return esbuild.Build(options), imports
}

func everyFile(string) bool { return true }

// decodeSources lets esbuild read the selected files if they were saved as UTF-16, and makes a bundle independent of
// their line endings.
func decodeSources(selected func(file string) bool) esbuild.Plugin {
	load := func(file esbuild.OnLoadArgs) (esbuild.OnLoadResult, error) {
		if !selected(file.Path) {
			return esbuild.OnLoadResult{}, nil
		}

		text, err := textfile.Read(file.Path)
		if err != nil {
			return esbuild.OnLoadResult{}, fmt.Errorf("%s: %w", filepath.Base(file.Path), err)
		}
		contents := strings.ReplaceAll(string(text), "\r\n", "\n")
		return esbuild.OnLoadResult{Contents: &contents, Loader: esbuild.LoaderDefault}, nil
	}

	setup := func(build esbuild.PluginBuild) {
		build.OnLoad(esbuild.OnLoadOptions{Filter: `\.([cm]?[jt]s|json|txt)$`}, load)
	}
	return esbuild.Plugin{Name: "encodings", Setup: setup}
}

// lineOrigins decodes the mappings of a source map (ECMA-426). For each generated line, it returns the file and line
// of the last segment. The first one may only continue the previous line's mapping.
func lineOrigins(sources []string, mappings string) []string {
	var origins []string
	source := 0
	line := 0
	for generated := range strings.SplitSeq(mappings, ";") {
		origin := ""
		for segment := range strings.SplitSeq(generated, ",") {
			deltas := decodeVLQ(segment) // generated column, source, line, column
			if len(deltas) < 4 {
				continue
			}
			source += deltas[1]
			line += deltas[2]
			origin = fmt.Sprintf("%s:%d", sources[source], line+1)
		}
		origins = append(origins, origin)
	}
	return origins
}

func decodeVLQ(segment string) (numbers []int) {
	const alphabet = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/"
	value := 0
	shift := 0
	for _, c := range segment {
		digit := strings.IndexRune(alphabet, c)
		value |= digit & 31 << shift
		shift += 5
		if digit&32 == 0 { // the last digit of a number, whose lowest bit is the sign
			numbers = append(numbers, value>>1*(1-2*(value&1)))
			value = 0
			shift = 0
		}
	}
	return numbers
}
