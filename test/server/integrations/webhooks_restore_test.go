package integrations_test

import (
	"slices"
	"testing"

	"ticketing/client"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/shortrun"
	"ticketing/test/testutil/testserver"
)

// A client may have processed events that the backup lacks. Its saved number must not hide the new ones.
func TestPollingResumesAfterARestore(t *testing.T) {
	t.Parallel()
	shortrun.Skip(t, "starts three servers")
	s := testserver.Start(t)
	events := &[]string{"account.suspended"}
	hook := must(s.Operator.CreateWebhook(s.Ctx, client.NewWebhook{Events: events})).ID
	emit := func() uint64 {
		must(s.Operator.ChangeWebhook(s.Ctx, hook, client.NewWebhook{Enabled: new(true)}))
		return must(s.Operator.TestWebhook(s.Ctx, hook)).Number
	}
	after := func(number uint64) (numbers []uint64) {
		for _, e := range must(s.Operator.WebhookEvents(s.Ctx, hook, number, client.Page{})).Items {
			numbers = append(numbers, e.Number)
		}
		return numbers
	}

	all := []uint64{emit()}
	for range 2 {
		restored := s.Restore("")
		lost := emit()
		s = restored
		assert.Equal(t, "events before the next one", len(after(lost)), 0)

		added := []uint64{emit(), emit()}
		all = append(all, added...)
		assert.Equal(t, "events after a lost one", after(lost), added)
		assert.Equal(t, "events after a new one", after(added[0]), added[1:])
		assert.Equal(t, "all events", after(0), all)
	}

	page := client.Page{Limit: 1}
	for _, number := range slices.Backward(all) {
		list := must(s.Operator.NewestWebhookEvents(s.Ctx, hook, page))
		assert.Equal(t, "newest first", list.Items[0].Number, number)
		page.Cursor = list.Next
	}

	hook = must(s.Operator.CreateWebhook(s.Ctx, client.NewWebhook{Events: events})).ID
	assert.Equal(t, "the first number of a new webhook", emit(), 1)
}
