package builder

import (
	"slices"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/internal/rules/conditions"
	"ticketing/internal/text/links"
)

// A template is a starting point for a rule. The templates are also the source of the cookbook in the manual.
type template struct {
	ID, About string
	conditions.Rule
}

// A templateGroup has the templates under one heading.
type templateGroup struct {
	Title     string
	Templates []template
	ForForum  bool // a server without a forum does not offer them
}

func leaf(field, op string, value any) conditions.Node {
	return conditions.Node{Field: field, Op: op, Value: value}
}

func allOf(nodes ...conditions.Node) conditions.Node { return conditions.Node{All: nodes} }

func not(n conditions.Node) conditions.Node { return conditions.Node{Not: &n} }

var (
	isPost    = leaf(conditions.FieldKind, conditions.OpIs, []string{"post"})
	isComment = leaf(conditions.FieldKind, conditions.OpIs, []string{"comment"})
	isNotEdit = leaf(conditions.FieldIsEdit, conditions.OpIs, false)
	noImages  = leaf(conditions.FieldImageCount, conditions.OpEq, 0)
	firstWeek = leaf(conditions.FieldAge, conditions.OpLess, 7*24)
)

var templateGroups = []templateGroup{
	{Title: "Spam and scams", Templates: spamTemplates},
	{Title: "Post quality", Templates: qualityTemplates},
	{Title: "Advice before sending", Templates: adviceTemplates, ForForum: true},
	{Title: "New and trusted members", Templates: memberTemplates},
	{Title: "Reports and listings", Templates: reportTemplates},
}

var spamTemplates = []template{
	{"new-links", "Hold anything with a link while the account is less than a day old.", conditions.Rule{
		Name: "Links from new accounts", Action: conditions.Hold,
		When: allOf(leaf(conditions.FieldLinkCount, conditions.OpAtLeast, 1),
			leaf(conditions.FieldAge, conditions.OpLess, 24)),
	}},
	{"gambling", "Hold links to casino and betting sites from accounts in their first week.", conditions.Rule{
		Name: "Gambling links", Action: conditions.Hold,
		When: allOf(leaf(conditions.FieldLinkDomain, conditions.OpContains, []string{"casino", "poker", "betting"}),
			firstWeek),
	}},
	{"short-links", "Reject links that hide their target, and ask for the full address.", conditions.Rule{
		Name: "Shortened links", Action: conditions.Reject,
		Message: "Links to {{match}} hide their target. Please use the full address.",
		When: allOf(leaf(conditions.FieldLinkDomain, conditions.OpInDomains,
			[]string{"bit.ly", "tinyurl.com", "cutt.ly", "is.gd"})),
	}},
	{"edited-links", "Hold an edit that adds the first link to a newcomer's content.", conditions.Rule{
		Name: "Links added later", Action: conditions.Hold,
		When: allOf(leaf(conditions.FieldLinkCount, conditions.OpAtLeast, 1),
			leaf(conditions.FieldAddedLines, conditions.OpMatches, links.Patterns()),
			not(leaf(conditions.FieldPreviousSource, conditions.OpMatches, links.Patterns())),
			leaf(conditions.FieldApproved, conditions.OpLess, 10)),
	}},
	{"scam-phrases", "Hold typical scam offers, and label their author for a week.", conditions.Rule{
		Name: "Scam phrases", Action: conditions.Hold, LabelAuthor: &domain.LabelRequest{Name: "watch", Days: 7},
		When: allOf(leaf(conditions.FieldContent, conditions.OpContainsWord,
			[]string{"guaranteed returns", "recovery expert", "double your bitcoin", "message me on telegram"})),
	}},
	{"watched", "Queue everything by authors who have the label “watch”.", conditions.Rule{
		Name: "Watched authors", Action: conditions.Review,
		When: allOf(leaf(conditions.FieldAuthorLabels, conditions.OpIncludes, []string{"watch"})),
	}},
}

