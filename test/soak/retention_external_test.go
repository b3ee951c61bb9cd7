//go:build linux && amd64

package soak

import (
	"net/http"
	"net/http/httptest"
	"slices"
)

// storeExternalContent stores data through the Moderation API.
func (r *retention) storeExternalContent() {
	for _, slug := range []string{"chat", "hooked", "sampled", "trial", "brief"} {
		r.operator.do("POST /api/spaces", object{"slug": slug, "name": slug})
		r.operator.do("PATCH /api/spaces/"+slug, object{"retentionDays": 365, "trial": slug == "trial"})
	}
	r.operator.do("PUT /api/quality/settings?space=sampled", object{"allowedPercent": 100, "stoppedPercent": 100})
	r.operator.do("PATCH /api/spaces/brief", object{"retentionDays": 7})
	r.tick()

	r.storeExpiringItem()
	r.storeErasedAuthor()
	r.storeSpamWave()
	r.storeWebhookEvents()
	r.storeQualitySample()
	r.storeDeletedSpace()
}

// judge stores an item.
func (r *retention) judge(space, author string, item object) {
	if item["id"] == nil {
		item["id"] = r.word()
	}
	item["author"] = object{"id": author, "createdAt": r.clock.Now()}
	item["keep"] = true
	r.operator.do("POST /api/spaces/"+space+"/judge", item)
}

func (r *retention) thenEraseAuthor(space, author string) {
	r.thenDelete(r.operator, "DELETE /api/spaces/"+space+"/authors?id="+author, nil)
}

func (r *retention) storeExpiringItem() {
	const row = "The context"
	r.judge("brief", r.word(), object{
		"text":    "See bit.ly/" + r.marker(row, week),
		"context": []object{{"id": "1", "author": object{"id": "2"}, "text": r.marker(row, week)}},
	})
}

func (r *retention) storeErasedAuthor() {
	const content = "The old bytes in each node's Raft log"
	author := r.marker(content, untilDeleted)
	held := func() {
		r.judge("chat", author, object{
			"text":    "See bit.ly/" + r.marker(content, untilDeleted),
			"context": []object{{"id": "1", "author": object{"id": "2"}, "text": r.marker("The context", untilDeleted)}},
		})
	}
	r.expect("Hashes of an erased author's ID", untilDeleted, keysOf(r.added(held, "tickets/erasure index"))...)

	deleted := r.marker("Your IDs and a SHA-256 digest", untilDeleted)
	r.judge("chat", author, object{"id": deleted, "text": "Never mind."})
	r.operator.do("DELETE /api/spaces/chat/items?author="+author+"&id="+deleted, nil)

	quoted := r.marker("Quotes that people typed", forever)
	r.judge("chat", author, object{"text": "Call me " + quoted})
	quote := func() { r.judge("chat", r.word(), object{"text": "They wrote this an hour ago: Call me " + quoted}) }
	r.expect("Rule state", untilDeleted, keysOf(r.added(quote, "moderation/c"))...)

	ban := func() {
		r.operator.do("POST /api/spaces/chat/sanctions",
			object{"author": object{"id": author}, "kind": "ban", "reason": r.marker(content, untilDeleted)})
	}
	r.expect("An unkeyed hash of the author's ID", forever, keysOf(r.added(ban, "tickets/S"))...)
	r.thenEraseAuthor("chat", author)
}

func (r *retention) storeSpamWave() {
	link := "https://" + r.marker("The domain that a spam wave's copies", untilDeleted) + ".com/"
	r.added(func() {
		for range 6 {
			author := r.word()
			r.judge("chat", author, object{"text": r.word() + " " + r.word() + " " + link + r.word()})
			r.thenEraseAuthor("chat", author)
		}
	}, "tickets/I")
}

func (r *retention) storeWebhookEvents() {
	endpoint := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {}))
	r.t.Cleanup(endpoint.Close)
	r.operator.do("POST /api/webhooks", object{"space": "hooked", "url": endpoint.URL})

	author := r.marker("Your IDs in the", month)
	held := func() { r.judge("hooked", author, object{"text": "See bit.ly/" + r.word()}) }
	r.expect("Webhook events", month, keysOf(r.added(held, "hooks/e"))...)
	r.thenEraseAuthor("hooked", author)
}

func (r *retention) storeQualitySample() {
	draw := func() { r.judge("sampled", r.word(), object{"text": "Good morning."}) }
	isBacklog := func(stored record) bool { return stored.key[3] != 's' }
	r.expect("Quality samples", 90*day, keysOf(slices.DeleteFunc(r.added(draw, "moderation/Z"), isBacklog))...)
}

func (r *retention) storeDeletedSpace() {
	const row = "The counts of a trial"
	compare := func() {
		r.judge("trial", r.word(), object{"text": r.marker(row, untilDeleted), "incumbent": object{"action": "hold"}})
	}
	r.expect(row, untilDeleted, keysOf(r.added(compare, "moderation/Z"))...)

	// The stored response to this request has the words for a day.
	r.operator.do("POST /api/investigations/actions?space=trial",
		object{"action": "review", "words": r.marker("Words and author IDs", day)})
	r.operator.do("GET /api/export?space=trial", nil) // a deletion requires it
	r.thenDelete(r.operator, "DELETE /api/spaces/trial?confirm=trial", nil)
}
