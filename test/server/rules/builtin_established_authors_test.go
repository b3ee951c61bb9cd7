package rules_test

import (
	"fmt"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestEstablishedAuthors(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	s.Do(s.Operator.Token(), "PUT", "/api/conditions", `{"config": {"rules": [
		{"name": "Few items", "action": "hold", "when": {"field": "author.approved", "op": "lt", "value": 10}},
		{"name": "First week", "action": "hold", "when": {"field": "author.ageHours", "op": "lt", "value": 168}},
		{"name": "Gambits", "action": "hold", "when": {"all": [{"field": "author.approved", "op": "lt", "value": 20},
			{"field": "text", "op": "containsWord", "value": ["gambit"]}]}}]}}`).Want(200)
	s.Do(s.Operator.Token(), "PUT", "/api/lockdown?space=chess", `{"minutes":60}`).Want(200)

	n := 0
	item := func(text string, established bool) client.JudgedText {
		n++
		return client.JudgedText{
			ID:     fmt.Sprint(n),
			Text:   fmt.Sprint(text, " in round ", n),
			Keep:   true,
			Author: client.Writer{ID: "ann", CreatedAt: s.Now().Add(-time.Hour), Established: established},
		}
	}

	stored := must(s.Operator.Judge(s.Ctx, "chess", item("Good game", true)))
	assert.Equal(t, "a stored item", stored.Action, "allow")
	s.WantSameReplay(stored.Decision)
	assert.Equal(t, "its author", must(s.Operator.ExternalItem(s.Ctx, "chess", "ann", "1")).Author.Established, true)

	batch := []client.JudgedText{item("A draw", true), item("Checkmate", false), item("A gambit", true)}
	batch[0].Keep = false
	v := must(s.Operator.JudgeMany(s.Ctx, "chess", batch))
	assert.Equal(t, "stateless, not stated, and another rule", []string{v[0].Action, v[1].Action, v[2].Action},
		[]string{"allow", "hold", "hold"})
	s.WantSameReplay(v[2].Decision)
	s.Get(s.Operator.Token(), "/api/decisions/"+v[2].Decision.String()+"/explanation").Want(200, "gambit")
	assert.Equal(t, "the real count",
		must(s.Operator.ExternalAuthor(s.Ctx, "chess", "ann", client.Page{})).Counts.Approved, 2)

	s.Do(s.Operator.Token(), "POST", "/api/spaces/chess/judge",
		`{"id":"x","text":"Hi","author":{"id":"ann","established":"yes"}}`).Want(400, "established")
}
