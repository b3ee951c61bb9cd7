package gateway

import (
	"bytes"
	"crypto/rand"
	"errors"
	"mime/multipart"
	"net/http"
	"reflect"
	"strconv"
	"strings"
	"testing"

	"ticketing/domain"
	"ticketing/gateway/rules"
)

// The page of a backtest shows how far it is and what it found, escapes what users wrote, and cancels; a decision's replay is a page, too.
func TestBacktestPages(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	b := w.op.do("POST", "/api/backtests", `{"rule":"links","digest":"`+w.m.plugins[0].Digest.String()+`","config":{"max":1}}`).want(201)
	if all := w.op.do("GET", "/api/backtests", "").want(200).items(); b.str("byName") != "op" || all[0].(map[string]any)["byName"] != "op" {
		t.Errorf("nobody has asked for %s", b.Body)
	}
	path := "/plugins/backtests/" + b.str("id")
	page := string(w.op.do("GET", path, "").want(200).Body)
	for _, part := range []string{`data-backtest="/api/backtests/` + b.str("id") + `/events"`, "queued", "Cancel", "Config: provided for this backtest", "&#34;max&#34;"} {
		if !strings.Contains(page, part) {
			t.Errorf("no %s in %s", part, page)
		}
	}
	w.m.backtests.goOn(b.id("id"), func(t *domain.Backtest) {
		t.State, t.Done, t.Total = domain.BacktestDone, 7, 7
		t.Report = &domain.BacktestReport{Judged: 7, Unseen: 3, NewCaught: 60, Automatic: domain.Confusion{TruePositive: 3, FalsePositive: 1},
			Caught: []domain.Sample{{Kind: domain.KindComment, Text: "<b>bold</b>", Was: domain.Approved, Now: domain.ActionHold, Human: true}}}
	})
	page = string(w.op.do("GET", path, "").want(200).Body)
	for _, part := range []string{"7 of 7", "75.0%", "Newly caught: 60", "&lt;b&gt;bold", "by a moderator",
		"Showing a random sample of 1", "No data to compare with.", "3 decisions made before the server recorded " +
			"rule inputs"} {
		if !strings.Contains(page, part) {
			t.Errorf("no %s in %s", part, page)
		}
	}
	if strings.Contains(page, "data-backtest") || strings.Contains(page, "Cancel") {
		t.Error("it has ended, and goes on")
	}
	if list := string(w.op.do("GET", "/plugins", "").want(200).Body); !strings.Contains(list, path) ||
		!strings.Contains(string(w.op.do("GET", "/decisions", "").Body), "/replay") {
		t.Error("Rules and Decisions do not lead to backtests and replays")
	}
	w.m.backtests.goOn(b.id("id"), func(t *domain.Backtest) { t.Labels, t.Report.Labels = 5, domain.Confusion{TruePositive: 1} })
	page = string(w.op.do("GET", path, "").want(200).Body)
	if !strings.Contains(page, "Compared with your labels") || !strings.Contains(page, "5 labels") {
		t.Errorf("%s", page)
	}
	w.mod.do("GET", path, "").want(http.StatusForbidden)
	w.op.do("GET", "/plugins/backtests/nonsense", "").want(http.StatusNotFound)
	if page := string(w.op.do("GET", "/decisions/"+w.m.decisions[0].ID.String()+"/replay", "").want(200).Body); !strings.Contains(page, "exactly, with the same amount of work") {
		t.Errorf("%s", page)
	}
	w.m.replayed = func(r *domain.Replay) {
		fuel := domain.RuleReplay{Rule: "keeps", Same: true}
		fuel.Stored.Fuel, fuel.Now.Fuel = 700, 701
		r.Rules, r.SameFuel = []domain.RuleReplay{fuel}, false
	}
	shows := func(parts ...string) {
		t.Helper()
		page := string(w.op.do("GET", "/decisions/"+w.m.decisions[0].ID.String()+"/replay", "").want(200).Body)
		for _, part := range parts {
			if !strings.Contains(page, part) {
				t.Errorf("no %s in %s", part, page)
			}
		}
	}
	shows("exactly. The amount of work differs", "700, replayed 701", "with a different amount of work")
	w.m.replayed = func(r *domain.Replay) {
		r.Rules, r.Same, r.SameFuel = []domain.RuleReplay{{Rule: "late", Outside: true, Note: "It took too long then."}}, false, false
	}
	shows("cannot be reproduced from the content alone", "not compared</span> It took too long then.")
	w.m.replayed = func(r *domain.Replay) {
		r.Rules, r.Same, r.SameFuel = []domain.RuleReplay{{Rule: "odd", Note: "score 1 and 2"}}, false, false
	}
	shows("At least one result differs from the stored result", "different</span> score 1 and 2")
}

// Labels that name nothing, two things, or one thing twice, and labels that are none, are refused, and nothing starts.
func TestBacktestLabelsAreChecked(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	start := `{"rule":"links","digest":"` + w.m.plugins[0].Digest.String() + `","labels":`
	id := domain.ID{0, 7}.String()
	before := len(w.m.backtests.all)
	for in, want := range map[string]string{
		`[{"label":"bad"}]`: "Label 1: identify the item",
		`[{"key":"a","label":"bad"},{"key":"b","id":"` + id + `","label":"bad"}]`:                 "Label 2: identify the item",
		`[{"key":"` + strings.Repeat("k", 201) + `","label":"bad"}]`:                              "at most 200 bytes",
		`[{"key":"a","label":"spam"}]`:                                                            "Label 1: the label must be good or bad",
		`[{"key":"a","label":"bad"},{"key":"a","label":"good"}]`:                                  "can have only one label",
		`[` + strings.Repeat(`{"key":"a","label":"bad"},`, 50_000) + `{"key":"a","label":"bad"}]`: "Too many labels: got 50001, the maximum is 50000.",
	} {
		if r := w.op.do("POST", "/api/backtests", start+in+"}").want(http.StatusBadRequest); !strings.Contains(string(r.Body), want) {
			t.Errorf("%.100s: %s", in, r.Body)
		}
	}
	if len(w.m.backtests.all) != before {
		t.Error("one of them started")
	}
}

