package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestDemoReportsAFailedStart(t *testing.T) {
	t.Parallel()
	file := filepath.Join(t.TempDir(), "file")
	if err := os.WriteFile(file, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	var out strings.Builder
	a := &app{out: &out, err: &out}
	if _, err := a.openLocal(t.Context(), file); err == nil || !strings.Contains(err.Error(), file) {
		t.Errorf("the error does not name the data directory: %v", err)
	}
}
