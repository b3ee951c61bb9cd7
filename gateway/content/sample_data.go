package content

// A sampleThread is a post with its comments. Authors are named by their display names.
type sampleThread struct {
	author, title, body string
	comments            []sampleComment
}

type sampleComment struct {
	author, text string
	reply        bool // to the comment before it
}

// sampleThreads returns the sample content, oldest first. The rules evaluate the comments like any others; the default
// rules hold four of them for review.
func sampleThreads() []sampleThread {
	return []sampleThread{
		{"Sample Cyclist", "Which tires for commuting in winter?",
			"My route is 12 km, mostly asphalt, with one icy bridge. Are studded tires worth the extra weight?",
			[]sampleComment{
				{"Sample Gardener", "Yes, for the bridge alone. Run them at **low pressure** on cold mornings.", false},
				{"Sample Cyclist", "Thanks! How many winters did yours last?", true},
				{"Sample Troll", "Only an idiot would ask such a stupid question.", false},
				{"Sample Newcomer", "Check out my ride from yesterday: https://rides.example/98", false},
			}},
		{"Sample Gardener", "Keeping tomatoes alive during a vacation",
			"We are away for two weeks in August. What works for you?\n\n- clay pots\n- a drip hose\n- a friendly neighbor",
			[]sampleComment{
				{"Sample Cyclist", "A drip hose with a timer. Test it for a few days before you leave.", false},
				{"Sample Newcomer", "Cover the soil with straw, too. It made the biggest difference for me.", true},
				{"Sample Spammer", "Cheap seeds, today only: bit.ly/sample-seeds", false},
				{"Sample Troll", "Shut up about your tomatoes, you moron.", false},
			}},
		{"Sample Newcomer", "Welcome to the sample content",
			"These threads show how moderation works:\n\n1. Every comment goes through the rules.\n" +
				"2. Comments that the rules cannot decide are held for review.\n" +
				"3. Open the **Queue** to approve or reject them.",
			[]sampleComment{
				{"Sample Gardener", "Write a comment of your own below, and see what the rules make of it.", false},
			}},
	}
}
