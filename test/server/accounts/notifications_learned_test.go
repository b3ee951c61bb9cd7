package accounts_test

import (
	"fmt"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
	"ticketing/test/testutil/topics"
)

func TestEmailAboutALearnedHoldGivesTheReason(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	f := newNotificationFixture(s)
	must(s.Operator.CreateSpace(s.Ctx, "club", "Club"))
	s.Join(f.ann, "member", "club")
	s.Join(f.bob, "operator", "club")
	bob := s.In("club", f.bob)
	post := wantApproved(t, s.PostWithTitle(f.ann, "club", "Tours", "Share your tours.")).ID

	var past []client.JudgedText
	for _, topic := range []topics.Topic{topics.Chess, topics.Jobs, topics.Cooking} {
		for _, text := range topic.Texts(1, 15) {
			id := fmt.Sprint(len(past))
			past = append(past, client.JudgedText{ID: id, Text: text, Author: client.Writer{ID: id}, Keep: true})
		}
	}

	must(s.Operator.JudgeMany(s.Ctx, "club", past))
	setEmailSettings(s, f.bob, client.EmailSettings{Held: "immediate"})

	for _, tc := range []struct {
		policy string
		topic  topics.Topic
		quoted bool
	}{
		{"off-topic", topics.Jobs, true},
		{"harassment", topics.Cooking, false},
	} {
		for range 3 {
			for _, item := range must(bob.NextLesson(s.Ctx, tc.policy, string(tc.topic))).Items {
				must(0, bob.Teach(s.Ctx, tc.policy, domain.AnswerYes, item.Decision))
			}
		}
		must(bob.ActivateLearning(s.Ctx, tc.policy, must(bob.TrainPolicy(s.Ctx, tc.policy)).Version))

		text := tc.topic.Texts(2, 1)[0]
		must(f.ann.CreateComment(s.Ctx, "", post, domain.ID{}, text))
		mail := f.wantEmails("bob: A comment is waiting for review · Ann · Tours · Club")[0]
		assert.Contains(t, "the email", mail.Text, new(domain.Site).Policies("club").Find(tc.policy).Reason)
		assert.Equal(t, tc.policy+" is quoted", strings.Contains(mail.Text, text[:30]), tc.quoted)
	}
}

func TestOperatorsAreEmailedALearnedProposal(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	f := newNotificationFixture(s)
	must(s.Operator.CreateSpace(s.Ctx, "club", "Club"))
	s.Join(f.ann, "operator", "club")
	s.Join(f.bob, "moderator", "club")
	const violations = 15

	var items []client.JudgedText
	for i, text := range append(topics.Jobs.Texts(1, violations), topics.Chess.Texts(1, 100)...) {
		id := fmt.Sprint(i)
		items = append(items, client.JudgedText{ID: id, Text: text, Author: client.Writer{ID: id}, Keep: true})
	}

	must(s.Operator.JudgeMany(s.Ctx, "club", items))
	for _, it := range items[:violations] {
		rejection := client.ExternalDecision{ID: it.ID, Decision: "reject", Policy: "off-topic"}
		must(s.Operator.DecideExternal(s.Ctx, "club", rejection))
	}

	must(s.In("club", f.bob).TrainPolicy(s.Ctx, "off-topic"))
	const subject = "A learned policy needs your decision · Club"
	mail := f.wantEmails("ann: "+subject, "operator: "+subject)[0]
	assert.Contains(t, "the email", mail.Text, "Off topic")
}
