package modelclient

import (
	"cmp"
	"slices"
	"strings"
	"unicode"
)

// Limits of an [Answer]. Lengths are in bytes.
const (
	MaxLabels    = 8
	MaxLabel     = 40
	MaxModel     = 100
	MaxRationale = 500
)

// Outcome is what the model concluded.
type Outcome uint8

// The outcomes.
const (
	Unknown Outcome = iota // the model gave no usable answer
	Clean
	Violation
)

// Answer is a model's opinion of one text. Its strings are single lines of valid UTF-8 without control characters, but
// the model chose them: show them as plain text.
type Answer struct {
	Outcome   Outcome
	Model     string  // as the endpoint reports it, else as configured
	Labels    []Label // the violated categories, highest score first; empty unless Outcome is Violation
	Score     float64 // the highest score that counts, from 0 to 1; a chat model gives 0 or 1
	Rationale string  // for Unknown: what was wrong with the response
	// Refused marks an Unknown answer for a text that the provider or the model declined to process.
	Refused bool
	// Evasive marks an Unknown answer whose response was complete, but had no verdict. That is a refusal if the
	// endpoint passes [Client.Probe].
	Evasive bool
	// Billable is set if the endpoint has processed at least a part of the text, or may have.
	Billable bool
	// CheckedImages counts the images to which the model applied every category that counts.
	CheckedImages int
	Embedding     []byte // only from the local model

	outOfTokens bool
}

// Label is a violated category. Name consists of lowercase letters, digits and underscores.
type Label struct {
	Name  string
	Score float64
}

func unknown(reason string) Answer { return Answer{Rationale: reason} }

func evasive(reason string) Answer { return Answer{Evasive: true, Rationale: reason} }

func unfinished() Answer {
	answer := unknown("The model reached its token limit before it finished the answer. " +
		"Raise the limit, or lower the reasoning effort.")
	answer.outOfTokens = true
	return answer
}

// bounded enforces the limits, and removes the key in case the endpoint echoed it.
func (a Answer) bounded(e *Endpoint) Answer {
	a.Model = plainLine(redact(cmp.Or(a.Model, e.Model), e), MaxModel)
	a.Rationale = plainLine(redact(a.Rationale, e), MaxRationale)
	labels := a.Labels
	a.Labels = nil
	for _, l := range labels {
		l.Name = labelName(redact(l.Name, e))
		seen := slices.ContainsFunc(a.Labels, func(other Label) bool { return other.Name == l.Name })
		if a.Outcome == Violation && l.Name != "" && !seen && len(a.Labels) < MaxLabels {
			a.Labels = append(a.Labels, l)
		}
	}
	return a
}

func redact(s string, e *Endpoint) string {
	const shortest = 8 // shorter keys are placeholders for local servers, such as "none", and occur in ordinary text
	if len(e.Key) < shortest {
		return s
	}
	return strings.ReplaceAll(s, e.Key, "[key]")
}

// plainLine makes s one line of at most limit bytes, without control characters or bidirectional overrides.
func plainLine(s string, limit int) string {
	s = strings.Join(strings.FieldsFunc(strings.ToValidUTF8(s, ""), func(r rune) bool {
		return unicode.In(r, unicode.White_Space, unicode.Cc, unicode.Bidi_Control)
	}), " ")
	if len(s) <= limit {
		return s
	}
	return strings.ToValidUTF8(s[:limit-len("…")], "") + "…"
}

// labelName normalizes a category: "self-harm/intent" becomes "self_harm_intent".
func labelName(s string) string {
	s = strings.Join(strings.FieldsFunc(strings.ToLower(s), func(r rune) bool {
		return (r < 'a' || r > 'z') && (r < '0' || r > '9')
	}), "_")
	return s[:min(len(s), MaxLabel)]
}
