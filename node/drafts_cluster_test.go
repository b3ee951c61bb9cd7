package node

import (
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/node/rollout"
	"ticketing/test/testutil/assert"
)

func saveMarkedRule(t *testing.T, n *Node) error {
	const config = `{"rules": [{"name": "Price", "action": "reject", "beforeSending": true, "message": "Add a price.",
		"when": {"field": "text", "op": "containsWord", "value": "selling"}}]}`
	_, err := n.Services().RuleEditor.SaveConditions(t.Context(),
		domain.SaveConditions{By: rollout.System, IfMatch: domain.AnyMatch, Config: []byte(config)})
	return err
}

func draftBy(slot domain.Slot) domain.CheckDraft {
	now := time.Now().UTC().Truncate(time.Millisecond)
	post := &domain.Post{
		ID:      domain.NewID(slot, now, 1),
		Author:  domain.Author{ID: domain.NewID(slot, now, 2), Name: "Ada"},
		Title:   "Bike",
		Body:    "I am selling it.",
		Content: domain.Content{Rev: 1, CreatedAt: now, Roles: domain.RoleUser},
	}
	return domain.CheckDraft{Meta: domain.Meta{ID: domain.NewCommandID(now, 3), At: now, Fresh: true}, Post: post}
}

func TestDraftsAreCheckedAfterANodeStops(t *testing.T) {
	t.Parallel()
	nodes := three(t)
	assert.Equal(t, "a mark at first", nodes[1].Services().Drafts.HasMarkedRules(nil), false)
	if err := saveMarkedRule(t, nodes[0]); err != nil {
		t.Fatal(err)
	}

	want := domain.DraftNote{Message: "Add a price.", Action: domain.NoteReject, Markdown: true}
	awaitNotes := func(nodes []*Node) {
		for _, n := range nodes {
			drafts := n.Services().Drafts
			for _, slot := range []domain.Slot{0, domain.Slots - 1} {
				eventually(t, "the node knows the mark, and gets the note", func() bool {
					notes, _ := drafts.CheckDraft(t.Context(), draftBy(slot))
					return drafts.HasMarkedRules(nil) && len(notes) == 1 && notes[0] == want
				})
			}
		}
	}
	awaitNotes(nodes)
	closeNode(t, nodes[0])
	awaitNotes(nodes[1:])
}
