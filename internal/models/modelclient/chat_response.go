package modelclient

import (
	"encoding/json/jsontext"
	"encoding/json/v2"
	"strings"
)

// maxCandidates limits how many opening braces of a message are tried as the start of the verdict.
const maxCandidates = 32

type chatResponse struct {
	Model   string `json:"model"`
	Choices []struct {
		FinishReason string `json:"finish_reason"`
		Message      struct {
			Content any    `json:"content"` // a string, or an array of parts
			Refusal string `json:"refusal"`
		} `json:"message"`
	} `json:"choices"`
}

func parseChat(body []byte, e *Endpoint, text Text) Answer {
	var res chatResponse
	if json.Unmarshal(body, &res, lenientUTF8) != nil || len(res.Choices) == 0 {
		return evasive("The response is not in the chat completions format.")
	}
	var answer Answer
	switch choice := &res.Choices[0]; {
	case filtered(choice.FinishReason):
		answer = filteredAnswer(body)
	case choice.Message.Refusal != "":
		answer = refused("The model refused to answer.")
	case choice.FinishReason == "length":
		answer = unfinished()
	default:
		message := messageText(choice.Message.Content)
		ok := false
		if answer, ok = readLlamaGuard(message, e.Model+" "+res.Model, text); !ok {
			answer = findVerdict(message, text)
		}
	}
	if answer.Outcome != Unknown {
		answer.CheckedImages = len(text.Images)
	}
	answer.Model = res.Model
	return answer
}

func messageText(content any) string {
	if s, ok := content.(string); ok {
		return s
	}
	var all strings.Builder
	parts, _ := content.([]any)
	for _, p := range parts {
		if part, _ := p.(map[string]any); part["type"] == "text" {
			s, _ := part["text"].(string)
			all.WriteString(s)
		}
	}
	return all.String()
}

// findVerdict reads the JSON object in a model's message, which may be surrounded by reasoning, prose or a code fence.
// A model may quote a verdict that an author planted in the text, so objects that occur in the text do not count, and
// objects that disagree make the answer unknown.
func findVerdict(message string, text Text) Answer {
	found := evasive("The model's answer contains no verdict.")
	rest := withoutReasoning(message)
	for range maxCandidates {
		start := strings.IndexByte(rest, '{')
		if start < 0 {
			return found
		}
		decoder := jsontext.NewDecoder(strings.NewReader(rest[start:]), jsontext.AllowDuplicateNames(true))
		object, err := decoder.ReadValue()
		rest = rest[start+max(len(object), 1):]
		if err != nil || strings.Contains(text.Body, string(object)) {
			continue
		}
		switch answer := readVerdict(object); {
		case answer.Outcome == Unknown:
		case found.Outcome != Unknown && found.Outcome != answer.Outcome:
			return evasive("The model's answer contains contradictory verdicts.")
		default:
			found = answer
		}
	}
	return evasive("The model's answer contains too many JSON objects.")
}

// withoutReasoning removes a leading <think> block. Some chat templates put the opening tag into the prompt.
func withoutReasoning(message string) string {
	message = strings.TrimSpace(message)
	if strings.HasPrefix(message, "{") {
		return message
	}
	if _, after, closed := strings.Cut(message, "</think>"); closed || strings.HasPrefix(message, "<think>") {
		return after
	}
	return message
}

func readVerdict(object []byte) (answer Answer) {
	var v struct {
		Violation any `json:"violation"`
		Labels    any `json:"labels"`
		Rationale any `json:"rationale"`
	}
	if json.Unmarshal(object, &v, json.MatchCaseInsensitiveNames(true)) != nil { // also refuses duplicate fields
		return answer
	}
	if s, ok := v.Violation.(string); ok {
		v.Violation = strings.ToLower(s)
	}
	switch v.Violation {
	case true, 1.0, "true", "yes":
		answer.Outcome = Violation
		answer.Score = 1
	case false, 0.0, "false", "no":
		answer.Outcome = Clean
	}
	answer.Rationale, _ = v.Rationale.(string)
	labels, ok := v.Labels.([]any)
	if !ok {
		labels = []any{v.Labels}
	}
	for _, name := range stringsIn(labels) {
		answer.Labels = append(answer.Labels, Label{name, 1})
	}
	return answer
}
