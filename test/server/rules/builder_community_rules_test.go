package rules_test

import (
	"encoding/json"
	"fmt"
	"io/fs"
	"slices"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/examples/plugins"
	"ticketing/plugins/abi"
	"ticketing/plugins/javascript"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/shortrun"
	"ticketing/test/testutil/testserver"
)

// A communityRule restates a rule that a community runs on Reddit, Bluesky, a wiki or a chat server.
type communityRule struct {
	name string
	// rules are the builder's rules, separated by commas, and example is the name of an example plugin.
	rules, example string
	match, skip    submission
	want           effect // of match; skip must be published without any
}

// An effect is what moderation has done to an item and its author.
type effect struct {
	Action      string // empty for allow and flag
	Queued      bool   // published, and queued for review
	Label       string // on the decision
	Tags        domain.Tags
	Message     string
	AuthorLabel string
}

// A submission is a post in the forum, or else an item of the Moderation API. Each has a new author.
type submission struct {
	title, body string
	edit        string // the body of a second revision
	staffTag    string // that a moderator adds
	reported    bool
	byModerator bool

	item      string // the properties of a request, without the IDs
	author    string // the author's properties, without the ID
	repeat    int    // how often the item is sent before the one that counts
	stateless bool
}

func forumPost(title, body string) submission { return submission{title: title, body: body} }

func apiItem(properties string) submission { return submission{item: properties} }

const markedRule = "marked" // the label on decisions that [effect.Label] reports

