package perspective

import (
	"context"
	"maps"
	"slices"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/internal/text/langdetect"
)

// An analysis is the state of one request to score a comment.
type analysis struct {
	*request
	scorers
	names  []string // of the requested attributes, sorted
	dropIn bool     // see [domain.PerspectiveSettings]

	language string // in which the text is scored
	detected string
	guess    string // of the language detector; empty if it cannot tell
	limited  bool   // the rule has scored the comment in one of limitedLanguages
	spans    []span
	texts    []string     // the whole text, then the spans, unless the only span is the whole text
	scores   []textScores // one for each of texts
	builtin  bool         // the rule runs a module that scale.json fits

	answer answer
	gaps   []domain.PerspectiveGap
}

// Analyze scores a comment.
func (g *Handlers) Analyze(c *edge.Call) error { return g.serve(c, g.analyze) }

func (g *Handlers) analyze(c *edge.Call, r *request) (any, error) {
	names, err := r.names()
	if err != nil {
		return nil, err
	}

	by, err := g.scorers(c.Context())
	if err != nil {
		return nil, domain.Wrap("analyze.Analyze", err)
	}

	a := &analysis{request: r, scorers: by, names: names, answer: answer{Token: r.Token}}
	a.dropIn = g.Services.Site.Site().Perspective.DropIn

	err = g.fillAnswer(c.Context(), a)
	g.reportGaps(c, a)
	return &a.answer, err
}

func (g *Handlers) fillAnswer(ctx context.Context, a *analysis) error {
	a.splitText()
	rule, err := g.detectLanguage(ctx, a)
	if err != nil {
		return domain.Wrap("analyze.Analyze", err)
	}

	for _, language := range a.answer.Languages {
		if !a.supports(language) {
			return a.refuseLanguage(language)
		}
	}

	scored, err := g.scoreTexts(ctx, a, rule)
	if err != nil {
		return domain.Wrap("analyze.Analyze", err)
	}
	if scored {
		return a.collectScores()
	}

	if len(a.Languages) == 0 {
		a.answer.Languages = []string{langdetect.Undetermined}
		a.answer.Detected = a.answer.Languages
		return a.refuseLanguage(langdetect.Undetermined)
	}

	// The client named a supported language, but the text is in another one. Google did not refuse such requests, and
	// HELM discards a whole batch after one error.
	a.noteGap("", a.unscoredLanguage())
	if a.dropIn {
		a.answer.Scores = attributeScores{}
		return nil
	}
	return a.collectScores()
}

func (a *analysis) splitText() {
	a.spans = singleSpan(a.Comment.Text)
	if a.Spans {
		a.spans = sentences(a.Comment.Text)
	}

	a.texts = []string{a.Comment.Text}
	for _, s := range a.spans {
		if s.text != a.Comment.Text {
			a.texts = append(a.texts, s.text)
		}
	}
}

// scoreTexts sets a.scores, and reports whether the rule or the local model could read the comment.
// rule has the rule's outcomes, or is nil if it has yet to run.
func (g *Handlers) scoreTexts(ctx context.Context, a *analysis, rule []domain.RuleOutcome) (scored bool, err error) {
	if rule == nil {
		rule, err = g.Services.Scorer.Score(ctx, a.language, a.texts)
		if err != nil {
			return false, err
		}
	}

	a.builtin = g.isCalibrated(rule[0].Digest)
	limited := a.limited || (a.builtin && slices.Contains(limitedLanguages, a.language))
	a.scores = make([]textScores, len(rule))
	for i := range rule {
		if !a.dropIn && (a.builtin || isLimited(&rule[i])) {
			rule[i] = withoutNgrams(rule[i])
		}

		a.scores[i] = scoresOf(&rule[i])
		if a.dropIn && (limited || isLimited(&rule[i])) {
			a.scores[i].keepOnlyToxicity()
		}
	}

	model, err := g.consultModel(ctx, a, &rule[0])
	if err != nil {
		return false, err
	}

	for i := range rule {
		o := &rule[i]
		if o.Failure != "" && model == nil {
			return false, domain.Errorf(domain.Internal, "Rule %s failed to evaluate the comment: %s.", o.Rule,
				o.Failure)
		}
		if unscored(o) && (a.dropIn || model != nil) {
			clear(a.scores[i])
		}

		var byModel textScores
		if model != nil {
			byModel = scoresOf(&model[i])
		}
		a.combine(a.scores[i], byModel, a.texts[i])
	}
	return model != nil || !unscored(&rule[0]), nil
}

// combine replaces the rule's scores of a text with those for the answer. model is nil if it was not consulted.
func (a *analysis) combine(scores, model textScores, text string) {
	switch {
	case !a.builtin || !a.dropIn:
		maps.Copy(scores, model)
	case !scores.complete(): // in these languages, the rule and the model each find abuse that the other misses
		for attribute, value := range model {
			scores[attribute] = max(scores[attribute], value)
		}
	case a.isEnglish():
		toGoogleScale(scores, model, text)
	default:
		maps.Copy(scores, model)
	}
}
