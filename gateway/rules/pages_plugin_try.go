package rules

import (
	"cmp"
	"net/http"
	"net/url"
	"strings"
	"time"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// playground is the data of the page for testing a rule on a text.
type playground struct {
	pluginTop
	Sample
	Digest, Config           string // in the form
	From                     string // describes the source of a prefilled config
	Kinds                    []string
	Result                   *api.Tried
	Tried                    *domain.PluginVersion
	HeadlineMarks, TextMarks []web.Piece // with the config's words highlighted
	Marked                   bool
}

// Sample holds the form fields that describe an item on which a rule is tried.
type Sample struct {
	Kind, Headline, Text              string
	Format, Tags, More                string // More has further properties of the item, as JSON
	Author, Days, Locale              string
	Approved, Rejected, Held, Reports string
}

// SampleOf returns the sample as it was typed.
func SampleOf(f *edge.Form) Sample {
	return Sample{
		Kind:     f.Get("kind"),
		Headline: f.Get("title"),
		Text:     f.Get("text"),
		Format:   f.Get("format"),
		Tags:     f.Get("tags"),
		More:     f.Get("item"),
		Author:   f.Get("author"),
		Days:     f.Get("days"),
		Locale:   f.Get("locale"),
		Approved: f.Get("approved"),
		Rejected: f.Get("rejected"),
		Held:     f.Get("held"),
		Reports:  f.Get("reports"),
	}
}

// Shown returns the versions that can be tested.
func (p *playground) Shown() (all []domain.PluginVersion) {
	for _, v := range p.Versions {
		if v.State.Runnable() || v.State == domain.VersionQuarantined {
			all = append(all, v)
		}
	}
	return all
}

// Verdict returns the result as one word for a badge.
func (p *playground) Verdict() string {
	switch o := &p.Result.Outcome; {
	case o.Failure != "":
		return "failed"
	case o.Abstain:
		return "abstained"
	default:
		return o.Action.String()
	}
}

// TryPage shows the form for trying a comment. With the parameter "text", it also shows the verdict on that text.
func (g *Handlers) TryPage(c *edge.Call) error {
	p, err := g.newPlayground(c)
	if err != nil {
		return err
	}
	v, err := p.requestedVersion(c)
	if err != nil {
		return err
	}
	p.Kind = "comment"
	if v != nil {
		p.Digest = v.Digest.String()
	}
	p.Config, p.From = g.preset(&p.pluginCard, v)
	if p.Text, err = c.Query("text"); err != nil {
		return err
	}

	if p.Text != "" {
		values := url.Values{"digest": {p.Digest}, "config": {p.Config}, "kind": {p.Kind}, "text": {p.Text}}
		if err := p.evaluate(g, c, &edge.Form{Values: values}); err != nil {
			return err
		}
	}
	return g.showTry(c, http.StatusOK, p, nil)
}

func (g *Handlers) newPlayground(c *edge.Call) (*playground, error) {
	top, err := g.pluginTop(c, "try")
	return &playground{pluginTop: top, Kinds: ruleKinds}, err
}

func (g *Handlers) showTry(c *edge.Call, status int, p *playground, f *web.FormErrors) error {
	return g.Render(c, status, "plugin_try.html", web.View{
		Title:  "Try " + p.Name,
		Tab:    "plugins",
		Wide:   true,
		Errors: f,
		Data:   p,
	})
}

// TryForm evaluates a text, and shows the result above the form.
func (g *Handlers) TryForm(c *edge.Call) error {
	p, err := g.newPlayground(c)
	if err != nil {
		return err
	}
	f, err := c.Form()
	if err != nil {
		return err
	}
	if f.Values.Has("settings") {
		return g.trySettings(c, p, f)
	}

	p.Digest = f.Get("digest")
	p.Config = f.Get("config")
	p.Sample = SampleOf(f)
	if err := p.evaluate(g, c, f); err != nil {
		return g.RedisplayForm(c, err, func(status int,
			fs *web.FormErrors) error {
			return g.showTry(c, status, p, fs)
		})
	}
	return g.showTry(c, http.StatusOK, p, nil)
}

// evaluate runs the selected version on the form's item, and highlights the words that its config lists.
func (p *playground) evaluate(g *Handlers, c *edge.Call, f *edge.Form) error {
	var in tryInput
	var err error
	if in.Digest, in.Config, err = formVersionConfig(f, "digest"); err != nil {
		return err
	}
	sample, err := SampleItem(f)
	if err != nil {
		return err
	}
	sample.Author.Name = cmp.Or(sample.Author.Name, c.Caller.Name)
	item, err := BuildItem(c, sample)
	if err != nil {
		return err
	}

	if p.Result, err = g.tryItem(c, p.Name, &in, item); err != nil {
		return err
	}
	p.Tried = p.Version(p.Result.Outcome.Digest)
	config := []byte(in.Config)
	if len(config) == 0 && p.Rule != nil {
		config = p.Rule.Config
	}

	builtin := p.Tried != nil && p.Tried.Builtin
	listed := g.RuleMarker(c.Context(), &domain.Rule{Name: p.Name, Trusted: builtin, Config: config})
	p.HeadlineMarks = web.Marked(item.Title, listed)
	p.TextMarks = web.Marked(item.Text, listed)
	for _, m := range append(p.HeadlineMarks, p.TextMarks...) {
		p.Marked = p.Marked || m.Mark
	}
	return nil
}

// SampleItem parses the fields of a [Sample]. It uses the spellings that every release accepts in a golden test.
func SampleItem(f *edge.Form) (domain.TestItem, error) {
	s := SampleOf(f)
	t := domain.TestItem{
		Title:  s.Headline,
		Text:   s.Text,
		Format: s.Format,
		Locale: s.Locale,
		Author: domain.TestAuthor{Name: s.Author, AsString: s.Author != ""},
	}

	var faults domain.Fields
	if s.Kind == "post" {
		t.Kind = s.Kind
	} else if s.Kind != "comment" {
		faults.Add("kind", "The kind must be post or comment.")
	}

	const most = 1_000_000
	t.AuthorAge = int64(formNumber(&faults, f, "days", 36_500)) * (24 * time.Hour).Milliseconds()
	t.Counts = domain.Counts{
		Approved: formNumber(&faults, f, "approved", most),
		Rejected: formNumber(&faults, f, "rejected", most),
		Held:     formNumber(&faults, f, "held", most),
		Reports:  formNumber(&faults, f, "reports", most),
	}
	if err := faults.Err(); err != nil {
		return t, err
	}

	var err error
	t.Tags, err = domain.ParseTags(strings.Split(s.Tags, ",")...)
	if err != nil || strings.TrimSpace(s.More) == "" {
		return t, err
	}

	// A pasted item with a text of its own has its own format too.
	var pasted domain.TestItem
	if decodeItem([]byte(s.More), &pasted) == nil && pasted.Text != "" {
		t.Format = ""
	}
	err = decodeItem([]byte(s.More), &t)
	return t, err
}
