package review_test

import (
	"fmt"
	"io"
	"net/netip"
	"strings"
	"sync"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/hosttest"
	"ticketing/test/testutil/testserver"
)

func TestStoryBannedMemberReturns(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithProxy())
	sam := signUpFrom(s, "sam@example.org", "2001:db8:1:1::1")
	ban := s.Ban("", sam.Member)

	alias := signUpFrom(s, "sam+a+b@example.org", "198.51.100.7")
	post := alias.wantNewPost("", domain.Held)
	ticket := s.TicketAbout(post.ID)
	assert.Equal(t, "the alias's links", linkedAuthors(s, s.Operator, ticket),
		[]authorLink{linkedBy("sam", "ban", domain.LinkMailbox)})
	s.Get(s.Operator.Token(), "/queue/"+ticket.ID.String()).
		Want(200, "uses the same mailbox", "never confirmed their address", "Not the same person")
	assert.Equal(t, "the author's reason", must(alias.Post(s.Ctx, post.ID)).Reason,
		"A moderator reviews content from some new accounts before it is published.")

	neighbor := signUpFrom(s, "kim@example.net", "2001:db8:1:1::2")
	ticket = s.TicketAbout(neighbor.wantNewPost("", domain.Held).ID)
	assert.Equal(t, "the neighbor's links", linkedAuthors(s, s.Operator, ticket),
		[]authorLink{linkedBy("sam", "ban", domain.LinkNetwork)})
	signUpFrom(s, "forger@example.net", "203.0.113.9, 2001:db8:1:1::3").wantNewPost("", domain.Held)
	signUpFrom(s, "far@example.net", "2001:db8:1:2::1").wantNewPost("", domain.Approved)

	s.Do(s.Operator.Token(), "POST", "/queue/"+ticket.ID.String()+"/author", "distinct="+sam.ID.String()).WantRedirect()
	neighbor.wantNewPost("", domain.Approved)
	must(0, s.Operator.MarkLinkedAuthor(s.Ctx, ticket.ID, client.SamePerson{ID: sam.ID, SamePerson: true}))
	neighbor.wantNewPost("", domain.Held)

	must(s.Operator.ChangeSite(s.Ctx, client.AnyVersion, client.SiteChange{HoldLinked: new(false)}))
	alias.wantNewPost("", domain.Approved)
	must(s.Operator.ChangeSite(s.Ctx, client.AnyVersion, client.SiteChange{HoldLinked: new(true)}))
	must(s.Operator.LiftSanction(s.Ctx, ban.ID))
	alias.wantNewPost("", domain.Approved)
	neighbor.wantNewPost("", domain.Approved)

	s.Ban("", sam.Member)
	deleteAccount(s, sam.Member)
	signUpFrom(s, "sam+3@example.org", "192.0.2.1").wantNewPost("", domain.Held)
	alias.from = "198.51.100.213" // a session has only the address at which it began
	alias.wantNewPost("", domain.Held)
	s.WantNotInBackup(alias.from, string(netip.MustParseAddr(alias.from).AsSlice()))
}

func TestSharedNetworksHoldNobody(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithProxy())
	var school []remoteMember
	for i := range domain.MaxHouseholdAuthors + 1 {
		school = append(school, signUpFrom(s, fmt.Sprintf("pupil%d@example.org", i), "203.0.113.1"))
	}

	s.Ban("", school[0].Member)
	school[1].wantNewPost("", domain.Approved)

	for i, from := range []string{"10.0.0.1", "100.64.0.1", "127.0.0.1", "192.0.2.1, 198.51.100.1"} {
		s.Ban("", signUpFrom(s, fmt.Sprintf("bad%d@example.org", i), from).Member)
		signUpFrom(s, fmt.Sprintf("good%d@example.org", i), strings.Replace(from, ".2.1,", ".2.2,", 1)).wantNewPost("",
			domain.Approved)
	}

	s.Ban("", signUpFrom(s, "son@example.org", "192.0.2.50").Member)
	remoteMember{s.Owner(), "192.0.2.50", s}.wantNewPost("", domain.Approved)
	signUpFrom(s, "daughter@example.org", "192.0.2.50").wantNewPost("", domain.Approved)
}