var communityRules = []communityRule{
	{
		name: "tag a post by a prefix of its title",
		rules: `{"name":"R","action":"flag","label":"tag:meta",
			"when":{"field":"title","op":"startsWith","value":"[meta]"}}`,
		match: forumPost("[Meta] New policies", "Read them."),
		skip:  forumPost("On [meta] threads", "Too many."),
		want:  effect{Tags: "meta"},
	}, {
		name: "tag a post by words in its title",
		rules: `{"name":"R","action":"flag","label":"tag:housing",
			"when":{"field":"title","op":"containsWord","value":["sublet*","roommate*"]}}`,
		match: forumPost("Looking for roommates", "From May."),
		skip:  forumPost("Exam dates", "My roommate asks."),
		want:  effect{Tags: "housing"},
	}, {
		name: "tag a post by a pattern in its title",
		rules: `{"name":"R","action":"flag","label":"tag:advisory",
			"when":{"field":"title","op":"matches","value":"(?i)\\bcve-\\d{4}-\\d+"}}`,
		match: forumPost("Notes on CVE-2024-3094", "A summary."),
		skip:  forumPost("What is a CVE?", "I am new."),
		want:  effect{Tags: "advisory"},
	}, {
		name:  "hold by words in the title",
		rules: `{"name":"R","when":{"field":"title","op":"containsWord","value":["survey","waitlist"]}}`,
		match: forumPost("Please take my survey", "It is short."),
		skip:  forumPost("Results", "The survey has ended."),
		want:  effect{Action: "hold"},
	}, {
		name:  "hold by words in the text",
		rules: `{"name":"R","when":{"field":"text","op":"containsWord","value":["write your essay"]}}`,
		match: forumPost("Offer", "I will **write** your essay."),
		skip:  forumPost("Advice", "Write it early, your essay."),
		want:  effect{Action: "hold"},
	}, {
		name:  "hold by words in the author's name",
		rules: `{"name":"R","when":{"field":"author.name","op":"contains","value":"tutoring"}}`,
		match: submission{item: `"text":"Hello"`, author: `"name":"BestTutoring24"`},
		skip:  submission{item: `"text":"Is tutoring free?"`, author: `"name":"Kim"`},
		want:  effect{Action: "hold"},
	}, {
		name: "reject listed domains",
		rules: `{"name":"R","action":"reject",
			"when":{"field":"links.domain","op":"inDomains","value":["memes.example"]}}`,
		match: forumPost("Ha", "[Look](https://i.memes.example/1)"),
		skip:  forumPost("Ha", "https://nomemes.example/1"),
		want:  effect{Action: "reject"},
	}, {
		name: "label listed hashtags",
		rules: `{"name":"R","action":"flag","label":"marked",
			"when":{"field":"source","op":"matches","value":"(?i)#(nsfw|gore)\\b"}}`,
		match: apiItem(`"text":"New drawing #NSFW"`),
		skip:  apiItem(`"text":"Is nsfw art allowed?"`),
		want:  effect{Label: markedRule},
	}, {
		name: "queue a rude list name",
		rules: `{"name":"R","action":"review","when":{"all":[{"field":"type","op":"equals","value":"list"},
			{"field":"text","op":"containsWord","value":"morons"}]}}`,
		match: apiItem(`"type":"list","text":"Total morons"`),
		skip:  apiItem(`"text":"They call us morons."`),
		want:  effect{Queued: true},
	}, {
		name:  "reject a chat message with buttons",
		rules: `{"name":"R","action":"reject","when":{"field":"attributes.buttons","op":"gt","value":0}}`,
		match: apiItem(`"text":"Tap here","attributes":{"buttons":2}`),
		skip:  apiItem(`"text":"Tap here"`),
		want:  effect{Action: "reject"},
	}, {
		name:    "queue a link whose domain resembles the author's name",
		example: "self-promotion",
		match:   submission{item: `"text":"Try https://brightsmile.example"`, author: `"name":"Bright Smile"`},
		skip:    submission{item: `"text":"Try https://brightsmile.example"`, author: `"name":"Kim Jensen"`},
		want:    effect{Queued: true},
	}, {
		name: "label an edit that adds a certain token",
		rules: `{"name":"R","action":"flag","label":"marked","when":{"all":[
			{"field":"source","op":"contains","value":"<nowiki>"},
			{"not":{"field":"previousSource","op":"contains","value":"<nowiki>"}}]}}`,
		match: submission{title: "Page", body: "Some text", edit: "Some <nowiki> text"},
		skip:  submission{title: "Page", body: "Some <nowiki> text", edit: "More <nowiki> text"},
		want:  effect{Label: markedRule},
	}, {
		name:  "hold a text that ends with a bare domain",
		rules: `{"name":"R","when":{"field":"source","op":"matches","value":"(?i)(^|\\s)[a-z0-9-]+\\.(com|net)$"}}`,
		match: forumPost("Tip", "[Read this](https://example.org/a), and visit example.com"),
		skip:  forumPost("Tip", "Visit [my page](https://example.com)"),
		want:  effect{Action: "hold"},
	}, {
		name: "reject a newcomer's post with a link and under two headings",
		rules: `{"name":"R","action":"reject","when":{"all":[{"field":"author.approved","op":"lt","value":3},
			{"field":"links.count","op":"gte","value":1},
			{"not":{"field":"source","op":"matches","value":"(?ms)^#+ .*^#+ "}}]}}`,
		match: forumPost("My shop", "# Shop\n\nhttps://example.org"),
		skip:  forumPost("A guide", "# Setup\n\nhttps://example.org\n\n# Use\n\nRun it."),
		want:  effect{Action: "reject"},
	}, {
		name: "catch an edit that adds a badly formed line",
		rules: `{"name":"R","when":{"all":[{"field":"isEdit","op":"is","value":true},
			{"field":"addedLines","op":"matches","value":"(?m)^[^*]"}]}}`,
		match: submission{title: "List", body: "Members:\n* Ann", edit: "Members:\n* Ann\nBob"},
		skip:  submission{title: "List", body: "Members:\n* Ann", edit: "Members:\n* Ann\n* Bob"},
		want:  effect{Action: "hold"},
	}, {
		name: "remove a reported post that a moderator has tagged",
		rules: `{"name":"R","action":"reject","when":{"all":[{"field":"reports","op":"gte","value":1},
			{"field":"staffTags","op":"includes","value":"off-topic"}]}}`,
		match: submission{title: "Cats", body: "Mine is gray.", staffTag: "off-topic", reported: true},
		skip:  submission{title: "Dogs", body: "Mine is brown.", reported: true},
		want:  effect{Action: "reject", Tags: "off-topic"},
	}, {
		name: "remove a reported post that a moderator has tagged, unless its title has the required form",
		rules: `{"name":"R","action":"reject","message":"Describe your picture in the title.","when":{"all":[
			{"field":"reports","op":"gte","value":1},{"field":"staffTags","op":"includes","value":["title","rule-2"]},
			{"not":{"field":"title","op":"startsWith","value":"picture of"}}]}}`,
		match: submission{title: "Look", body: "At dawn.", staffTag: "rule-2", reported: true},
		skip:  submission{title: "Picture of a lake", body: "At dusk.", staffTag: "rule-2", reported: true},
		want:  effect{Action: "reject", Tags: "rule-2"},
	}, {
		name: "acknowledge a moderator's keyword, and alert the team",
		rules: `{"name":"Acknowledge","action":"notify","message":"The team was told.","when":` + moderatorKeyword + `},
			{"name":"Alert","action":"review","queuePriority":"urgent","when":` + moderatorKeyword + `}`,
		match: submission{title: "Raid", body: "!alert", byModerator: true},
		skip:  forumPost("Raid", "!alert"),
		want:  effect{Queued: true, Message: "The team was told."},
	}, {
		name: "mark an account for a week after a known spam phrase",
		rules: `{"name":"R","action":"flag","labelAuthor":{"name":"spammer","days":7},
			"when":{"field":"text","op":"containsWord","value":"recover your funds"}}`,
		match: apiItem(`"text":"We recover your funds."`),
		skip:  apiItem(`"text":"Did you recover?"`),
		want:  effect{AuthorLabel: "spammer"},
	}, {
		name: "mark a new account by its name and bio",
		rules: `{"name":"R","action":"flag","labelAuthor":{"name":"impostor","days":30},"when":{"all":[
			{"field":"type","op":"equals","value":"profile"},{"field":"author.approved","op":"lt","value":3},
			{"field":"author.name","op":"containsWord","value":"official"},
			{"field":"text","op":"containsWord","value":"giveaway"}]}}`,
		match: submission{item: `"type":"profile","text":"Daily giveaway"`, author: `"name":"Official Star"`},
		skip:  submission{item: `"text":"Daily giveaway"`, author: `"name":"Official Star"`},
		want:  effect{AuthorLabel: "impostor"},
	}, {
		name:    "mark an account that follows many others in half an hour",
		example: "mass-following",
		match:   submission{item: `"type":"follow"`, repeat: 20, stateless: true},
		skip:    submission{item: `"type":"follow"`, repeat: 19, stateless: true},
		want:    effect{AuthorLabel: "mass-following"},
	}, {
		name: "reject a shared contact without text",
		rules: `{"name":"R","action":"reject","when":{"all":[{"field":"type","op":"equals","value":"contact"},
			{"field":"length","op":"eq","value":0}]}}`,
		match: apiItem(`"type":"contact"`),
		skip:  apiItem(`"type":"contact","text":"This is my plumber."`),
		want:  effect{Action: "reject"},
	}, {
		name: "remove a malformed protocol event, which the caller describes in attributes",
		rules: `{"name":"R","action":"reject","when":{"all":[{"field":"type","op":"equals","value":"room-message"},
			{"not":{"field":"attributes.bodyType","op":"equals","value":"string"}}]}}`,
		match: apiItem(`"type":"room-message","attributes":{"bodyType":"object"}`),
		skip:  apiItem(`"type":"room-message","text":"Hello","attributes":{"bodyType":"string"}`),
		want:  effect{Action: "reject"},
	}, {
		name: "warn a guest before they save a change, with a stateless check",
		rules: `{"name":"R","action":"notify","message":"Everyone will see this address.","when":{"all":[
			{"field":"author.attributes.guest","op":"equals","value":"true"},
			{"field":"source","op":"matches","value":"\\w@\\w+\\.\\w"}]}}`,
		match: submission{item: `"text":"Ask kim@example.org"`, author: `"attributes":{"guest":true}`, stateless: true},
		skip: submission{
			item:      `"text":"Ask kim@example.org"`,
			author:    `"attributes":{"guest":false}`,
			stateless: true,
		},
		want: effect{Message: "Everyone will see this address."},
	},
}

