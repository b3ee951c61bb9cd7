package node

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"net"
	"slices"
	"strings"
	"testing"
	"time"

	"ticketing/api"
	"ticketing/client"
	"ticketing/domain"
	"ticketing/node/backup"
	"ticketing/node/jobs"
	"ticketing/test/testutil/testimage"
)

// An erasureScenario uses the Moderation API at random, so that content is copied to every place that can have it. Each
// text has a unique marker, which tells in a backup whether any copy is left.
type erasureScenario struct {
	t     *testing.T
	node  *Node
	api   *client.Client
	rand  *rand.Rand
	items []client.JudgedText
}

const (
	scenarioSpace, scenarioAuthors = "game", 8
	scenarioEmail, scenarioSecret  = "root@example.org", "a long passphrase"
)

func newErasureScenario(t *testing.T, n *Node, seed uint64) *erasureScenario {
	s, ctx := &erasureScenario{t: t, rand: rand.New(rand.NewPCG(seed, 1))}, t.Context()
	s.must(second(n.CreateUser(ctx, scenarioEmail, "Root", scenarioSecret, domain.RoleOperator)))
	s.must(second(n.Services().Spaces.CreateSpace(ctx, domain.CreateSpace{By: jobs.Operator,
		Space: domain.Space{Slug: scenarioSpace, Name: "Game", RetentionDays: 1}})))
	s.connect(n)
	s.must(second(s.api.CreateWebhook(ctx, client.NewWebhook{})))
	for i, action := range []string{"hold", "reject"} { // the shadow disagrees, and so keeps samples
		change := client.ConditionsChange{Shadow: i == 1, Config: fmt.Appendf(nil,
			`{"rules":[{"name":"a","action":%q,"when":{"field":"text","op":"matches","value":"held-\\w+"}}]}`, action)}
		s.must(second(s.api.SaveConditions(ctx, "*", change)))
	}
	return s
}

// connect sends further requests to a node.
func (s *erasureScenario) connect(n *Node) {
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	s.must(err)
	go func() { _ = n.Serve(ln) }() // ends with the node
	c, err := client.New("http://"+ln.Addr().String(), client.Options{Space: scenarioSpace})
	s.must(err)
	s.must(c.SignIn(s.t.Context(), scenarioEmail, scenarioSecret))
	s.node, s.api = n, c
}

func (s *erasureScenario) must(err error) {
	s.t.Helper()
	if err != nil {
		s.t.Fatal(err)
	}
}

// statusOfError returns 0 unless the server has refused a request.
func statusOfError(err error) int {
	if refusal, ok := errors.AsType[*client.Error](err); ok {
		return refusal.Status
	}
	return 0
}

// itemMarker is in everything that must go with an item, and authorMarker in everything that must go with an author.
func itemMarker(item *client.JudgedText) string { return "Q" + item.ID + authorMarker(item.Author.ID) }
func authorMarker(author string) string         { return "Z" + author + "Z" }

func (s *erasureScenario) author() string { return fmt.Sprint("user", s.rand.IntN(scenarioAuthors)) }

func (s *erasureScenario) someItem() *client.JudgedText { return &s.items[s.rand.IntN(len(s.items))] }

// newItem returns an item that may be held, quote another one, and have an image.
func (s *erasureScenario) newItem() client.JudgedText {
	author := s.author()
	item := client.JudgedText{ID: fmt.Sprint("m", len(s.items)), Keep: true,
		Author: client.Writer{ID: author, Name: authorMarker(author)}}
	item.Text = []string{"Hello ", "held-", "casino "}[s.rand.IntN(3)] + itemMarker(&item)
	if len(s.items) > 0 && s.rand.IntN(2) == 0 {
		parent := s.someItem()
		item.Parent = client.Answered{ID: parent.ID, Text: parent.Text}
	}
	if s.rand.IntN(10) == 0 {
		item.Images = []api.JudgedImage{{Data: testimage.PNG(testimage.Photo(1, 64, 64)), Alt: itemMarker(&item)}}
	}
	s.items = append(s.items, item)
	return item
}

func (s *erasureScenario) storeBatch(size int) {
	batch := make([]client.JudgedText, size)
	for i := range batch {
		batch[i] = s.newItem()
	}
	s.must(second(s.api.JudgeMany(s.t.Context(), scenarioSpace, batch)))
}

// act sends one request about a random item. The server may refuse it, for example because the item was deleted.
func (s *erasureScenario) act() (err error) {
	ctx, item := s.t.Context(), *s.someItem()
	by, marker := client.ExternalPerson{ID: item.Author.ID}, itemMarker(&item)
	switch s.rand.IntN(8) {
	case 0:
		item.Revision, item.Text = 2, item.Text+" again"
		_, err = s.api.Judge(ctx, scenarioSpace, item)
	case 1:
		item.Keep = false
		_, err = s.api.Judge(ctx, scenarioSpace, item)
	case 2, 3:
		reporter := s.author()
		var t client.ExternalTicket
		t, err = s.api.ReportExternal(ctx, scenarioSpace, client.ExternalReport{ID: item.ID, Author: by,
			Reason: marker + authorMarker(reporter), Reporter: client.ExternalPerson{ID: reporter}})
		if err == nil && s.rand.IntN(2) == 0 && t.State == domain.TicketOpen {
			_, err = s.api.Decide(ctx, t.ID, "", "reject", marker)
		}
	case 4:
		_, err = s.api.AppealExternal(ctx, scenarioSpace, client.ExternalAppeal{ID: item.ID, Author: by, Reason: marker})
	case 5:
		_, err = s.api.DecideExternal(ctx, scenarioSpace, client.ExternalDecision{ID: item.ID, Author: by,
			Decision: "reject", Reason: marker})
	default:
		_, err = s.api.Judge(ctx, scenarioSpace, s.newItem())
	}
	return err
}

