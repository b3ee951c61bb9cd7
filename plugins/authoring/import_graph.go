package authoring

import (
	"maps"
	"path/filepath"
	"sync"

	esbuild "github.com/evanw/esbuild/pkg/api"

	"ticketing/plugins/javascript"
)

// An importKey identifies an import statement or a call of require.
type importKey struct {
	importer  string // an absolute path
	specifier string
	kind      esbuild.ResolveKind
}

// An importGraph records the file to which each import of a build resolves.
type importGraph struct {
	pinned map[importKey]string // overrides esbuild's choice; read-only

	mu      sync.Mutex           // esbuild resolves concurrently
	targets map[importKey]string // held: mu, until the build ends
}

// plugin returns the esbuild plugin that fills the graph.
func (g *importGraph) plugin() esbuild.Plugin {
	g.targets = map[importKey]string{}
	setup := func(build esbuild.PluginBuild) {
		build.OnResolve(esbuild.OnResolveOptions{Filter: ".", Namespace: "file"},
			func(args esbuild.OnResolveArgs) (esbuild.OnResolveResult, error) { return g.resolve(build, args), nil })
	}
	return esbuild.Plugin{Name: "imports", Setup: setup}
}

// resolve returns an empty result wherever it can. Esbuild then resolves the import itself, and also applies the
// package's "type" and "sideEffects".
func (g *importGraph) resolve(build esbuild.PluginBuild, args esbuild.OnResolveArgs) (result esbuild.OnResolveResult) {
	if args.PluginData == g || args.Kind == esbuild.ResolveEntryPoint { // Resolve calls the plugins again
		return result
	}

	found := build.Resolve(args.Path, esbuild.ResolveOptions{
		Importer:   args.Importer,
		Namespace:  args.Namespace,
		ResolveDir: args.ResolveDir,
		Kind:       args.Kind,
		With:       args.With,
		PluginData: g,
	})
	key := importKey{args.Importer, args.Path, args.Kind}
	if path, ok := g.pinned[key]; ok && path != found.Path {
		found.Path = path
		result.Path = path
	}

	if filepath.IsAbs(found.Path) {
		g.mu.Lock()
		defer g.mu.Unlock()
		g.targets[key] = found.Path
	}
	return result
}

// dependents returns the given files, and those that import one of them directly or indirectly.
func (g *importGraph) dependents(files ...string) map[string]bool {
	importers := map[string][]string{}
	for key, target := range g.targets {
		importers[target] = append(importers[target], key.importer)
	}
	return reachable(importers, files)
}

// workingImports returns the project's imports that lead to no file with an error, and all imports below those.
func (g *importGraph) workingImports(dir string, errs []esbuild.Message) map[importKey]string {
	broken := g.dependents(filesOf(dir, errs)...)
	var own []string
	imported := map[string][]string{}
	for key, target := range g.targets {
		if packageOf(dir, key.importer) == "" {
			own = append(own, key.importer)
		}
		if !broken[target] {
			imported[key.importer] = append(imported[key.importer], target)
		}
	}

	importers := reachable(imported, own)
	working := maps.Clone(g.targets)
	maps.DeleteFunc(working, func(key importKey, target string) bool {
		return broken[target] || !importers[key.importer]
	})
	return working
}

// reachable returns the given files, and all that the edges lead to from them.
func reachable(edges map[string][]string, from []string) map[string]bool {
	all := map[string]bool{}
	for len(from) > 0 {
		file := from[0]
		from = from[1:]
		if !all[file] {
			all[file] = true
			from = append(from, edges[file]...)
		}
	}
	return all
}

// filesOf returns the absolute paths of the files that have errors.
func filesOf(dir string, errs []esbuild.Message) (files []string) {
	for _, m := range errs {
		if m.Location != nil {
			files = append(files, filepath.Join(dir, filepath.FromSlash(m.Location.File)))
		}
	}
	return files
}

// packageOf returns the npm package that contains a file, or "" for a file of the project in dir.
func packageOf(dir, file string) string {
	relative, _ := filepath.Rel(dir, file) // both paths are absolute
	return javascript.PackageIn(filepath.ToSlash(relative))
}