const moderatorKeyword = `{"all":[{"field":"author.role","op":"is","value":["moderator","operator"]},
	{"field":"text","op":"startsWith","value":"!alert"}]}`

func TestCommunityRules(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("app"))
	retireBuiltinRules(s)
	for i, rule := range communityRules {
		t.Run(rule.name, func(t *testing.T) {
			s := s.For(t)
			must(0, saveConditions(s, s.Operator, `{"judge_staff":true,"rules":[`+rule.rules+`]}`))
			if rule.example != "" {
				shortrun.Skip(t, "a script has to be compiled")
				activateExample(s, rule.example)
				defer func() { must(s.Operator.Retire(s.Ctx, rule.example, "*", "")) }()
			}

			matching := effectOf(s, rule.match, fmt.Sprint("author", 2*i+1))
			assert.Equal(t, "the effect on the matching item", matching, rule.want)

			other := effectOf(s, rule.skip, fmt.Sprint("author", 2*i+2))
			assert.Equal(t, "the effect on the other item", other, effect{Tags: domain.Tags(rule.skip.staffTag)})
		})
	}
}

func activateExample(s *testserver.Site, name string) {
	dir := must(fs.Sub(plugins.FS, name))
	module := must(javascript.Build(javascript.Source{
		Manifest: must(abi.ReadManifest(dir)),
		Project:  domain.ScriptProject{Script: string(must(fs.ReadFile(dir, "rule.js")))},
	}))
	digest := uploadPlugin(s, name, module)
	must(s.Operator.SetRule(s.Ctx, name, "*", client.RuleChange{
		Active: digest,
		Config: must(fs.ReadFile(dir, "config.json")),
	}))
}

