package rules

import (
	"strconv"
	"strings"

	"ticketing/domain"
	"ticketing/internal/pages/schemaform"
)

// builtinText is the wording of a built-in rule's card and settings form. The manifests have no titles, and are part of
// modules whose digests are pinned, so the wording lives here and applies to all versions of a rule.
type builtinText struct {
	description string
	fields      map[string]fieldText // by path, with * for an array index, or else by property name
}

type fieldText struct{ title, description string }

// builtinTextOf returns the zero value for an uploaded version, whose manifest speaks for itself.
func builtinTextOf(v *domain.PluginVersion) builtinText {
	if !v.Builtin {
		return builtinText{}
	}
	return builtinTexts[v.Name]
}

// apply replaces the texts of a field.
func (b builtinText) apply(path []string, f *schemaform.Field) {
	if b.description == "" || len(path) == 0 {
		return
	}
	pattern := make([]string, len(path))
	for i, element := range path {
		if _, err := strconv.Atoi(element); err == nil || element == schemaform.NewItem {
			element = "*"
		}
		pattern[i] = element
	}
	name := pattern[len(path)-1]
	for _, text := range []fieldText{b.fields[strings.Join(pattern, "/")], b.fields[name], commonFields[name]} {
		if text.title != "" {
			f.Title = text.title
			f.Description = text.description
			break
		}
	}
	for i, o := range f.Options {
		if label := optionLabels[o.Label]; label != "" {
			f.Options[i].Label = label
		}
	}
}

var optionLabels = map[string]string{
	"flag":       "Publish with a label",
	"hold":       "Hold for review",
	"reject":     "Reject",
	"ignore":     "Ignore",
	"promotion":  "Promotion",
	"contact":    "Contact details",
	"money":      "Money",
	"plea":       "Begging",
	"known-site": "Well-known site",
	"ordinary":   "Harmless phrase",
	"request":    "Request that is harmless alone",
	"promoted":   "Something to promote",
}

var commonFields = map[string]fieldText{
	"judge_staff": {"Apply to moderators and operators", "By default, the rule skips their posts and comments."},
	"action":      {"Action", ""},
	"label":       {"Label", "Shown to moderators on each decision."},
	"detail":      {"Message to the author", ""},
	"disguised":   {"Match obfuscated spellings", "Also finds b4dword and b a d w o r d."},
	"words":       {"Words", ""},
	"domains":     {"Domains", ""},
}