var qualityTemplates = []template{
	{"short-posts", "Publish a very short post, and ask its author for details.", conditions.Rule{
		Name: "Very short posts", Action: conditions.Notify,
		Message: "Your post is published. You will get better replies if you edit it and add some details.",
		When:    allOf(isPost, leaf(conditions.FieldLength, conditions.OpLess, 30), noImages),
	}},
	{"capitals", "Reject a post whose title is all in capital letters.", conditions.Rule{
		Name: "Titles in capitals", Action: conditions.Reject, Message: "Please write the title without caps lock.",
		When: allOf(leaf(conditions.FieldTitle, conditions.OpMatches, []string{`\p{Lu}{4}.+\p{Lu}{4}`}),
			not(leaf(conditions.FieldTitle, conditions.OpMatches, []string{`[\p{Ll}\p{Lo}]`}))),
	}},
	{"empty-replies", "Reject comments such as “+1” and “bump”.", conditions.Rule{
		Name: "Replies that add nothing", Action: conditions.Reject,
		Message: "To agree with a post or comment, please like it instead.",
		When: allOf(isComment,
			leaf(conditions.FieldText, conditions.OpEquals, []string{"+1", "bump", "this", "same", "me too"}), noImages),
	}},
	{"questions", "Tag a post whose title ends with a question mark.", conditions.Rule{
		Name: "Tag questions", Action: conditions.Flag, Label: "tag:question",
		When: allOf(leaf(conditions.FieldTitle, conditions.OpEndsWith, []string{"?"})),
	}},
	{"code", "Tell authors who paste source code how to format it.", conditions.Rule{
		Name: "Unformatted code", Action: conditions.Notify,
		Message: "Code is easier to read with a line of three backticks (```) above and below it.",
		When: allOf(leaf(conditions.FieldSource, conditions.OpMatches, []string{`(?m)[{;]\n.+[;}]$`}),
			not(leaf(conditions.FieldSource, conditions.OpMatches, []string{"`{3}|~{3}", `\n\n( {4}|\t)`}))),
	}},
}

var adviceTemplates = []template{
	{"price", "Ask for a price in a category that you choose, and reject a topic without one.", conditions.Rule{
		Name: "Missing price", Action: conditions.Reject, BeforeSending: true,
		Message: "Please add a price, such as $40 or 40 EUR, or write that it is free.",
		When: allOf(isPost, leaf(conditions.FieldCategory, conditions.OpIs, nil),
			not(leaf(conditions.FieldContent, conditions.OpMatches, pricePatterns)), not(needsNoPrice)),
	}},
	{"vague-title", "Ask for a better title than “Question” or “Please help”. The topic is published anyway.", conditions.Rule{
		Name: "Titles that say too little", Action: conditions.Notify, BeforeSending: true,
		Message: "You will get more replies if the title says what your topic is about.",
		When:    allOf(isPost, isNotEdit, leaf(conditions.FieldTitle, conditions.OpMatches, vagueTitlePatterns)),
	}},
	{"old-topic", "Point out that a topic is over a year old. The reply is published anyway.", conditions.Rule{
		Name: "Replies to old topics", Action: conditions.Notify, BeforeSending: true,
		Message: "This topic was started over a year ago. If you have a new question, a new topic will get more replies.",
		When: allOf(isComment, isNotEdit, leaf(conditions.FieldOrigin, conditions.OpIs, []string{"forum"}),
			leaf(conditions.FieldTopicAge, conditions.OpAtLeast, 365*24),
			leaf(conditions.FieldTopicByAuthor, conditions.OpIs, false)),
	}},
}

// pricePatterns accept too much rather than too little, because a price that they miss gets a topic rejected.
var pricePatterns = []string{
	`(?#$40, 40€)\p{Sc}\W?\d|\d[kK]?\W{0,3}\p{Sc}|\d[.,][-–]`,
	`(?#40 PLN, 500 Kč)\dk?\W{0,3}([A-Z]{3}\b|zł|Kč|円|元|원|руб|грн)`,
	`(?#40 euros)(?i)\dk?\W{0,3}(eur|euros?|usd|gbp|chf|cad|aud|kr|fr|p|dollars?|pounds?|bucks?|quid|cents?|sats|` +
		`each|firm|shipped|obo|o\.?n\.?o|vh?b)\b`,
	`(?#EUR 40, for 40)(?i)\b(eur|euros?|usd|gbp|chf|cad|aud|kr|rs|vh?b|for|want)\W{0,3}\d`,
	`(?#Price: 40)(?i)\b(price[ds]?|asking|preis|prix|precio|preço)\D+\d`,
}

// needsNoPrice matches gifts, swaps, requests, open offers and items that are gone.
var needsNoPrice = conditions.Node{
	Field: conditions.FieldContent,
	Op:    conditions.OpContainsWord,
	Value: []string{"free", "giveaway", "giving away", "OBO", "best offer", "an offer", "swap", "trade", "ISO",
		"wanted", "WTB", "WTT", "sold", "gratis", "kostenlos", "verschenke*", "suche"},
	Except: []string{"feel free", "smoke free", "smoke-free", "pet free", "pet-free", "free shipping",
		"free delivery", "hands-free", "rust free", "sold as"},
}

// vagueTitlePatterns match one short word, and any number of words that name no subject. They do not count characters,
// because a few are enough in Chinese or Japanese.
var vagueTitlePatterns = []string{
	`(?#one short word)^[[:punct:] ]*([A-Za-zÀ-ÿ]{1,12}|[[:punct:]])[[:punct:] ]*$`,
	`(?#only these words)(?i)^(\b(help|please|pls|urgent|questions?|problems?|issue|error|bug|hi|hello|everyone|quick|` +
		`newbie|needed|need|have|i|me|a|it|not|does|doesn.?t|work|working|advice|any|ideas?|can|some|someone|anyone|` +
		`hilfe|frage|bitte|dringend|ayuda|por|favor|aide|ajuda)` +
		`\b[[:punct:] ]*)+$`,
}

