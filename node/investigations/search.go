package investigations

import (
	"context"
	"encoding/json"
	"errors"
	"runtime"
	"slices"
	"time"

	"ticketing/actors/moderation"
	"ticketing/domain"
	"ticketing/internal/rules/conditions"
	"ticketing/node/replay"
	"ticketing/node/workers"
	"ticketing/plugins/memstate"
)

const (
	// After these times, a search returns what it has found so far.
	quickSearchTime   = 140 * time.Millisecond
	searchTime        = 20 * time.Second
	patientSearchTime = 50 * time.Second // proxies usually give up after 60 seconds

	// The first page of a bucket is small, and later ones grow, so that the newest content of all authors comes first.
	firstScanRows  = 32
	scanRowsGrowth = 8

	// After this many candidates, a search lets the requests that wait for its core go first.
	yieldEvery = 16
)

var endOfTime = domain.NewID(0, time.UnixMilli(1<<48-1), 1<<64-1)

// CancelInvestigation implements domain.InvestigationService.
func (v *Service) CancelInvestigation(key string) {
	v.opts.Requests.Cancel(workers.Key("search", key))
}

// Investigate implements domain.InvestigationService. Without words, conditions or an image, it lists the content of
// the search's spaces and time range, and sets only Items and Next.
func (v *Service) Investigate(ctx context.Context,
	s domain.InvestigationSearch) (result domain.InvestigationResult, err error) {
	if len(s.When) == 0 && s.Words == "" && s.Image == nil {
		result, err = v.newest(ctx, &s)
		return result, domain.Wrap("investigations.Investigate", err)
	}

	ctx, release := v.opts.Requests.Supersede(ctx, workers.Key("search", s.Key))
	defer release()
	leave, ok := v.opts.Pool.Admit()
	if !ok {
		return result, &domain.Error{
			Kind:       domain.Limited,
			RetryAfter: time.Second,
			Msg:        "Too many searches are running. Try again in a moment.",
		}
	}
	defer leave()
	result, err = v.search(ctx, &s)
	return result, domain.Wrap("investigations.Investigate", workers.Interrupted(ctx, "search", err))
}

// draft resolves an investigation's spared results, and returns the rule that evaluates its conditions.
func (v *Service) draft(ctx context.Context, q *domain.Investigation) (domain.Rule, error) {
	if err := v.resolveSpared(ctx, q); err != nil {
		return domain.Rule{}, err
	}
	if len(q.When) == 0 {
		return domain.Rule{}, nil
	}

	config := conditions.Config{JudgeStaff: true, Rules: []conditions.Rule{{Name: "search"}}}
	if err := json.Unmarshal(q.When, &config.Rules[0].When); err != nil {
		return domain.Rule{}, err
	}
	text, err := config.Marshal()
	if err != nil {
		return domain.Rule{}, err
	}
	rule, err := v.opts.Drafts.DraftConditions(ctx, q.Space, text)
	rule.Scope = nil
	return rule, err
}

// search always continues in the bucket that has the newest unexamined content.
func (v *Service) search(ctx context.Context,
	s *domain.InvestigationSearch) (none domain.InvestigationResult, _ error) {
	rule, err := v.draft(ctx, &s.Investigation)
	if err != nil {
		return none, err
	}
	if end := s.Before.Time().Add(time.Millisecond); !s.Before.IsZero() && (s.To.IsZero() || s.To.After(end)) {
		s.To = end
	}
	m, err := v.newMatcher(ctx, &s.Investigation, rule)
	if err != nil {
		return none, err
	}
	defer m.close()
	now := v.opts.Pool.Now
	deadline := now().Add(timeLimit(s))
	buckets := newBuckets()
	sum := newSummary(s)
	sum.commentsByOthers = v.opts.CommentsByOthers
	for first := true; ; first = false {
		next := slices.MinFunc(buckets, func(a, b *bucket) int { return moderation.NewestFirst(a.newest, b.newest) })
		if next.newest.IsZero() || (!first && now().After(deadline)) {
			return sum.result(next.newest), nil
		}
		err := v.work(ctx, func(t *workers.Throttle) error {
			if first || !s.Quick { // a quick search leaves its CPU debt to the next search
				if err := t.Wait(ctx); err != nil {
					return err
				}
			}
			page, err := m.next(ctx, next.heads, next.rows)
			next.heads, next.newest = page.Heads, page.Heads.Newest()
			next.rows = min(next.rows*scanRowsGrowth, moderation.MaxScanRows)
			sum.add(&page)
			return err
		})
		if err != nil {
			return none, err
		}
	}
}

