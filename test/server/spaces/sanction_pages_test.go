package spaces_test

import (
	"net/url"
	"slices"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
)

// hiddenFields returns the hidden inputs of the form that contains a text.
func hiddenFields(page, text string) url.Values {
	at := strings.Index(page, text)
	markup, _, _ := strings.Cut(page[strings.LastIndex(page[:at], "<form"):], "</form>")
	form := url.Values{}
	for _, input := range hiddenInput.FindAllStringSubmatch(markup, -1) {
		form.Set(input[1], input[2])
	}
	return form
}

// notificationsAre waits until a person's notifications have these kinds, in any order, and all count as unread.
func (s *site) notificationsAre(p person, want ...string) {
	s.t.Helper()
	slices.Sort(want)
	s.until("the notifications are "+strings.Join(want, ", "), func() bool {
		var kinds []string
		page := must(p.Notices(s.ctx, client.Page{}))
		for _, n := range page.Items {
			kinds = append(kinds, n.Kind)
		}
		slices.Sort(kinds)
		return slices.Equal(kinds, want) && page.Unread == len(want)
	})
}

func TestBanOfASpammerNotifiesOnce(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	spammer, ada := s.person("sid", "member", "chess"), s.person("ada", "member", "chess")
	moe := s.person("moe", "moderator", "chess")
	posts := []client.Post{s.post(spammer, "chess", "Cheap boards"), s.post(spammer, "chess", "Cheap clocks")}
	earlier := s.post(spammer, "chess", "Cheap pawns")
	must(moe.RemovePost(s.ctx, earlier.ID, "*", "Off topic."))
	s.equal("the author of the removal", s.lastDecision(earlier).By, moe.id)
	path := "/queue/" + must(ada.Report(s.ctx, domain.KindPost, posts[0].ID, "Spam.")).ID.String()

	s.submitSanctionForm(moe, path+"/sanctions", hiddenFields(s.page(moe.Token(), path), `id="ban-spammer"`))
	ban := must(moe.Sanctions(s.ctx, "chess", client.SanctionFilter{}, client.Page{})).Items[0]
	s.equal("the grounds", []any{ban.Policy, ban.Reason}, "[spam This is advertising.]")
	s.awaitContent(ban.ID, "removed")
	for _, p := range posts {
		s.awaitShown(ada, p, "")
	}
	s.notificationsAre(spammer, "sanction", "rejected")

	s.submitSanctionForm(moe, "/moderation/sanctions/"+ban.ID.String()+"/undo", nil)
	for _, p := range posts {
		s.awaitShown(ada, p, p.Title)
	}
	s.notificationsAre(spammer, "sanction", "rejected")
}

// Strikes count in one space, so the sanction that they suggest must not reach the others.
func TestSuggestedSanctionStaysInTheMainForum(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ann := s.person("Ann", "member", "chess")
	ticket := s.held(ann, domain.FirstSpace)
	path := "/queue/" + ticket.ID.String()
	must(s.Operator.RejectViolation(s.ctx, ticket.ID, "", "privacy", ""))
	page := s.pageShows(s.Operator.Token(), "en", path, "Mute for 24 hours")
	s.equal("the click", s.redirect(s.Operator.Token(), path+"/sanctions?urgent=1",
		hiddenFields(page, "Mute for 24 hours")), path+"?urgent=1")
	mute := must(s.Node.Services().Sanctions.SanctionsOf(s.ctx, ann.id))[0]
	s.equal("server-wide", mute.ServerWide, false)
	s.equal("a post in another space", s.post(ann, "chess", "Good game").Status, domain.Approved)
}

// redirect submits a form, and returns where the response leads.
func (s *site) redirect(token, path string, form url.Values) string {
	return s.Do(s.t, token, "POST", path, form.Encode()).Header.Get("Location")
}

func TestAppealOfAnAuthorWithoutANameShowsTheirID(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	must(s.Operator.Judge(s.ctx, "chess", kimsLine("1", "Subscribe to my channel, earn money: videos.example/1", true)))
	appeal := client.ExternalAppeal{ID: "1", Reason: "It is my own stream."}
	appeal.Author.ID = "kim"
	ticket := must(s.Operator.AppealExternal(s.ctx, "chess", appeal))
	s.pageShows(s.Operator.Token(), "en", "/queue/"+ticket.ID.String(), "<strong>kim:</strong> It is my own stream.")
}
