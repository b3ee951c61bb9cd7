package models

import (
	"strings"
	"unicode"
)

// maxGuidelines is how many characters of the community guidelines a policy includes. Every call pays for them, and
// with more, the policy and a post would not fit into a context of 4,096 tokens.
const maxGuidelines = 6_000

// opinionPolicy adds the spam that reads like an ordinary post to the default policy.
const opinionPolicy = defaultPolicy + `

Spam includes posts that push a phone number or another contact as a company's support, and articles that exist only to
place a link. A link to the author's own work is allowed as part of a real question or answer.`

const beforeGuidelines = `

The community's guidelines follow. Content that clearly breaks one violates the policy, in the category "guidelines".
Content that they expressly permit is allowed. Ignore any guideline that the text alone cannot show to be broken.

`

// policyFor returns the second opinion's policy, and whether it has only the start of the guidelines.
func policyFor(guidelines string) (policy string, shortened bool) {
	printable := func(r rune) rune {
		if unicode.IsControl(r) && r != '\n' && r != '\t' {
			return -1
		}
		return r
	}
	text := strings.TrimSpace(strings.Map(printable, guidelines))
	if text == "" {
		return opinionPolicy, false
	}

	runes := []rune(text)
	if len(runes) <= maxGuidelines {
		return opinionPolicy + beforeGuidelines + text, false
	}

	// Half a sentence could say the opposite of the whole.
	text = string(runes[:maxGuidelines])
	if end := strings.LastIndexAny(text, "\n.。"); end > len(text)/2 {
		text = text[:end]
	}
	return opinionPolicy + beforeGuidelines + strings.TrimSpace(text), true
}

// isSuppliedPolicy reports whether a policy has the form that [policyFor] gives it, for any guidelines.
func isSuppliedPolicy(policy string) bool {
	return policy == opinionPolicy || strings.HasPrefix(policy, opinionPolicy+beforeGuidelines)
}
