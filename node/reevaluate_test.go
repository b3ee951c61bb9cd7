package node

import (
	"io"
	"math/rand/v2"
	"net"
	"net/http"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/domain"
	"ticketing/internal/text/markdown"
	"ticketing/runtime/shard"
)

// format5 returns the options of a release that knows format 5, evaluates new content without its hidden text, and
// never gets ahead with the scan for that text.
func format5(t *testing.T, fs vfs.FS) Options {
	opts := program{newest: 5}.options(t, fs)
	opts.wrapModeration = func(spec shard.Spec) shard.Spec {
		for _, s := range spec.Subscriptions {
			for kind, handle := range s.On {
				s.On[kind] = func(tx *shard.Tx, ev *domain.Event) error { return handle(tx, withoutHiddenText(*ev)) }
			}
		}
		const opAdvanceReevaluation = 82
		return withoutOperation(spec, opAdvanceReevaluation)
	}
	return opts
}

func withoutHiddenText(ev domain.Event) *domain.Event {
	switch e := ev.Data.(type) {
	case *domain.PostCreated:
		seen := *e
		seen.Post.Body, seen.Post.Format = markdown.LegacyText(e.Post.Body), domain.PlainText
		ev.Data = &seen
	case *domain.CommentCreated:
		seen := *e
		seen.Comment.Text, seen.Comment.Format = markdown.LegacyText(e.Comment.Text), domain.PlainText
		ev.Data = &seen
	}
	return &ev
}

// A forum writes and reviews Markdown comments in one thread.
type forum struct {
	*backupFixture
	random *rand.Rand
	thread domain.ID
}

func newForum(t *testing.T, n *Node) *forum {
	f := &forum{backupFixture: newBackupFixture(t, n), random: rand.New(rand.NewPCG(1, 2))}
	f.thread = f.posts[0]
	waitIdle(t, n) // the posts have their decisions
	return f
}

func (f *forum) check(err error) {
	f.t.Helper()
	if err != nil {
		f.t.Fatal(err)
	}
}

// say writes a comment, and waits for its decision.
func (f *forum) say(user int, source string, want domain.Status) domain.ID {
	f.t.Helper()
	return f.write(user, source, nil, want)
}

func (f *forum) write(user int, source string, imported *domain.Standing, want domain.Status) domain.ID {
	f.t.Helper()
	u, m := f.users[user], meta(f.random)
	post, err := f.Services().Posts.Post(f.t.Context(), f.thread)
	f.check(err)
	known := post.Ref()
	made, err := f.Services().Comments.CreateComment(f.t.Context(), domain.CreateComment{Meta: m, Post: f.thread,
		ID: domain.NewID(f.thread.Slot(), m.At, f.random.Uint64()), Known: &known, Text: source,
		Author: domain.Author{ID: u.ID, Name: u.Name}, Format: domain.Markdown, Standing: imported})
	f.check(err)
	f.wantStatus(made.ID, want)
	return made.ID
}

func (f *forum) stored(id domain.ID) domain.Comment {
	f.t.Helper()
	c, err := f.Services().Comments.Comment(f.t.Context(), id)
	f.check(err)
	return c
}

// wantStatus checks the status of a comment, once the node is idle.
func (f *forum) wantStatus(id domain.ID, want domain.Status) {
	f.t.Helper()
	waitIdle(f.t, f.Node)
	if c := f.stored(id); c.Status != want {
		f.t.Fatalf("the comment is %v (%s), want %v", c.Status, c.Reason, want)
	}
}

// review decides the open ticket about a comment.
func (f *forum) review(id domain.ID, outcome string, want domain.Status) {
	f.t.Helper()
	waitIdle(f.t, f.Node)
	open, err := f.readModel.Tickets(f.t.Context(), domain.TicketFilter{State: domain.TicketOpen},
		domain.Page{Limit: 20})
	f.check(err)
	i := slices.IndexFunc(open.Tickets, func(t domain.Ticket) bool { return t.Subject == id })
	if i < 0 {
		f.t.Fatal("the comment has no open ticket")
	}
	moderator := domain.Principal{ID: f.posts[1], Name: "Mod", Roles: domain.RoleUser | domain.RoleModerator}
	_, err = f.Services().Tickets.DecideTicket(f.t.Context(), domain.DecideTicket{Meta: meta(f.random), By: moderator,
		ID: open.Tickets[i].ID, Outcome: outcome, IfMatch: domain.AnyMatch})
	f.check(err)
	f.wantStatus(id, want)
}

func (f *forum) decisions(ids ...domain.ID) (all []domain.Decision) {
	f.t.Helper()
	for _, id := range ids {
		some, err := f.Services().Moderation.Decisions(f.t.Context(), f.stored(id).Author.ID, id)
		f.check(err)
		all = append(all, some...)
	}
	return all
}

// restart opens the node's data with other options, and returns a function that gets a page of the new node.
func (f *forum) restart(opts Options) (page func(path string) string) {
	f.t.Helper()
	closeNode(f.t, f.Node)
	n, err := Open(f.t.Context(), f.cfg, opts)
	f.check(err)
	f.Node = n
	closeAtEnd(f.t, n)
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	f.check(err)
	go n.Serve(ln) // closed with the node
	return func(path string) string {
		resp, err := http.Get(n.URL(ln.Addr()) + path)
		f.check(err)
		defer resp.Body.Close()
		body, err := io.ReadAll(resp.Body)
		f.check(err)
		return string(body)
	}
}

