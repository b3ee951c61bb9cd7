package accounts_test

import (
	"fmt"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/topics"
)

func TestEmailAboutALearnedHoldGivesTheReason(t *testing.T) {
	t.Parallel()
	f := newForum(t)
	must(f.Operator.CreateSpace(f.ctx, "club", "Club"))
	must(f.Operator.SetSpaceMember(f.ctx, "club", client.NewSpaceMember{Email: f.ann.email, Role: "member"}))
	must(f.Operator.SetSpaceMember(f.ctx, "club", client.NewSpaceMember{Email: f.bob.email, Role: "operator"}))
	ann := f.in("club", f.ann)
	bob := f.in("club", f.bob)
	post := f.publishPost(ann, "Tours", "Share your tours.").ID

	var past []client.JudgedText
	for _, topic := range []topics.Topic{topics.Chess, topics.Jobs, topics.Cooking} {
		for _, text := range topic.Texts(1, 15) {
			id := fmt.Sprint(len(past))
			past = append(past, client.JudgedText{ID: id, Text: text, Author: client.Writer{ID: id}, Keep: true})
		}
	}
	must(f.Operator.JudgeMany(f.ctx, "club", past))
	f.set(f.bob, client.EmailSettings{Held: "immediate"})

	for _, tc := range []struct {
		policy string
		topic  topics.Topic
		quoted bool
	}{
		{"off-topic", topics.Jobs, true},
		{"harassment", topics.Cooking, false},
	} {
		for range 3 {
			for _, item := range must(bob.NextLesson(f.ctx, tc.policy, string(tc.topic))).Items {
				must(0, bob.Teach(f.ctx, tc.policy, domain.AnswerYes, item.Decision))
			}
		}
		must(bob.ActivateLearning(f.ctx, tc.policy, must(bob.TrainPolicy(f.ctx, tc.policy)).Version))

		text := tc.topic.Texts(2, 1)[0]
		must(ann.CreateComment(f.ctx, "", post, top, text))
		mail := f.expect("bob: A comment is waiting for review · Ann · Tours · Club")[0]
		f.contains(mail.Text, new(domain.Site).Policies("club").Find(tc.policy).Reason)
		f.equal(tc.policy+" is quoted", strings.Contains(mail.Text, text[:30]), tc.quoted)
	}
}
