package rules_test

import (
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestRulesReadTheirStateAfterAReport(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, largeCache)
	activateScript(s, "memory", `import { increment, kv } from "ticketing"
		export default item => {
			const known = kv.get(item.author)
			const count = increment("items", 3600)
			if (item.itemReports > 0) kv.set(item.author + " reported", true)
			if (kv.get(item.author + " reported") && item.itemReports === 0) return { action: "reject" }
			kv.set(item.author, true)
			if (item.itemReports > 0 && !known) return { action: "reject" }
			if (item.itemReports > 0 && count === 3) return { action: "hold" }
		}`, "{}")
	ann := s.Member("Ann")
	bob := s.Member("Bob")
	post := must(bob.CreatePost(s.Ctx, "", "Gardening", "What grows in the shade?"))
	write := func(text string) domain.ID { return must(ann.CreateComment(s.Ctx, "", post.ID, domain.ID{}, text)).ID }

	write("Ferns do well.")
	second := write("Hostas are happy there too.")
	must(bob.Report(s.Ctx, domain.KindComment, second, "Off topic."))
	assert.Equal(t, "a known author's second comment after a report", replayedStatus(s, second), domain.Approved)

	third := write("Moss needs no care at all.")
	assert.Equal(t, "the next comment, which would see a kept write", replayedStatus(s, third), domain.Approved)
	must(bob.Report(s.Ctx, domain.KindComment, third, "Off topic."))
	assert.Equal(t, "the third comment after a report", replayedStatus(s, third), domain.Held)
}

func TestStoryRulesSeeEditsAndModeratorsTags(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, largeCache)
	must(0, saveConditions(s, s.Operator, `{"rules": [
		{"name": "Added heading", "when": {"all": [{"field": "isEdit", "op": "is", "value": true},
			{"field": "addedLines", "op": "matches", "value": "(?m)^#"}]}},
		{"name": "Reported duplicate", "action": "reject", "when": {"all": [
			{"field": "reports", "op": "gte", "value": 1},
			{"field": "staffTags", "op": "includes", "value": "duplicate"}]}}]}`))
	ann := s.Member("Ann")
	bob := s.Member("Bob")

	post := must(ann.CreatePost(s.Ctx, "", "Roses", "# Pruning\nCut in March."))
	must(ann.EditPost(s.Ctx, post.ID, "*", "Roses", "Cut in April.\n# Pruning"))
	assert.Equal(t, "an edit that moves a heading", replayedStatus(s, post.ID), domain.Approved)
	must(ann.EditPost(s.Ctx, post.ID, "*", "Roses", "Cut in April.\n# Pruning\n# Feeding"))
	assert.Equal(t, "an edit that adds a heading", replayedStatus(s, post.ID), domain.Held)
	must(ann.EditPost(s.Ctx, post.ID, "*", "Roses", "Cut in May.\n# Pruning\n# Feeding"))
	assert.Equal(t, "a second edit that keeps the heading", replayedStatus(s, post.ID), domain.Held)

	own := must(bob.CreatePost(s.Ctx, "", "Tulips", "When do they flower?", client.WithTags("duplicate")))
	must(ann.Report(s.Ctx, domain.KindPost, own.ID, "Seen before."))
	assert.Equal(t, "a reported post with its author's tag", replayedStatus(s, own.ID), domain.Approved)

	tagged := must(bob.CreatePost(s.Ctx, "", "Lilies", "How deep should the bulbs go?"))
	must(s.Operator.SetTags(s.Ctx, tagged.ID, "*", "duplicate"))
	must(ann.Report(s.Ctx, domain.KindPost, tagged.ID, "Seen before."))
	must(s.Operator.SetTags(s.Ctx, tagged.ID, "*", "other"))
	assert.Equal(t, "a reported post with a moderator's tag", replayedStatus(s, tagged.ID), domain.Rejected)
}
