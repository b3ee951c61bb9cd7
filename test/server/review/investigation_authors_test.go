package review_test

import (
	"fmt"
	"reflect"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

// A search by author skips most content unread. It must give the result of a search that reads everything.
func TestSearchByAuthorEqualsAFullScan(t *testing.T) {
	t.Parallel()
	s := startWithClubs(t, 2)

	ann := s.Member("ann")
	topic := s.Post(ann, "", "Herons")
	must(ann.SetName(s.Ctx, "Anna Karina"))
	s.Comment(ann, topic.ID, "A crane.")
	s.Comment(s.Member("bob"), topic.ID, "A stork.")

	gone := s.Member("gus")
	s.Comment(gone, topic.ID, "An egret.")
	must(0, gone.RemoveMe(s.Ctx, testserver.Password))

	long := time.Date(2020, 1, 1, 0, 0, 0, 0, time.UTC)
	rows := []client.Row{
		{Type: "user", Key: "ida", Name: "İda Straße"},
		{Type: "post", Key: "p", Author: "ida", Title: "Old birds", Status: "approved", CreatedAt: long},
		{Type: "comment", Key: "c", Post: "p", Author: "ida", Text: "A dodo.", Status: "approved", CreatedAt: long},
	}
	must(s.Operator.Import(s.Ctx, rows))
	for i := range 40 {
		storeChatLine(s, []string{"chess", "golf"}[i%2], fmt.Sprint("player-", i%5), fmt.Sprint(i), fmt.Sprint("Move ", i))
	}

	leaf := func(field, op, value string) string {
		return fmt.Sprintf(`{"field":%q,"op":%q,"value":[%q]}`, field, op, value)
	}
	byID := leaf("author.id", "equals", ann.ID.String())
	byPlayer := leaf("author.id", "equals", "player-3")
	for _, when := range []string{
		byID,
		byPlayer,
		leaf("author.id", "startsWith", "player-"),
		leaf("author.id", "equals", gone.ID.String()),
		leaf("author.name", "equals", "ann"),
		leaf("author.name", "containsWord", "karina"),
		leaf("author.name", "contains", "straße"),
		leaf("author.name", "equals", "PLAYER-2"),
		leaf("author.name", "equals", domain.RemovedName),
		leaf("author.name", "matches", "^b.b$"),
		leaf("author.handle", "startsWith", "a"),
		leaf("author.handle", "contains", "da"),
		`{"not":` + leaf("author.name", "contains", "player") + `}`,
		`{"any":[` + byID + `,` + byPlayer + `]}`,
		`{"any":[` + byPlayer + `,` + leaf("author.name", "equals", "PLAYER-1") + `]}`,
		`{"any":[` + byID + `,` + leaf("text", "contains", "stork") + `]}`,
		`{"all":[` + byID + `,{"not":` + leaf("text", "contains", "crane") + `}]}`,
	} {
		for _, from := range []time.Time{{}, long.Add(time.Hour)} {
			search := func(when string) domain.InvestigationResult {
				f := where(when)
				f.AllSpaces = true
				f.From = from
				return investigate(s, s.Operator, f)
			}

			want := search(`{"any":[` + when + `,{"field":"length","op":"eq","value":9999}]}`)
			if got := search(when); !reflect.DeepEqual(got, want) {
				t.Errorf("%s: %d matches in %+v, want %d in %+v", when, got.Matched, got.Coverage, want.Matched, want.Coverage)
			}
			assert.Equal(t, "a match for "+when, want.Matched > 0 || !from.IsZero(), true)
		}
	}
}

func TestSearchByNameFindsContentFromBeforeARename(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	ann := s.Member("ann")
	topic := s.Post(ann, "", "Herons")
	must(ann.SetName(s.Ctx, "Karina"))
	s.Comment(ann, topic.ID, "A crane.")
	s.Comment(s.Member("bob"), topic.ID, "A stork.")

	for when, want := range map[string]uint64{
		`{"field":"author.name","op":"equals","value":["Karina"]}`:      2,
		`{"field":"author.name","op":"equals","value":["ann"]}`:         1,
		`{"not":{"field":"author.name","op":"equals","value":["ann"]}}`: 2,
	} {
		assert.Equal(t, when, investigate(s, s.Operator, where(when)).Matched, want)
	}
}
