package moderation

import (
	"fmt"
	"testing"
	"time"

	"ticketing/domain"
)

// send evaluates n external texts by the given number of authors, and then looks for surges.
func (w *world) send(n, authors int, text string) {
	texts := make([]domain.JudgeText, n)
	for i := range texts {
		texts[i].Text = domain.OutsideText{Key: "k", Text: text, Writer: fmt.Sprint("author ", i%authors)}
	}
	ok(w.Judge(w.t.Context(), domain.Meta{At: w.at}, texts))
	ok(0, w.CheckSurges(w.t.Context()))
}

// withBaseline returns a world that has seen 200 items more than an hour ago, of which some were rejected.
func withBaseline(t *testing.T, rejected int) *world {
	w := newWorld(t)
	w.rules(wordRule("bad", "reject", "apple"))
	w.send(surgeBaseline-rejected, 50, "a pear")
	w.send(rejected, 50, "an apple")
	w.later(surgeWindow + time.Minute)
	return w
}

// applesAre checks what every shard does with the rule's word.
func (w *world) applesAre(want domain.Status) (d domain.Decision) {
	w.t.Helper()
	for i := range worldShards {
		if d = w.comment(w.author(i), "an apple"); d.Status != want {
			w.t.Errorf("shard %d: the comment is %s, want %s", i, d.Status, want)
		}
	}
	return d
}

func TestSurgeFallsBackToHolding(t *testing.T) {
	w := withBaseline(t, 2)
	w.send(surgeRejections, surgeAuthors, "an apple")
	d := w.applesAre(domain.Held)
	if o := d.Rules[0]; !o.Downgraded || o.Action != domain.ActionReject || !w.replay(d.ID).Same {
		t.Errorf("the outcome is %+v, and the replay %+v", o, w.replay(d.ID))
	}

	ticket := domain.Ticket{ID: domain.NewID(0, w.at, 1), Kind: domain.TicketRule, Rule: "bad", CreatedAt: w.at}
	for _, step := range []struct {
		state domain.TicketState
		want  domain.Status
	}{
		{domain.TicketClosed, domain.Rejected},
		{domain.TicketOpen, domain.Held},
		{domain.TicketClosed, domain.Rejected},
	} {
		ticket.State = step.state
		w.emit("tickets", &domain.TicketDecided{Ticket: ticket})
		eventually(t, "the ticket takes effect", func() bool {
			return w.comment(w.author(0), "apple").Status == step.want
		})
		w.send(surgeRejections, surgeAuthors, "an apple") // a closed ticket does not come back at once
		w.applesAre(step.want)
	}

	w.later(surgeSnooze)
	w.send(surgeRejections, surgeAuthors, "an apple") // yesterday's rejections are the baseline now
	w.applesAre(domain.Rejected)
}

func TestChangingTheRuleEndsItsFallback(t *testing.T) {
	w := withBaseline(t, 0)
	w.send(surgeRejections, surgeAuthors, "an apple")
	w.applesAre(domain.Held)
	w.rules(wordRule("bad", "reject", "an apple"))
	w.applesAre(domain.Rejected)
}

func TestNoSurge(t *testing.T) {
	for name, run := range map[string]func(*testing.T) *world{
		"without a baseline": func(t *testing.T) *world {
			w := newWorld(t)
			w.rules(wordRule("bad", "reject", "apple"))
			w.send(surgeBaseline, 50, "a pear")
			w.send(100, 50, "an apple")
			return w
		},
		"below each threshold": func(t *testing.T) *world {
			w := withBaseline(t, 0)
			w.send(surgeRejections-1, 10, "an apple")
			w.send(100, 10, "a pear")
			w.send(2, 10, "an apple") // enough rejections, but too small a share
			return w
		},
		"few authors": func(t *testing.T) *world {
			w := withBaseline(t, 0)
			w.send(100, surgeAuthors-1, "an apple")
			return w
		},
		"the usual share": func(t *testing.T) *world {
			w := withBaseline(t, surgeBaseline/4)
			w.send(100, 50, "an apple")
			return w
		},
		"an import": func(t *testing.T) *world {
			w := withBaseline(t, 0)
			for i := range uint64(surgeRejections) {
				c := domain.Comment{ID: domain.NewID(0, time.Time{}, i+1), Author: w.author(0), Text: "an apple",
					Content: domain.Content{Rev: 1, CreatedAt: noon}}
				w.emit("comments", &domain.CommentCreated{Comment: c})
				w.last(c.Author.ID, c.ID, 1)
			}
			w.send(1, 1, "an apple")
			return w
		},
	} {
		t.Run(name, func(t *testing.T) { run(t).applesAre(domain.Rejected) })
	}
}
