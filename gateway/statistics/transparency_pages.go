package statistics

import (
	"fmt"
	"net/http"
	"strconv"
	"time"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// A section is one table of a transparency report. Its ID and those of its rows are the names of the stored totals.
type section struct {
	id, title string
	rows      []web.Category
	sparse    bool // pages leave out the rows that are 0
}

func sections() []section {
	of := func(id, title string, rows ...string) section {
		s := section{id: id, title: title}
		for i := 0; i < len(rows); i += 2 {
			s.rows = append(s.rows, web.Category{ID: rows[i], Name: rows[i+1]})
		}
		return s
	}
	return []section{
		of("notices", "Notices of illegal content", "received", "Received", "items", "Items concerned",
			"removed", "Content removed", "removedByLaw", "Removals that cite a law", "restored", "Removed and later restored",
			"kept", "Content kept", "deleted", "Deleted before a decision", "closed", "Closed otherwise"),
		{"noticeCategories", "Notices by category", web.Categories(), true},
		of("secondReviews", "Second reviews of notices", "received", "Received", "granted", "Decision reversed",
			"denied", "Decision upheld", "closed", "Deleted before a decision"),
		of("reports", "Reports by members", "received", "Received", "items", "Items concerned", "removed", "Content removed",
			"restored", "Removed and later restored", "kept", "Content kept", "closed", "Closed otherwise"),
		of("automated", "Automated decisions", "held", "Held for a moderator", "rejected", "Rejected or removed",
			"bulk", "Removed in a bulk action or with a ban"),
		of("human", "Decisions by moderators", "rejected", "Rejected before publication", "removed",
			"Removed after publication", "bulk", "Removed in a bulk action or with a ban"),
		of("sources", "Cause of rejections and removals", domain.SourceNotice, "Legal notice", domain.SourceReport,
			"Report by a member", domain.SourceOwnInitiative, "Our own checks", domain.SourceSanction, "Muted or banned author"),
		{"policyCategories", "Rejections and removals by category", web.Categories(), true},
		of("appeals", "Appeals by authors", "received", "Received", "granted", "Decision reversed", "denied",
			"Decision upheld", "closed", "Closed otherwise"),
		of("reversals", "Other reversals", "undone", "Undone by a moderator", "recalled", "Restored after a faulty rule"),
		of("sanctions", "Sanctions against authors", domain.SanctionWarn.String(), "Warnings",
			domain.SanctionPremoderate.String(), "Review before publication", domain.SanctionMute.String(), "Posting suspended",
			domain.SanctionBan.String(), "Bans", "automatic", "Applied automatically", "lifted", "Lifted early"),
	}
}

// listedTotal returns a count, and whether pages and CSV files list it. A report that an earlier release published
// lacks some rows, and lists bulk removals under "human". Later reports keep that row only for API clients.
func listedTotal(r *domain.TransparencyReport, section, row string) (n uint64, listed bool) {
	if _, moved := r.Totals["automated"]["bulk"]; moved && section == "human" && row == "bulk" {
		return 0, false
	}

	n, listed = r.Totals[section][row]
	return n, listed
}

type reportView struct {
	*domain.TransparencyReport
	First, Last time.Time
	Partial     bool // counting began during or after the period
	Tables      []table
	Charts      []chart
	Rates       [2]*rateView // wrongly stopped, and missed
	Others      []reportLink // all published reports
	Draft       string       // the note in the form
}

type table struct {
	Title, Median string
	Bound         string // of Median: ≤ or >
	Rows          []tableRow
}

type tableRow struct {
	Name  string
	Count uint64
}

type rateView struct{ Value, Low, High string }

type reportLink struct {
	Period      string
	First, Last time.Time
}

func monthStart(month string) time.Time {
	t, _ := time.Parse(domain.MonthLayout, month) // it was validated
	return t
}

func (g *Handlers) reportView(r *domain.TransparencyReport) *reportView {
	v := &reportView{TransparencyReport: r, First: monthStart(r.From), Last: monthStart(r.To), Charts: reportCharts(r)}
	v.Partial = !r.CountingSince.Before(v.First)
	for _, s := range sections() {
		median := r.HandlingTimes[s.id]
		t := table{Title: s.title, Median: durationText(median.AtMostSeconds + median.OverSeconds), Bound: "≤"}
		if median.OverSeconds > 0 {
			t.Bound = ">"
		}
		for _, row := range s.rows {
			if n, listed := listedTotal(r, s.id, row.ID); listed && (n > 0 || !s.sparse) {
				t.Rows = append(t.Rows, tableRow{row.Name, n})
			}
		}
		if t.Rows != nil {
			v.Tables = append(v.Tables, t)
		}
	}
	percent := func(f float64) string { return fmt.Sprintf("%.1f%%", 100*f) }
	for i, rate := range []*domain.ErrorRate{r.ErrorRates.WronglyStopped, r.ErrorRates.Missed} {
		if rate != nil {
			v.Rates[i] = &rateView{percent(rate.Value), percent(rate.Low), percent(rate.High)}
		}
	}
	for _, other := range g.Site().Reports {
		v.Others = append(v.Others, reportLink{other.Period(), monthStart(other.From), monthStart(other.To)})
	}
	return v
}

func reportCharts(r *domain.TransparencyReport) []chart {
	if len(r.Months) == 0 {
		return nil
	}
	var starts []time.Time
	var received, decided [][]uint64
	for _, m := range r.Months {
		starts = append(starts, monthStart(m.Month))
		received = append(received, []uint64{m.Notices, m.Reports})
		decided = append(decided, []uint64{m.Automated, m.Human})
	}
	draw := func(id, title string, values [][]uint64, series ...string) chart {
		return chart{ID: id, Title: title, Series: series, By: "month", Rounded: r.Rounded}.with(starts, values)
	}
	return []chart{draw("received", "Notices and reports per month", received, "Legal notices", "Reports by members"),
		draw("decided", "Rejections and removals per month", decided, "Automated decisions", "Decisions by moderators")}
}

// reportRows returns a report as a table with one figure in each row.
func reportRows(r *domain.TransparencyReport) [][]string {
	rows := [][]string{{"from", "to", "section", "name", "value"}}
	add := func(section, name, value string) { rows = append(rows, []string{r.From, r.To, section, name, value}) }
	count := func(n uint64) string {
		if r.Rounded && n > 0 && n < smallCount {
			return "<5" // a spreadsheet would read 1-4 as a date
		}
		return strconv.FormatUint(n, 10)
	}
	if !r.CountingSince.IsZero() {
		add("report", "countingSince", r.CountingSince.Format(domain.MonthLayout))
	}
	for _, s := range sections() {
		for _, row := range s.rows {
			if n, listed := listedTotal(r, s.id, row.ID); listed {
				add(s.id, row.ID, count(n))
			}
		}
		if m, ok := r.HandlingTimes[s.id]; ok && m.OverSeconds > 0 {
			add(s.id, "medianOverSeconds", strconv.Itoa(m.OverSeconds))
		} else if ok {
			add(s.id, "medianAtMostSeconds", strconv.Itoa(m.AtMostSeconds))
		}
	}
	add("errorRates", "reviews", strconv.Itoa(r.ErrorRates.Reviews))
	for i, rate := range []*domain.ErrorRate{r.ErrorRates.WronglyStopped, r.ErrorRates.Missed} {
		name := []string{"wronglyStopped", "missed"}[i]
		if rate == nil {
			add("errorRates", name, "too few samples")
		} else {
			add("errorRates", name, fmt.Sprint(rate.Value))
			add("errorRates", name+".low", fmt.Sprint(rate.Low))
			add("errorRates", name+".high", fmt.Sprint(rate.High))
		}
	}
	for _, m := range r.Months {
		for i, n := range []uint64{m.Notices, m.Reports, m.Automated, m.Human} {
			rows = append(rows, []string{m.Month, m.Month, "months", []string{"notices", "reports", "automated", "human"}[i],
				count(n)})
		}
	}
	return rows
}

// PublishedPage shows a published report, or with format=csv sends it as a file.
func (g *Handlers) PublishedPage(c *edge.Call) error {
	period, err := c.Query("period")
	if err != nil {
		return err
	}
	r, err := g.published(period)
	if err != nil {
		return err
	}
	if string(c.QueryArgs().Peek("format")) == "csv" {
		return sendCSV(c, "transparency-"+r.Period(), reportRows(r))
	}
	return g.Render(c, http.StatusOK, "transparency.html", web.View{
		Title:  "Transparency report",
		Data:   g.reportView(r),
		Assets: []string{"moderation.css"},
	})
}

// PreviewPage shows an operator a report as the public would see it.
func (g *Handlers) PreviewPage(c *edge.Call) error {
	r, err := g.queriedReport(c)
	if err != nil {
		return g.previewAgain(c, err, &api.PublishReport{})
	}
	var note string
	if published, err := g.published(r.Period()); err == nil {
		note = published.Note
	}
	return g.showPreview(c, http.StatusOK, &r, note, nil)
}

func (g *Handlers) showPreview(c *edge.Call, status int, r *domain.TransparencyReport, note string,
	f *web.FormErrors) error {
	round(r)
	v := g.reportView(r)
	v.Draft = note
	return g.Render(c, status, "transparency_preview.html", web.View{Title: "Transparency report", Errors: f, Data: v})
}

func (g *Handlers) previewAgain(c *edge.Call, cause error, in *api.PublishReport) error {
	return g.RedisplayForm(c, cause, func(status int, f *web.FormErrors) error {
		r, err := g.transparency(c, in.From, in.To)
		if err != nil {
			return err
		}
		return g.showPreview(c, status, &r, in.Note, f)
	})
}

// PublishForm publishes or withdraws a report.
func (g *Handlers) PublishForm(c *edge.Call, f *edge.Form) error {
	if period := f.Get("withdraw"); period != "" {
		if err := g.withdraw(c, period); err != nil {
			return err
		}
		return web.RedirectWithFlash(c, "/statistics/transparency", "report-withdrawn")
	}
	in := api.PublishReport{From: f.Get("from"), To: f.Get("to"), Note: f.Get("note")}
	r, err := g.publish(c, &in)
	if err != nil {
		return g.previewAgain(c, err, &in)
	}
	return web.RedirectWithFlash(c, publishedPath(&r), "report-published")
}