var memberTemplates = []template{
	{"first-post", "Publish what new members write, and queue it for a second look.", conditions.Rule{
		Name: "First contributions", Action: conditions.Review,
		When: allOf(leaf(conditions.FieldApproved, conditions.OpLess, 1)),
	}},
	{"welcome", "Greet members when their first contribution is published.", conditions.Rule{
		Name: "Welcome message", Action: conditions.Notify,
		Message: "Welcome, and thank you for joining in. Please take a minute to read our policies.",
		When:    allOf(leaf(conditions.FieldApproved, conditions.OpLess, 1), isNotEdit),
	}},
	{"staff-names", "Hold content from new accounts with names such as “Admin”.", conditions.Rule{
		Name: "Names that pose as staff", Action: conditions.Hold,
		When: allOf(leaf(conditions.FieldName, conditions.OpContainsWord,
			[]string{"admin", "administrator", "moderator", "support team"}), firstWeek),
	}},
	{"trusted", "Exempt established members with a clean record from your other rules.", conditions.Rule{
		Name: "Trusted members", Action: conditions.Allow,
		When: allOf(leaf(conditions.FieldApproved, conditions.OpAtLeast, 20),
			leaf(conditions.FieldRejected, conditions.OpEq, 0), leaf(conditions.FieldAge, conditions.OpAtLeast, 30*24)),
	}},
	{"trusted-label", "Exempt authors whom a moderator has labeled “trusted” from your other rules.", conditions.Rule{
		Name: "Regulars chosen by moderators", Action: conditions.Allow,
		When: allOf(leaf(conditions.FieldAuthorLabels, conditions.OpIncludes, []string{"trusted"})),
	}},
}

var reportTemplates = []template{
	{"reports", "Hold content once three people have reported it.", conditions.Rule{
		Name: "Reported content", Action: conditions.Hold,
		When: allOf(leaf(conditions.FieldReports, conditions.OpAtLeast, 3)),
	}},
	{"off-topic", "Remove a post that a moderator has tagged “off-topic” once it is reported.", conditions.Rule{
		Name: "Reported and off topic", Action: conditions.Reject, Message: "This post is off topic here.",
		When: allOf(leaf(conditions.FieldStaffTags, conditions.OpIncludes, []string{"off-topic"}),
			leaf(conditions.FieldReports, conditions.OpAtLeast, 1)),
	}},
	{"cheap-listing", "Hold a new seller's listing with a price below 50. It needs the Moderation API.", conditions.Rule{
		Name: "Suspiciously cheap listings", Action: conditions.Hold,
		When: allOf(leaf(conditions.FieldType, conditions.OpEquals, []string{"listing"}),
			leaf(conditions.FieldItemAttribute+"price", conditions.OpLess, 50), firstWeek),
	}},
}

type templateGroupView struct {
	Title     string
	Templates []templateView
}

type templateView struct{ Name, About, Link string }

// templateViews returns the templates that suit the site. It leaves out empty groups.
func templateViews(c *edge.Call) (groups []templateGroupView) {
	for _, group := range templateGroups {
		view := templateGroupView{Title: group.Title}
		for _, t := range group.Templates {
			config := conditions.Config{Rules: []conditions.Rule{t.Rule}}
			ofForum := group.ForForum || config.UsesTopic() || config.Uses(conditions.FieldStaffTags)
			if !ofForum || c.Edge.HasForum(c.Context()) {
				link := editorLink(c.Slug(), "template", t.ID)
				view.Templates = append(view.Templates, templateView{t.Name, t.About, link})
			}
		}
		if len(view.Templates) > 0 {
			groups = append(groups, view)
		}
	}
	return groups
}

// draftFromTemplate returns a new draft in the moderator's language. Without an ID, the draft has one empty condition.
func (g *Handlers) draftFromTemplate(c *edge.Call, id string) (*draft, error) {
	if id == "" {
		return draftOf(&conditions.Rule{When: leaf(conditions.FieldContent, conditions.OpContainsWord, nil)}), nil
	}

	for _, group := range templateGroups {
		if i := slices.IndexFunc(group.Templates, func(t template) bool { return t.ID == id }); i >= 0 {
			d := draftOf(&group.Templates[i].Rule)
			language := g.Language(g.LanguageOf(c))
			d.Name = language.Say(d.Name)
			d.Message = language.Say(d.Message)
			return d, nil
		}
	}
	return nil, edge.NotFound()
}
