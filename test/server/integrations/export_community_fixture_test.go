package integrations_test

import (
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"ticketing/api"
	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/browser"
	"ticketing/test/testutil/testserver"
)

// community is a server with the public space "club", whose members have one comment each in one thread.
type community struct {
	site     *testserver.Site
	op       *client.Client // the server's operator, in the space
	thread   domain.ID
	people   map[string]*client.Client
	comments map[string]domain.ID // by author
}

func newCommunity(s *testserver.Site, names ...string) *community {
	must(s.Operator.CreateSpace(s.Ctx, "club", "Club"))
	s.MakePublic("club")
	c := &community{
		site:     s,
		op:       s.In("club", s.Operator),
		people:   map[string]*client.Client{},
		comments: map[string]domain.ID{},
	}
	c.thread = c.startThread(c.op, "Welcome")

	for _, name := range names {
		c.people[name] = s.In("club", memberWithHandle(s, name))
		c.comments[name] = c.addComment(name, "Greetings from "+name)
	}
	return c
}

// movedTo returns the community as it is on a server that has imported it.
func (c *community) movedTo(s *testserver.Site) *community {
	return &community{site: s, op: s.In("club", s.Operator), thread: c.thread, comments: c.comments}
}

// forSubtest returns the same community, which reports failures to a subtest.
func (c *community) forSubtest(t *testing.T) *community {
	sub := *c
	sub.site = c.site.For(t)
	return &sub
}

// threadPage returns the thread as a visitor sees it, once the server has applied all writes.
func (c *community) threadPage() browser.Response {
	must(0, c.site.Node.Services().Exports.AwaitCurrent(c.site.Ctx))
	return c.site.Follow("", "GET", "/posts/"+c.thread.String(), "")
}

// startThread writes a post in the space, and checks that it is published.
func (c *community) startThread(by *client.Client, title string) domain.ID {
	post := c.site.PostWithTitle(by, "club", title, "A thread called "+title)
	return c.site.WantPostStatus(by, post, domain.Approved).ID
}

// addComment has a member comment in the thread.
func (c *community) addComment(name, text string) domain.ID {
	return c.site.Comment(c.people[name], c.thread, text).ID
}

func (c *community) comment(id domain.ID) client.Comment {
	return must(c.op.Comment(c.site.Ctx, c.thread, id))
}

// id returns the account that wrote a member's first comment.
func (c *community) id(name string) domain.ID { return c.comment(c.comments[name]).Author.ID }

func (c *community) person(name string) client.Person {
	return must(c.site.Operator.Person(c.site.Ctx, c.id(name)))
}

// remove takes a comment down as a violation of the policy "rudeness", and checks the strike.
func (c *community) remove(id domain.ID) {
	author := c.comment(id).Author.ID
	before := c.points(author)
	must(c.op.RemoveComment(c.site.Ctx, c.thread, id, "*", "Be kind."))
	assert.Equal(c.site.T, "the removal is a strike", c.points(author) > before, true)
}

func (c *community) points(user domain.ID) (points int) {
	for _, record := range must(c.op.Strikes(c.site.Ctx, user)) {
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
	return must(c.site.Operator.CreateSanction(c.site.Ctx, space, in))
}

func (c *community) sanctions(name string) []client.Sanction {
	return must(c.site.Operator.Sanctions(c.site.Ctx, "", client.SanctionFilter{User: c.id(name)}, client.Page{})).Items
}

// sanctionHistory describes a member's sanctions without the IDs, which differ between servers.
func (c *community) sanctionHistory(name string) string {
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
	_, token, _ := strings.Cut(must(c.site.Operator.PasswordLink(c.site.Ctx, c.id(name))).Link, "token=")
	owner := c.site.Client("", "club")
	must(owner.ConfirmReset(c.site.Ctx, token, testserver.Password))
	must(0, owner.SignIn(c.site.Ctx, c.person(name).Email, testserver.Password))
	return owner
}

// verify marks an account's address as verified, as the link in an email does.
func (c *community) verify(user domain.ID) {
	users := c.site.Node.Services().Users
	token := sha256.Sum256([]byte("token"))
	now := domain.Meta{At: time.Now()}
	must(users.StartProof(c.site.Ctx, domain.StartProof{
		Meta:  now,
		User:  user,
		Kind:  domain.ProveVerify,
		Token: token[:],
	}))
	must(users.VerifyEmail(c.site.Ctx, domain.VerifyEmail{Meta: now, User: user, Token: token[:]}))
}

func (c *community) roles() map[string]string {
	roles := map[string]string{}
	for _, m := range must(c.op.SpaceMembers(c.site.Ctx, "club", client.Page{})).Items {
		roles[m.Name] = m.Role
	}
	return roles
}

// enforceRudeness adds a policy of two points to the space, and mutes authors who reach four.
func (c *community) enforceRudeness() {
	must(c.op.PutPolicy(c.site.Ctx, "rudeness", api.NewPolicy{Name: "Rudeness", Reason: "Be kind.", Weight: new(2)}))
	must(c.op.ChangeStrikeSettings(c.site.Ctx, api.StrikeSettingsChange{
		Days:       new(200),
		Thresholds: &[]domain.StrikeThreshold{{Points: 4, Kind: "mute", Hours: 48, Automatic: true}},
	}))
}
