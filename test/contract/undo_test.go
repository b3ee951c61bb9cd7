package contract

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp"

	"ticketing/test/testutil/hosttest"
)

// A decision that is taken back leaves nothing behind: the item is as the rules left it, the author reads so, and the queue has the ticket
// again. The same for a report about what everybody saw.
func TestDecisionsAreTakenBack(t *testing.T) {
	t.Parallel()
	s := serve(t, t.TempDir())
	ada, post := thread(t, s, "ada")
	bob, op := s.signUp("bob"), s.operator()
	comment := func(text string) (id, path string) {
		id = ada.must(t, 201, "POST", "/api/posts/"+post+"/comments", map[string]string{"text": text}).str("id")
		return id, "/api/posts/" + post + "/comments/" + id
	}
	seen, seenPath := comment("Everybody reads this.")
	until(t, bob, seenPath, "approved")
	report := func(id string) string {
		made := bob.must(t, 201, "POST", "/api/tickets", map[string]string{"kind": "report", "subjectKind": "comment", "subject": id, "text": "Rude."})
		openTicket(t, op, id)
		return made.str("id")
	}
	edited, editedPath := comment("Everybody has read this.")
	etag := until(t, bob, editedPath, "approved").header.Get("ETag")
	ofEdited := report(edited)
	ada.must(t, 200, "PATCH", editedPath, map[string]string{"text": "Everybody reads this now."}, "If-Match", etag)
	until(t, ada, editedPath, "approved")
	retireBuiltins(t, op)
	push(t, op, "holder", hosttest.HoldAll, nil)
	held, heldPath := comment("Please look at this.")
	reason := until(t, ada, heldPath, "held").str("reason")
	ofHeld, ofSeen := fmt.Sprint(openTicket(t, op, held)["id"]), report(seen)
	before := op.must(t, 200, "GET", "/api/tickets/counts", nil).raw

	for _, tc := range []struct {
		ticket, path, outcome, then, back string
		decisions                         int
	}{
		{ofHeld, heldPath, "approve", "approved", "held", 1},
		{ofSeen, seenPath, "reject", "rejected", "approved", 1},
		{ofEdited, editedPath, "reject", "rejected", "approved", 2},
	} {
		ticket := "/api/tickets/" + tc.ticket
		for round := range 2 { // and again
			op.must(t, 200, "POST", ticket+"/decide", map[string]string{"outcome": tc.outcome, "note": "So."})
			until(t, ada, tc.path, tc.then)
			for range 2 {
				if r := op.must(t, 200, "POST", ticket+"/undo", nil, "Idempotency-Key", fmt.Sprintf("undo-key-%d", round)); r.str("state") != "open" || r.str("claimedUntil") == "" {
					t.Errorf("%s", r.raw)
				}
			}
			until(t, ada, tc.path, tc.back)
		}
		if ds := op.must(t, 200, "GET", ticket, nil).body["decisions"].([]any); len(ds) != tc.decisions {
			t.Errorf("decisions are left: %v", ds)
		}
	}
	if r := ada.must(t, 200, "GET", heldPath, nil); r.str("reason") != reason {
		t.Errorf("the author reads %q, and had read %q", r.str("reason"), reason)
	}
	bob.must(t, 404, "GET", heldPath, nil)
	bob.must(t, 200, "GET", seenPath, nil)
	wait(t, "the queue is as it was", func() bool { return op.must(t, 200, "GET", "/api/tickets/counts", nil).raw == before })

	// Where the text has changed, everybody reads again what they could read, and the change waits.
	op.must(t, 200, "POST", "/api/tickets/"+ofSeen+"/decide", map[string]string{"outcome": "reject"})
	until(t, ada, seenPath, "rejected")
	ada.must(t, 200, "PATCH", seenPath, map[string]string{"text": "Kinder."}, "If-Match", "*")
	openTicket(t, op, seen)
	bob.must(t, 404, "GET", seenPath, nil)
	op.must(t, 200, "POST", "/api/tickets/"+ofSeen+"/undo", nil)
	if r := until(t, bob, seenPath, "approved"); r.str("text") != "Everybody reads this." {
		t.Errorf("everybody reads %s", r.raw)
	}
	if r := ada.must(t, 200, "GET", seenPath, nil); r.str("text") != "Kinder." || r.str("status") != "held" {
		t.Errorf("the author reads %s", r.raw)
	}
}

// Spam comes in heaps: a moderator chooses it in the queue, sees what will happen, rejects it with one button, and takes all of it back.
func TestQueueTogether(t *testing.T) {
	t.Parallel()
	s := serve(t, t.TempDir())
	ada, post := thread(t, s, "ada")
	op := s.operator()
	retireBuiltins(t, op)
	push(t, op, "holder", hosttest.HoldAll, nil)
	var paths []string
	for i := range 5 {
		id := ada.must(t, 201, "POST", "/api/posts/"+post+"/comments", map[string]string{"text": fmt.Sprintf("Cheap tyres, number %d, visit us: http://tyres.example", i)}).str("id")
		paths = append(paths, "/api/posts/"+post+"/comments/"+id)
		openTicket(t, op, id)
	}
	all := func(from int, status string) {
		t.Helper()
		for _, p := range paths[from:] {
			until(t, ada, p, status)
		}
	}
	b := s.open(t)
	b.signIn(operatorEmail, operatorPassword)
	looks := func(name string) {
		t.Helper()
		for _, theme := range []string{"light", "dark"} {
			for _, width := range []int64{360, 1280} {
				b.dress(width, theme)
				b.inspect(fmt.Sprintf("%s (%s, %d px)", name, theme, width))
				b.picture(fmt.Sprintf("%s-%s-%d", name, theme, width))
			}
		}
	}
	b.visit("/queue?kind=held")
	ask[bool](b, `(([second, ...more]) => {
		second.click();
		more.at(-1).dispatchEvent(new MouseEvent("click", {bubbles: true, cancelable: true, shiftKey: true}));
		return true;
	})([...document.querySelectorAll("#waiting [name=id]")].slice(1))`)
	if n := ask[float64](b, `document.querySelectorAll("#waiting :checked").length`); n != 4 {
		t.Errorf("%v tickets are chosen", n)
	}
	looks("choose")
	b.run(chromedp.KeyEvent("r"))
	b.arrives("/queue/bulk?*")
	b.shows("h1", "Reject 4 items?")
	looks("preview")
	all(0, "held")
	b.goes("main form .reject", "/queue?kind=held")
	b.shows("#notice", "4 items were rejected")
	looks("decided")
	all(1, "rejected")
	until(t, ada, paths[0], "held")
	b.run(chromedp.KeyEvent("u"))
	b.arrives("/queue?kind=held")
	b.shows("#notice", "decisions were undone")
	all(0, "held")
	b.calm()
}
