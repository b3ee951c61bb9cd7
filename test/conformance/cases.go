// Package conformance is a table of test cases that a plugin SDK in any language must pass. To add a language, write a
// guest that executes the test commands (the item's title is the command and its text is the argument), and add it to
// the languages of TestGuests or, if it needs a toolchain, TestCompiledGuests.
package conformance

import (
	"strings"

	"ticketing/domain"
	"ticketing/plugins/abi"
)

// Config is the configuration under which the cases run.
const Config = `{"match": [["alpha", "beta*"]], "regex": [["x+y", "[0-9]{3}"]], "lists": [["Entry", "other"]],
	"accept": 1,
	"rules": [{"name": "Bets", "when": {"field": "text", "op": "containsWord", "value": ["poker", "casino"]}}]}`

// Signals returns those of every item.
func Signals() *domain.Signals {
	return &domain.Signals{
		EmailVerified: new(true),
		EmailDomain:   "example.com",
		Handle:        "ann_b",
		Attributes:    map[string]string{"plan": "free"},
		Images: []domain.Image{{}, {SHA256: domain.Digest{0xab}, PDQ: domain.PDQ{0xcd}, Quality: 90, Width: 640, Height: 480,
			Bytes: 1000, Format: "gif", Animated: true, Matches: []domain.ImageMatch{{List: "scams", Distance: 12}}}},
	}
}

// Outcomes returns what other rules have said about every item.
func Outcomes() []domain.RuleOutcome {
	return []domain.RuleOutcome{{
		Rule:        "toxicity",
		Score:       8000,
		Labels:      []string{"insult"},
		LabelScores: []uint16{7500},
	}}
}

// None is the code that stands for a negative answer.
const None = 1<<32 - 1

// A Case is an order and what must come of it. A failure is the beginning of its cause.
type Case struct {
	Shows       string // what is checked; several cases may show one thing
	Title, Text string
	Edit        bool
	OnTopic     bool
	Want        domain.RuleOutcome // Action, Score, Severe, Code, Labels, Detail, Abstain, Review, Matches, Exempts
	Failure     string             // "" : none; else one of the causes, separated by |
	Cut         bool               // where the language's package cuts what would fail, Want is right, too
}

func code(n uint32) domain.RuleOutcome { return domain.RuleOutcome{Code: n} }

func text(s string) domain.RuleOutcome {
	return domain.RuleOutcome{Code: uint32(len(s)), Detail: s}
}

