package moderation_test

import (
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"testing"

	"ticketing/client"
	"ticketing/domain"
)

// sanctions lists the active sanctions of an author.
func (s *bulkSite) sanctions(author domain.ID) (kinds []string) {
	for _, one := range must(s.Node.Services().Sanctions.SanctionsOf(s.ctx, author)) {
		if one.LiftedAt.IsZero() {
			kinds = append(kinds, one.Kind.String())
		}
	}
	slices.Sort(kinds)
	return kinds
}

func TestStoryBulkRemovalSparesResultsAndBansAuthors(t *testing.T) {
	t.Parallel()
	s := newBulkSite(t)
	names := []string{"spammer", "warned", "banned", "innocent", "approved"}
	for _, name := range names {
		s.say("chess", name, name, "Win prizes, says "+name)
	}
	s.approveLine("approved", "approved")
	spared := s.say("chess", "innocent", "spared", "Those prizes are a scam").Decision
	for name, kind := range map[string]string{"warned": "warn", "banned": "ban"} {
		must(s.moe.CreateSanction(s.ctx, "chess", client.NewSanction{Kind: kind, Reason: "Unrelated",
			Author: client.SanctionedAuthor{ID: name}}))
	}
	sanctions := func() (all [][]string) {
		for _, name := range names {
			all = append(all, s.sanctions((&domain.OutsideText{Space: "chess", Writer: name}).Author().ID))
		}
		return all
	}
	ban := func(n *client.NewBulkAction) { n.Except, n.BanAuthors = []domain.ID{spared}, true }

	a := s.act(domain.BulkRemove, ban)
	s.equal("the counts", a.Counts, domain.BulkCounts{Changed: 4, Banned: 2})
	s.equal("the spared result", s.statuses()["spared"], domain.Approved)
	s.equal("the sanctions", sanctions(), "[[ban] [ban warn] [ban] [] []]")
	s.equal("the undo", s.undo(a), domain.BulkCounts{Changed: 4, Reverted: 4, Banned: 2, Unbanned: 2})
	s.equal("after the undo", sanctions(), "[[] [warn] [ban] [] []]")

	only := s.act(domain.BulkRemove, func(n *client.NewBulkAction) { n.Only = []domain.ID{spared} })
	s.equal("only one result", []any{only.Counts.Changed, s.statuses()["spared"]}, "[1 rejected]")
	s.act(domain.BulkRemove)
	s.equal("content that is already removed", s.act(domain.BulkRemove, ban).Counts, domain.BulkCounts{Banned: 2})
	s.open(s.Operator, "/moderation/investigate").expect(200, "Earlier bulk actions", "4 items")
	s.open(s.moe, "/decisions/"+spared.String()+"/explanation").expect(200, "Those prizes are a scam")

	for fields, want := range map[string]string{
		`"remove","only":[]`:                        "Select at least one",
		`"review","banAuthors":true`:                "Only a removal",
		fmt.Sprintf(`"remove","except":[%q]`, a.ID): "was not found",
	} {
		s.Do(t, s.moe.Token(), http.MethodPost, "/api/investigations/actions?space=chess",
			`{"words":"prizes","action":`+fields+`}`).Want(http.StatusBadRequest, want)
	}
}

func TestBulkBanLeavesOutStaffAndEditedSparedResults(t *testing.T) {
	t.Parallel()
	s := newBulkSite(t)
	edited := s.post("Those prizes are a scam")
	spared := must(s.moe.Decisions(s.ctx, edited.ID))[0].ID
	must(s.ada.EditPost(s.ctx, edited.ID, "*", "About my game", "Those prizes are really a scam"))
	spam := must(s.user("sid", "chess", "member").CreatePost(s.ctx, "", "Offer", "Win prizes now"))
	must(s.moe.CreatePost(s.ctx, "", "Warning", "Ignore offers of prizes"))
	must(s.user("bob", "chess", "member").CreatePost(s.ctx, "", "Club night", "The prizes are books"))
	s.Do(t, s.Operator.Token(), http.MethodPost, "/api/spaces/golf/members",
		`{"email":"bob@example.org","role":"moderator"}`).Want(http.StatusOK)

	a := must(s.Operator.StartBulkAction(s.ctx, client.NewBulkAction{Action: domain.BulkRemove, BanAuthors: true,
		InvestigationFilter: client.InvestigationFilter{Words: "prizes", AllSpaces: true, Except: []domain.ID{spared}}}))
	awaitSuspension := func(want bool) {
		s.eventually("the account follows the action", func() bool {
			a = must(s.Operator.BulkAction(s.ctx, a.ID))
			return !a.State.Active() && must(s.Node.Services().Users.User(s.ctx, spam.Author.ID)).Suspension.Active(a.At) == want
		})
	}
	awaitSuspension(true)
	s.equal("the counts", a.Counts, domain.BulkCounts{Changed: 3, Banned: 1})
	s.wantStatus(edited, domain.Approved)
	must(s.Operator.UndoBulkAction(s.ctx, a.ID))
	awaitSuspension(false)
}

func TestSparedResultsSurviveAnotherSearch(t *testing.T) {
	t.Parallel()
	s := newBulkSite(t)
	const path = "/moderation/investigate?space=chess"
	spared := s.say("chess", "kim", "1", "Those prizes are a scam").Decision.String()
	p := s.open(s.moe, path+"&words=prizes&except="+spared).submit(path, "words", "priz*").expect(200, "1 match")
	s.equal("the spared results", p.form.Get("except"), spared)
}

func TestEmptySelectionReturnsToTheResults(t *testing.T) {
	t.Parallel()
	s := newBulkSite(t)
	const path = "/moderation/investigate?space=chess"
	id := s.say("chess", "kim", "1", "Win prizes now").Decision.String()
	p, form := s.open(s.moe, path), url.Values{"words": {"prizes"}, "shown": {id}, "rest": {""}, "bulk": {"remove"}}
	// On a busy machine, load would continue the search, and so leave the page with the error.
	s.Follow(t, s.moe.Token(), http.MethodPost, path, form.Encode()).Want(400, "Select at least one result.", `"matched"`)
	form.Set("id", id)
	p.load(http.MethodPost, path, form).expect(200, "Items that will change: 1")
}

func TestQueueUndoKeepsTheFilter(t *testing.T) {
	t.Parallel()
	s := newBulkSite(t)
	s.say("chess", "kim", "1", "My rook is gone")
	s.say("chess", "lee", "2", "Never trade a rook for a pawn")
	id := s.queue(2)[0].ID.String()
	s.Follow(t, s.moe.Token(), http.MethodPost, "/queue/"+id+"/decide?kind=held", "outcome=approve").
		Want(http.StatusOK, "It meets a condition of this site.")
	s.Follow(t, s.moe.Token(), http.MethodPost, "/queue/undo?kind=held", "id="+id).
		Want(http.StatusOK, `name="kind" value="held"`)
}
