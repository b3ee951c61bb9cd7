package contract

import (
	"fmt"
	"testing"
)

func TestLongQueueIsClearedByCause(t *testing.T) {
	t.Parallel()
	s := serveWith(t, t.TempDir(), append(operatorEnv(), "TICKETING_LIMITS=0"))
	ada, post := thread(t, s, "ada")
	op := s.operator()
	op.must(t, 200, "PATCH", "/api/site", map[string]string{"hold": "all"})
	say := func(by *client, text string) {
		id := by.must(t, 201, "POST", "/api/posts/"+post+"/comments", map[string]string{"text": text}).str("id")
		openTicket(t, op, id)
	}
	say(ada, "I feel like shit today.")
	say(ada, "The route is at https://bit.ly/route")
	for i, crop := range []string{"beans", "peas", "leeks", "kale", "beets", "corn", "mint", "figs", "plums", "oats"} {
		say(s.signUp(fmt.Sprint("gardener", i)), "Try "+crop)
	}

	b := s.open(t)
	b.signIn(operatorEmail, operatorPassword)
	for _, width := range []int64{390, 1280} {
		b.dress(width, "light")
		b.visit("/queue/next?cause=swearing")
		b.shows("#swearing-offer", "Allow swearing")
		b.inspect("a ticket about swearing")
		b.picture(fmt.Sprint("swearing-offer-", width))

		b.visit("/queue")
		b.click("#row-0 input")
		b.inView(`[data-many="a"]`)
		b.inspect("a long queue")
		b.picture(fmt.Sprint("long-queue-", width))
	}

	b.visit("/queue/next")
	b.click("#row-0 input")
	b.inView(`[data-many="a"]`)
	b.picture("long-queue-beside-ticket")

	b.visit("/queue")
	b.goes("#causes a", "/queue?cause=approval")
	b.click("#row-0 input")
	b.click("#select-all")
	b.goes(`[data-many="a"]`, "/queue/bulk?*")
	b.shows("h1", "Approve 10 items?")

	b.visit("/plugins")
	b.fill("words", "parsnip")
	b.click(`[name=hold][value=first]`)
	b.click("#swearing .switch")
	b.waitFor("the switch keeps the other choices", `!!document.querySelector("#swearing .on") &&
		!!document.querySelector("[value=first]:checked") &&
		!!document.querySelector("#f-words")?.value.includes("parsnip")`)
	b.inspectDressed("rules-after-switch")
}
