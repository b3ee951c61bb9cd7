package authoring

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

// CompileC compiles C sources into a module. include lists the directories with headers and data. The compiler and the
// linker run separately, because a combined clang command would rewrite the module with Binaryen's wasm-opt if that is
// installed. warn receives their warnings.
func CompileC(ctx context.Context, out string, include, sources []string, warn func(string)) error {
	clang, linker, err := Clang(ctx)
	if err != nil {
		return err
	}
	tmp, err := os.MkdirTemp("", "ticketing-objects-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(tmp)
	link := []string{"--no-entry", "--strip-all", "-z", "stack-size=16384", "-o", out}
	for i, source := range sources {
		object := filepath.Join(tmp, fmt.Sprint(i, ".o"))
		args := []string{"--target=wasm32", "-std=c11", "-O2", "-g0", "-ffreestanding", "-fno-ident", "-mbulk-memory",
			"-Wall", "-Wextra", "-c"}
		for _, dir := range include {
			args = append(args, "-I"+dir)
		}
		args = append(args, "-o", object, source)
		if err := runTool(exec.CommandContext(ctx, clang, args...), warn); err != nil {
			return err
		}
		link = append(link, object)
	}
	return runTool(exec.CommandContext(ctx, linker, link...), warn)
}

// Clang returns the compiler and the WebAssembly linker that CompileC uses. It prefers the compiler's own linker to the
// one on the PATH.
func Clang(ctx context.Context) (compiler, linker string, err error) {
	if compiler = os.Getenv("CLANG"); compiler == "" {
		compiler = "clang"
	}
	if _, err := exec.LookPath(compiler); err != nil {
		return "", "", missing(compiler)
	}
	path, err := exec.CommandContext(ctx, compiler, "-print-prog-name=wasm-ld").Output()
	if err != nil {
		return "", "", fmt.Errorf("%s -print-prog-name=wasm-ld: %w", compiler, err)
	}
	if linker, err = exec.LookPath(strings.TrimSpace(string(path))); err != nil {
		return "", "", missing("wasm-ld")
	}
	return compiler, linker, nil
}

func missing(tool string) error {
	return errors.New(tool + " is not installed; on Debian or Ubuntu: apt-get install --no-install-recommends clang lld")
}
