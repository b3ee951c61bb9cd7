package contract

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp"

	"ticketing/test/testutil/topics"
)

// ticketWithButtons selects a ticket from its heading down to the buttons that decide it.
const ticketWithButtons = `[aria-label="Ticket"] .headline, .decide > details, .decide button`

// follow selects links and buttons by their labels, as the reader of a guide does. Each must load a page.
func (b *tab) follow(labels ...string) {
	b.t.Helper()
	for _, label := range labels {
		b.waitFor("the link or button "+label, fmt.Sprintf(`(label => {
			const control = [...document.querySelectorAll("a, button")]
				.findLast(e => e.checkVisibility() && e.textContent.trim() === label);
			if (!control) return false;
			document.left = location.href;
			setTimeout(() => control.click());
			return true;
		})(%s)`, quoted(label)))
		b.arrives("/*")
	}
}

// unfold opens the folded section that has the given label.
func (b *tab) unfold(label string) {
	b.t.Helper()
	b.waitFor("the section "+label, fmt.Sprintf(`[...document.querySelectorAll("summary")]
		.find(e => e.textContent.trim() === %s).parentElement.open = true`, quoted(label)))
}

// openQueued opens the ticket whose row in the queue contains a text.
func (b *tab) openQueued(text string) {
	b.t.Helper()
	var path string
	wait(b.t, "the queue lists "+text, func() bool {
		b.visit("/queue")
		path = ask[string](b, fmt.Sprintf(`[...document.querySelectorAll("#waiting li > a")]
			.find(e => e.textContent.includes(%s))?.pathname ?? ""`, quoted(text)))
		return path != ""
	})
	b.visit(path)
}

// TestManualPicturesOfGuides follows the steps of the owners' guides by their labels, with model-written content.
// It also takes the README's picture of the features.
func TestManualPicturesOfGuides(t *testing.T) {
	t.Parallel()
	s := serve(t, t.TempDir())
	b := s.open(t)
	b.dress(1400, "light")
	b.run(chromedp.EmulateViewport(1400, 1400)) // in a shorter window, a ticket's buttons would cover its form
	b.signIn(operatorEmail, operatorPassword)
	b.visit("/admin")

	ann := s.signUp("Ann")
	post := ann.must(t, 201, "POST", "/api/posts",
		map[string]string{"title": "Where do you buy spare parts?", "body": "My local shop has closed."}).str("id")
	until(t, ann, "/api/posts/"+post, "approved")

	illustrateSettings(b)
	illustrateSpotCheck(b, ann, post)
	illustrateLegalNotice(s, b, post)
	illustrateBanEvasion(s, b, post)
	illustrateSpamWave(s, b, post)

	readme := &overview{tab: b}
	readme.addForum(s, ann) // while the forum is the only site
	b.dress(1400, "light")
	illustrateLearning(s, b)
	b.calm()

	readme.addBlog(s)
	readme.save("overview")
}

func illustrateSettings(b *tab) {
	b.follow("Settings")
	b.click("[name=readers][value=members]")
	b.click("[name=signups][value=invitation]")
	b.illustrate("who-can-join", "#access")

	b.follow("People", "Invitations")
	b.fill("label", "Tuesday riders")
	b.fill("maxUses", "20")
	b.follow("Create link")
	b.shows(".invitations", "Used: 0 of 20")

	b.follow("Settings", "Categories")
	b.fill("name", "Repairs")
	b.fill("description", "Ask for help with your bike.")
	b.follow("Add category")
	b.illustrate("add-category", "main h1, main .panel")

	b.follow("Rules", "Policies")
	b.illustrate("policy-list", "main .panel:has(ol.rows)")
}