// multipartForm is a form with a file; without a name none was chosen.
func multipartForm(t testing.TB, fileName, file string, pairs ...string) (body, contentType string) {
	t.Helper()
	var b bytes.Buffer
	w := multipart.NewWriter(&b)
	for i := 0; i+1 < len(pairs); i += 2 {
		if err := w.WriteField(pairs[i], pairs[i+1]); err != nil {
			t.Fatal(err)
		}
	}
	part, err := w.CreateFormFile("file", fileName)
	if err == nil {
		_, err = part.Write([]byte(file))
	}
	if err = errors.Join(err, w.Close()); err != nil {
		t.Fatal(err)
	}
	return b.String(), w.FormDataContentType()
}

// backtest sends the form of a rule with a file of labels, as a browser does whose button starts a backtest.
func (c *console) backtest(fileName, file string, more ...string) answer {
	c.t.Helper()
	fields := []string{csrfField, c.token("/plugins/links"), keyField, rand.Text(), "version", "1", "active", c.second.Digest.String(), "config", `{"max": 7}`, "onFailure", "allow", "scope", "post", "older", "1"}
	for _, name := range domain.LimitNames() {
		fields = append(fields, "limits."+name, "")
	}
	body, contentType := multipartForm(c.w.t, fileName, file, append(fields, more...)...)
	return c.send("POST", "/plugins/links/backtest", body, "Content-Type", contentType)
}

// The form of a rule starts a backtest with labels from a file, and one without.
func TestBacktestFormTakesLabels(t *testing.T) {
	c := newConsole(t)
	c.page("/plugins/links", `formaction="/plugins/links/backtest" formenctype="multipart/form-data"`, `name="file" type="file" accept=".csv,text/csv"`)
	id := domain.ID{0, 7}
	for _, tc := range []struct {
		name, file string
		want       domain.Labels
	}{
		{"ids.csv", "id,label\n" + id.String() + ",spam\n", domain.Labels{Bad: []domain.ID{id}}},
		{"psy.csv", "COMMENT_ID,AUTHOR,CLASS\nz1,Ann,1\nz2,Bob,0\nz3,Cleo,\n", domain.Labels{
			Good: []domain.ID{domain.ImportedAs("youtube:z2")}, Bad: []domain.ID{domain.ImportedAs("youtube:z1")}}},
		{"", "", domain.Labels{}},
	} {
		a := c.backtest(tc.name, tc.file, "scope", "comment").want(http.StatusSeeOther) // all fields that there are
		asked := c.w.m.backtests.asked
		got := asked[len(asked)-1]
		if !strings.HasPrefix(a.Header.Get("Location"), "/plugins/backtests/") || got.Digest != c.second.Digest || string(got.Config) != `{"max": 7}` || !reflect.DeepEqual(got.Labels, tc.want) {
			t.Errorf("%q: %v, %+v", tc.name, a.Header, got)
		}
	}
}

// What is wrong with a file of labels stands beside its field, the rest of the form is as it was, and nothing starts.
func TestBacktestFormSaysWhatIsWrong(t *testing.T) {
	c := newConsole(t)
	before := len(c.w.m.backtests.all)
	kept := []string{`value="` + c.second.Digest.String() + `" selected`, `value="allow" selected`, `value="post" checked`, `value="comment"> comments`, `name="older" value="1" checked`}
	var many strings.Builder
	many.WriteString("key,label\n")
	for i := range domain.MaxLabels + 1 {
		many.WriteString(strconv.Itoa(i) + ",1\n")
	}
	for in, want := range map[string]string{
		"key,label\nk,1\nk,0\n":                           "The labels file could not be read: line 3: the item is labeled good here but bad in line 2.",
		"key,label\nk,<maybe>\n":                          "line 2: the label &#34;&lt;maybe&gt;&#34; is not recognized",
		"key,label\n" + strings.Repeat("k", 201) + ",1\n": "at most 200 bytes",
		"text,label\nx,1\n":                               "missing column id or item",
		"key,label\nk,\n":                                 "This file contains no labels.",
		"":                                                "cannot read the header row",
		many.String():                                     "there are more than 50000 labels",
		strings.Repeat("x", rules.MaxLabelsFile+1): "The labels file must be at most 4 MiB.",
	} {
		page := c.says(c.backtest("l.csv", in).want(http.StatusBadRequest), append(kept, want, `id="e-labels"`, `aria-describedby="e-labels h-labels" aria-invalid="true"`, "{&#34;max&#34;: 7}")...)
		if strings.Contains(page, "Choose the file again") {
			t.Errorf("%.20q: the file is at fault, and is asked for as it was", in)
		}
	}
	body, contentType := multipartForm(t, "l.csv", "key,label\nk,1\n", csrfField, c.token("/plugins/links"), "active", c.second.Digest.String(), "config", "{nonsense")
	c.says(c.send("POST", "/plugins/links/backtest", body, "Content-Type", contentType).want(http.StatusBadRequest), `id="e-config"`, "Choose the file again")
	body, contentType = multipartForm(t, "l.csv", "key,label\nk,1\n", "active", c.second.Digest.String(), "config", "{}")
	c.send("POST", "/plugins/links/backtest", body, "Content-Type", contentType).want(http.StatusForbidden) // no token
	if len(c.w.m.backtests.all) != before {
		t.Error("one of them started")
	}
}
