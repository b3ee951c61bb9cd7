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

// bundle checks the syntax of a script, strips its types and inlines its imports. dir must be absolute.
func bundle(dir, entry string, warn func(string)) (bundled, error) {
	result := esbuild.Build(esbuild.BuildOptions{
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
		Plugins:        []esbuild.Plugin{{Name: "encodings", Setup: decodeSources}},
	})
	if len(result.Errors) > 0 {
		return bundled{}, bundleError(result.Errors)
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

// decodeSources lets esbuild read files that were saved as UTF-16, and makes a bundle independent of line endings.
func decodeSources(build esbuild.PluginBuild) {
	build.OnLoad(esbuild.OnLoadOptions{Filter: `\.([cm]?[jt]s|json|txt)$`},
		func(file esbuild.OnLoadArgs) (esbuild.OnLoadResult, error) {
			text, err := textfile.Read(file.Path)
			if err != nil {
				return esbuild.OnLoadResult{}, fmt.Errorf("%s: %w", filepath.Base(file.Path), err)
			}
			contents := strings.ReplaceAll(string(text), "\r\n", "\n")
			return esbuild.OnLoadResult{Contents: &contents, Loader: esbuild.LoaderDefault}, nil
		})
}

func bundleError(messages []esbuild.Message) error {
	var errs []error
	for _, m := range messages[:min(len(messages), 10)] {
		errs = append(errs, errors.New(formatDiagnostic(m)))
	}
	return errors.Join(errs...)
}

func formatDiagnostic(m esbuild.Message) string {
	if at := m.Location; at != nil {
		return fmt.Sprintf("%s:%d:%d: %s", at.File, at.Line, at.Column+1, m.Text)
	}
	return m.Text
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
