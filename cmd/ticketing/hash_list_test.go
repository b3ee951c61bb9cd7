package main

import (
	"fmt"
	"strings"
	"testing"

	"ticketing/api"
	"ticketing/test/testutil/testimage"
)

func numberedHashes(first, count int) string {
	var b strings.Builder
	for i := range count {
		fmt.Fprintf(&b, "pdq %064x\n", first+i)
	}
	return b.String()
}

func TestHashListCommands(t *testing.T) {
	server(t)
	says := func(want, stdin string, args ...string) {
		t.Helper()
		if said := succeed(t, stdin, append([]string{"hash-list"}, args...)...); !strings.Contains(said, want) {
			t.Fatalf("%v: %.200s, want %.200s", args, said, want)
		}
	}
	says("", "", "create", "scams", "--action", "hold")
	photo := write(t, "photo.jpg", string(testimage.JPEG(testimage.Photo(1, 640, 480))))
	if said := fail(t, "", "hash-list", "add", "scams", photo, write(t, "bad.txt", "\nnonsense")); !strings.Contains(said,
		"Line 2") {
		t.Error(said)
	}
	says("version 2: 2 added", "", "add", "scams", photo)

	const n = api.MaxHashesPerRequest + 1
	says(fmt.Sprintf("version 4: %d added", n), numberedHashes(1, n), "add", "scams", "-")
	says(fmt.Sprintf("3 added, 5 removed, %d in the list", n), numberedHashes(4, n), "replace", "scams", "-")
	says(numberedHashes(4, n), "", "export", "scams")
	says("2 in the list", "", "restore", "scams", "2")
	says("0 in the list", "", "remove", "scams", photo)
	disputed := strings.TrimSpace(numberedHashes(1, 1)) + " DISPUTED"
	says("skipped: 1. Pass --unconfirmed", disputed, "add", "scams", "-")
	says("1 added", disputed, "add", "scams", "-", "--unconfirmed")
	says("1 removed", disputed, "remove", "scams", "-")
	sum := fmt.Sprintf("%064x", 1)
	says("1 added", sum+"  a.jpg", "add", "scams", "-")
	says("1 added", sum+"  a.jpg", "add", "scams", "-", "--type", "pdq")
	says("pdq "+sum+"\nsha256 "+sum, "", "export", "scams")
	says("hold", "", "list")
	says("", "", "delete", "scams")
	fail(t, "", "hash-list", "export", "scams")
}
