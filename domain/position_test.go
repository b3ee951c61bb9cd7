package domain

import (
	"slices"
	"strings"
	"testing"
)

func TestPositionsKeepTheNewestOfEachLog(t *testing.T) {
	added, err := ParsePositions(
		"posts/1@1:9, users/1@1:3,,posts/1@1:10,posts/0@1:2,posts/1@1:4,users/1@2:1,hooks/0@1:0", ",")
	if err != nil {
		t.Fatal(err)
	}
	var set Positions
	ctx := WithPositions(t.Context(), &set)
	for _, p := range added {
		RecordPosition(ctx, p)
	}
	if got, want := FormatPositions(set.List(), "|"), "posts/1@1:10|posts/0@1:2|users/1@2:1"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
	if slices.ContainsFunc(added, func(p Position) bool { return !set.Includes(p) }) {
		t.Error("the set lacks a position that was added")
	}
	if set.Includes(Position{"posts", 0, 1, 3}) || set.Includes(Position{"posts", 2, 1, 1}) {
		t.Error("the set includes a later position")
	}
}

func TestMalformedPositions(t *testing.T) {
	for _, list := range []string{"x", "/@:", "posts/01@2:3", "posts/-1@2:3", "posts/1024@2:3", "Posts/1@2:3",
		"p0st/1@2:3", "posts/1@2", "posts/1@2:3:4", "posts/1@2:18446744073709551616", "posts/1@2:3,x",
		strings.Repeat("posts/1@2:3,", MaxPositions+1)} {
		if _, err := ParsePositions(list, ","); KindOf(err) != BadRequest {
			t.Errorf("%.40q: %v", list, err)
		}
	}
}

func FuzzPositions(f *testing.F) {
	for _, s := range []string{"posts/1@2:3", "posts/0@0:0, a/1023@18446744073709551615:1", "", "/@:", "posts/01@2:3"} {
		f.Add(s)
	}
	f.Fuzz(func(t *testing.T, list string) {
		positions, err := ParsePositions(list, ",")
		elements := strings.FieldsFunc(list, func(r rune) bool { return strings.ContainsRune(", \t", r) })
		if err == nil && FormatPositions(positions, ",") != strings.Join(elements, ",") {
			t.Errorf("%q reads as %+v", list, positions)
		}
	})
}
