package smoke

import (
	"os"
	"slices"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/cluster"
	"ticketing/test/testutil/hosttest"
	"ticketing/test/testutil/poll"
)

func TestMain(m *testing.M) { os.Exit(cluster.Run(m)) }

// A story is one thread on a cluster. Its steps build on each other.
type story struct {
	cluster  *cluster.Cluster
	member   *cluster.Client
	post     domain.ID
	statuses map[domain.ID]domain.Status // of every acknowledged comment
}

func TestStoryOnThreeNodes(t *testing.T) {
	c := cluster.Start(t, cluster.Options{Shards: 1})
	s := &story{cluster: c, member: c.SignUp(c.Nodes()[0], "ann"), statuses: map[domain.ID]domain.Status{}}

	t.Log("The rules and a moderator decide.")
	s.moderate(t)
	s.checkEveryNode(t)

	t.Log("An operator swaps a plugin.")
	s.swapPlugin(t)

	t.Log("The leader of the moderation service is killed.")
	s.failOver(t)
	s.checkEveryNode(t)
}

func (s *story) moderate(t *testing.T) {
	post, err := s.connect(t, s.member).CreatePost(t.Context(), "", "Roses", "When do you prune them?")
	check(t, err)
	s.post = post.ID

	s.comment(t, "I prune mine in March.", domain.Approved)
	held := s.comment(t, "There is more about it at bit.ly/abc", domain.Held)
	s.comment(t, "Check out my channel http://spam.example and SUBSCRIBE!!!", domain.Rejected)
	s.approve(t, held) // last, because a third approval makes the author known to the spam rule
}

func (s *story) swapPlugin(t *testing.T) {
	etag := s.activate(t, hosttest.RejectAll, "")
	s.comment(t, "February works in a mild year.", domain.Rejected)

	s.activate(t, hosttest.HoldAll, etag)
	s.comment(t, "Wait until the last frost has passed.", domain.Held)
}

func (s *story) failOver(t *testing.T) {
	s.cluster.Leader("moderation", 0).Kill()

	// Only the swapped plugin holds this text, so the new leader must have loaded it.
	s.approve(t, s.comment(t, "Use sharp shears.", domain.Held))
}

// connect returns a user's API client for the first live node.
func (s *story) connect(t *testing.T, user *cluster.Client) *client.Client {
	t.Helper()
	return newClient(t, s.cluster.Live()[0], user.Token())
}

// comment writes a comment, and checks the rules' decision.
func (s *story) comment(t *testing.T, text string, want domain.Status) domain.ID {
	t.Helper()
	member := s.connect(t, s.member)
	comment, err := member.CreateComment(t.Context(), "", s.post, domain.ID{}, text)
	check(t, err)

	poll.Until(t, "the rules have decided", func() bool {
		comment, err = member.Comment(t.Context(), s.post, comment.ID)
		check(t, err)
		return comment.Status != domain.Pending
	})
	if comment.Status != want {
		t.Fatalf("%q is %v, want %v", text, comment.Status, want)
	}
	s.statuses[comment.ID] = want
	return comment.ID
}

// approve finds a held comment in the review queue, and approves it.
func (s *story) approve(t *testing.T, comment domain.ID) {
	t.Helper()
	operator := s.connect(t, s.cluster.Operator())
	var ticket domain.ID
	poll.Until(t, "the comment is in the review queue", func() bool {
		queue, err := operator.Tickets(t.Context(), client.TicketFilter{State: domain.TicketOpen}, client.Page{})
		check(t, err)
		for _, open := range queue.Items {
			if open.Subject == comment {
				ticket = open.ID
			}
		}
		return !ticket.IsZero()
	})

	_, err := operator.Decide(t.Context(), ticket, "", "approve", "")
	check(t, err)
	s.statuses[comment] = domain.Approved
}

// activate makes a module the active version of a rule, and returns the rule's new ETag.
func (s *story) activate(t *testing.T, module []byte, etag string) string {
	t.Helper()
	operator := s.connect(t, s.cluster.Operator())
	version, _, err := operator.Upload(t.Context(), "house", module)
	check(t, err)

	rule, err := operator.SetRule(t.Context(), "house", etag, client.RuleChange{Active: version.Digest.String()})
	check(t, err)
	return rule.ETag
}

// checkEveryNode checks that each live node shows visitors the approved comments only, and has lost none of the others.
func (s *story) checkEveryNode(t *testing.T) {
	t.Helper()
	for _, node := range s.cluster.Live() {
		visitor := newClient(t, node, "")
		member := newClient(t, node, s.member.Token())
		for id, want := range s.statuses {
			poll.Until(t, node.Name+" shows a comment as "+want.String(), func() bool {
				comment, err := member.Comment(t.Context(), s.post, id)
				check(t, err)
				public, err := visitor.Comments(t.Context(), s.post, client.Page{})
				listed := slices.ContainsFunc(public.Items, func(c client.Comment) bool { return c.ID == id })
				return err == nil && comment.Status == want && listed == (want == domain.Approved)
			})
		}
	}
}

func newClient(t *testing.T, node *cluster.Node, token string) *client.Client {
	t.Helper()
	c, err := client.New(node.URL, client.Options{Token: token})
	check(t, err)
	return c
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
