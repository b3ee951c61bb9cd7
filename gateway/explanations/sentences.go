package explanations

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/translation"
	"ticketing/gateway/web"
)

const (
	maxListed = 5  // words and links in one sentence
	maxQuoted = 60 // characters of each
)

// A writer puts explanations into sentences. The zero value writes plain English, for the API.
type writer struct {
	language *translation.Language
	isolate  bool // keeps right-to-left quotations from reordering the sentence
}

func pageWriter(w *web.Web, c *edge.Call) writer {
	if l := w.Language(w.LanguageOf(c)); l != nil && l.CoversStaffPages() {
		return writer{l, true}
	}
	return writer{isolate: true}
}

// say translates a text, and then fills in {1} and {2}, so that quotations are never translated.
func (w writer) say(text string, values ...string) string {
	var pairs []string
	for i, v := range values {
		pairs = append(pairs, "{"+strconv.Itoa(i+1)+"}", v)
	}
	return strings.NewReplacer(pairs...).Replace(w.language.Say(text))
}

func (w writer) quote(text string) string {
	if chars := []rune(text); len(chars) > maxQuoted {
		text = string(chars[:maxQuoted]) + "…"
	}
	if !strings.ContainsFunc(text, unicode.IsGraphic) {
		text = strings.Trim(strconv.QuoteToASCII(text), `"`)
	}
	if w.isolate {
		text = domain.Isolated(text)
	}
	return "“" + text + "”"
}

func (w writer) list(all []string) string {
	if last := len(all) - 1; last > 0 {
		return strings.Join(all[:last], ", ") + " " + w.say("and") + " " + all[last]
	}
	return strings.Join(all, "")
}

func (w writer) sentences(e *domain.Explanation) (all []string) {
	if e.Note != "" {
		all = append(all, w.say(e.Note))
		if e.Reason != "" {
			all = append(all, w.language.Reason(e.Reason))
		}
		return all
	}
	partial := slices.ContainsFunc(e.Rules, func(r domain.StoppingRule) bool { return r.Unexplained })
	for _, r := range e.Rules {
		if r.Failure != "" {
			all = append(all, w.say("The rule {1} failed ({2}), so its failure policy applied.",
				w.rule(e, r.Rule), r.Failure))
		}
		if r.Rule == domain.ImageRule {
			all = append(all, w.say("An image looks like one on the list {1}.", w.rule(e, r.Rule)))
		} else if r.Unexplained && !slices.Contains(e.NotReplayed, r.Rule) {
			all = append(all, w.say("The rule {1} stopped every variant that was tried.", w.rule(e, r.Rule)))
		}
	}
	switch {
	case len(e.Causes) > 0 && partial:
		all = append(all, w.say("The other rules stopped it because of {1}.", w.causes(e)))
	case len(e.Causes) > 0:
		all = append(all, w.conclusion(e)...)
	case len(all) == 0:
		all = append(all, w.say("No variant that was tried passed the rules."))
	}
	return append(all, w.caveats(e)...)
}

// withEffects returns the sentences, followed by what the rules did about the author. A ticket lists that with its
// decisions instead.
func (w writer) withEffects(e *domain.Explanation) []string {
	all := w.sentences(e)
	if e.Applied == nil {
		return all
	}

	name := func(rule, match string) string { return w.quote(cmp.Or(match, w.say(web.RuleTitle(rule)))) }
	for _, m := range e.Applied.Messages {
		all = append(all, w.say("The rule {1} told the author {2}.", name(m.Rule, m.Match), w.quote(m.Text)))
	}
	for _, l := range e.Applied.Labels {
		all = append(all, w.say("The rule {1} gave the author the label {2}.", name(l.Rule, l.Match), w.quote(l.Name)))
	}
	return all
}

