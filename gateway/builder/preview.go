package builder

import (
	"bytes"
	"encoding/json/jsontext"
	"slices"

	"ticketing/domain"
	"ticketing/gateway/conditionform"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
	"ticketing/internal/rules/conditions"
	"ticketing/internal/rules/ruleitem"
)

// Preview answers POST /api/rules/conditions/preview.
func (g *Handlers) Preview(c *edge.Call) error {
	var in struct {
		Config jsontext.Value `json:"config"`
	}
	if err := c.JSON(&in); err != nil {
		return err
	}
	if in.Config.Kind() != '{' {
		return domain.InvalidField("config", "The config must be a JSON object.")
	}
	config, err := conditions.Parse(bytes.Clone(in.Config))
	if err != nil {
		return domain.InvalidField("config", "The config is invalid: %v.", err)
	}
	result, err := g.preview(c, config, domain.PreviewRequest{})
	return c.Respond(&result, err)
}

// preview runs a valid config in the request's space.
func (g *Handlers) preview(c *edge.Call, config *conditions.Config,
	r domain.PreviewRequest) (result domain.RulePreview, err error) {
	for i := range config.Rules {
		config.Rules[i].Tests = nil // the plugin host would refuse a draft whose tests fail
	}
	r.Space = c.Slug()
	if r.Config, err = config.Marshal(); err == nil {
		result, err = g.Services.Previews.PreviewRules(c.Context(), r)
	}
	return result, domain.Wrap("builder.preview", err)
}

// openSamples is how many samples the preview panel shows before it is expanded.
const openSamples = 4

// previewView is the editor's preview panel.
type previewView struct {
	Loading bool                // the page asks for the result after it has loaded
	Problem string              // why there is no result
	Result  *domain.RulePreview // nil if there is a problem, or no condition has a value yet
	Samples []sampleView
	More    []sampleView // the samples after the first few, which are collapsed
	Tests   []testView
	Failing int
}

// Share returns the matches as a percentage of the evaluated content.
func (v *previewView) Share() string {
	return web.Share(float64(v.Result.Matched) / float64(v.Result.Evaluated))
}

// A sampleView is content in the preview panel.
type sampleView struct {
	*domain.PreviewSample
	Pieces []web.Piece // of the text
	Mark   string      // "match" or "skip" if the content is a test
}

// Age describes the age of the author's account when they wrote the content.
func (s sampleView) Age() string { return ageText(s.AuthorAge) }

// Link returns the path of the content's page. External content has none.
func (s sampleView) Link() string {
	if s.Kind == domain.KindText {
		return ""
	}
	return domain.ItemPath(s.Kind, s.Subject, s.Post)
}

// A testView is one of the rule's tests with its current result.
type testView struct {
	Key     string
	Match   bool
	Content *domain.PreviewSample // nil if the test has not run, or its content was deleted
	Passes  bool
	// Carry says that the form needs a hidden field for the test's mark, because no sample has buttons for it.
	Carry bool
}

// newPreview returns a panel that lists the draft's tests, but has no results yet.
func newPreview(d *draft, tests []conditions.Test) *previewView {
	v := &previewView{}
	for i := range tests {
		_, marked := d.Marks[tests[i].Item.Decision]
		v.Tests = append(v.Tests, testView{Key: testKey(&tests[i]), Match: tests[i].Match, Carry: marked})
	}
	return v
}

// evaluate runs the draft's conditions, without those that have no value yet, and its tests.
func (g *Handlers) evaluate(c *edge.Call, d *draft, set *ruleSet, r domain.PreviewRequest) (*previewView, error) {
	stored := set.find(d.Original)
	tests := d.tests(stored)
	v := newPreview(d, tests)
	if d.When.Blank() {
		return v, nil
	}
	config := &conditions.Config{
		JudgeStaff:  set.JudgeStaff,
		FoldLetters: set.FoldLetters,
		Rules:       []conditions.Rule{{Name: "draft", When: d.When.Node(), BodyOnly: d.bodyOnly(stored)}},
	}
	if err := config.Validate(); err != nil {
		return v, d.explain(err, 0)
	}
	for i := range tests {
		r.Tests = append(r.Tests, previewTest(&tests[i].Item))
	}
	result, err := g.preview(c, config, r)
	if err != nil {
		return v, d.explain(err, 0)
	}
	if d.Action != conditions.Hold && d.Action != conditions.Reject {
		result.Names = nil
	}
	v.show(&result, conditionform.NewHighlighter(d.When))
	return v, nil
}

func previewTest(s *domain.TestItem) (t domain.PreviewTest) {
	if s.Decision != "" {
		t.Decision, _ = domain.ParseID(s.Decision) // a malformed ID finds no content
		return t
	}
	t.Item = ruleitem.Build(s)
	t.Outcomes = t.Item.Scenario.Outcomes
	return t
}

func (v *previewView) show(result *domain.RulePreview, h conditionform.Highlighter) {
	v.Result = result
	for i, content := range result.Tests {
		t := &v.Tests[i]
		t.Content = content
		if content != nil {
			if t.Passes = t.Match == (content.Action != domain.ActionNone); !t.Passes {
				v.Failing++
			}
		}
	}
	for i := range result.Samples {
		s := sampleView{PreviewSample: &result.Samples[i], Pieces: h.Pieces(result.Samples[i].Text)}
		if at := slices.IndexFunc(v.Tests, func(t testView) bool { return t.Key == s.Decision.String() }); at >= 0 {
			s.Mark, v.Tests[at].Carry = v.Tests[at].Mark(), false
		}
		if i < openSamples {
			v.Samples = append(v.Samples, s)
		} else {
			v.More = append(v.More, s)
		}
	}
}

// Mark returns the value of the test's form field.
func (t testView) Mark() string {
	if t.Match {
		return "match"
	}
	return "skip"
}

// problemOf returns the message of an error that the preview panel shows in place of a result.
func problemOf(err error) (message string, ok bool) {
	e, ok := web.AsError(err)
	if !ok || (e.Kind != domain.Invalid && e.Kind != domain.Limited && e.Kind != domain.Unavailable) {
		return "", false
	}
	if len(e.Fields) > 0 {
		return e.Fields[0].Message, true
	}
	return e.Msg, e.Msg != ""
}
