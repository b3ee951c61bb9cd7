// Package perspective implements an endpoint that is compatible with Google's Perspective API, so existing clients only
// have to change the base URL. Scores are the labels of the active version of the toxicity rule or of the local model,
// and an attribute's name is the label in upper case.
//
// Submitted text is neither stored nor logged.
package perspective

import (
	"errors"
	"net/http"
	"slices"
	"strings"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/internal/text/langdetect"
)

// Handlers serves the Perspective API.
type Handlers struct {
	*edge.Edge
	keys keys
}

// New returns the handlers.
func New(e *edge.Edge) *Handlers { return &Handlers{e, newKeys(e.Config.AnalyzeKeys)} }

// score is a probability between 0 and 1.
type score struct {
	Value float64 `json:"value"`
	Type  string  `json:"type"`
}

// spanScore is the score of the text range [Begin, End), in UTF-16 code units.
type spanScore struct {
	Begin int   `json:"begin"`
	End   int   `json:"end"`
	Score score `json:"score"`
}

type attributeScore struct {
	Spans   []spanScore `json:"spanScores"`
	Summary score       `json:"summaryScore"`
}

type attributeScores map[string]attributeScore

type answer struct {
	Scores    attributeScores `json:"attributeScores,omitempty"` // empty if all are below their thresholds
	Languages []string        `json:"languages"`
	Detected  []string        `json:"detectedLanguages"`
	Token     string          `json:"clientToken,omitempty"`
	// ModelFailure says why the scores are the rule's, although the local model was asked. Google has no such field.
	ModelFailure string `json:"modelFailure,omitempty"`
}

// Analyze scores a comment.
func (g *Handlers) Analyze(c *edge.Call) error { return g.serve(c, g.analyze) }

// serve authorizes and decodes a request, and calls handle. It reports a fault in the Perspective API's error format.
func (g *Handlers) serve(c *edge.Call, handle func(*edge.Call, *request) (any, error)) error {
	err := g.authorize(c)
	var r *request
	if err == nil {
		r, err = readRequest(c)
	}
	var out any
	if err == nil {
		out, err = handle(c, r)
	}
	if f := (*fault)(nil); errors.As(err, &f) {
		edge.GoogleError(c.RequestCtx, http.StatusBadRequest, f.message, f.detail)
		return nil
	}
	return c.Respond(out, err)
}

func (g *Handlers) analyze(c *edge.Call, r *request) (any, error) {
	const op = "analyze.Analyze"
	names, err := r.names()
	if err != nil {
		return nil, err
	}
	by, err := g.scorers(c.Context())
	if err != nil {
		return nil, domain.Wrap(op, err)
	}
	languages, detected := r.languages(by.ruleLanguages)
	a := &answer{Languages: languages, Detected: []string{detected}, Token: r.Token}
	if err := checkLanguages(names[0], languages, slices.Concat(by.ruleLanguages, by.modelLanguages)); err != nil {
		return r.refuseLanguage(a, err)
	}
	spans := singleSpan(r.Comment.Text)
	if r.Spans {
		spans = sentences(r.Comment.Text)
	}
	texts := []string{r.Comment.Text}
	for _, s := range spans {
		if s.text != r.Comment.Text {
			texts = append(texts, s.text)
		}
	}
	language := baseLanguage(languages[0])
	outcomes, err := g.Services.Scorer.Score(c.Context(), language, texts)
	if err != nil {
		return nil, domain.Wrap(op, err)
	}
	if wanted, needed := by.wantsModel(&outcomes[0], language, len(r.Languages) == 0, names); wanted {
		var scored []domain.RuleOutcome
		scored, a.ModelFailure = g.Services.LocalModel.ScoreLocally(c.Context(), by.model, language, texts)
		if a.ModelFailure == "" {
			outcomes = preferModel(scored, outcomes)
		} else if needed {
			return nil, domain.Errorf(domain.Unavailable, "The local model could not score the comment: %s.",
				a.ModelFailure)
		}
	}
	if len(r.Languages) == 0 && unscored(&outcomes[0]) {
		a.Languages = []string{langdetect.Undetermined}
		a.Detected = []string{langdetect.Undetermined}
		return r.refuseLanguage(a, checkLanguages(names[0], a.Languages, nil))
	}
	a.Scores, err = r.scores(names, outcomes, spans)
	return a, err
}

// scores returns the scores of the requested attributes that reach their thresholds.
func (r *request) scores(names []string, outcomes []domain.RuleOutcome, spans []span) (attributeScores, error) {
	all := make(attributeScores, len(names))
	for _, name := range names {
		s, err := scoreOf(name, outcomes, spans)
		if _, unknown := errors.AsType[*fault](err); unknown && r.Drop {
			continue
		}
		if err != nil {
			return nil, err
		}
		if s.Summary.Value >= r.Wanted[name].Threshold {
			all[name] = s
		}
	}
	return all, nil
}

// scoreOf collects the scores of an attribute. The first outcome is for the whole text, and the rest are for the spans.
// If the only span is the whole text, there is just one outcome.
func scoreOf(name string, outcomes []domain.RuleOutcome, spans []span) (a attributeScore, err error) {
	if a.Summary, err = labelScore(name, &outcomes[0]); err != nil {
		return a, err
	}
	a.Spans = make([]spanScore, len(spans))
	for i, s := range spans {
		of := &outcomes[0]
		if len(outcomes) > 1 {
			of = &outcomes[i+1]
		}
		a.Spans[i] = spanScore{Begin: s.begin, End: s.end}
		if a.Spans[i].Score, err = labelScore(name, of); err != nil {
			return a, err
		}
	}
	return a, nil
}

// labelScore returns the score of the label for an attribute, and ignores a version suffix as in TOXICITY@6. A missing
// label or a failed rule is an error, because a client would mistake zero for a real score.
func labelScore(name string, o *domain.RuleOutcome) (score, error) {
	if o.Failure != "" {
		return score{}, domain.Errorf(domain.Internal, "Rule %s failed to evaluate the comment: %s.", o.Rule, o.Failure)
	}
	attribute, _, _ := strings.Cut(name, "@")
	for i, label := range o.Labels {
		if strings.ToUpper(label) != attribute {
			continue
		}
		sure := uint16(domain.FullScore)
		if o.LabelScores != nil {
			sure = o.LabelScores[i]
		}
		return score{float64(sure) / domain.FullScore, scoreType}, nil
	}
	return score{}, refuse("INVALID_REQUEST", "Unknown requested attribute: "+truncate(name))
}