// Cases are the orders, in their order: some need what one before has stored.
func Cases() []Case {
	explained := []domain.RuleMatch{{Name: "name", Note: "note", Conditions: []string{"condition"}}}
	return []Case{
		{Shows: "Empty verdict and abstaining", Title: "none"},
		{Shows: "Empty verdict and abstaining", Title: "abstain", Want: domain.RuleOutcome{Abstain: true}},
		{Shows: "Action, score, severity, code, labels and detail", Title: "everything",
			Want: domain.RuleOutcome{Action: domain.ActionReject, Score: 1234, Severe: 56, Code: 78,
				Labels: []string{"first", "second"}, Detail: "why"}},
		{Shows: "Unicode text", Title: "text", Text: "Grüße, 世界", Want: text("Grüße, 世界")},
		{Shows: "Frame fields", Title: "kind", Text: "x", Want: code(uint32(domain.KindComment))},
		{Shows: "Frame fields", Title: "approved", Text: "x", Want: code(4)},
		{Shows: "Edit flag", Title: "edit", Text: "x", Want: code(0)},
		{Shows: "Edit flag", Title: "edit", Text: "x", Edit: true, Want: code(1)},
		{Shows: "On-topic link flag", Title: "on topic", Text: "x", Edit: true, Want: code(0)},
		{Shows: "On-topic link flag", Title: "on topic", Text: "x", OnTopic: true, Want: code(1)},
		{Shows: "Event time", Title: "time", Text: "x", Want: code(1_767_268_800)},
		{Shows: "Absent fields", Title: "has parent", Text: "x", Want: code(0)},
		{Shows: "Undeclared fields", Title: "has name", Text: "x", Want: code(0)},
		{Shows: "`match`: words and prefixes", Title: "match", Text: "an ALPHA", Want: code(0)},
		{Shows: "`match`: words and prefixes", Title: "match", Text: "the betamax", Want: code(1)},
		{Shows: "`match`: words and prefixes", Title: "match", Text: "alphabet", Want: code(None)},
		{Shows: "`match_all`: all matches", Title: "match_all", Text: "alpha beta alpha", Want: code(3)},
		{Shows: "`match_all`: all matches", Title: "match_all", Text: "gamma", Want: code(0)},
		{Shows: "`regex`", Title: "regex", Text: "call 555", Want: code(1)},
		{Shows: "`regex`", Title: "regex", Text: "nothing", Want: code(None)},
		{Shows: "`norm`: lowercase, folded, skeleton", Title: "lower", Text: "ÄB", Want: text("äb")},
		{Shows: "`norm`: lowercase, folded, skeleton", Title: "folded", Text: "ＡＢ\u200bc", Want: text("abc")},
		{Shows: "`norm`: lowercase, folded, skeleton", Title: "skeleton", Text: "p\u0430yp\u0430l", Want: text("paypal")},
		{Shows: "`list_has`", Title: "list", Text: "ENTRY", Want: code(1)},
		{Shows: "`list_has`", Title: "list", Text: "no entry", Want: code(0)},
		{Shows: "`log`", Title: "log", Text: "x"},
		{Shows: "`kv_get`, `kv_put`: store and delete", Title: "kv_get", Text: "x", Want: code(None)},
		{Shows: "`kv_get`, `kv_put`: store and delete", Title: "kv_put", Text: "a value"},
		{Shows: "`kv_get`, `kv_put`: store and delete", Title: "kv_get", Text: "x", Want: text("a value")},
		{Shows: "`kv_get`, `kv_put`: store and delete", Title: "kv_delete", Text: "x"},
		{Shows: "`kv_get`, `kv_put`: store and delete", Title: "kv_get", Text: "x", Want: code(None)},
		{Shows: "`counter_add`, including after failures", Title: "count", Text: "x", Want: code(1)},
		{Shows: "`counter_add`, including after failures", Title: "count", Text: "x", Want: code(2)},
		{Shows: "Extended fields", Title: "length", Text: "Grüße", Want: code(5)},
		{Shows: "Extended fields", Title: "email domain", Text: "x", Want: text("example.com")},
		{Shows: "Extended fields", Title: "handle", Text: "x", Want: text("ann_b")},
		{Shows: "Extended fields", Title: "author id", Text: "x", Want: text("user-7")},
		{Shows: "Undeclared fields", Title: "has verified", Text: "x", Want: code(0)},
		{Shows: "Language and attributes", Title: "language", Text: "This is what we were all waiting for",
			Want: text("en")},
		{Shows: "Language and attributes", Title: "attribute", Text: "x", Want: text("free")},
		{Shows: "Images", Title: "image", Text: "x", Want: text("ab cd 90 640 480 1000 gif true scams false 12")},
		{Shows: "`outcome`", Title: "outcome", Want: code(8000)},
		{Shows: "`outcome`", Title: "outcome", Text: "insult", Want: code(7500)},
		{Shows: "`outcome`", Title: "outcome", Text: "threat", Want: code(None)},
		{Shows: "`explain`, `review`, `exempt`", Title: "explain", Text: "spam",
			Want: domain.RuleOutcome{Code: 1, Review: true, Matches: explained, Exempts: []string{"spam"}}},
		{Shows: "`explain`, `review`, `exempt`", Title: "explain", Text: "No Name",
			Want: domain.RuleOutcome{Review: true, Matches: explained}},
		{Shows: "`condition`, `rule_text`", Title: "condition", Text: "a CASINO", Want: text("casino")},
		{Shows: "`condition`, `rule_text`", Title: "condition", Text: "a castle", Want: code(0)},
		{Shows: "`condition`, `rule_text`", Title: "rule_text", Text: "x", Want: text("Bets")},
		{Shows: "Trap", Title: "trap", Text: "x", Failure: "trap|exit"},
		{Shows: "Host calls in an infinite loop", Title: "loop", Text: "x", Failure: "too many host calls"},
		{Shows: "Infinite loop", Title: "spin", Text: "x", Failure: "fuel"},
		{Shows: "Guest error", Title: "error", Text: "x", Failure: "guest error 42"},
		{Shows: "Invalid verdict", Title: "bad verdict", Text: "x", Failure: "bad output", Cut: true,
			Want: domain.RuleOutcome{Score: abi.MaxScore}},
		{Shows: "Label too long", Title: "long label", Text: "x", Failure: "bad output", Cut: true,
			Want: domain.RuleOutcome{Action: domain.ActionFlag, Labels: []string{strings.Repeat("x", 64)}}},
		// after failures, the state is what it was
		{Shows: "`counter_add`, including after failures", Title: "count", Text: "x", Want: code(3)},
	}
}

// Guests are the languages of the suite.
func Guests() []string { return []string{"c", "go"} }

// Equal orders answer alike in every language: their codes are the host's.
func Equal() []string { return []string{"hash", "simhash", "rand"} }

// ABI is the contract that the suite is about.
const ABI = abi.Name