// abuse matches the hidden word, but not the same letters within a random ID.
var abuse = regexp.MustCompile(`\bkys\b`)

func (f *forum) awaitReevaluation() {
	f.t.Helper()
	eventually(f.t, "the re-evaluation is done", func() bool { return !f.Reevaluating() })
}

func TestHiddenTextIsReevaluatedOnce(t *testing.T) {
	t.Parallel()
	fs := vfs.NewMem()
	n, err := Open(t.Context(), smallConfig(2), format5(t, fs))
	if err != nil {
		t.Fatal(err)
	}
	f := newForum(t, n)
	harmless := f.say(1, "Run this in the folder of the project:\n\n    make run", domain.Approved)
	abusive := f.say(2, "Lovely weather.\n\n    kys", domain.Approved)
	approved := f.say(3, "See bit.ly/map for the route.\n\n    kys", domain.Held)
	f.review(approved, domain.OutcomeApprove, domain.Approved)
	rejected := f.say(4, "See bit.ly/tour for a tour.\n\n    make tea", domain.Held)
	f.review(rejected, domain.OutcomeReject, domain.Rejected)
	edited := f.say(5, `Good [point](https://a.example "kys").`, domain.Approved)
	_, err = f.Services().Comments.EditComment(t.Context(), domain.EditComment{Meta: meta(f.random), ID: edited,
		By: domain.Principal{ID: f.users[5].ID}, Text: "See bit.ly/x", IfMatch: domain.AnyMatch})
	f.check(err)
	f.wantStatus(edited, domain.Held)
	all := []domain.ID{harmless, abusive, approved, rejected, edited}
	before := f.decisions(all...)

	page := f.restart(quietOptions(t, fs))
	f.awaitReevaluation()
	if html := page("/posts/" + f.thread.String()); abuse.MatchString(html) || !strings.Contains(html, "make run") {
		t.Errorf("the thread is %s", html)
	}
	for _, id := range all {
		if c := f.stored(id); c.Visible() != (id == harmless) {
			t.Errorf("%q is %v, and readers see revision %d", c.Text, c.Status, c.ShownRev)
		}
	}
	if c := f.stored(approved); c.Status != domain.Held || !strings.Contains(c.Reason, "hidden") {
		t.Errorf("what a moderator had approved is %v: %s", c.Status, c.Reason)
	}
	f.review(approved, domain.OutcomeApprove, domain.Approved)
	after := f.decisions(all...)
	if len(after) != len(before)+4 {
		t.Errorf("%d decisions, and before %d; want three re-evaluations and a review more", len(after), len(before))
	}
	f.checkHistory(before, after)

	f.restart(quietOptions(t, fs))
	f.awaitReevaluation()
	if again := f.decisions(all...); !reflect.DeepEqual(again, after) {
		t.Errorf("the second scan has changed the decisions to %+v", again)
	}
}

// checkHistory checks that the earlier decisions are unchanged, and that every automatic decision replays.
func (f *forum) checkHistory(before, after []domain.Decision) {
	f.t.Helper()
	for _, d := range before {
		if !slices.ContainsFunc(after, func(now domain.Decision) bool { return reflect.DeepEqual(now, d) }) {
			f.t.Errorf("this decision has changed: %+v", d)
		}
	}
	for _, d := range after {
		if r, err := f.Services().Moderation.Replay(f.t.Context(), d.ID); err != nil || d.By.IsZero() && !r.Same {
			f.t.Errorf("decision %v replays as %+v, %v", d.ID, r, err)
		}
	}
}

// While the scan cannot go on, pages leave the hidden text out. The cursor is stored, and the next start continues.
func TestReevaluationResumes(t *testing.T) {
	t.Parallel()
	fs := vfs.NewMem()
	n, err := Open(t.Context(), smallConfig(2), format5(t, fs))
	if err != nil {
		t.Fatal(err)
	}
	f := newForum(t, n)
	var abusive []domain.ID
	for range 40 { // more than one page of the scan
		imported := &domain.Standing{By: f.users[0].ID, Status: domain.Approved}
		abusive = append(abusive, f.write(1, "Lovely weather.\n\n    kys", imported, domain.Approved))
	}
	if got := len(f.decisions(abusive...)); got != len(abusive) {
		t.Fatalf("moderation has %d of %d imports", got, len(abusive))
	}
	stalled := quietOptions(t, fs)
	stalled.wrapModeration = func(spec shard.Spec) shard.Spec {
		const opReevaluate = 80
		return withoutOperation(spec, opReevaluate)
	}
	page := f.restart(stalled)
	const scanComments, scanDone = 1, 2 // the first byte of the stored cursor
	storedPhase := func(phase byte) func() bool {
		return func() bool {
			cursor, _ := f.moderation.ReevaluationCursor(t.Context())
			return len(cursor) > 0 && cursor[0] == phase
		}
	}
	eventually(t, "the posts are scanned", storedPhase(scanComments))
	for _, path := range []string{"/posts/" + f.thread.String(), "/search?q=lovely"} {
		html := strings.NewReplacer("<mark>", "", "</mark>", "").Replace(page(path))
		if abuse.MatchString(html) || !strings.Contains(html, "Lovely weather.") {
			t.Errorf("%s is %s", path, html)
		}
	}

	f.restart(quietOptions(t, fs))
	f.awaitReevaluation()
	for _, id := range abusive {
		if c := f.stored(id); c.Status != domain.Held {
			t.Errorf("an imported comment is %v", c.Status)
		}
	}
	if !storedPhase(scanDone)() {
		t.Error("the end of the scan is not stored")
	}
}