func timeLimit(s *domain.InvestigationSearch) time.Duration {
	switch {
	case s.Quick:
		return quickSearchTime
	case s.Patient:
		return patientSearchTime
	}
	return searchTime
}

// A bucket is the position of a search in a range of slots.
type bucket struct {
	heads  moderation.ScanHeads
	newest domain.ID
	rows   int // of the next page
}

func newBuckets() (all []*bucket) {
	for i := range moderation.ScanBuckets {
		all = append(all, &bucket{moderation.NewScanHeads(i, endOfTime), endOfTime, firstScanRows})
	}
	return all
}

// work runs one page on a worker, and charges the worker for its time.
func (v *Service) work(ctx context.Context, page func(*workers.Throttle) error) error {
	return v.opts.Pool.Borrow(ctx, func(t *workers.Throttle) error {
		t.Credit(max(t.Time().Sub(time.Unix(0, v.lastPage.Load())), 0)) // idle time pays the debt of a quick search
		err := page(t)
		t.Account()
		v.lastPage.Store(t.Time().UnixNano())
		return err
	})
}

// A matcher finds the matches in the pages of one scan.
type matcher struct {
	search     *domain.Investigation
	scan       *moderation.Scan
	judge      domain.Judge
	state      *memstate.State
	fillHandle func(*domain.Item)
	spaces     Spaces
	comment    func(post, id domain.ID) (domain.Comment, error)
	borrowed   func(*domain.Item) (domain.Comment, domain.QuoteSet, error)
	isPage     func(post domain.ID) bool
	deleted    map[string]bool // by slug

	authorJudge domain.Judge // see limitAuthors; may be nil
	names       currentNames // the zero value, unless the search looks for a name or a handle
}

func (m *matcher) close() {
	m.judge.Close()
	if m.authorJudge != nil {
		m.authorJudge.Close()
	}
}

// newMatcher loads a draft. The caller closes the matcher.
func (v *Service) newMatcher(ctx context.Context, q *domain.Investigation, rule domain.Rule) (*matcher, error) {
	m := &matcher{
		search:     q,
		judge:      matchAll{},
		state:      memstate.New(),
		fillHandle: func(*domain.Item) {},
		spaces:     v.opts.Spaces,
		deleted:    map[string]bool{domain.FirstSpace: false},
		comment:    v.opts.Comment,
		borrowed:   v.opts.BorrowedQuotes,
		isPage:     v.opts.IsPage,
	}
	if len(q.When) == 0 { // the scan itself compares words and images
		m.scan = v.opts.Index.NewScan(moderation.ScanFilter{Search: *q, Quotes: q.Words != ""})
		return m, nil
	}
	config, err := conditions.Decode(rule.Config)
	if err != nil {
		return nil, err
	}
	if m.judge, err = v.opts.Console.Consult(ctx, rule); err != nil {
		return nil, err
	}
	model := []string{conditions.FieldModelVerdict, conditions.FieldModelScore, conditions.FieldModelLabelScore}
	filter := moderation.ScanFilter{
		Search:   *q,
		Text:     config.Rules[0].When.Prefilter(),
		Outcomes: replay.ReadsOutcomes(rule.Config) || slices.ContainsFunc(model, config.Uses),
		Reports:  config.Uses(conditions.FieldReports),
		Rules:    scoredRules(config),
		Quotes:   true,
	}
	m.scan, m.fillHandle = v.opts.Index.NewScan(filter), v.opts.Accounts.HandleFiller(ctx, rule.Config)
	if config.Rules[0].When.LooksForName() && v.opts.Accounts != nil {
		m.names.account = func(id domain.ID) (domain.User, error) { return v.opts.Accounts(ctx, id) }
		m.names.byID = map[domain.ID]currentName{}
	}
	if err := v.limitAuthors(ctx, m, rule, *config); err != nil {
		m.judge.Close()
		return nil, err
	}
	return m, nil
}

// matchAll is a judge that matches every candidate.
type matchAll struct{}

func (matchAll) Judge(*domain.Item, domain.RuleState) domain.Judgement {
	return domain.Judgement{Outcomes: []domain.RuleOutcome{{Action: domain.ActionHold}}}
}

func (j matchAll) Next(context.Context, domain.RuleSet) (domain.Judge, error) { return j, nil }

func (matchAll) Close() {}

