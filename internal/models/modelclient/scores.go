package modelclient

import (
	"cmp"
	"encoding/json/v2"
	"fmt"
	"maps"
	"slices"
	"strings"
)

// DefaultPerspectiveThreshold applies if [Endpoint.Threshold] is 0, because Perspective returns only scores.
const DefaultPerspectiveThreshold = 0.7

const scoresInRationale = 3

type moderationsRequest struct {
	Model string `json:"model,omitempty"`
	Input any    `json:"input"`
}

type moderationsResponse struct {
	Model   string `json:"model"`
	Results []struct {
		Flagged    *bool               `json:"flagged"` // some compatible servers omit it
		Categories map[string]bool     `json:"categories"`
		Scores     map[string]float64  `json:"category_scores"`
		Applied    map[string][]string `json:"category_applied_input_types"`
	} `json:"results"`
}

func parseModerations(body []byte, e *Endpoint, text Text) Answer {
	var res moderationsResponse
	if json.Unmarshal(body, &res, lenientUTF8) != nil || len(res.Results) != 1 {
		return evasive("The response is not in the moderations format.")
	}
	result := &res.Results[0]
	if len(e.Categories) > 0 {
		wanted := map[string]bool{}
		for _, name := range e.Categories {
			wanted[labelName(name)] = true
		}
		maps.DeleteFunc(result.Scores, func(name string, _ float64) bool { return !wanted[labelName(name)] })
	}
	if e.Threshold == 0 && result.Flagged == nil && len(result.Categories) == 0 {
		return unknown("The response has no flags. Set a threshold to use its scores.")
	}
	answer := scoredAnswer(result.Scores, func(l Label) bool {
		return (e.Threshold > 0 && l.Score >= e.Threshold) || (e.Threshold == 0 && result.Categories[l.Name])
	})
	flagged := result.Flagged != nil && *result.Flagged
	if flagged && answer.Outcome == Clean && e.Threshold == 0 && len(e.Categories) == 0 {
		answer.Outcome = Violation
	}
	if answer.Outcome != Unknown && appliedToImages(result.Scores, result.Applied) {
		answer.CheckedImages = len(text.Images)
	}
	answer.Model = res.Model
	return answer
}

type perspectiveRequest struct {
	Comment struct {
		Text string `json:"text"`
	} `json:"comment"`
	Attributes map[string]struct{} `json:"requestedAttributes"`
	Languages  []string            `json:"languages,omitempty"`
	DoNotStore bool                `json:"doNotStore"`
}

func newPerspectiveRequest(e *Endpoint, text Text) perspectiveRequest {
	req := perspectiveRequest{Attributes: map[string]struct{}{}, DoNotStore: true}
	req.Comment.Text = text.Body
	for _, name := range e.Categories {
		req.Attributes[strings.ToUpper(name)] = struct{}{}
	}
	if len(e.Categories) == 0 {
		req.Attributes["TOXICITY"] = struct{}{}
	}
	if language, _, _ := strings.Cut(text.Language, "-"); language != "" && language != "und" {
		req.Languages = []string{language}
	}
	return req
}

type perspectiveResponse struct {
	Scores map[string]struct {
		Summary *struct {
			Value float64 `json:"value"` // protobuf's JSON omits a value of 0
		} `json:"summaryScore"`
	} `json:"attributeScores"`
}

func parsePerspective(body []byte, e *Endpoint, _ Text) Answer {
	var res perspectiveResponse
	if json.Unmarshal(body, &res, lenientUTF8) != nil {
		return evasive("The response is not in the Perspective format.")
	}
	scores := map[string]float64{}
	for name, attribute := range res.Scores {
		if attribute.Summary == nil {
			return unknown("The response has an attribute without a score.")
		}
		scores[name] = attribute.Summary.Value
	}
	threshold := cmp.Or(e.Threshold, DefaultPerspectiveThreshold)
	answer := scoredAnswer(scores, func(l Label) bool { return l.Score >= threshold })
	answer.Model = cmp.Or(e.Model, Perspective)
	return answer
}

// scoredAnswer builds the answer of a model that returns scores instead of a rationale.
func scoredAnswer(scores map[string]float64, violates func(Label) bool) Answer {
	var all []Label
	for name, score := range scores {
		if score < 0 || score > 1 {
			return unknown("The response has a score outside the range 0 to 1.")
		}
		all = append(all, Label{name, score})
	}
	if len(all) == 0 {
		return unknown("The response has no score for the configured categories.")
	}
	slices.SortFunc(all, func(a, b Label) int {
		return cmp.Or(cmp.Compare(b.Score, a.Score), cmp.Compare(a.Name, b.Name))
	})
	answer := Answer{Outcome: Clean, Score: all[0].Score}
	var highest []string
	for i, l := range all {
		if violates(l) {
			answer.Outcome, answer.Labels = Violation, append(answer.Labels, l)
		}
		if i < scoresInRationale {
			highest = append(highest, fmt.Sprintf("%s %.2f", l.Name, l.Score))
		}
	}
	answer.Rationale = "Scores: " + strings.Join(highest, ", ") + "."
	return answer
}