// conclusion describes changes with which the item passed all rules.
func (w writer) conclusion(e *domain.Explanation) (all []string) {
	only := "Queued for review only because of {1}."
	several := "Queued for review because of {1}."
	switch e.Status {
	case domain.Held:
		only = "Held only because of {1}."
		several = "Held because of {1}."
	case domain.Rejected:
		only = "Rejected only because of {1}."
		several = "Rejected because of {1}."
	}
	switch first := &e.Causes[0]; {
	case len(e.Causes) > 1 && e.Causes[len(e.Causes)-1].InContent(): // facts come last
		all = append(all, w.say(several, w.causes(e)), w.say("With these removed, it would have passed the rules."))
	case len(e.Causes) > 1:
		all = append(all, w.say(several, w.causes(e)),
			w.say("With all of these changed, it would have passed the rules."))
	case first.Kind == domain.ChangeAge || first.Kind == domain.ChangeApproved:
		all = append(all, w.say(only, w.say(factNames[first.Kind])), w.alternative(first))
	case first.Kind == domain.ChangeWords: // often one word of a phrase, so it must not read like a banned word
		all = append(all, w.say("Caught by {1}. It would have passed without {2}.", w.ruleNames(e, first.Rules),
			w.cause(first)))
	default:
		all = append(all, w.say(only, w.cause(first)))
	}
	return append(all, w.alternatives(e.Alternatives)...)
}

func (w writer) alternatives(changes []domain.Change) (all []string) {
	quoted := w.quoteContent(changes)
	for i := range changes {
		if !changes[i].InContent() || len(quoted) == 1 {
			all = append(all, w.alternative(&changes[i]))
		}
	}
	switch {
	case len(quoted) > maxListed:
		all = append(all, w.say("It was a close call: removing any one of {1} other words would also have been enough.",
			strconv.Itoa(len(quoted))))
	case len(quoted) > 1:
		all = append(all, w.say("Removing any one of {1} would also have been enough.", w.list(quoted)))
	}
	return all
}

func (w writer) quoteContent(changes []domain.Change) (quoted []string) {
	for _, c := range changes {
		if c.InContent() {
			quoted = append(quoted, w.quote(c.Text))
		}
	}
	return quoted
}

func (w writer) caveats(e *domain.Explanation) (all []string) {
	for _, rule := range e.NotReplayed {
		all = append(all, w.say("The rule {1} could not be replayed, so every variant kept its stored result.",
			w.rule(e, rule)))
	}
	if e.StoredModel {
		all = append(all, w.say("The model was not asked again, and might answer differently about changed content."))
	}
	if e.Truncated {
		all = append(all, w.say("The search reached its limit, so there may be a simpler explanation."))
	}
	return all
}

// rule returns the name of a rule, or of the builder rule that decided for it.
func (w writer) rule(e *domain.Explanation, rule string) string {
	for _, r := range e.Rules {
		if r.Rule == rule && len(r.Matches) > 0 {
			return w.quote(r.Matches[0].Name)
		}
	}
	return w.quote(w.say(web.RuleTitle(rule)))
}

// causes lists the causes. It names the rules of a cause that concerns only some of the stopping rules.
func (w writer) causes(e *domain.Explanation) string {
	var all []string
	rest := slices.Clone(e.Causes)
	if quoted := w.quoteContent(rest); len(quoted) > maxListed {
		all = append(all, w.say("its overall wording ({1} passages, including {2})", strconv.Itoa(len(quoted)),
			w.list(quoted[:3])))
		rest = rest[len(quoted):]
	}
	for len(rest) > 0 {
		first := rest[0]
		alike := func(c domain.Change) bool { return c.Kind == first.Kind && slices.Equal(c.Rules, first.Rules) }
		group := slices.DeleteFunc(slices.Clone(rest), func(c domain.Change) bool { return !alike(c) })
		text := w.cause(&first)
		switch {
		case len(group) == 1 || !first.InContent():
			rest = rest[1:]
		case first.Kind == domain.ChangeLink:
			text, rest = w.say("the links {1}", w.list(w.quoteContent(group))), slices.DeleteFunc(rest, alike)
		default:
			text, rest = w.say("the words {1}", w.list(w.quoteContent(group))), slices.DeleteFunc(rest, alike)
		}
		if len(first.Rules) < len(e.Rules) {
			text += " (" + w.ruleNames(e, first.Rules) + ")"
		}
		all = append(all, text)
	}
	return w.list(all)
}

