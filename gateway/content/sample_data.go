package content

// A sampleThread is a post with its comments. Authors are named by their display names.
type sampleThread struct {
	author, title, body string
	pinned, locked      bool
	likes               int
	comments            []sampleComment
}

type sampleComment struct {
	author, text string
	parent       int // the number of the comment that it replies to, from 1; 0 for a top-level comment
	likes        int
}

// The sample accounts. The handles that the texts mention are derived from these names.
const (
	sampleMaya  = "Maya Okafor"
	sampleJonas = "Jonas Weber"
	samplePriya = "Priya Nair"
	sampleTomas = "Tomas Silva"
	sampleLena  = "Lena Hoang"

	// The rules evaluate the comments of these accounts, and the default rules hold all four for review.
	sampleTroll    = "Sample Troll"
	sampleSpammer  = "Sample Spammer"
	sampleNewcomer = "Sample Newcomer"
)

// sampleMembers are the accounts whose comments are published without review. They also give the likes.
var sampleMembers = []string{sampleMaya, sampleJonas, samplePriya, sampleTomas, sampleLena}

// sampleThreads is the sample content, oldest first.
var sampleThreads = []sampleThread{
	{author: sampleMaya, title: "Welcome! Start here", pinned: true, likes: 4,
		body: "These sample topics show how the forum and its moderation work.\n\n" +
			"1. Every post and comment goes through the rules.\n" +
			"2. Comments that the rules cannot decide are held for review.\n" +
			"3. Open the **Queue** in the admin area to approve or reject them.",
		comments: []sampleComment{
			{sampleJonas, "Write a comment of your own below. Type `@` to mention someone, like @priya_nair.", 0, 2},
		}},
	{author: sampleTomas, title: "Spring repair café: all places are taken", locked: true, likes: 2,
		body: "Thank you, everyone. Registration is closed, so this topic is locked.",
		comments: []sampleComment{
			{sampleLena, "I will bring the sewing machine and a box of spare zippers.", 0, 3},
		}},
	{author: sampleLena, title: "Night trains: which routes are worth it?", likes: 1,
		body: "I have taken the one to Vienna twice and slept well. Which others do you recommend?"},
	{author: samplePriya, title: "Keeping tomatoes alive during a vacation", likes: 2,
		body: "We are away for two weeks in August. What works for you?\n\n- clay pots\n- a drip hose\n- a friendly neighbor",
		comments: []sampleComment{
			{sampleJonas, "A drip hose with a timer. Test it for a few days before you leave.", 0, 3},
			{sampleTomas, "Cover the soil with straw, too. It made the biggest difference for me.", 1, 1},
			{sampleSpammer, "Cheap seeds, today only: bit.ly/sample-seeds", 0, 0},
			{sampleTroll, "Shut up about your tomatoes, you moron.", 0, 0},
		}},
	{author: sampleJonas, title: "Which tires for commuting in winter?", likes: 3,
		body: "My route is 12 km, mostly asphalt, with one bridge that ices over before anything else does.\n\n" +
			"Are studded tires worth the extra weight, or is a soft winter compound enough?",
		comments: []sampleComment{
			{samplePriya, "Yes, for the bridge alone. Run them at **low pressure** on cold mornings, so that more studs " +
				"touch the ground.", 0, 4},
			{sampleJonas, "Thanks! How many winters did yours last?", 1, 0},
			{samplePriya, "Four so far. Ride them gently for the first 40 km, or you will lose studs.", 2, 2},
			{sampleTomas, "Same here. @lena_hoang has a spare pair that you could try first.", 1, 1},
			{sampleLena, "> Are studded tires worth the extra weight?\n\nI use one on the **front wheel** only. A rear wheel " +
				"that slips is a scare, but a front wheel that slips is a fall.", 0, 3},
			{sampleMaya, "Whatever you choose, check that it fits under your fenders.", 0, 0},
			{sampleTroll, "Only an idiot would ask such a stupid question.", 0, 0},
			{sampleNewcomer, "Check out my ride from yesterday: https://rides.example/98", 0, 0},
		}},
}