// scoredRules returns the plugins whose scores a config reads, or nil if it reads labels, which any plugin may set.
func scoredRules(config *conditions.Config) (names []string) {
	for _, leaf := range config.Leaves() {
		switch field, plugin, _ := conditions.FieldOf(leaf.Field); field.Name {
		case conditions.FieldLabels, conditions.FieldLabelScore:
			return nil
		case conditions.FieldScore:
			names = append(names, plugin)
		}
	}
	return names
}

// A matchPage is a page of a scan with the candidates that match.
type matchPage struct {
	moderation.ScanPage
	matches []domain.InvestigationMatch
	failed  uint64
}

func (m *matcher) next(ctx context.Context, heads moderation.ScanHeads, rows int) (p matchPage, err error) {
	clear(m.names.byID)
	if p.ScanPage, err = m.scan.Next(ctx, heads, rows); err != nil {
		return p, err
	}

	var found []domain.ID
	quoting := map[domain.ID]*moderation.Candidate{} // by decision
	for i := range p.Candidates {
		if i%yieldEvery == 0 {
			runtime.Gosched()
		}
		c := &p.Candidates[i]
		gone, err := m.spaceDeleted(ctx, c.Item.Space)
		if err != nil || ctx.Err() != nil {
			return p, errors.Join(err, ctx.Err())
		} else if gone {
			continue
		}

		o, quoted, err := m.evaluateAsShown(c)
		if err != nil {
			return p, err
		}
		if quoted {
			quoting[c.Decision] = c
		}

		switch {
		case o.Failure != "":
			p.failed++
		case o.Catches():
			found = append(found, c.Decision)
		}
	}
	p.matches, err = m.scan.Matches(ctx, found)
	p.matches = slices.DeleteFunc(p.matches, func(one domain.InvestigationMatch) bool {
		return !m.search.Admits(&one) || m.skips(&one)
	})
	for i := range p.matches {
		if c := quoting[p.matches[i].Decision]; c != nil {
			c.MarkQuoted(&p.matches[i])
		}
	}
	return p, err
}

// skips reports whether a match stands for a page, and the search leaves those out.
func (m *matcher) skips(one *domain.InvestigationMatch) bool {
	return m.search.ExceptPages && one.Kind == domain.KindPost && m.isPage(one.Subject)
}

// evaluateAsShown evaluates the author's own words and, if they do not match, the text with the quotes that readers
// see. quoted reports that the outcome is about the latter.
func (m *matcher) evaluateAsShown(c *moderation.Candidate) (o domain.RuleOutcome, quoted bool, err error) {
	if imported := c.Item.Roles == 0; imported && !c.Item.Post.IsZero() && !c.HasQuotes {
		stored, quotes, err := m.borrowed(&c.Item)
		if err != nil {
			return o, false, err
		}
		m.scan.OmitQuotes(c, &stored, quotes)
	}

	if !c.NeedsQuotes {
		o = m.evaluate(c)
	}
	if !c.HasQuotes || o.Failure != "" || o.Catches() {
		return o, false, nil
	}

	resolved, err := m.comment(c.Item.Post, c.Item.ID)
	if err != nil || !m.scan.AddQuotes(c, resolved) {
		return o, false, err
	}
	return m.evaluate(c), true, nil
}

func (m *matcher) evaluate(c *moderation.Candidate) domain.RuleOutcome {
	return m.evaluateWith(m.judge, &c.Item, c.Outcomes)
}

// evaluateWith evaluates an item as it was written and, if that does not match, with its author's current name.
func (m *matcher) evaluateWith(judge domain.Judge, item *domain.Item, earlier []domain.RuleOutcome) domain.RuleOutcome {
	run := func(item *domain.Item) domain.RuleOutcome {
		defer m.state.Reset()
		state := &domain.StateWithOutcomes{RuleState: m.state, Outcomes: earlier}
		if outcomes := judge.Judge(item, state).Outcomes; len(outcomes) > 0 {
			return outcomes[0]
		}
		return domain.RuleOutcome{Abstain: true}
	}

	m.fillHandle(item)
	o := run(item)
	if o.Failure != "" || o.Catches() {
		return o
	}
	if renamed := m.names.renamed(item); renamed != nil {
		return run(renamed)
	}
	return o
}

// spaceDeleted reports whether a space is gone. Its content stays in the store until a job has erased it.
func (m *matcher) spaceDeleted(ctx context.Context, slug string) (bool, error) {
	gone, known := m.deleted[slug]
	if !known {
		_, err := m.spaces.Space(ctx, slug)
		if gone = domain.KindOf(err) == domain.NotFound; err != nil && !gone {
			return false, err
		}
		m.deleted[slug] = gone
	}
	return gone, nil
}
