package main

import (
	"bytes"
	"os"
	"testing"
)

// TestReferenceIsUpToDate: docs/reference/plugin-abi.md is what the package says.
func TestReferenceIsUpToDate(t *testing.T) {
	want, err := Document("../doc.go")
	if err != nil {
		t.Fatal(err)
	}
	got, err := os.ReadFile("../../../docs/reference/plugin-abi.md")
	if err != nil {
		t.Fatal(err)
	}
	if !bytes.Equal(got, want) {
		t.Error("docs/reference/plugin-abi.md is out of date; run: go run ./plugins/abi/gendoc > docs/reference/plugin-abi.md")
	}
}