// run stores items, and acts on them.
func (s *erasureScenario) run(steps int) {
	s.storeBatch(20)
	for range steps {
		if err := s.act(); statusOfError(err)/100 != 4 {
			s.must(err)
		}
	}
	s.must(second(s.api.CreateSanction(s.t.Context(), scenarioSpace, client.NewSanction{Kind: "warn", Reason: "Be kind.",
		Author: api.SanctionedAuthor{ID: s.author()}})))
}

// raidAndBulkAction has newcomers post copies of a text, and removes the items about casinos.
func (s *erasureScenario) raidAndBulkAction() {
	ctx := s.t.Context()
	for i := range 6 {
		item := client.JudgedText{ID: fmt.Sprint("m", len(s.items)), Keep: true,
			Author: client.Writer{ID: fmt.Sprint("raider", i), CreatedAt: time.Now()}}
		item.Text = "Everyone knows that the old committee closed the voting thread early, says " + itemMarker(&item)
		s.items = append(s.items, item)
		s.must(second(s.api.Judge(ctx, scenarioSpace, item)))
	}
	action, err := s.api.StartBulkAction(ctx, client.NewBulkAction{Action: domain.BulkRemove,
		InvestigationFilter: client.InvestigationFilter{Words: "casino"}})
	s.must(err)
	eventually(s.t, "the bulk action ends", func() bool {
		action, err = s.api.BulkAction(ctx, action.ID)
		return err == nil && !action.State.Active()
	})
}

// erasuresOf returns the erasure of each item and each author, as the job would complete it.
func erasuresOf(items []client.JudgedText) (es domain.Erasures) {
	authors := map[string]*domain.Erasure{}
	for _, item := range items {
		e := (&domain.OutsideText{Space: scenarioSpace, Key: item.ID, Writer: item.Author.ID}).Erasure()
		if es = append(es, e); authors[item.Author.ID] == nil {
			authors[item.Author.ID] = &domain.Erasure{Space: e.Space, Author: e.Author}
		}
		author := authors[item.Author.ID]
		author.Subjects = append(author.Subjects, e.Item, domain.ScopedItemID(e.Item, e.Author))
	}
	for _, e := range authors {
		slices.SortFunc(e.Subjects, func(a, b domain.ID) int { return bytes.Compare(a[:], b[:]) })
		es = append(es, *e)
	}
	return es
}

// erase deletes an item, or erases its author if the item has no ID, and checks that a backup has no copy.
func (s *erasureScenario) erase(author, id string) {
	s.t.Helper()
	marker := authorMarker(author)
	if id != "" {
		marker = itemMarker(&client.JudgedText{ID: id, Author: client.Writer{ID: author}})
	}
	if !strings.Contains(backupOf(s.t, s.node), marker) {
		s.t.Fatalf("%s is not stored, so its erasure proves nothing", marker)
	}
	eraseExternal(s.t, s.node, domain.OutsideText{Space: scenarioSpace, Writer: author, Key: id})
	if data := backupOf(s.t, s.node); strings.Contains(data, marker) {
		at := strings.Index(data, marker)
		s.t.Errorf("%s is left in %q", marker, data[max(0, at-300):at+50])
	}
}

func eraseExternal(t *testing.T, n *Node, ids domain.OutsideText) {
	t.Helper()
	eventually(t, "the erasure is complete", func() (done bool) {
		return succeeds(t.Context(), func(ctx context.Context) (err error) {
			done, err = n.Services().External.EraseExternal(ctx, domain.Meta{}, ids)
			return err
		}) && done
	})
}

// backupOf returns an uncompressed backup, which has the state, the event logs, the replies and the dead letters.
func backupOf(t *testing.T, n *Node) string {
	t.Helper()
	var archive strings.Builder
	eventually(t, "a backup", func() bool {
		b, err := n.backups.BeginBackup(t.Context(), "")
		if archive.Reset(); err != nil {
			return false
		}
		defer b.Close()
		return b.WriteTar(&archive) == nil
	})
	return archive.String()
}

// settle stores the samples of the shadow, and delivers all events.
func (s *erasureScenario) settle() {
	for i := range s.node.moderation.Shards() {
		s.must(s.node.moderation.FlushStats(s.t.Context(), i))
	}
	s.must(s.node.deliverAll(s.t.Context(), func(backup.Progress) {}))
}