func illustrateSpotCheck(b *tab, author *client, post string) {
	b.unfold("Advanced")
	b.follow("Quality")
	b.unfold("Sampling rates")
	b.fill("allowedPercent", "100")
	b.fill("stoppedPercent", "100")
	b.follow("Save")

	publish(b.t, author, post, "", "Anyone who pays that much for a chain deserves to walk home.")
	b.follow("Quality", "Review samples")
	b.illustrate("spot-check", `[aria-label="Sample"] > *`)
	b.follow("Not acceptable")
	b.shows("main", "Open a ticket")
}

func illustrateLegalNotice(s *server, b *tab, post string) {
	comment := publish(b.t, s.signUp("Ben"), post, "", "Avoid Example Cycles. The owner sells stolen bikes.")
	s.client().must(b.t, 202, "POST", "/api/legal-notices", map[string]any{
		"urls":        []string{s.url + "/posts/" + post + "?comment=" + comment},
		"category":    "illegal_or_harmful_speech",
		"explanation": "I own this shop. The claim is false, and it is costing me customers.",
		"name":        "Dana Example",
		"email":       "dana@example.org",
		"goodFaith":   true,
	})

	b.openQueued("Avoid Example Cycles")
	b.shows("#f-usual :checked", "Illegal: Defamation or hate speech")
	b.illustrate("decide-notice", ticketWithButtons)
	b.follow("Remove comment")
}

func illustrateBanEvasion(s *server, b *tab, post string) {
	sam := s.signUp("Sam").must(b.t, 200, "GET", "/api/users/me", nil).str("id")
	b.visit("/people/" + sam)
	b.follow("Warn, mute or ban…")
	b.click("[name=kind][value=ban]")
	b.fill("reason", "You kept insulting other members after two warnings.")
	b.illustrate("apply-sanction", "main form.panel")
	b.follow("Apply sanction")

	const alias = "sam+again@example.org"
	s.client().must(b.t, 201, "POST", "/api/users/signup",
		map[string]string{"email": alias, "password": password, "name": "Sunday Rider"})
	s.signIn(alias, password).must(b.t, 201, "POST", "/api/posts/"+post+"/comments",
		map[string]string{"text": "I am new here. Why was Sam banned?"})
	b.openQueued("Why was Sam banned?")
	b.shows("#author-alerts", "same mailbox")
	b.illustrate("linked-to-ban", ticketWithButtons)
	b.follow("Not the same person")
}

func illustrateSpamWave(s *server, b *tab, post string) {
	for i := range 5 {
		s.signUp(fmt.Sprint("rider", 2207+i)).must(b.t, 201, "POST", "/api/posts/"+post+"/comments",
			map[string]string{"text": "This forum is finished, and everybody has already moved to the other club."})
	}
	b.openQueued("5 copies")
	b.illustrate("spam-wave", ticketWithButtons)
	b.follow("Reject all")
}

func illustrateLearning(s *server, b *tab) {
	const example = "We are hiring a senior backend developer. The position is remote, and the team is small."
	storeChessClubComments(s, append(topics.Chess.Texts(1, 40), example))

	b.follow("Rules", "Teach a policy", "Chess club")
	b.fill("name", "No job posts")
	b.follow("Create and teach")
	b.fill("hint", "we are hiring")
	b.follow("Find similar content")
	b.shows("#item", example)
	b.illustrate("teach-policy", ".lesson .crumb, .lesson > form")
	b.follow("Yes")
	b.shows("#answers", "1 yes, 0 no")
}

// storeChessClubComments creates the site "Chess club", and stores each text there under another author.
func storeChessClubComments(s *server, texts []string) {
	var items []map[string]any
	for i, text := range texts {
		id := fmt.Sprint(i)
		items = append(items, map[string]any{
			"id":     id,
			"author": map[string]string{"id": id},
			"text":   text,
			"keep":   true,
		})
	}

	op := s.operator()
	op.must(s.t, 201, "POST", "/api/spaces", map[string]string{"slug": "chess", "name": "Chess club"})
	op.must(s.t, 200, "POST", "/api/spaces/chess/judge/batch", map[string]any{"items": items})
}
