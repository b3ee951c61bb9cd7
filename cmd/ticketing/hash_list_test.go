package main

import (
	"fmt"
	"strings"
	"testing"

	"ticketing/api"
	"ticketing/node"
	"ticketing/test/testutil/testimage"
	"ticketing/test/testutil/testserver"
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

// A long file takes several requests, so the server alone would refuse it only after the first ones.
func TestHashesThatDoNotFitChangeNothing(t *testing.T) {
	s := testserver.Start(t, testserver.WithNodeOptions(func(o *node.Options) { o.Memory.Limit = 128 << 20 }))
	t.Setenv("TICKETING_URL", s.URL)
	t.Setenv("TICKETING_TOKEN", s.Operator.Token())
	succeed(t, "", "hash-list", "create", "scams")
	succeed(t, numberedHashes(1, 1_000), "hash-list", "add", "scams", "-")
	list, err := s.Operator.HashList(t.Context(), "scams")
	if err != nil || list.Capacity == nil || *list.Capacity <= api.MaxHashesPerRequest {
		t.Fatalf("the list is %+v: %v", list, err)
	}
	capacity := *list.Capacity

	for name, file := range map[string]string{
		"too many":                      numberedHashes(1, 2*capacity),
		"too many with the stored ones": numberedHashes(2, capacity),
	} {
		if said := fail(t, file, "hash-list", "add", "scams", "-"); !strings.Contains(said, "nothing was changed") {
			t.Errorf("%s: %s", name, said)
		}
	}

	twice := strings.Repeat(numberedHashes(1, capacity), 2)
	want := fmt.Sprintf("%d added, 0 removed, %d in the list", capacity-1_000, capacity)
	if said := succeed(t, twice, "hash-list", "add", "scams", "-"); !strings.Contains(said, want) {
		t.Errorf("got %s, want %s", said, want)
	}
	oneMore := numberedHashes(capacity+1, 1)
	if said := fail(t, oneMore, "hash-list", "add", "scams", "-"); !strings.Contains(said, "memory limit") {
		t.Errorf("one more than the capacity: %s", said)
	}
}
