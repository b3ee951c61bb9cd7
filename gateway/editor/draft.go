package editor

import (
	"archive/zip"
	"bytes"
	"cmp"
	"maps"
	"net/http"
	"slices"
	"strings"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/rules"
)

// tried is the result of a sample.
type tried struct {
	domain.ScriptResult
	TimeLimit uint32 // µs that the rule gets for an item in production
}

// Verdict is the result in words.
func (t *tried) Verdict() string {
	switch o := &t.Outcome; {
	case o.Failure != "":
		return "failed"
	case o.Abstain:
		return "abstained"
	case o.Action == domain.ActionNone:
		return "no objection"
	}
	return t.Outcome.Action.String()
}

// Badge is the CSS class of the verdict.
func (t *tried) Badge() string {
	if t.Outcome.Failure != "" {
		return "bad"
	}
	return t.Outcome.Action.String()
}

// DraftForm handles the buttons that store nothing.
func (g *Handlers) DraftForm(c *edge.Call) error {
	p, f, err := g.readForm(c)
	if err != nil {
		return err
	}
	switch do := f.Get("do"); {
	case c.Resumed():
		_, err = c.Meta() // says that the draft was restored; someone else may have signed in, so nothing runs
	case do == "download":
		if err = g.download(c, p); err == nil {
			return nil
		}
	case do == "add-test":
		err = g.addTest(c, p, f)
	case strings.HasPrefix(do, removePrefix):
		err = g.removeTest(c, p, strings.TrimPrefix(do, removePrefix))
	case strings.HasPrefix(do, acceptPrefix):
		err = g.acceptResult(c, p, strings.TrimPrefix(do, acceptPrefix))
	case do == "test":
		err = g.test(c, p)
	case do == "backtest":
		err = g.backtest(c, p, f)
	default:
		err = g.try(c, p, f)
	}
	if err != nil {
		return g.showError(c, p, err)
	}
	return g.show(c, http.StatusOK, p, nil)
}

// try runs the script on the sample, under the limits of the plugin's rule if it has one. As in a golden test, the time
// limit is the highest possible, so that a busy server does not look like a bug in the script.
func (g *Handlers) try(c *edge.Call, p *page, f *edge.Form) error {
	module, err := g.Services.Scripts.Build(p.project)
	if err != nil {
		return err
	}
	config, err := rules.FormConfig(f)
	if err != nil {
		return err
	}
	sample, err := rules.SampleItem(f)
	if err != nil {
		return err
	}
	item, err := rules.BuildItem(c, sample)
	if err != nil {
		return err
	}

	stored, err := readPlugin(c, p.Name)
	if err != nil {
		return err
	}
	rule := domain.Rule{Name: cmp.Or(p.Name, "script"), Config: config, Limits: stored.rule.Limits}
	timeLimit := g.Services.Plugins.Effective(rule, domain.Manifest{}).WallMicros
	_, most := g.Services.Plugins.Limits()
	rule.Limits.WallMicros = most.WallMicros
	result, err := g.Services.Scripts.Try(c.Context(), module, rule, item)
	if err != nil {
		return domain.Wrap("editor.try", err)
	}
	p.Tried = &tried{result, timeLimit}
	p.Problem = failureOf(&p.Tried.ScriptResult)
	return nil
}

func (g *Handlers) test(c *edge.Call, p *page) error {
	module, err := g.Services.Scripts.Build(p.project)
	if err != nil {
		return err
	}
	return g.runTests(c, p, module)
}

// backtest compares the script with the rules that run now, on recent content.
func (g *Handlers) backtest(c *edge.Call, p *page, f *edge.Form) error {
	module, err := g.Services.Scripts.Build(p.project)
	if err != nil {
		return err
	}
	config, err := rules.FormConfig(f)
	if err != nil {
		return err
	}
	stored, err := readPlugin(c, cmp.Or(p.Name, "script"))
	if err != nil {
		return err
	}

	result := g.rules.BacktestScript(c, &stored.rule, module, config)
	if result.Problem != "" && g.runTests(c, p, module) == nil && p.Failing() > 0 {
		return nil // the tests' results have the line of an error, and the buttons that update a test
	}

	p.Backtest = result
	return nil
}

func (g *Handlers) runTests(c *edge.Call, p *page, module []byte) (err error) {
	if p.Results, err = g.Services.Scripts.Test(c.Context(), module); err != nil {
		return domain.Wrap("editor.runTests", err)
	}
	p.Tested = true
	for i := range p.Results {
		if p.Problem = failureOf(&p.Results[i]); p.Problem != nil {
			break
		}
		if f := p.Results[i].Fault; f != nil && scriptLine.MatchString(f.Got) { // the script did not start
			p.Problem = locate("", f.Got)
			break
		}
	}
	return nil
}

// addTest appends the sample to the tests file, and runs the tests.
func (g *Handlers) addTest(c *edge.Call, p *page, f *edge.Form) error {
	sample, err := rules.SampleItem(f)
	if err != nil {
		return err
	}
	item, err := rules.BuildItem(c, sample)
	if err != nil {
		return err
	}
	var want domain.Action
	if want.UnmarshalText([]byte(f.Get("expect"))) != nil {
		return domain.InvalidField("expect", "Choose the verdict that the test expects.")
	}
	if sample.Format != "html" && item.Text == sample.Text {
		sample.Format = "" // it makes no difference
	}
	tests, err := appendTest(p.project.Tests, &sample, want)
	if err != nil {
		return err
	}
	p.project.Tests = tests
	p.NewTests = tests
	return g.test(c, p)
}

// download sends the project's directory as a ZIP file. The files need not be valid, so unfinished work can leave too.
func (g *Handlers) download(c *edge.Call, p *page) error {
	const op = "editor.download"
	if err := p.applyName(); err != nil {
		return err
	}
	files, err := g.Services.Scripts.Files(p.Name, p.project)
	if err != nil {
		return domain.Wrap(op, err)
	}
	var archive bytes.Buffer
	w := zip.NewWriter(&archive)
	for _, path := range slices.Sorted(maps.Keys(files)) {
		entry, err := w.CreateHeader(&zip.FileHeader{Name: p.Name + "/" + path, Method: zip.Deflate, Modified: c.At})
		if err == nil {
			_, err = entry.Write(files[path])
		}
		if err != nil {
			return domain.Wrap(op, err)
		}
	}
	if err := w.Close(); err != nil {
		return domain.Wrap(op, err)
	}
	c.SetContentType("application/zip")
	c.Response.Header.Set("Content-Disposition", `attachment; filename="`+p.Name+`.zip"`)
	c.SetBody(archive.Bytes())
	return nil
}