var builtinTexts = map[string]builtinText{
	domain.LearnedRule: {description: "Learns what your moderators remove, and holds similar content for review."},
	"blocklist": {
		"Comes with lists of slurs and link shorteners. Add your own words under Blocked words, at the top of Rules.",
		map[string]fieldText{"match": {"Lists", "Each list has its own action and message."}}},
	"conditions": {
		"Runs all rules from the rule builder. Turning it off stops all of them.", nil},
	"links": {
		"Catches link shorteners, look-alikes of well-known domains, and content with too many links.",
		map[string]fieldText{
			"match":      {"Domain lists", "Each list has its own action and message."},
			"imitated":   {"Protected domains", "The rule detects look-alikes of these domains. Use lowercase."},
			"imitation":  {"Look-alike of a protected domain", "For example, paypa1.com."},
			"homoglyphs": {"Disguised domain", "Any domain with non-ASCII characters that look like ASCII letters."},
			"many":       {"Too many links", "Content with more links than the maximum."},
			"max_links":  {"Maximum number of links", "Enter 0 for no limit."},
		}},
	"personal-info": {
		"Catches phone numbers, email addresses, payment cards and IBANs, but not names or street addresses.",
		map[string]fieldText{
			"phone":   {"Phone numbers", ""},
			"email":   {"Email addresses", ""},
			"card":    {"Payment card numbers", ""},
			"iban":    {"Bank account numbers (IBAN)", ""},
			"allowed": {"Allowed numbers and addresses", "For example, your own. @example.org allows a whole domain."},
		}},
	"repeat": {
		"Catches content that the same author has posted before with a few words changed.",
		map[string]fieldText{
			"keep":      {"History size", "The number of posts and comments to remember per author."},
			"seconds":   {"History duration (seconds)", "86400 is one day, and 604800 is one week."},
			"bits":      {"Tolerance", "How much copies may differ: one word is about 8, unrelated texts 32."},
			"copies":    {"Copies allowed", "Includes the original."},
			"min_bytes": {"Minimum length (bytes)", "Shorter content is ignored."},
		}},
	"spam": {
		"Scores advertising, begging and flooding by phrases, links, contact details, writing style and a " +
			"model that can learn from your moderators.",
		map[string]fieldText{
			"hold":   {"Hold threshold", "Content with at least this many points is held for review."},
			"reject": {"Reject threshold", "Content with at least this many points is rejected."},
			"reject_one_phrase": {"Reject on points alone",
				"If this is off, a rejection also needs two independent spam phrases."},
			"known_after":       {"Established after", "Approved posts and comments that an author needs."},
			"known_percent":     {"Weight for established authors (%)", "The share of their points that counts."},
			"rate":              {"Flood limit", "An author's content beyond this rate is held for review."},
			"rate/items":        {"Maximum", "Enter 0 for no limit."},
			"rate/seconds":      {"Within (seconds)", ""},
			"points":            {"Points per signal", ""},
			"points/link":       {"First link", ""},
			"points/more_links": {"Each further link", ""},
			"points/links_only": {"Only links", ""},
			"points/contact":    {"Contact details", ""},
			"points/shouting":   {"Mostly capitals", ""},
			"points/repetition": {"Repetition", ""},
			"points/model":      {"Spam model", "Multiplied by the spam probability. Enter 0 to turn the model off."},
			"match":             {"Phrase and domain lists", "Each list that matches adds its points once."},
			"match/*/signal":    {"Signal", ""},
			"match/*/points":    {"Points", "Subtracted for harmless phrases."},
			"match/*/short":     {"Extra points", "For very short content."},
		}},
	"toxicity": {
		"Scores content in ten languages for abuse, and acts above a threshold.",
		map[string]fieldText{
			"flag":            {"Publish with a label", thresholdHelp},
			"hold":            {"Hold for review", thresholdHelp},
			"reject":          {"Reject", thresholdHelp},
			"toxicity":        {"Toxicity", ""},
			"severe_toxicity": {"Severe toxicity", ""},
			"insult":          {"Insult", ""},
			"profanity":       {"Profanity", ""},
			"threat":          {"Threat", ""},
			"identity_attack": {"Identity attack", ""},
			"offsets":         {"Offsets by language", "Points to add to every threshold. A negative number is stricter."},
			"en":              {"English", ""},
			"de":              {"German", ""},
			"pt":              {"Portuguese", ""},
			"ar":              {"Arabic", ""},
			"es":              {"Spanish", ""},
			"hi":              {"Hindi", ""},
			"it":              {"Italian", ""},
			"ko":              {"Korean", ""},
			"ro":              {"Romanian", ""},
			"tr":              {"Turkish", ""},
			"languages":       {"Author languages", "Codes such as en. Leave empty to apply the rule to all authors."},
			"sentences":       {"Score single sentences", "Finds a threat or an attack on a group inside a longer text."},
			"crisis":          {"Detect members in crisis", "A stated intent to harm oneself opens an urgent ticket."},
		}},
	"velocity": {
		"Limits how often an author can post, and how often they can post the same text.",
		map[string]fieldText{
			"author":  {"Limits per author", "Posts and comments both count. The strictest exceeded limit applies."},
			"text":    {"Limits on identical text", "Counted for each author separately."},
			"items":   {"Maximum", ""},
			"seconds": {"Within (seconds)", ""},
		}},
}

const thresholdHelp = "The minimum score, from 1 to 100. Leave a field empty to ignore that score."
