package main

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"testing"

	"ticketing/domain"
	"ticketing/plugins/host"
	"ticketing/test/testutil/hosttest"
	"ticketing/test/testutil/tool"
)

const root = "../.."

// TestModulesMatchTheirSources: the compiler that made the committed modules makes the same bytes again. Another one's
// are admitted for the same reasons, and pass the same golden tests.
func TestModulesMatchTheirSources(t *testing.T) {
	tool.Need(t, "clang", "wasm-ld")
	// As if Binaryen were installed, and knew none of this.
	tools := t.TempDir()
	if err := os.WriteFile(filepath.Join(tools, "wasm-opt"), []byte("#!/bin/sh\nexit 1\n"), 0o755); err != nil {
		t.Fatal(err)
	}
	t.Setenv("PATH", tools+string(os.PathListSeparator)+os.Getenv("PATH"))
	same, err := toolchainMatches(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	all, err := sources(root)
	if err != nil {
		t.Fatal(err)
	}
	t.Logf("%d sources; the compiler is that of the committed modules: %t", len(all), same)
	for _, source := range all {
		name, _ := filepath.Rel(root, source)
		t.Run(filepath.ToSlash(name), func(t *testing.T) {
			built, err := build(t.Context(), root, source, func(warning string) {
				if same { // other versions of clang have other warnings
					t.Error(warning)
				}
			})
			if err != nil {
				t.Fatal(err)
			}
			want, err := os.ReadFile(committed(source))
			if err != nil {
				t.Fatal(err)
			}
			if same && !bytes.Equal(built, want) {
				t.Error("the committed module is not what the source gives; run: make rules")
			}
			if !same {
				holds(t, built, want)
			}
		})
	}
}

// holds holds a module to what is known of the committed one.
func holds(t *testing.T, built, want []byte) {
	t.Helper()
	h := host.New(hosttest.NewSource(built), host.Options{})
	defer h.Close()
	m, err := h.Check(built)
	if committed, wantErr := h.Check(want); domain.KindOf(err) != domain.KindOf(wantErr) ||
		m.Golden != committed.Golden {
		t.Errorf("%d golden tests, %v; the committed module has %d, %v", m.Golden, err, committed.Golden, wantErr)
	}
	if err != nil || m.Golden == 0 {
		return
	}
	faults, err := h.Probe(t.Context(), domain.DigestOf(built))
	for _, f := range faults {
		err = errors.Join(err, errors.New(f.Case+": want "+f.Want+", got "+f.Got))
	}
	if err != nil {
		t.Error(err)
	}
}
