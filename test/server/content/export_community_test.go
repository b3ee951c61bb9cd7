package content_test

import (
	"crypto/sha256"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"time"

	"ticketing/api"
	"ticketing/client"
	"ticketing/domain"
)

// community is a server with the public space "club", whose members have one comment each in one thread.
type community struct {
	*exportSite
	op       *client.Client // the server's operator, in the space
	thread   domain.ID
	people   map[string]*client.Client
	comments map[string]domain.ID // by author
}

func (s *exportSite) newCommunity(names ...string) *community {
	must(s.Operator.CreateSpace(s.ctx, "club", "Club"))
	must(s.Operator.ChangeSpace(s.ctx, "club", domain.SpaceChange{Public: new(true)}))
	c := &community{exportSite: s, op: s.in("club", s.Operator), people: map[string]*client.Client{},
		comments: map[string]domain.ID{}}
	c.thread = c.post(c.op, "Welcome")
	for _, name := range names {
		c.people[name] = s.in("club", s.signUp(name))
		c.comments[name] = c.say(name, "Greetings from "+name)
	}
	return c
}

// movedTo returns the community as it is on a server that has imported it.
func (c *community) movedTo(s *exportSite) *community {
	return &community{exportSite: s, op: s.in("club", s.Operator), thread: c.thread, comments: c.comments}
}

func (c *community) post(by *client.Client, title string) domain.ID {
	id := must(by.CreatePost(c.ctx, "", title, "A thread called "+title)).ID
	c.equal("the post's status", must(by.Post(c.ctx, id)).Status, domain.Approved)
	return id
}

func (c *community) say(name, text string) domain.ID {
	by := c.people[name]
	return c.decided(by, must(by.CreateComment(c.ctx, "", c.thread, domain.ID{}, text))).ID
}

func (c *community) comment(id domain.ID) client.Comment {
	return must(c.op.Comment(c.ctx, c.thread, id))
}

// id returns the account that wrote a member's first comment.
func (c *community) id(name string) domain.ID { return c.comment(c.comments[name]).Author.ID }

func (c *community) person(name string) client.Person {
	return must(c.Operator.Person(c.ctx, c.id(name)))
}

// remove takes a comment down as a violation of the policy "rudeness", and checks the strike.
func (c *community) remove(id domain.ID) {
	author := c.comment(id).Author.ID
	before := c.points(author)
	must(c.op.RemoveComment(c.ctx, c.thread, id, "*", "Be kind."))
	c.equal("the removal is a strike", c.points(author) > before, true)
}

func (c *community) points(user domain.ID) (points int) {
	for _, record := range must(c.op.Strikes(c.ctx, user)) {
		points += record.Points
	}
	return points
}

// sanction applies a sanction in a space, or server-wide if space is empty. Zero hours mean no end.
func (c *community) sanction(space, name, kind string, hours float64) client.Sanction {
	in := client.NewSanction{User: c.id(name), Kind: kind, Reason: "About " + name}
	if hours > 0 {
		in.Hours = &hours
	}
	return must(c.Operator.CreateSanction(c.ctx, space, in))
}

func (c *community) sanctions(name string) []client.Sanction {
	return must(c.Operator.Sanctions(c.ctx, "", client.SanctionFilter{User: c.id(name)}, client.Page{})).Items
}

// record describes a member's sanctions without the IDs, which differ between servers.
func (c *community) record(name string) string {
	var lines []string
	for _, s := range c.sanctions(name) {
		lines = append(lines, fmt.Sprintln(s.Kind, s.State, s.Space, s.ServerWide, s.Automatic, s.Reason, s.Policy,
			s.CreatedAt.Format(time.RFC3339Nano), s.Until.Format(time.RFC3339Nano), s.Content))
	}
	slices.Sort(lines)
	return strings.Join(lines, "")
}

// claim sets the password of an imported account, and signs in.
func (c *community) claim(name string) *client.Client {
	_, token, _ := strings.Cut(must(c.Operator.PasswordLink(c.ctx, c.id(name))).Link, "token=")
	owner := must(client.New(c.URL, client.Options{Space: "club"}))
	must(owner.ConfirmReset(c.ctx, token, password))
	must(0, owner.SignIn(c.ctx, c.person(name).Email, password))
	return owner
}

// verify marks an account's address as verified, as the link in an email does.
func (c *community) verify(user domain.ID) {
	users, token := c.Node.Services().Users, sha256.Sum256([]byte("token"))
	now := domain.Meta{At: time.Now()}
	must(users.StartProof(c.ctx, domain.StartProof{Meta: now, User: user, Kind: domain.ProveVerify, Token: token[:]}))
	must(users.VerifyEmail(c.ctx, domain.VerifyEmail{Meta: now, User: user, Token: token[:]}))
}

// page returns what a visitor sees, once the server has applied all writes.
func (s *exportSite) page(path string) string {
	must(0, s.Node.Services().Exports.AwaitCurrent(s.ctx))
	resp := must(http.Get(s.URL + path))
	defer resp.Body.Close()
	return string(must(io.ReadAll(resp.Body)))
}

func (c *community) roles() map[string]string {
	roles := map[string]string{}
	for _, m := range must(c.op.SpaceMembers(c.ctx, "club", client.Page{})).Items {
		roles[m.Name] = m.Role
	}
	return roles
}

// enforceRudeness adds a policy of two points to the space, and mutes authors who reach four.
func (c *community) enforceRudeness() {
	must(c.op.PutPolicy(c.ctx, "rudeness", api.NewPolicy{Name: "Rudeness", Reason: "Be kind.", Weight: new(2)}))
	must(c.op.ChangeStrikeSettings(c.ctx, api.StrikeSettingsChange{Days: new(200),
		Thresholds: &[]domain.StrikeThreshold{{Points: 4, Kind: "mute", Hours: 48, Automatic: true}}}))
}

// want waits until a value, which may be derived from events, is as expected.
func (s *exportSite) want(what string, want any, get func() any) {
	s.t.Helper()
	var got any
	defer func() {
		if fmt.Sprint(got) != fmt.Sprint(want) {
			s.t.Logf("got %v, want %v", got, want)
		}
	}()
	s.until(what, func() bool {
		got = get()
		return fmt.Sprint(got) == fmt.Sprint(want)
	})
}
