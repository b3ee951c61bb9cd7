package spaces_test

import (
	"bufio"
	"io"
	"net/http"
	"strings"
	"testing"

	"ticketing/client"

	"ticketing/domain"
)

func titles(l client.List[client.Post], err error) (all []string) {
	for _, p := range must(l, err).Items {
		all = append(all, p.Title)
	}
	return all
}

// Feeds, search and statistics are each space's own, and a private one is there for its members alone.
func TestStoryDiscussions(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ada, bob := s.person("ada", "member", "chess", "golf"), s.person("bob", "member", "chess")
	first, golf := s.post(ada, "", "Opening hours"), s.post(ada, "golf", "Opening shots")
	old, _ := s.post(ada, "chess", "Opening moves"), s.post(bob, "chess", "Endgames")
	chess, nobody := s.as(bob.Token(), "chess"), s.as("", "")
	reply := must(bob.CreateComment(s.ctx, "", old.ID, domain.ID{}, "Try the Sicilian."))
	s.equal("Ada's notifications", len(must(ada.Notices(s.ctx, client.Page{})).Items), 1)

	s.equal("spaces", []string{first.Space, golf.Space, reply.Space}, []string{"", "golf", "chess"})
	s.equal("newest", titles(chess.Feed(s.ctx, client.Page{})), []string{"Endgames", "Opening moves"})
	s.equal("active", titles(chess.Feed(s.ctx, client.Page{Active: true})), []string{"Opening moves", "Endgames"})
	next := must(chess.Feed(s.ctx, client.Page{Limit: 1})).Next
	s.equal("second page", titles(chess.Feed(s.ctx, client.Page{Cursor: next})), []string{"Opening moves"})
	for c, want := range map[*client.Client]string{nobody: "Opening hours", chess: "Opening moves"} {
		s.equal("by author", titles(c.Feed(s.ctx, client.Page{Author: ada.id})), []string{want})
		s.equal("by ids", titles(c.Feed(s.ctx, client.Page{IDs: []domain.ID{first.ID, golf.ID, old.ID}})), []string{want})
		for _, text := range []string{"open", "ada"} {
			if hits := must(c.Search(s.ctx, text, client.Page{})).Items; len(hits) != 1 || hits[0].Post.Title != want {
				t.Errorf("%s finds %+v, want %s", text, hits, want)
			}
		}
	}
	s.equal("the first feed", titles(bob.Feed(s.ctx, client.Page{})), []string{"Opening hours"})
	s.equal("a comment by another post", statusOf(nobody.Comment(s.ctx, first.ID, reply.ID)), 404)
	s.equal("a report from outside", statusOf(bob.Report(s.ctx, domain.KindPost, golf.ID, "Why?")), 404)
	for space, want := range map[string]int{"": 4, "chess": 2, "golf": 1} {
		posts := 0
		for _, p := range must(s.as(s.Operator.Token(), space).Statistics(s.ctx, "day")).Periods {
			posts += int(p.Posts)
		}
		s.equal("posts counted in "+space, posts, want)
	}

	must(0, ada.LeaveSpace(s.ctx, "chess"))
	s.equal("their export", strings.Contains(string(must(ada.Export(s.ctx))), `"spaces":{"golf":"member"}`), true)
	s.equal("who has left reads", statusOf(ada.Thread(s.ctx, old.ID, client.Page{})), 404)
	s.equal("their notices", len(must(ada.Notices(s.ctx, client.Page{})).Items), 0)
	s.equal("they delete another's", statusOf(ada.DeleteComment(s.ctx, old.ID, reply.ID, "*")), 404)
	s.equal("an outsider deletes", statusOf(bob.DeletePost(s.ctx, golf.ID, "*")), 404)
	s.equal("they delete their own", statusOf(ada.DeletePost(s.ctx, old.ID, "*")), 0)

	must(s.Operator.ChangeSpace(s.ctx, "golf", domain.SpaceChange{Public: new(true)}))
	s.equal("a public feed", titles(s.as("", "golf").Feed(s.ctx, client.Page{})), []string{"Opening shots"})
	s.equal("public spaces", len(must(nobody.Spaces(s.ctx))), 1)
	s.equal("a guest comments", statusOf(bob.CreateComment(s.ctx, "", golf.ID, domain.ID{}, "Fore!")), 0)
}

