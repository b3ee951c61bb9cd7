package statistics

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/valyala/fasthttp"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// smallCount is the count below which a published report shows only a range. All other counts are rounded to multiples
// of it, so that subtracting them from a total recovers no small one.
const smallCount = 5

// months validates a range, and returns its months. The default is the last twelve.
func months(from, to string, now time.Time) (all []string, _ error) {
	const malformed = "Enter a month such as 2026-01."
	current := now.UTC().Format(domain.MonthLayout)
	last, err := time.Parse(domain.MonthLayout, cmp.Or(to, current))
	if err != nil {
		return nil, domain.InvalidField("to", malformed)
	}
	first, err := time.Parse(domain.MonthLayout, cmp.Or(from, last.AddDate(0, -11, 0).Format(domain.MonthLayout)))
	switch {
	case err != nil:
		return nil, domain.InvalidField("from", malformed)
	case first.After(last):
		return nil, domain.InvalidField("from", "The first month must not be after the last one.")
	case !last.Before(first.AddDate(0, domain.MaxReportMonths, 0)):
		return nil, domain.InvalidField("from", "A report can cover at most %d months.", domain.MaxReportMonths)
	}
	for m := first; !m.After(last); m = m.AddDate(0, 1, 0) {
		all = append(all, m.Format(domain.MonthLayout))
	}
	return all, nil
}

// transparency computes the exact report for a range of months.
func (g *Handlers) transparency(c *edge.Call, from, to string) (r domain.TransparencyReport, err error) {
	period, err := months(from, to, c.At)
	if err != nil {
		return r, err
	}
	counts, err := g.Services.Totals.MonthlyCounts(c.Context())
	return reportOf(period, counts, c.At), domain.Wrap("statistics.transparency", err)
}

// reportOf sums the counts of a period. It lists only the months from the start of counting to now.
func reportOf(period []string, counts []domain.MonthlyCount, now time.Time) domain.TransparencyReport {
	r := domain.TransparencyReport{
		From:          period[0],
		To:            period[len(period)-1],
		Totals:        map[string]map[string]uint64{},
		HandlingTimes: map[string]domain.MedianTime{},
		Months:        []domain.TransparencyMonth{},
	}
	byMonth := map[string]map[string]int64{}
	for _, n := range counts {
		if byMonth[n.Month] == nil {
			byMonth[n.Month] = map[string]int64{}
		}
		byMonth[n.Month][n.Name] += n.Count
		if r.CountingSince.IsZero() || n.Since.Before(r.CountingSince) {
			r.CountingSince = n.Since.UTC()
		}
	}
	sums := map[string]uint64{}
	for _, month := range period {
		if month < cmp.Or(r.CountingSince, now).Format(domain.MonthLayout) || month > now.Format(domain.MonthLayout) {
			continue
		}
		get := func(name string) uint64 { return uint64(max(0, byMonth[month][name])) }
		for name := range byMonth[month] {
			sums[name] += get(name)
		}
		r.Months = append(r.Months, domain.TransparencyMonth{
			Month:     month,
			Notices:   get("notices/received"),
			Reports:   get("reports/received"),
			Automated: get("automated/rejected") + get("human/bulk"),
			Human:     get("human/rejected") + get("human/removed"),
		})
	}

	sums["automated/bulk"] = sums["human/bulk"] // nobody has reviewed these items individually
	for _, s := range sections() {
		r.Totals[s.id] = map[string]uint64{}
		for _, row := range s.rows {
			r.Totals[s.id][row.ID] = sums[s.id+"/"+row.ID]
		}
		if median, ok := medianTime(sums, s.id); ok {
			r.HandlingTimes[s.id] = median
		}
	}
	r.ErrorRates = errorRates(sums)
	return r
}

func medianTime(sums map[string]uint64, section string) (domain.MedianTime, bool) {
	var f domain.Figures
	for i := range f.Waits {
		f.Waits[i] = sums["wait/"+section+"/"+strconv.Itoa(i)]
	}
	if step, ok := f.Half(); ok {
		return domain.MedianTime{AtMostSeconds: int(step.Seconds())}, true
	}
	return domain.MedianTime{OverSeconds: int(domain.WaitSteps[len(domain.WaitSteps)-1].Seconds())}, sum(f.Waits[:]) > 0
}

// errorRates uses the estimates of the Quality page. A sample is counted without a review when it is drawn, and again
// with its review.
func errorRates(sums map[string]uint64) (rates domain.ErrorRates) {
	type stratum struct {
		automatic domain.Status
		rate      uint32
	}
	var groups []domain.QualityGroup
	reviewed := map[stratum]int{}
	for _, name := range slices.Sorted(maps.Keys(sums)) {
		g := domain.QualityGroup{Count: int(sums[name])}
		j := &g.Judgments
		if _, err := fmt.Sscanf(name, "samples/%d %d %d", &j.Automatic, &j.Rate, &j.Review); err != nil {
			continue
		}
		groups = append(groups, g)
		if j.Review != 0 {
			reviewed[stratum{j.Automatic, j.Rate}] += g.Count
			rates.Reviews += g.Count
		}
	}
	for i := range groups {
		if j := &groups[i].Judgments; j.Review == 0 {
			groups[i].Count = max(0, groups[i].Count-reviewed[stratum{j.Automatic, j.Rate}])
		}
	}
	overall := accuracies(groups)[0]
	rates.WronglyStopped = complement(overall.Precision)
	rates.Missed = complement(overall.Recall)
	return rates
}

