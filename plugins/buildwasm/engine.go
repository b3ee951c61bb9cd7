package main

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/sync/errgroup"

	"ticketing/plugins/authoring"
)

// The source of QuickJS-ng 0.18.0 comes from a crate that vendors it. After changing the version, update
// plugins/javascript/engine/LICENSE.
const (
	quickJSCrate    = "rquickjs-sys"
	quickJSVersion  = "0.15.0"
	quickJSChecksum = "a0204d8d85764c3e52c58764a91cfcd962d4f3eeb7cba6f37f570e86d4c3a940"
)

// libcChecksum is the SHA-256 digest of libc.a in wasi-libc 0.0~git20220510.9886d3d-2, from Debian 12.
const libcChecksum = "b4d69bce4aba85f9e1014c57a583b1ea642d15fb95eb0a0b1314e0fd5880a767"

const (
	engineDir  = "plugins/javascript/engine"
	engineFile = engineDir + "/engine.wasm"
	wasiTarget = "--target=wasm32-wasi"
)

// writeEngine rebuilds the committed engine.
func writeEngine(ctx context.Context) error {
	if pinned, err := hasPinnedLibc(ctx); err != nil {
		return err
	} else if !pinned {
		return errors.New("the committed engine was built with Debian 12's wasi-libc, and yours differs")
	}
	engine, err := buildEngine(ctx, ".")
	if err != nil {
		return err
	}
	return os.WriteFile(engineFile, engine, 0o644)
}

func hasPinnedLibc(ctx context.Context) (bool, error) {
	libs, err := libraries(ctx)
	if err != nil {
		return false, err
	}
	libc, err := os.ReadFile(libs[0])
	return fmt.Sprintf("%x", sha256.Sum256(libc)) == libcChecksum, err
}

// libraries returns the paths of the C library and of the compiler's runtime library.
func libraries(ctx context.Context) (paths []string, err error) {
	clang, _, err := authoring.Clang(ctx)
	if err != nil {
		return nil, err
	}
	for _, query := range []string{"-print-file-name=libc.a", "-print-libgcc-file-name"} {
		out, err := exec.CommandContext(ctx, clang, wasiTarget, query).Output()
		path := strings.TrimSpace(string(out))
		if _, missing := os.Stat(path); err != nil || missing != nil {
			return nil, fmt.Errorf("%s is not installed; on Debian: apt-get install wasi-libc libclang-rt-dev-wasm32",
				filepath.Base(path))
		}
		paths = append(paths, path)
	}
	return paths, nil
}

// buildEngine compiles and links the engine, which takes about 30 CPU-seconds.
func buildEngine(ctx context.Context, root string) ([]byte, error) {
	tmp, err := os.MkdirTemp("", "engine-")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(tmp)
	clang, linker, err := authoring.Clang(ctx)
	if err != nil {
		return nil, err
	}
	libs, err := libraries(ctx)
	if err != nil {
		return nil, err
	}
	quickJS, err := fetchQuickJS(ctx, tmp)
	if err != nil {
		return nil, err
	}
	objects, err := compileEngine(ctx, clang, filepath.Join(root, engineDir), quickJS, tmp)
	if err != nil {
		return nil, err
	}
	// With the stack at the start of the memory, an overflow traps. The payload goes into the second half.
	out := filepath.Join(tmp, "engine.wasm")
	link := []string{"--no-entry", "--stack-first", "-z", "stack-size=196608", "--initial-memory=1048576",
		"--strip-all", "-o", out}
	if err := runIn(ctx, tmp, linker, slices.Concat(link, objects, libs)...); err != nil {
		return nil, err
	}
	return os.ReadFile(out)
}

// compileEngine compiles our sources and those of QuickJS into tmp, and returns the object files.
func compileEngine(ctx context.Context, clang, ours, quickJS, tmp string) (objects []string, err error) {
	// -Os keeps the interpreter's function within the limits for modules. EMSCRIPTEN selects a switch statement
	// instead of computed gotos, which WebAssembly does not have.
	common := []string{wasiTarget, "-std=gnu11", "-Os", "-g0", "-fno-ident", "-mbulk-memory", "-msign-ext",
		"-mnontrapping-fptoint", "-funsigned-char", "-DNDEBUG", "-D_GNU_SOURCE", "-DEMSCRIPTEN"}
	g, ctx := errgroup.WithContext(ctx)
	for _, group := range []struct {
		dir          string
		names, flags []string
	}{
		{ours, []string{"engine", "heap"}, []string{"-Wall", "-Wextra", "-fno-builtin-malloc", "-isystem", quickJS}},
		{quickJS, []string{"quickjs", "libregexp", "libunicode", "dtoa"}, []string{"-w"}},
	} {
		for _, name := range group.names {
			object := filepath.Join(tmp, name+".o")
			objects = append(objects, object)
			args := slices.Concat(common, group.flags, []string{"-c", name + ".c", "-o", object})
			g.Go(func() error { return runIn(ctx, group.dir, clang, args...) })
		}
	}
	return objects, g.Wait()
}

// fetchQuickJS downloads the crate into dir, and returns the directory of the C sources. None of the crate's code runs.
func fetchQuickJS(ctx context.Context, dir string) (string, error) {
	manifest := fmt.Sprintf("[package]\nname = \"fetch\"\nversion = \"0.0.0\"\n[lib]\npath = \"none.rs\"\n"+
		"[dependencies]\n%s = \"=%s\"\n[workspace]\n", quickJSCrate, quickJSVersion)
	if err := os.WriteFile(filepath.Join(dir, "Cargo.toml"), []byte(manifest), 0o644); err != nil {
		return "", err
	}
	if err := runIn(ctx, dir, "cargo", "vendor", "--quiet", "--respect-source-config"); err != nil {
		return "", err
	}
	crate := filepath.Join(dir, "vendor", quickJSCrate)
	text, err := os.ReadFile(filepath.Join(crate, ".cargo-checksum.json")) // cargo has verified the download against it
	if err != nil {
		return "", err
	}
	var checksums struct{ Package string }
	if err := json.Unmarshal(text, &checksums); err != nil {
		return "", err
	}
	if checksums.Package != quickJSChecksum {
		return "", fmt.Errorf("%s %s has the checksum %s, not %s", quickJSCrate, quickJSVersion, checksums.Package,
			quickJSChecksum)
	}
	return filepath.Join(crate, "quickjs"), nil
}

func runIn(ctx context.Context, dir, tool string, args ...string) error {
	c := exec.CommandContext(ctx, tool, args...)
	c.Dir = dir
	c.Stderr = os.Stderr // for warnings as well as errors
	if err := c.Run(); err != nil {
		return fmt.Errorf("%s: %w", filepath.Base(tool), err)
	}
	return nil
}
