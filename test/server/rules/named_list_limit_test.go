package rules_test

import (
	"fmt"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/shortrun"
	"ticketing/test/testutil/testserver"
)

// The limit is on the list's text, although quotes make the request larger.
func TestLongestListIsAcceptedAsJSON(t *testing.T) {
	shortrun.Skip(t, "it saves a list of 4 MiB")
	t.Parallel()
	s := testserver.Start(t, testserver.WithoutAPICheck())

	const lineBytes = 64
	change := client.NamedListChange{Kind: domain.ListDomains}
	for i := range domain.MaxNamedList/lineBytes + 1 {
		change.Entries = append(change.Entries, fmt.Sprintf("a%054d.example", i))
	}
	_, err := s.Operator.SaveNamedList(s.Ctx, "long", "", change)
	if err == nil || !strings.Contains(err.Error(), "A list must be at most") {
		t.Errorf("past the limit: %v", err)
	}

	change.Entries = change.Entries[1:]
	must(s.Operator.SaveNamedList(s.Ctx, "long", "", change))
}
