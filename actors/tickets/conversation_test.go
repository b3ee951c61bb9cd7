package tickets

import (
	"fmt"
	"testing"

	"ticketing/domain"
)

// said returns a conversation with one message, whose ID is its text.
func said(words string) *domain.Conversation {
	m := (&domain.OutsideText{Key: words, Writer: "kim", Text: words}).ContextMessage()
	return domain.NewConversation([]domain.ContextMessage{m})
}

func (d *harness) wantContext(ticket domain.ID, want string) {
	d.t.Helper()
	var texts []string
	for _, m := range d.must(opCase, &byID{ticket}).(domain.TicketCase).Context {
		texts = append(texts, m.Text)
	}
	if got := fmt.Sprint(texts); got != want {
		d.t.Errorf("the context is %s, want %s", got, want)
	}
}

func TestContextExpiresWithItsRevision(t *testing.T) {
	d := newHarness(t)
	var id domain.ID
	for rev := uint32(1); rev <= 2; rev++ {
		c := d.open(bob, domain.TicketReport, rev, domain.ID{})
		c.Item = domain.KindText
		c.Outside = &domain.OutsideText{Key: "item", Writer: "ada", Text: "Hello.", Type: "message"}
		c.Context = said(fmt.Sprint("with-", rev))
		id = d.do(domain.OK, opOpen, c).ID
	}
	d.wantContext(id, "[with-1 with-2]")

	for i, want := range []struct{ context, itemType string }{{"[with-2]", "message"}, {"[]", ""}} {
		d.expire(uint32(i + 1))
		d.wantContext(id, want.context)
		if got, _ := d.read(id); got.Outside.Type != want.itemType {
			t.Errorf("after revision %d has expired, the type is %q", i+1, got.Outside.Type)
		}
	}
}
