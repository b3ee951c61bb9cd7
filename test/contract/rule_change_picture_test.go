package contract

import (
	"fmt"
	"testing"

	"ticketing/test/testutil/topics"
)

// broadJobsScript also holds comments that only mention hiring.
const broadJobsScript = `export default function (item) {
	if (/hiring/i.test(item.text)) return { action: "hold" }
}
`

const narrowJobsScript = `import { config } from "ticketing"

// Holds job offers from newcomers.
const offer = /we are hiring|send your cv/i

export default function (item) {
	if (item.approved >= config.known_after) return
	if (!offer.test(item.text)) return

	return {
		action: "hold",
		detail: "Job offers need approval.",
	}
}
`

// TestManualPicturesOfRuleChange takes the README's first picture: a plugin's new source, beside its backtest against
// the active version. The comments are model-written or generated.
func TestManualPicturesOfRuleChange(t *testing.T) {
	t.Parallel()
	s := serve(t, t.TempDir())
	b := s.open(t)
	b.dress(windowWidth, "light")
	b.signIn(operatorEmail, operatorPassword)

	b.visit("/plugins/scripts/edit?template=blank")
	b.fill("name", "job-offers")
	b.replaceFile("script", broadJobsScript)
	b.follow("Save version")
	b.follow("Activate v1")
	b.fill("config", `{"known_after": 3}`)
	b.goes("main form button", "/plugins/job-offers*")

	storeChessClubComments(s, append(topics.Chess.Texts(1, 197),
		"Our agency needs two more developers. Send your CV!",
		"Is hiring a coach worth it at my level?",
		"The club is hiring a bus for the away match."))

	picture := &overview{tab: b}
	b.visit("/plugins/scripts/edit?plugin=job-offers")
	b.replaceFile("script", narrowJobsScript)
	ask[bool](b, "document.activeElement.blur(), true")
	picture.add("source", "#files", "Change a rule", "Your code runs in a WebAssembly sandbox")

	b.follow("Save version")
	b.shows("#rollout-effect", "Of the last 200 items, this would newly hold 1 and release 2.")
	b.shows("#rollout-items", "Send your CV!")
	picture.add("effect", "#rollout", "See what it would do", "Then activate it, without a restart")
	b.calm()

	picture.save("rule-change")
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
