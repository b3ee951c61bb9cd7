package spaces_test

import (
	"fmt"
	"testing"
	"time"

	"ticketing/client"
)

func TestEstablishedAuthors(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	s.expect(s.Operator.Token(), "PUT", "/api/conditions", `{"config": {"rules": [
		{"name": "Few items", "action": "hold", "when": {"field": "author.approved", "op": "lt", "value": 10}},
		{"name": "First week", "action": "hold", "when": {"field": "author.ageHours", "op": "lt", "value": 168}},
		{"name": "Gambits", "action": "hold", "when": {"all": [{"field": "author.approved", "op": "lt", "value": 20},
			{"field": "text", "op": "containsWord", "value": ["gambit"]}]}}]}}`, 200)
	s.expect(s.Operator.Token(), "PUT", "/api/lockdown?space=chess", `{"minutes":60}`, 200)
	n := 0
	item := func(text string, established bool) client.JudgedText {
		n++
		return client.JudgedText{ID: fmt.Sprint(n), Text: fmt.Sprint(text, " in round ", n), Keep: true,
			Author: client.Writer{ID: "ann", CreatedAt: time.Now().Add(-time.Hour), Established: established}}
	}

	stored := must(s.Operator.Judge(s.ctx, "chess", item("Good game", true)))
	s.equal("a stored item", stored.Action, "allow")
	s.replays(stored.Decision)
	s.equal("its author", must(s.Operator.ExternalItem(s.ctx, "chess", "ann", "1")).Author.Established, true)

	batch := []client.JudgedText{item("A draw", true), item("Checkmate", false), item("A gambit", true)}
	batch[0].Keep = false
	v := must(s.Operator.JudgeMany(s.ctx, "chess", batch))
	s.equal("stateless, not stated, and another rule", []string{v[0].Action, v[1].Action, v[2].Action},
		"[allow hold hold]")
	s.replays(v[2].Decision)
	s.expect(s.Operator.Token(), "GET", "/api/decisions/"+v[2].Decision.String()+"/explanation", "", 200, "gambit")
	s.equal("the real count", must(s.Operator.ExternalAuthor(s.ctx, "chess", "ann", client.Page{})).Counts.Approved, 2)

	s.expect(s.Operator.Token(), "POST", "/api/spaces/chess/judge",
		`{"id":"x","text":"Hi","author":{"id":"ann","established":"yes"}}`, 400, "established")
}
