package rules_test

import (
	"context"
	"crypto/rand"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"

	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/browser"
	"ticketing/test/testutil/testserver"
)

func TestBacktestPages(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	op := s.Operator.Token()
	f := newPluginFixture(s)
	post := s.Post(s.Member("ann"), "", "Which bicycle?")

	started := s.Do(op, "POST", "/api/backtests",
		`{"rule":"house","digest":"`+f.first+`","config":{"max":1}}`).Want(201)
	name := must(s.Operator.Me(s.Ctx)).Name
	assert.Equal(t, "who started the backtest", started.Field("byName"), name)
	s.Get(op, "/api/backtests").Want(200, `"byName":"`+name+`"`)

	path := "/plugins/backtests/" + started.Field("id")
	s.Get(op, path).Want(200, "Config: provided for this backtest", "&#34;max&#34;")
	s.Get(op, "/plugins").Want(200, path)
	s.Get(s.Moderator("mia").Token(), path).Want(403)
	s.Get(op, "/plugins/backtests/nonsense").Want(404)

	replay := "/decisions/" + s.LastDecision(post.ID).ID.String() + "/replay"
	s.Get(op, "/decisions").Want(200, replay)
	s.Get(op, replay).Want(200, "exactly, with the same amount of work")
}

func TestBacktestLabelsAreChecked(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	start := `{"rule":"links","digest":"` + s.PluginDigest("links") + `","labels":[`
	const valid = `{"key":"a","label":"bad"}`

	for _, tc := range []struct{ labels, want string }{
		{`{"label":"bad"}`, "Label 1: identify the item"},
		{valid + `,{"key":"b","id":"` + domain.ID{0, 7}.String() + `","label":"bad"}`, "Label 2: identify the item"},
		{`{"key":"` + strings.Repeat("k", 201) + `","label":"bad"}`, "at most 200 bytes"},
		{`{"key":"a","label":"spam"}`, "Label 1: the label must be good or bad"},
		{valid + `,{"key":"a","label":"good"}`, "can have only one label"},
		{strings.Repeat(valid+",", 50_000) + valid, "Too many labels: got 50001, the maximum is 50000."},
	} {
		s.Do(s.Operator.Token(), "POST", "/api/backtests", start+tc.labels+"]}").Want(400, tc.want)
	}
	assert.Equal(t, "the backtests", must(s.Operator.Backtests(s.Ctx, 10)), nil)
}

// backtest submits the form with a labels file.
func (f *pluginFixture) backtest(filename, file string) browser.Response {
	f.site.T.Helper()
	fields := []string{"csrf_token", f.csrfToken(), "idempotency_key", rand.Text(), "active", f.second,
		"config", `{"max": 7}`}
	body, contentType := testserver.Multipart(filename, []byte(file), fields...)
	return f.browser.Do("POST", "/plugins/house/backtest?version="+f.second, body, "Content-Type", contentType)
}

// backtestSpy records the latest command, because the API does not return a backtest's labels.
type backtestSpy struct {
	domain.BacktestService
	latest atomic.Pointer[domain.StartBacktest]
}

func (b *backtestSpy) StartBacktest(ctx context.Context, c domain.StartBacktest) (domain.Backtest, error) {
	b.latest.Store(&c)
	return b.BacktestService.StartBacktest(ctx, c)
}

func TestBacktestFormTakesLabels(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	services := s.Node.Services()
	spy := &backtestSpy{BacktestService: services.Backtests}
	services.Backtests = spy
	f := newPluginFixture(s.OtherGateway(services, s.Node))
	f.wantPage("?version="+f.second, `name="active" value="`+f.second+`"`,
		`name="file" type="file" accept=".csv,text/csv"`)

	id := domain.ID{0, 7}
	for _, tc := range []struct {
		name, file string
		want       domain.Labels
	}{
		{"ids.csv", "id,label\n" + id.String() + ",spam\n", domain.Labels{Bad: []domain.ID{id}}},
		{"psy.csv", "COMMENT_ID,AUTHOR,CLASS\nz1,Ann,1\nz2,Bob,0\nz3,Cleo,\n", domain.Labels{
			Good: []domain.ID{domain.ImportedAs("youtube:z2")},
			Bad:  []domain.ID{domain.ImportedAs("youtube:z1")},
		}},
		{"", "", domain.Labels{}},
	} {
		next := f.backtest(tc.name, tc.file).Want(303).Location()
		assert.Contains(t, "the next page", next, "/plugins/backtests/")

		got := spy.latest.Load()
		assert.Equal(t, "the version", got.Digest.String(), f.second)
		assert.Equal(t, "the config", string(got.Config), `{"max": 7}`)
		assert.Equal(t, "the labels of "+tc.name, got.Labels, tc.want)
	}
}

// An error in the labels file is shown beside its field, on the page of the same version.
func TestBacktestFormSaysWhatIsWrong(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	f := newPluginFixture(s)
	var many strings.Builder
	for i := range domain.MaxLabels + 1 {
		fmt.Fprintf(&many, "%d,1\n", i)
	}

	for _, tc := range []struct{ file, want string }{
		{"key,label\nk,1\nk,0\n",
			"The labels file could not be read: line 3: the item is labeled good here but bad in line 2."},
		{"key,label\nk,<maybe>\n", "line 2: the label &#34;&lt;maybe&gt;&#34; is not recognized"},
		{"key,label\n" + strings.Repeat("k", 201) + ",1\n", "at most 200 bytes"},
		{"text,label\nx,1\n", "missing column id or item"},
		{"key,label\nk,\n", "This file contains no labels."},
		{"", "cannot read the header row"},
		{"key,label\n" + many.String(), "there are more than 50000 labels"},
		{strings.Repeat("x", 4<<20+1), "The labels file must be at most 4 MiB."},
	} {
		page := f.backtest("l.csv", tc.file)
		page.Want(400, tc.want, `id="e-labels"`, `aria-describedby="e-labels h-labels" aria-invalid="true"`)
		page.Want(400, `name="active" value="`+f.second+`"`)
	}

	valid := []byte("key,label\nk,1\n")
	s.Upload(s.Operator.Token(), "/plugins/house/backtest", "l.csv", valid, "active", f.second, "config", "{nonsense").
		Want(400, "This is not valid JSON")
	body, contentType := testserver.Multipart("l.csv", valid, "active", f.second, "config", "{}")
	f.wantCSRFCheck("/backtest", body, contentType)
	assert.Equal(t, "the backtests", must(s.Operator.Backtests(s.Ctx, 10)), nil)
}
