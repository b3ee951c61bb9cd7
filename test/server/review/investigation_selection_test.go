package review_test

import (
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

// activeSanctions lists the active sanctions of an author.
func activeSanctions(s *testserver.Site, author domain.ID) (kinds []string) {
	for _, one := range must(s.Node.Services().Sanctions.SanctionsOf(s.Ctx, author)) {
		if one.LiftedAt.IsZero() {
			kinds = append(kinds, one.Kind.String())
		}
	}

	slices.Sort(kinds)
	return kinds
}

func TestStoryBulkRemovalSparesResultsAndBansAuthors(t *testing.T) {
	t.Parallel()
	s := startWithClubs(t, 2)
	bulk := newBulkFixture(s)

	names := []string{"spammer", "warned", "banned", "innocent", "approved"}
	for _, name := range names {
		storeChatLine(s, "chess", name, name, "Win prizes, says "+name)
	}

	approveChatLine(s, "approved", "approved")
	spared := storeChatLine(s, "chess", "innocent", "spared", "Those prizes are a scam").Decision
	for name, kind := range map[string]string{"warned": "warn", "banned": "ban"} {
		must(bulk.moe.CreateSanction(s.Ctx, "chess", client.NewSanction{
			Kind:   kind,
			Reason: "Unrelated",
			Author: client.SanctionedAuthor{ID: name},
		}))
	}

	sanctions := func() (all [][]string) {
		for _, name := range names {
			all = append(all, activeSanctions(s, (&domain.OutsideText{Space: "chess", Writer: name}).Author().ID))
		}
		return all
	}

	ban := func(n *client.NewBulkAction) {
		n.Except = []domain.ID{spared}
		n.BanAuthors = true
	}

	a := bulk.run(domain.BulkRemove, ban)
	assert.Equal(t, "the counts", a.Counts, domain.BulkCounts{Changed: 4, Banned: 2})
	assert.Equal(t, "the spared result", bulk.statuses()["spared"], domain.Approved)
	assert.Equal(t, "the sanctions", sanctions(), [][]string{{"ban"}, {"ban", "warn"}, {"ban"}, nil, nil})
	assert.Equal(t, "the undo", bulk.undo(a), domain.BulkCounts{Changed: 4, Reverted: 4, Banned: 2, Unbanned: 2})
	assert.Equal(t, "after the undo", sanctions(), [][]string{nil, {"warn"}, {"ban"}, nil, nil})

	only := bulk.run(domain.BulkRemove, func(n *client.NewBulkAction) { n.Only = []domain.ID{spared} })
	assert.Equal(t, "changed items", only.Counts.Changed, 1)
	assert.Equal(t, "the selected result", bulk.statuses()["spared"], domain.Rejected)

	bulk.run(domain.BulkRemove)
	assert.Equal(t, "content that is already removed", bulk.run(domain.BulkRemove, ban).Counts,
		domain.BulkCounts{Banned: 2})
	s.OpenForm(s.Operator, "/moderation/investigate", "rule-form").WantText(200, "Earlier bulk actions", "4 items")
	s.OpenForm(bulk.moe, "/decisions/"+spared.String()+"/explanation", "rule-form").
		WantText(200, "Those prizes are a scam")

	for fields, want := range map[string]string{
		`"remove","only":[]`:                        "Select at least one",
		`"review","banAuthors":true`:                "Only a removal",
		fmt.Sprintf(`"remove","except":[%q]`, a.ID): "was not found",
	} {
		s.Do(bulk.moe.Token(), http.MethodPost, "/api/investigations/actions?space=chess",
			`{"words":"prizes","action":`+fields+`}`).Want(http.StatusBadRequest, want)
	}
}

func TestBulkBanLeavesOutStaffAndEditedSparedResults(t *testing.T) {
	t.Parallel()
	s := startWithClubs(t, 2)
	bulk := newBulkFixture(s)

	edited := bulk.publishedPost("Those prizes are a scam")
	spared := must(bulk.moe.Decisions(s.Ctx, edited.ID))[0].ID
	must(bulk.ada.EditPost(s.Ctx, edited.ID, "*", "About my game", "Those prizes are really a scam"))
	spam := must(s.In("chess", s.MemberOf("sid", "member", "chess")).CreatePost(s.Ctx, "", "Offer", "Win prizes now"))
	must(bulk.moe.CreatePost(s.Ctx, "", "Warning", "Ignore offers of prizes"))
	must(s.In("chess", s.MemberOf("bob", "member", "chess")).CreatePost(s.Ctx, "", "Club night",
		"The prizes are books"))
	s.Do(s.Operator.Token(), http.MethodPost, "/api/spaces/golf/members",
		`{"email":"bob@example.org","role":"moderator"}`).Want(http.StatusOK)

	a := must(s.Operator.StartBulkAction(s.Ctx, client.NewBulkAction{
		Action:     domain.BulkRemove,
		BanAuthors: true,
		InvestigationFilter: client.InvestigationFilter{
			Words:     "prizes",
			AllSpaces: true,
			Except:    []domain.ID{spared},
		},
	}))
	awaitSuspension := func(want bool) {
		s.Until("the account follows the action", func() bool {
			a = must(s.Operator.BulkAction(s.Ctx, a.ID))
			return !a.State.Active() &&
				must(s.Node.Services().Users.User(s.Ctx, spam.Author.ID)).Suspension.Active(a.At) == want
		})
	}

	awaitSuspension(true)
	assert.Equal(t, "the counts", a.Counts, domain.BulkCounts{Changed: 3, Banned: 1})
	s.WantPostStatus(bulk.ada, edited, domain.Approved)
	must(s.Operator.UndoBulkAction(s.Ctx, a.ID))
	awaitSuspension(false)
}

func TestSparedResultsSurviveAnotherSearch(t *testing.T) {
	t.Parallel()
	s := startWithClubs(t, 2)
	bulk := newBulkFixture(s)

	const path = "/moderation/investigate?space=chess"
	spared := storeChatLine(s, "chess", "kim", "1", "Those prizes are a scam").Decision.String()
	p := s.OpenForm(bulk.moe, path+"&words=prizes&except="+spared, "rule-form").Submit(path, "words", "priz*").
		WantText(200, "1 match")
	assert.Equal(t, "the spared results", p.Fields.Get("except"), spared)
}

func TestEmptySelectionReturnsToTheResults(t *testing.T) {
	t.Parallel()
	s := startWithClubs(t, 2)
	bulk := newBulkFixture(s)

	const path = "/moderation/investigate?space=chess"
	id := storeChatLine(s, "chess", "kim", "1", "Win prizes now").Decision.String()
	p := s.OpenForm(bulk.moe, path, "rule-form")
	form := url.Values{"words": {"prizes"}, "shown": {id}, "rest": {""}, "bulk": {"remove"}}
	// On a busy machine, Load would continue the search, and so leave the page with the error.
	s.Follow(bulk.moe.Token(), http.MethodPost, path, form.Encode()).
		Want(400, "Select at least one result.", `"matched"`)
	form.Set("id", id)
	p.Load(http.MethodPost, path, form).WantText(200, "Items that will change: 1")
}

func TestQueueUndoKeepsTheFilter(t *testing.T) {
	t.Parallel()
	s := startWithClubs(t, 2)
	bulk := newBulkFixture(s)

	storeChatLine(s, "chess", "kim", "1", "My rook is gone")
	storeChatLine(s, "chess", "lee", "2", "Never trade a rook for a pawn")
	id := s.WantOpenTickets(bulk.moe, 2)[0].ID.String()
	s.Follow(bulk.moe.Token(), http.MethodPost, "/queue/"+id+"/decide?kind=held", "outcome=approve").
		Want(http.StatusOK, "It meets a condition of this site.")
	s.Follow(bulk.moe.Token(), http.MethodPost, "/queue/undo?kind=held", "id="+id).
		Want(http.StatusOK, `name="kind" value="held"`)
}
