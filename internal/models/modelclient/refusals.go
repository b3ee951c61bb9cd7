package modelclient

import (
	"encoding/json/v2"
	"maps"
	"net/http"
	"slices"
	"strings"
)

// harmCategories are the content filters of Azure OpenAI that find harm. The others find jailbreak attempts,
// copyrighted material or listed words, which says nothing about the operator's policy.
var harmCategories = []string{"hate", "self_harm", "sexual", "violence"}

func refused(reason string) Answer { return Answer{Refused: true, Rationale: reason} }

// filtered reports whether a chat completion's finish reason says that the provider has blocked it.
func filtered(reason string) bool {
	reason, _, _ = strings.Cut(strings.ToLower(reason), ":")
	return slices.Contains([]string{"content_filter", "refusal", "safety", "prohibited_content", "blocklist"}, reason)
}

// failedGeneration reads the error with which Groq reports a message that is not the requested JSON. Unless the model
// has answered in prose, it has run out of tokens, either while reasoning or in the middle of the object.
func (r response) failedGeneration() (answer Answer, ok bool) {
	fields := errorFields(r.body)
	if fields["code"] != "json_validate_failed" {
		return Answer{}, false
	}

	answer = unfinished()
	message, _ := fields["failed_generation"].(string)
	if message != "" && !strings.HasPrefix(message, "{") && !strings.HasPrefix(message, "max completion tokens") {
		answer = evasive("The model's answer contains no verdict.")
	}
	answer.Billable = true
	return answer, true
}

// refusal returns the answer for an error response that says that the text has caused it.
func (r response) refusal(text Text) (answer Answer, ok bool) {
	if answer, ok := r.failedGeneration(); ok {
		return answer, true
	}

	// Some servers quote the request, and the text must not choose its own result.
	says := func(words ...string) bool { return r.mentions(words...) && !mentions(text.Body, words...) }
	answer = filteredAnswer(r.body)
	switch {
	case answer.Outcome == Violation:
		return answer, true
	case r.rateLimited():
	case r.status == http.StatusRequestEntityTooLarge, r.status == http.StatusBadRequest &&
		says("comment_too_long", "too many bytes", "context_length", "context length", "context_size", "context size"):
		return refused("The text is too long for the model."), true
	case r.status == http.StatusBadRequest && says("language_not_supported"):
		return unknown("The model does not support the language of the text."), true
	case r.status == http.StatusBadRequest && says("comment_empty"):
		return unknown("The text is empty."), true
	case r.status/100 == 4 && says("content_filter", "content_policy_violation", "invalid_prompt"):
		return answer, true
	}
	return Answer{}, false
}

// filteredAnswer reads a response that a provider's content filter has blocked. It is a violation if the response names
// a harm category, and otherwise a refusal.
func filteredAnswer(body []byte) Answer {
	names := filteredCategories(decode(body))
	if len(names) == 0 {
		return refused("The provider refused to process the text.")
	}
	answer := Answer{Outcome: Violation, Score: 1, Rationale: "The provider's content filter blocked the text."}
	for _, name := range names {
		answer.Labels = append(answer.Labels, Label{name, 1})
	}
	return answer
}

// decode returns nil for anything but JSON.
func decode(data []byte) (value any) {
	if json.Unmarshal(data, &value, lenientUTF8) != nil {
		return nil
	}
	return value
}

// filteredCategories finds the harm categories in the formats of Azure OpenAI and OpenRouter. It searches at any depth,
// because the place differs between API versions, and gateways wrap the provider's response in their own.
func filteredCategories(value any) (names []string) {
	list, _ := value.([]any)
	for _, item := range list {
		names = append(names, filteredCategories(item)...)
	}
	object, _ := value.(map[string]any)
	for _, key := range slices.Sorted(maps.Keys(object)) {
		switch inner, _ := object[key].(map[string]any); {
		case inner["filtered"] == true && slices.Contains(harmCategories, key):
			names = append(names, key)
		case key == "metadata":
			reasons, _ := inner["reasons"].([]any)
			names = append(names, stringsIn(reasons)...)
			raw, _ := inner["raw"].(string) // the response that OpenRouter got from its provider
			names = append(names, filteredCategories(decode([]byte(raw)))...)
		default:
			names = append(names, filteredCategories(object[key])...)
		}
	}
	return names
}

func stringsIn(values []any) (all []string) {
	for _, value := range values {
		if s, ok := value.(string); ok {
			all = append(all, s)
		}
	}
	return all
}