func complement(e *api.QualityEstimate) *domain.ErrorRate {
	if e == nil || !e.Sufficient {
		return nil
	}
	rest := func(f float64) float64 { return math.Round((1-f)*10_000) / 10_000 }
	return &domain.ErrorRate{Value: rest(e.Value), Low: rest(e.High), High: rest(e.Low)}
}

// round turns a report into the one for the public, in place.
func round(r *domain.TransparencyReport) {
	rounded := func(n uint64) uint64 {
		if n > 0 && n < smallCount {
			return smallCount / 2
		}
		return (n + smallCount/2) / smallCount * smallCount
	}
	for section, rows := range r.Totals {
		var decided uint64
		for row, n := range rows {
			rows[row] = rounded(n)
			if row != "received" && row != "items" && row != "removedByLaw" {
				decided += n
			}
		}
		if decided < smallCount {
			delete(r.HandlingTimes, section)
		}
	}
	for i := range r.Months {
		m := &r.Months[i]
		m.Notices, m.Reports, m.Automated, m.Human = rounded(m.Notices), rounded(m.Reports), rounded(m.Automated),
			rounded(m.Human)
	}
	if since := r.CountingSince; !since.IsZero() { // the exact time is that of one event
		r.CountingSince = time.Date(since.Year(), since.Month(), 1, 0, 0, 0, 0, time.UTC)
	}
	r.Rounded = true
}

func (g *Handlers) queriedReport(c *edge.Call) (domain.TransparencyReport, error) {
	from, err := c.Query("from")
	to, err2 := c.Query("to")
	if err = cmp.Or(err, err2); err != nil {
		return domain.TransparencyReport{}, err
	}
	return g.transparency(c, from, to)
}

// Transparency responds with the exact report, as JSON or CSV.
func (g *Handlers) Transparency(c *edge.Call) error {
	format, err := c.Query("format")
	if err != nil {
		return err
	}
	if format != "" && format != "json" && format != "csv" {
		return domain.InvalidField("format", "The format must be json or csv.")
	}

	r, err := g.queriedReport(c)
	if err == nil && format == "csv" {
		return sendCSV(c, "transparency-"+r.Period(), reportRows(&r))
	}
	return c.Respond(&r, err)
}

// Publish publishes the rounded report for a range of months.
func (g *Handlers) Publish(c *edge.Call) error {
	var in api.PublishReport
	if err := c.JSON(&in); err != nil {
		return err
	}
	r, err := g.publish(c, &in)
	if err != nil {
		return err
	}
	return sendPublished(c, &r)
}

func (g *Handlers) replayPublish(c *edge.Call, first *domain.StoredReply) error {
	if first.Note == "" { // committed before the cluster's upgrade
		return g.Publish(c)
	}

	var r domain.TransparencyReport
	if err := edge.DecodeReply(first, nil, &r); err != nil {
		return err
	}
	return sendPublished(c, &r)
}

func sendPublished(c *edge.Call, r *domain.TransparencyReport) error {
	c.Response.Header.Set(fasthttp.HeaderLocation, publishedPath(r))
	return c.Reply(http.StatusCreated, r)
}

func publishedPath(r *domain.TransparencyReport) string { return "/transparency?period=" + r.Period() }

func (g *Handlers) publish(c *edge.Call, in *api.PublishReport) (domain.TransparencyReport, error) {
	r, err := g.transparency(c, in.From, in.To)
	if err != nil {
		return r, err
	}
	round(&r)
	r.Note = strings.TrimSpace(in.Note)
	r.PublishedAt = c.At
	c.SetRetryNote(r)
	return r, g.changeReports(c, &domain.PublishReport{Report: r})
}

// Withdraw takes a published report down.
func (g *Handlers) Withdraw(c *edge.Call) error {
	period, _ := c.UserValue("period").(string)
	return c.NoContent(g.withdraw(c, period))
}

func (g *Handlers) withdraw(c *edge.Call, period string) error {
	r, err := g.published(period)
	if err != nil || period == "" {
		return edge.NotFound()
	}
	return g.changeReports(c, &domain.PublishReport{
		Report:   domain.TransparencyReport{From: r.From, To: r.To},
		Withdraw: true,
	})
}

// published returns the report of a period, or the latest one.
func (g *Handlers) published(period string) (*domain.TransparencyReport, error) {
	all := g.Site().Reports
	i := slices.IndexFunc(all, func(r domain.TransparencyReport) bool { return period == "" || r.Period() == period })
	if i < 0 {
		return nil, edge.NotFound()
	}
	return &all[i], nil
}

func (g *Handlers) changeReports(c *edge.Call, p *domain.PublishReport) error {
	meta, err := c.Meta()
	if err != nil {
		return err
	}
	_, err = g.Services.Site.ChangeSite(c.Context(),
		domain.ChangeSite{Meta: meta, By: c.Caller.Principal(), Publish: p, IfMatch: domain.AnyMatch})
	return domain.Wrap("statistics.changeReports", err)
}
