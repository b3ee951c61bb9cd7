package accounts_test

import (
	"testing"

	"ticketing/client"
)

func TestRuleMessagesAreEmailed(t *testing.T) {
	t.Parallel()
	f := newForum(t)
	const advice = "Please say which model you have."
	must(f.Operator.SaveConditions(f.ctx, "*", client.ConditionsChange{Config: []byte(`{"rules":[{"name":"Models",
		"action":"notify","message":"` + advice + `",
		"when":{"field":"text","op":"containsWord","value":["broken"]}}]}`)}))

	comment := f.comment(f.ann, f.post, top, "My chain is broken.")
	mail := f.expect("ann: An automatic message about your comment · Bicycles")[0]
	f.contains(mail.Text, "> "+advice)
	f.notices(f.ann, "message")

	must(f.ann.EditComment(f.ctx, f.post, comment, "*", "My chain is still broken."))
	f.expect()

	f.set(f.ann, client.EmailSettings{Decisions: "off"})
	f.comment(f.ann, f.post, top, "Now a spoke is broken too.")
	f.expect()
	f.notices(f.ann, "message", "message")
}