func TestLinksAndNotesStayInTheirSpace(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"), testserver.WithProxy())
	mod := s.MemberOf("Max", "moderator", "chess")
	golfer := signUpFrom(s, "kim@example.org", "192.0.2.1")
	newcomer := signUpFrom(s, "kim+2@example.org", "192.0.2.1")
	must(s.Operator.SetSpaceMember(s.Ctx, "golf", client.NewSpaceMember{Email: "kim@example.org", Role: "member"}))
	for _, space := range []string{"chess", "golf"} {
		must(s.Operator.SetSpaceMember(s.Ctx, space, client.NewSpaceMember{Email: "kim+2@example.org", Role: "member"}))
		must(s.Operator.CreateAuthorNote(s.Ctx, space,
			client.NewAuthorNote{User: newcomer.ID, Text: "Seen at " + space}))
	}

	s.Ban("golf", golfer.Member)
	golfTicket := s.TicketAbout(newcomer.wantNewPost("golf", domain.Held).ID)
	newcomer.wantNewPost("chess", domain.Approved)
	ticket := s.HeldTicket(newcomer.Member, "chess")
	assert.Equal(t, "for the space's moderator", linkedAuthors(s, mod.Client, ticket), nil)
	page := s.Get(mod.Token(), "/queue/"+ticket.ID.String()).Want(200, "Seen at chess").Body
	assert.Lacks(t, "the ticket", page, "golf")

	s.Ban("", golfer.Member)
	assert.Equal(t, "a ban from the whole site", linkedAuthors(s, mod.Client, ticket),
		[]authorLink{linkedBy("", "ban", domain.LinkNetwork, domain.LinkMailbox)})
	notes := must(s.Operator.AuthorNotes(s.Ctx, "golf", client.SanctionFilter{User: newcomer.ID}))
	assert.Equal(t, "deleting another space's note",
		testserver.StatusOf(nil, mod.DeleteAuthorNote(s.Ctx, notes[0].ID)), 404)
	assert.Equal(t, "a note about a stranger", testserver.StatusOf(mod.CreateAuthorNote(s.Ctx, "chess",
		client.NewAuthorNote{User: golfer.ID, Text: "Who?"})), 404)

	export := string(must(io.ReadAll(must(s.In("golf", s.Operator).ExportContent(s.Ctx, client.ExportOptions{})))))
	assert.Contains(t, "the export", export, "Seen at golf")
	assert.Lacks(t, "the export", export, "Seen at chess")
	own := string(must(newcomer.Export(s.Ctx)))
	assert.Contains(t, "the member's own data", own, `"network"`)
	assert.Lacks(t, "the member's own data", own, "Seen at")

	for _, held := range []client.Ticket{golfTicket, ticket} { // undecided content would keep the networks
		must(s.Operator.Decide(s.Ctx, held.ID, "*", "approve", ""))
	}
	s.WantInBackup("Seen at chess")
	deleteAccount(s, newcomer.Member)
	s.WantNotInBackup("Seen at")
	for _, l := range must(s.Node.Services().LinkLists.LinksOf(s.Ctx, newcomer.ID)).Links {
		assert.Equal(t, "a link of the deleted account", l.Kind, domain.LinkMailbox)
	}
}

func TestLinksOfExternalAuthors(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	judge := func(space string, w client.Writer) client.Verdict {
		return must(s.Operator.Judge(s.Ctx, space,
			client.JudgedText{
				ID:     fmt.Sprint(serial.Add(1)),
				Text:   "Hello.",
				Keep:   true,
				Author: w,
			}))
	}

	judge("chess", client.Writer{
		ID:       "sam",
		IP:       "198.51.100.77",
		Email:    "s.am@gmail.com",
		LinkKeys: []string{"device-4711"},
	})
	must(s.Operator.CreateSanction(s.Ctx, "chess",
		client.NewSanction{Author: client.SanctionedAuthor{ID: "sam"}, Kind: "mute", Reason: "Spam."}))
	for _, w := range []client.Writer{{ID: "a", IP: "[::ffff:198.51.100.77]:80"}, {ID: "b", Email: "Sam+1@googlemail.com"},
		{ID: "c", LinkKeys: []string{"other", "device-4711"}}} {
		assert.Equal(t, w.ID, judge("chess", w).Action, "hold")
		assert.Equal(t, w.ID+" in another space", judge("golf", w).Action, "allow")
		w.ID = "regular " + w.ID
		w.Established = true
		assert.Equal(t, w.ID, judge("chess", w).Action, "allow")
	}
	ticket := s.Ticket(func(t client.Ticket) bool { return t.Outside.Author.ID == "c" })
	assert.Equal(t, "the ticket's links", linkedAuthors(s, s.Operator, ticket),
		[]authorLink{linkedBy("sam", "mute", domain.LinkKey), linkedBy("regular c", "", domain.LinkKey)})
	for _, w := range []client.Writer{{IP: "1.2.3.4, 5.6.7.8"}, {Email: "sam"}, {LinkKeys: make([]string, 5)}} {
		w.ID = "bad"
		assert.Equal(t, fmt.Sprint(w), testserver.StatusOf(s.Operator.Judge(s.Ctx, "chess",
			client.JudgedText{ID: "1", Text: "Hi", Author: w})), 400)
	}

	const crowded = `{"name":"Crowded","action":"%s","when":{"field":"linked.networkNewcomers","op":"gte","value":1}}`
	s.Do(s.Operator.Token(), "PUT", "/api/conditions", `{"config":{"rules":[`+fmt.Sprintf(crowded, "reject")+`]}}`,
		"If-Match", "*").Want(400, "cannot reject")
	s.SetRules("golf", fmt.Sprintf(crowded, "hold"))
	v := judge("golf", client.Writer{ID: "d", IP: "198.51.100.77"})
	assert.Equal(t, "a rule on the counts", v.Action, "hold")

	must(s.Operator.CreateAuthorNote(s.Ctx, "golf", client.NewAuthorNote{
		Author: client.SanctionedAuthor{ID: "a"},
		Text:   "A cheat.",
	}))
	s.Get(s.Operator.Token(), "/api/spaces/golf/authors?id=a").Want(200, "A cheat.", `"kind":"network"`)
	for _, author := range []string{"a", "regular a"} {
		must(0, s.Operator.EraseExternalAuthor(s.Ctx, "golf", author))
	}

	s.Get(s.Operator.Token(), "/api/spaces/golf/authors?id=a").Want(404)
	s.WantSameReplay(v.Decision)
	s.WantNotInBackup("A cheat.", "198.51.100.77", "gmail.com", "device-4711")
}

