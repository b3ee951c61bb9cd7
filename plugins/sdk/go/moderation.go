package rule

import "encoding/json"

// Language returns the item's detected language as an ISO 639 code such as "de", or "" if it is unclear. It requires
// the field "language".
func Language() string {
	return string(grow(func(buf []byte) int32 { return hostField(language, buf) }))
}

// Attributes returns the author's attributes that a caller passed to the Moderation API, or nil. It requires the field
// "attributes".
func Attributes() (all map[string]string) {
	_ = json.Unmarshal(grow(func(buf []byte) int32 { return hostField(attributes, buf) }), &all)
	return all
}

// Outcome returns the score from 0 to 10000 that another rule gave to a label, or to the item if label is empty. An
// empty rule means the highest score of all rules. It requires the capability "outcomes".
func Outcome(rule, label string) (score uint16, ok bool) {
	n := hostOutcome(rule, label)
	return uint16(max(n, 0)), n >= 0
}

// Explain tells moderators why the rule acted: the name of what matched, an optional note, and a sentence for each
// condition. Do not quote the content, because explanations outlive it. It requires the capability "explain".
func Explain(name, note string, conditions ...string) {
	hostExplain(1, name)
	if note != "" {
		hostExplain(2, note)
	}
	for _, c := range conditions {
		hostExplain(3, c)
	}
}

// Review asks for human review even if the item is published. It requires the capability "explain".
func Review() { hostReview() }

// Exempt keeps another rule's verdict from counting for this item, and reports whether the host accepted the name. It
// requires the capability "exempt".
func Exempt(rule string) bool { return hostExempt(rule) == 0 }

// Condition runs a search of the configuration's rule set. known is false if the item lacks the field. entry is the
// listed word or domain that matched, if there is one. It requires the capability "conditions".
func Condition(search int) (matched, known bool, entry string) {
	var result int32
	found := grow(func(buf []byte) int32 {
		result = hostCondition(int32(search), buf)
		return result - 1
	})
	return result > 0, result >= 0, string(found)
}

// RuleText returns a text of the configuration's rule set. It requires the capability "conditions".
func RuleText(number int) string {
	return string(grow(func(buf []byte) int32 { return hostRuleText(int32(number), buf) }))
}