func (w writer) ruleNames(e *domain.Explanation, rules []string) string {
	var names []string
	for _, rule := range rules {
		names = append(names, strings.Trim(w.rule(e, rule), "“”"))
	}
	return strings.Join(names, ", ")
}

// factNames continue the words "because of".
var factNames = map[domain.ChangeKind]string{
	domain.ChangeAge:           "the account’s age",
	domain.ChangeApproved:      "the author’s low number of approved items",
	domain.ChangeRecord:        "the author’s earlier rejected, held or reported content",
	domain.ChangeEmailVerified: "the unverified email address",
	domain.ChangeEmailDomain:   "the domain of the author’s email address",
	domain.ChangeName:          "the author’s name or handle",
	domain.ChangeAuthor:        "the author’s ID",
	domain.ChangeAttribute:     "the author’s attribute {1}",
	domain.ChangeLabel:         "the author’s label {1}",
	domain.ChangeEdit:          "the edit",
	domain.ChangeReports:       "the reports about it",
	domain.ChangeRaid:          "similar content by other new authors",
	domain.ChangeLinked:        "the author’s links to other authors",
	domain.ChangeChallenge:     "the unsolved sign-up challenge",
	domain.ChangeHistory:       "earlier activity, such as repeated or rapid posting",
	domain.ChangeModel:         "the model’s answer",
}

func (w writer) cause(c *domain.Change) string {
	switch {
	case c.Kind == domain.ChangeLink:
		return w.say("the link {1}", w.quote(c.Text))
	case c.Kind == domain.ChangeWords && strings.Contains(c.Text, " "):
		return w.say("the phrase {1}", w.quote(c.Text))
	case c.Kind == domain.ChangeWords && isWord(c.Text):
		return w.say("the word {1}", w.quote(c.Text))
	case c.Kind == domain.ChangeWords:
		return w.say("the characters {1}", w.quote(c.Text))
	case c.Kind == domain.ChangeAge:
		return w.say("the account’s age (at most {1})", w.age(c.Value))
	case c.Kind == domain.ChangeApproved:
		return w.say("the author’s number of approved items (below {1})", strconv.FormatInt(c.Value, 10))
	}
	return w.say(factNames[c.Kind], w.quote(c.Text))
}

func isWord(text string) bool { return strings.ContainsFunc(text, unicode.IsLetter) }

func (w writer) alternative(c *domain.Change) string {
	switch {
	case c.Kind == domain.ChangeDomain:
		return w.say("A link to {1} would have passed the rules.", c.Text)
	case c.Kind == domain.ChangeAge:
		return w.say("An account older than {1} would have passed the rules.", w.age(c.Value))
	case c.Kind == domain.ChangeApproved && c.Value == 1:
		return w.say("An author with one approved item would have passed the rules.")
	case c.Kind == domain.ChangeApproved:
		return w.say("An author with {1} approved items would have passed the rules.", strconv.FormatInt(c.Value, 10))
	case c.Kind == domain.ChangeEmailVerified:
		return w.say("An author with a verified email address would have passed the rules.")
	}
	return w.say("It would also have passed the rules if not for {1}.", w.cause(c))
}

// age uses the largest unit in which a number of minutes is exact.
func (w writer) age(minutes int64) string {
	n := minutes
	one := "minute"
	many := "minutes"
	switch {
	case minutes%(24*60) == 0:
		n = minutes / (24 * 60)
		one = "day"
		many = "days"
	case minutes%60 == 0:
		n = minutes / 60
		one = "hour"
		many = "hours"
	}
	return w.say(web.Count(int(n), one, many))
}
