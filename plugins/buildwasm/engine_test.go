package main

import (
	"bytes"
	"testing"

	"ticketing/plugins/javascript"
	"ticketing/plugins/meter"
	"ticketing/test/testutil/tool"
)

// With the pinned toolchain, the engine must rebuild byte for byte. With another one, it must still be admitted.
func TestEngineMatchesItsSource(t *testing.T) {
	tool.Need(t, "clang", "wasm-ld", "cargo")
	built, err := buildEngine(t.Context(), root)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := meter.Inspect(built, meter.DefaultLimits()); err != nil {
		t.Error(err)
	}
	compiler, err := toolchainMatches(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	libc, err := hasPinnedLibc(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	t.Logf("pinned compiler: %t; pinned C library: %t", compiler, libc)
	if compiler && libc && !bytes.Equal(built, javascript.Engine()) {
		t.Error("the committed engine differs from what its source gives; run: make engine")
	}
}
