package moderation_test

import (
	"fmt"
	"net/http"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/plugins/authoring"
)

// activateScript builds a script, and makes it the active version of a rule.
func (s *site) activateScript(name, script, config string) {
	s.t.Helper()
	module := must(authoring.BuildScript(domain.ScriptProject{Script: script,
		Manifest: fmt.Sprintf(`{"name": %q, "abi": "ticketing/1"}`, name)}))
	v, _, err := s.Operator.Upload(s.ctx, name, module)
	must(0, err)
	current, _ := s.Operator.Rule(s.ctx, name) // a new rule has no ETag
	change := client.RuleChange{Active: v.Digest.String(), Config: []byte(config)}
	must(s.Operator.SetRule(s.ctx, name, current.ETag, change))
}

// standing returns the status of an item's latest decision, and checks that all its decisions replay.
func (s *site) standing(item domain.ID) domain.Status {
	s.t.Helper()
	all := must(s.Operator.Decisions(s.ctx, item))
	for _, d := range all {
		if r := must(s.Operator.Replay(s.ctx, d.ID)); !r.Same {
			s.t.Errorf("the replay of revision %d differs: %+v", d.Rev, r)
		}
	}
	return all[len(all)-1].Status
}

func TestRulesReadTheirStateAfterAReport(t *testing.T) {
	t.Parallel()
	s := newSite(t, 1)
	s.activateScript("memory", `import { increment, kv } from "ticketing"
		export default item => {
			const known = kv.get(item.author)
			const count = increment("items", 3600)
			if (item.itemReports > 0) kv.set(item.author + " reported", true)
			if (kv.get(item.author + " reported") && item.itemReports === 0) return { action: "reject" }
			kv.set(item.author, true)
			if (item.itemReports > 0 && !known) return { action: "reject" }
			if (item.itemReports > 0 && count === 3) return { action: "hold" }
		}`, "{}")
	ann := s.user("Ann", "", "")
	bob := s.user("Bob", "", "")
	post := must(bob.CreatePost(s.ctx, "", "Gardening", "What grows in the shade?"))
	write := func(text string) domain.ID { return must(ann.CreateComment(s.ctx, "", post.ID, domain.ID{}, text)).ID }

	write("Ferns do well.")
	second := write("Hostas are happy there too.")
	must(bob.Report(s.ctx, domain.KindComment, second, "Off topic."))
	s.equal("a known author's second comment after a report", s.standing(second), domain.Approved)

	third := write("Moss needs no care at all.")
	s.equal("the next comment, which would see a kept write", s.standing(third), domain.Approved)
	must(bob.Report(s.ctx, domain.KindComment, third, "Off topic."))
	s.equal("the third comment after a report", s.standing(third), domain.Held)
}

func TestStoryRulesSeeEditsAndModeratorsTags(t *testing.T) {
	t.Parallel()
	s := newSite(t, 1)
	must(0, s.save(s.Operator, `{"rules": [
		{"name": "Added heading", "when": {"all": [{"field": "isEdit", "op": "is", "value": true},
			{"field": "addedLines", "op": "matches", "value": "(?m)^#"}]}},
		{"name": "Reported duplicate", "action": "reject", "when": {"all": [{"field": "reports", "op": "gte", "value": 1},
			{"field": "staffTags", "op": "includes", "value": "duplicate"}]}}]}`))
	ann := s.user("Ann", "", "")
	bob := s.user("Bob", "", "")

	post := must(ann.CreatePost(s.ctx, "", "Roses", "# Pruning\nCut in March."))
	must(ann.EditPost(s.ctx, post.ID, "*", "Roses", "Cut in April.\n# Pruning"))
	s.equal("an edit that moves a heading", s.standing(post.ID), domain.Approved)
	must(ann.EditPost(s.ctx, post.ID, "*", "Roses", "Cut in April.\n# Pruning\n# Feeding"))
	s.equal("an edit that adds a heading", s.standing(post.ID), domain.Held)
	must(ann.EditPost(s.ctx, post.ID, "*", "Roses", "Cut in May.\n# Pruning\n# Feeding"))
	s.equal("a second edit that keeps the heading", s.standing(post.ID), domain.Held)

	own := must(bob.CreateTaggedPost(s.ctx, "", "Tulips", "When do they flower?", "duplicate"))
	must(ann.Report(s.ctx, domain.KindPost, own.ID, "Seen before."))
	s.equal("a reported post with its author's tag", s.standing(own.ID), domain.Approved)

	tagged := must(bob.CreatePost(s.ctx, "", "Lilies", "How deep should the bulbs go?"))
	must(s.Operator.SetTags(s.ctx, tagged.ID, "*", "duplicate"))
	must(ann.Report(s.ctx, domain.KindPost, tagged.ID, "Seen before."))
	must(s.Operator.SetTags(s.ctx, tagged.ID, "*", "other"))
	s.equal("a reported post with a moderator's tag", s.standing(tagged.ID), domain.Rejected)
}

func TestPluginsFollowANamedList(t *testing.T) {
	t.Parallel()
	s := newSite(t, 1)
	saveList := func(etag string, entries ...string) {
		must(s.Operator.SaveNamedList(s.ctx, "birds", etag, client.NamedListChange{Kind: "words", Entries: entries}))
	}
	saveList("", "heron")
	const script = `import { config, findWord } from "ticketing"
		export default () => findWord(0) && { action: "reject", detail: Object.keys(config).join() }`
	for _, name := range []string{"first", "second"} {
		s.activateScript(name, script, `{"match": [{"words": {"list": "birds"}}]}`)
	}
	ann := s.user("Ann", "", "")
	write := func(title, text string) domain.ID { return must(ann.CreatePost(s.ctx, "", title, text)).ID }

	before := write("At the pond", "I saw a heron.")
	saveList("*", "kestrel")
	s.equal("a post from before the change", s.standing(before), domain.Rejected)
	s.equal("a removed word", s.standing(write("By the river", "Another heron landed today.")), domain.Approved)

	after := write("Over the field", "A kestrel was hovering.")
	var objectors []string
	for _, o := range must(s.Operator.Decisions(s.ctx, after))[0].Rules {
		if o.Action == domain.ActionReject {
			objectors = append(objectors, o.Rule+": "+o.Detail)
		}
	}
	s.equal("an added word", objectors, "[first: match second: match]")
	s.equal("deleting a used list", statusOf(0, s.Operator.DeleteNamedList(s.ctx, "birds", "*")), http.StatusConflict)

	rule := must(s.Operator.Rule(s.ctx, "first"))
	change := client.RuleChange{Active: rule.Active, Config: []byte(`{"match": [{"words": {"list": "bird"}}]}`)}
	s.equal("an unknown list", statusOf(s.Operator.SetRule(s.ctx, "first", rule.ETag, change)), http.StatusBadRequest)
}
