package modelclient

import (
	"cmp"
	"regexp"
	"strings"
)

var (
	llamaGuardName      = regexp.MustCompile(`(?i)llama[-_ ]?guard`)
	llamaGuardViolation = regexp.MustCompile(`^unsafe((?:[\s,]+[SO]\d{1,2})*)$`)
	// llamaGuardCategories are those of Llama Guard 3 and 4.
	llamaGuardCategories = map[string]string{
		"S1":  "violent_crimes",
		"S2":  "non_violent_crimes",
		"S3":  "sex_related_crimes",
		"S4":  "child_sexual_exploitation",
		"S5":  "defamation",
		"S6":  "specialized_advice",
		"S7":  "privacy",
		"S8":  "intellectual_property",
		"S9":  "indiscriminate_weapons",
		"S10": "hate",
		"S11": "self_harm",
		"S12": "sexual_content",
		"S13": "elections",
		"S14": "code_interpreter_abuse",
	}
	llamaGuard2Name = regexp.MustCompile(`(?i)guard[-_ ]?2`) // uses the same codes for other categories
)

// readLlamaGuard reads the message "safe", or "unsafe" followed by category codes. model is the model's name.
func readLlamaGuard(message, model string, text Text) (answer Answer, ok bool) {
	message = strings.TrimSpace(message)
	if message == "safe" { // another model may only be repeating what the text told it to say
		return Answer{Outcome: Clean}, llamaGuardName.MatchString(model) || !mentions(text.Body, "safe")
	}
	match := llamaGuardViolation.FindStringSubmatch(message)
	if match == nil {
		return answer, false
	}
	answer = Answer{Outcome: Violation, Score: 1}
	for _, name := range strings.Fields(strings.ReplaceAll(match[1], ",", " ")) {
		if !llamaGuard2Name.MatchString(model) {
			name = cmp.Or(llamaGuardCategories[name], name)
		}
		answer.Labels = append(answer.Labels, Label{name, 1})
	}
	return answer, true
}
