package rules_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

// markedNotes are the notes of the marked rules in propertyRules, by name.
var markedNotes = map[string]string{
	"Price":   "reject: Add a **price**.",
	"Shouted": "hold: A moderator will check it first.",
	"Own":     "notify: You can edit your topic instead.",
	"Added":   "review: Edits about a refund are reviewed.",
	"First":   "flag: Welcome.",
}

var propertyRules = []string{
	priceRule,
	`{"name": "Shouted", "beforeSending": true, "when": {"field": "source", "op": "contains", "value": "_urgent_"}}`,
	`{"name": "Own", "action": "notify", "beforeSending": true, "message": "You can edit your topic instead.",
		"when": {"all": [{"field": "kind", "op": "is", "value": "comment"}, {"field": "isReply", "op": "is", "value": false},
			{"field": "topic.byAuthor", "op": "is", "value": true}]}}`,
	`{"name": "Added", "action": "review", "beforeSending": true, "message": "Edits about a refund are reviewed.",
		"when": {"all": [{"field": "isEdit", "op": "is", "value": true},
			{"field": "addedLines", "op": "containsWord", "value": "refund"}]}}`,
	`{"name": "First", "action": "flag", "beforeSending": true, "message": "Welcome.",
		"when": {"field": "author.approved", "op": "lt", "value": 2}}`,
	`{"name": "Secret", "action": "reject", "priority": 5, "message": "Nobody may learn this early.",
		"when": {"field": "content", "op": "containsWord", "value": "marmot"}}`,
	`{"name": "Charity", "action": "allow", "exempt": ["Price", "tally"],
		"when": {"field": "content", "op": "containsWord", "value": "charity"}}`,
}

// tallyScript depends on its state, so a check that counted would change the next result.
const tallyScript = `import { increment } from "ticketing"
	export default item => {
		const count = increment("items", 3600)
		console.log("read", item.text)
		if (item.text.includes("crash")) throw new Error(item.text)
		if (count %% 3 === 0) return { action: "hold", detail: "%s says that this is item " + count }
	}`

// notesOf returns the notes that follow from the outcomes of a decision, sorted.
func notesOf(d domain.Decision) (notes []string) {
	for _, o := range d.Rules {
		if o.Rule == "tally" && o.Catches() && o.Failure == "" {
			notes = append(notes, "hold: "+o.Detail)
		}
		for _, m := range o.Matches {
			if note, marked := markedNotes[m.Name]; marked {
				notes = append(notes, note)
			}
		}
	}
	slices.Sort(notes)
	return notes
}

func TestNotesMatchTheDecisionAndLeaveNoTrace(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	retireBuiltinRules(s)
	s.SetRules("", propertyRules...)
	activateScript(s, "tally", fmt.Sprintf(tallyScript, "The first version"), "{}")
	must(0, markPlugin(s, "tally", true))
	startTallyCanary(s)

	random := rand.New(rand.NewPCG(131, 1))
	text := func() string {
		words := []string{"selling", "$40", "_urgent_", "refund", "marmot", "charity", "bike", "garden", "\n"}
		random.Shuffle(len(words), func(i, j int) { words[i], words[j] = words[j], words[i] })
		return fmt.Sprint("Number ", random.Uint32(), " ", strings.Join(words[:random.IntN(5)], " "))
	}
	var authors []*client.Client // every second one gets the canary
	canary := domain.Candidate{Share: domain.CanaryShares / 2}
	for i := 0; len(authors) < 5; i++ {
		if m := s.Member(fmt.Sprint("author", i)); canary.Chosen("tally", m.ID) == (len(authors)%2 == 0) {
			authors = append(authors, inMarkdown(s, m))
		}
	}
	topic := must(authors[0].CreatePost(s.Ctx, "", "Bikes", "All about them."))
	first := must(authors[1].CreateComment(s.Ctx, "", topic.ID, domain.ID{}, "I like them."))

	seen := map[string]bool{}
	for step := range 16 {
		by := authors[step%len(authors)]
		draft := client.Draft{Text: text()}
		if step%4 == 0 {
			draft.Title = new(text())
			*draft.Title = strings.ReplaceAll(*draft.Title, "\n", "")
		} else {
			draft.Post = topic.ID
			draft.ParentID = []domain.ID{{}, first.ID}[random.IntN(2)]
		}

		var item domain.ID
		for range 3 { // a new item, and two edits
			s.WaitIdle()
			before := commandsSent(s)
			notes := draftNotes(s, by, draft)
			assert.Equal(t, "the commands after a check", commandsSent(s), before)

			item = sendDraft(s, by, topic.ID, draft)
			slices.Sort(notes)
			assert.Equal(t, fmt.Sprintf("the notes about %q", draft.Text), notes, notesOf(s.LastDecision(item)))
			for _, note := range notes {
				seen[strings.TrimRight(note, "0123456789")] = true
			}
			draft = client.Draft{Edit: item, Title: draft.Title, Text: text()}
		}
	}
	assert.Equal(t, "the kinds of notes that occurred", len(seen), len(markedNotes)+2)

	usage := tallyCalls(s)
	for _, by := range authors { // five failures would quarantine the rule
		draftNotes(s, by, client.Draft{Post: topic.ID, Text: "A private thought, and a crash."})
		draftNotes(s, by, client.Draft{Post: topic.ID, Text: "A private thought."})
	}
	assert.Equal(t, "the rule's calls", tallyCalls(s), usage)
	assert.Equal(t, "the rule's canary remains", must(s.Operator.Rule(s.Ctx, "tally")).Canary != nil, true)
	logs := fmt.Sprint(must(s.Operator.RuleLogs(s.Ctx, "tally", 100)))
	assert.Contains(t, "the rule's log", logs, "Number ")
	assert.Equal(t, "the log has a draft", strings.Contains(logs, "private thought"), false)
}

// startTallyCanary gives a second version to half of all authors.
func startTallyCanary(s *testserver.Site) {
	first := must(s.Operator.Rule(s.Ctx, "tally"))
	activateScript(s, "tally", fmt.Sprintf(tallyScript, "The second version"), "{}")
	second := must(s.Operator.Rule(s.Ctx, "tally"))

	change := first.Change()
	change.Canary = &client.Candidate{Digest: second.Active, Share: domain.CanaryShares / 2}
	change.AllowOlder = true
	must(s.Operator.SetRule(s.Ctx, "tally", second.ETag, change))
}

func sendDraft(s *testserver.Site, by *client.Client, topic domain.ID, d client.Draft) domain.ID {
	switch {
	case d.Edit.IsZero() && d.Title != nil:
		return must(by.CreatePost(s.Ctx, "", *d.Title, d.Text)).ID
	case d.Edit.IsZero():
		return must(by.CreateComment(s.Ctx, "", topic, d.ParentID, d.Text)).ID
	case d.Title != nil:
		return must(by.EditPost(s.Ctx, d.Edit, "*", *d.Title, d.Text)).ID
	}
	return must(by.EditComment(s.Ctx, topic, d.Edit, "*", d.Text)).ID
}

func tallyCalls(s *testserver.Site) (calls uint64) {
	for _, u := range must(s.Operator.Usage(s.Ctx)) {
		if u.Rule == "tally" {
			calls += u.Calls
		}
	}
	return calls
}