// A moderator of two spaces works through both or one, and through nothing else.
func TestQueue(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	must(s.Operator.CreateSpace(s.ctx, "polo", "Polo"))
	ada, moe := s.person("ada", "member", "chess", "golf", "polo"), s.person("moe", "moderator", "chess", "golf")
	must(s.Operator.SetSpaceMember(s.ctx, "polo", client.NewSpaceMember{ID: moe.id}))
	var ids []domain.ID
	for _, space := range []string{"golf", "", "chess", "polo"} {
		ids = append(ids, s.held(ada, space).ID)
	}
	own := must(moe.Ask(s.ctx, "Where is the manual?")).ID
	s.ticket(func(t client.Ticket) bool { return t.ID == own })
	listed := func(c *client.Client) (all []domain.ID) {
		for page := (client.Page{Limit: 1}); ; {
			found := must(c.Tickets(s.ctx, client.TicketFilter{Oldest: true}, page))
			if all, page.Cursor = append(all, found.Items[0].ID), found.Next; found.Next == "" {
				return all
			}
		}
	}
	s.equal("both, and their own", listed(moe.Client), []domain.ID{ids[0], ids[2], own})
	s.equal("one", listed(s.as(moe.Token(), "chess")), ids[2:3])
	s.equal("the first alone", listed(s.as(s.Operator.Token(), "-")), []domain.ID{ids[1], own})
	s.equal("counted", must(moe.CountTickets(s.ctx)).Open["held"], 2)
	s.equal("counted in the first", must(s.as(s.Operator.Token(), "-").CountTickets(s.ctx)).Open["held"], 1)
	history := must(moe.Ticket(s.ctx, ids[2])).History
	s.equal("the author's history", []int{len(history.Recent), int(history.Rules.Held)}, []int{1, 1})

	var decided []bool
	for _, d := range must(moe.DecideAll(s.ctx, ids, "reject", "No.")) {
		decided = append(decided, d.Decided)
	}
	s.equal("decided together", decided, []bool{true, false, true, false})
	post := must(moe.Ticket(s.ctx, ids[2])).Subject
	s.equal("the post's status", must(ada.Post(s.ctx, post)).Status, domain.Rejected)
	s.equal("the appeal's space", must(ada.Appeal(s.ctx, domain.KindPost, post, "Please.")).Space, "chess")
	log := must(s.as(moe.Token(), "chess").DecisionLog(s.ctx, domain.DecisionFilter{}, client.Page{}))
	s.equal("decisions of the space", len(log.Items), 2)
	s.equal("staff pass at home", s.post(moe, "chess", shortened).Status, domain.Approved)
	s.equal("and nowhere else", s.post(moe, "polo", shortened).Status, domain.Held)

	must(0, s.Operator.RemoveSpaceMember(s.ctx, "golf", moe.id))
	s.equal("who was removed undoes", statusOf(moe.Undo(s.ctx, ids[0])), 403)
}

// Streams and webhooks tell of a space only those whom it concerns.
func TestStoryEvents(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ada, ola := s.person("ada", "member", "chess", "golf"), s.person("ola", "operator", "chess")
	hook := must(ola.CreateWebhook(s.ctx, client.NewWebhook{Space: must(ola.Space(s.ctx, "chess")).ID.String()}))
	s.equal("a webhook for the server", statusOf(ola.CreateWebhook(s.ctx, client.NewWebhook{})), 403)
	s.equal("a key for the server", statusOf(ola.CreateKey(s.ctx, client.NewKey{Name: "x",
		Scopes: []string{"read"}})), 403)
	req := must(http.NewRequestWithContext(s.ctx, "GET", s.URL+"/api/events", nil))
	req.Header.Set("Authorization", "Bearer "+ola.Token())
	stream := must(http.DefaultClient.Do(req))
	defer stream.Body.Close()

	hidden := []domain.ID{s.post(ada, "golf", "Putting").ID, s.held(ada, "golf").ID, s.held(ada, "").ID}
	post, ticket := s.post(ada, "chess", "Castling"), s.held(ada, "chess")
	heard := ""
	for lines := bufio.NewReader(stream.Body); !strings.Contains(heard, ticket.ID.String()); {
		heard += must(lines.ReadString('\n'))
	}
	for _, id := range append(hidden, post.ID) {
		s.equal("heard of "+id.String(), strings.Contains(heard, id.String()), id == post.ID)
	}
	var told []string
	for _, e := range must(ola.WebhookEvents(s.ctx, hook.ID, 0, client.Page{})).Items {
		told = append(told, e.Event.Type+" in "+e.Event.Data.Item.Space)
	}
	s.equal("events", told, []string{"item.decided in chess", "item.held in chess"})

	req.URL.Path = "/api/webhooks/" + hook.ID.String() + "/stream"
	stream = must(http.DefaultClient.Do(req))
	defer stream.Body.Close()
	must(s.Operator.SetSpaceMember(s.ctx, "chess", client.NewSpaceMember{ID: ola.id}))
	s.equal("the stream ends with the role", strings.Contains(string(must(io.ReadAll(stream.Body))), `"roles"`), true)
}