// effectOf sends a submission by a new author.
func effectOf(s *testserver.Site, sub submission, author string) effect {
	if sub.item != "" {
		return effectOfItem(s, sub, author)
	}
	return effectOfPost(s, sub, author)
}

func effectOfPost(s *testserver.Site, sub submission, name string) (e effect) {
	author := s.Operator
	if !sub.byModerator {
		author = inMarkdown(s, s.Member(name))
	}

	id := must(author.CreatePost(s.Ctx, "", sub.title, sub.body)).ID
	if sub.edit != "" {
		must(author.EditPost(s.Ctx, id, "*", sub.title, sub.edit))
	}
	if sub.staffTag != "" {
		must(s.Operator.SetTags(s.Ctx, id, "*", sub.staffTag))
	}
	if sub.reported {
		assert.Equal(s.T, "the status before the report", s.LastDecision(id).Status, domain.Approved)
		must(s.Member(name+"reporter").Report(s.Ctx, domain.KindPost, id, "Please check this."))
	}

	shown := must(author.Post(s.Ctx, id))
	d := s.LastDecision(id)
	e.Action = map[domain.Status]string{domain.Held: "hold", domain.Rejected: "reject"}[d.Status]
	e.Queued = !sub.reported && d.Status == domain.Approved && hasOpenTicket(s, "", func(t client.Ticket) bool {
		return t.Subject == id
	})
	e.Tags = shown.Tags
	if slices.ContainsFunc(d.Rules, func(o domain.RuleOutcome) bool { return slices.Contains(o.Labels, markedRule) }) {
		e.Label = markedRule
	}
	for _, n := range must(author.Notices(s.Ctx, client.Page{})).Items {
		if n.Subject == id {
			e.Message += n.Message
		}
	}
	return e
}

func effectOfItem(s *testserver.Site, sub submission, author string) (e effect) {
	var verdict client.Verdict
	for n := range sub.repeat + 1 {
		var in client.JudgedText
		must(0, json.Unmarshal([]byte(`{`+sub.item+`,"author":{`+sub.author+`}}`), &in))
		in.ID = fmt.Sprint(author, "-", n)
		in.Author.ID = author
		in.Keep = !sub.stateless
		verdict = must(s.Operator.Judge(s.Ctx, "app", in))
	}

	if verdict.Action == "hold" || verdict.Action == "reject" {
		e.Action = verdict.Action
	} else if !sub.stateless {
		subject := must(s.Operator.Replay(s.Ctx, verdict.Decision)).Decision.Subject
		e.Queued = hasOpenTicket(s, "app", func(t client.Ticket) bool { return t.Subject == subject })
	}
	for _, label := range verdict.Labels {
		if label.Name == markedRule {
			e.Label = markedRule
		}
	}
	e.Message = strings.Join(verdict.Messages, " ")

	for _, label := range must(s.Operator.AuthorLabels(s.Ctx, "app", client.AuthorLabelFilter{}, client.Page{})).Items {
		if label.Author.ID == author {
			e.AuthorLabel += label.Name
		}
	}
	return e
}

func hasOpenTicket(s *testserver.Site, space string, is func(client.Ticket) bool) bool {
	filter := client.TicketFilter{State: domain.TicketOpen}
	return slices.ContainsFunc(must(s.In(space, s.Operator).Tickets(s.Ctx, filter, client.Page{})).Items, is)
}
