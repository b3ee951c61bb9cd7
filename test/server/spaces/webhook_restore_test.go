package spaces_test

import (
	"slices"
	"testing"

	"ticketing/client"
	"ticketing/test/testutil/shortrun"
)

// A client may have processed events that the backup lacks. Its saved number must not hide the new ones.
func TestPollingResumesAfterARestore(t *testing.T) {
	t.Parallel()
	shortrun.Skip(t, "starts three servers")
	s := newSite(t)
	events := &[]string{"account.suspended"}
	hook := must(s.Operator.CreateWebhook(s.ctx, client.NewWebhook{Events: events})).ID
	emit := func() uint64 {
		must(s.Operator.ChangeWebhook(s.ctx, hook, client.NewWebhook{Enabled: new(true)}))
		return must(s.Operator.TestWebhook(s.ctx, hook)).Number
	}
	after := func(number uint64) (numbers []uint64) {
		for _, e := range must(s.Operator.WebhookEvents(s.ctx, hook, number, client.Page{})).Items {
			numbers = append(numbers, e.Number)
		}
		return numbers
	}

	all := []uint64{emit()}
	for range 2 {
		restored := s.restoredWith("")
		lost := emit()
		s = restored
		s.equal("events before the next one", len(after(lost)), 0)

		added := []uint64{emit(), emit()}
		all = append(all, added...)
		s.equal("events after a lost one", after(lost), added)
		s.equal("events after a new one", after(added[0]), added[1:])
		s.equal("all events", after(0), all)
	}

	page := client.Page{Limit: 1}
	for _, number := range slices.Backward(all) {
		list := must(s.Operator.NewestWebhookEvents(s.ctx, hook, page))
		s.equal("newest first", list.Items[0].Number, number)
		page.Cursor = list.Next
	}

	hook = must(s.Operator.CreateWebhook(s.ctx, client.NewWebhook{Events: events})).ID
	s.equal("the first number of a new webhook", emit(), uint64(1))
}