func TestLinksExpire(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithProxy())
	skipDays := func(n time.Duration) {
		s.Advance(n * 24 * time.Hour)
		s.RenewSessions()
	}

	signUpFrom(s, "first@example.org", "203.0.113.1") // creates the first network key
	skipDays(20)
	sam := signUpFrom(s, "sam@example.org", "192.0.2.1")
	s.Ban("", sam.Member)
	skipDays(20)
	held := signUpFrom(s, "kim@example.org", "192.0.2.1").wantNewPost("", domain.Held)
	assert.Equal(t, "under the previous key", linkedAuthors(s, s.Operator, s.TicketAbout(held.ID)),
		[]authorLink{linkedBy("sam", "ban", domain.LinkNetwork)})
	skipDays(11)
	signUpFrom(s, "lee@example.org", "192.0.2.1").wantNewPost("", domain.Approved)
	signUpFrom(s, "sam+2@example.org", "203.0.113.2").wantNewPost("", domain.Held)
	s.Until("the cleanup", func() bool {
		return len(must(s.Node.Services().AuthorLinks.AuthorLinks(s.Ctx, sam.ID)).Links) == 0
	})
}

// BenchmarkLinks reports the CPU time of a comment with links, as a ratio to one without, in alternating rounds.
func BenchmarkLinks(b *testing.B) {
	for name, age := range map[string]time.Duration{"newcomers": 0, "established": 2 * domain.NewcomerAge} {
		b.Run(name, func(b *testing.B) {
			s := testserver.Start(b, testserver.WithProxy())
			var authors []remoteMember
			for i := range 64 {
				authors = append(authors,
					signUpFrom(s, fmt.Sprintf("a%d@example.org", i), fmt.Sprint("203.0.113.", i/4)))
			}
			s.Advance(age)
			s.RenewSessions()
			for _, a := range authors {
				must(0, a.SignIn(s.Ctx, a.Email, testserver.Password))
			}
			path := testserver.CommentsPath(s.Post(s.Operator, "", "A thread"))
			commentInParallel(s, authors, path) // warms up, and stores the links, which happens once a day
			cpu := map[bool]time.Duration{}
			for round := 0; b.Loop(); round++ {
				for _, on := range []bool{round%2 == 0, round%2 == 1} {
					must(s.Operator.ChangeSite(s.Ctx, client.AnyVersion,
						client.SiteChange{MailboxLinks: &on, NetworkLinks: &on}))
					before := hosttest.CPU()
					commentInParallel(s, authors, path)
					cpu[on] += hosttest.CPU() - before
				}
			}
			b.ReportMetric(float64(cpu[true])/float64(cpu[false]), "cpu-ratio")
		})
	}
}

func commentInParallel(s *testserver.Site, authors []remoteMember, path string) {
	var wg sync.WaitGroup
	for _, a := range authors {
		wg.Go(func() {
			for range 8 {
				s.Do(a.Token(), "POST", path, fmt.Sprintf(`{"text":"It is day %d."}`, serial.Add(1)), "X-Forwarded-For",
					a.from).Want(201)
			}
		})
	}

	wg.Wait()
	s.WaitIdle()
}

func TestSiteModeratorUnlinksInAllSpaces(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"), testserver.WithProxy())
	s.MemberOf("Max", "moderator", "chess")
	sam := signUpFrom(s, "sam@example.org", "192.0.2.1")
	kim := signUpFrom(s, "kim@example.org", "192.0.2.1")
	must(s.Operator.SetSpaceMember(s.Ctx, "chess", client.NewSpaceMember{Email: "kim@example.org", Role: "member"}))
	s.Ban("", sam.Member)
	ticket := s.TicketAbout(kim.wantNewPost("chess", domain.Held).ID)
	must(0, s.Operator.MarkLinkedAuthor(s.Ctx, ticket.ID, client.SamePerson{ID: sam.ID}))
	kim.wantNewPost("", domain.Approved)
}
