package node

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/domain"
)

var ruleOperator = domain.Principal{ID: domain.ID{0, 1}, Roles: domain.RoleOperator}

// blockWord makes the blocklist reject one word.
func (f *forum) blockWord(word string) {
	f.t.Helper()
	set, err := f.rules.RuleSet(f.t.Context())
	f.check(err)
	r := set.Rules[slices.IndexFunc(set.Rules, func(r domain.Rule) bool { return r.Name == "blocklist" })]
	set, err = f.rules.SetRule(f.t.Context(), domain.SetRule{By: ruleOperator, Name: r.Name, Active: r.Active,
		IfMatch: domain.AnyMatch, Config: fmt.Appendf(nil, `{"match":[{"action":"reject","words":[%q]}]}`, word)})
	f.check(err)
	for i := range f.cfg.Shards {
		eventually(f.t, "the shard has the rule", func() bool {
			generation, _ := f.moderation.Generation(f.t.Context(), i, f.cfg.Shards)
			return generation >= set.Generation
		})
	}
}

// judgeMany stores n external texts, each by another author, and returns the last action.
func (f *forum) judgeMany(n int, text string) domain.Action {
	f.t.Helper()
	texts := make([]domain.JudgeText, n)
	for i := range texts {
		id := fmt.Sprint(f.random.Uint64())
		texts[i] = domain.JudgeText{Keep: true, Text: domain.OutsideText{Key: id, Text: text, Writer: id}}
	}
	verdicts, err := f.moderation.Judge(f.t.Context(), domain.Meta{}, texts)
	f.check(err)
	return verdicts[n-1].Action
}

func awaitRecallIndex(t *testing.T, n *Node) {
	t.Helper()
	eventually(t, "the recall index is ready", func() bool {
		ready, _ := n.moderation.RecallIndexReady(t.Context())
		return ready
	})
}

func TestSurgeOpensOneTicket(t *testing.T) {
	t.Parallel()
	clock := new(later)
	f := newForum(t, open(t, vfs.NewMem(), clock))
	f.judgeMany(200, "Good game")
	f.check(f.moderation.CheckSurges(t.Context()))
	f.blockWord("apple")
	eventually(t, "the rule falls back", func() bool {
		clock.by.Add(int64(time.Hour + time.Minute))
		f.judgeMany(20, "An apple")
		f.check(f.moderation.CheckSurges(t.Context()))
		return f.judgeMany(1, "An apple") == domain.ActionHold
	})
	waitIdle(t, f.Node)
	filter := domain.TicketFilter{Kind: domain.TicketRule, NoRules: true} // as moderators list them
	page, err := f.Services().Query.Tickets(t.Context(), filter, domain.Page{Limit: 10})
	f.check(err)
	tickets := page.Tickets
	if len(tickets) != 1 || tickets[0].Rule != "blocklist" {
		t.Fatalf("the tickets are %+v", tickets)
	}
	_, err = f.Services().Tickets.DecideTicket(t.Context(), domain.DecideTicket{Meta: domain.Meta{At: clock.now()},
		ID: tickets[0].ID, By: domain.Principal{ID: domain.ID{0, 2}, Roles: domain.RoleModerator},
		Outcome: domain.OutcomeAnswered, IfMatch: domain.AnyMatch})
	f.check(err)
	eventually(t, "the rule rejects again", func() bool { return f.judgeMany(1, "An apple") == domain.ActionReject })
}
