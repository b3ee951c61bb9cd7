package statistics

import (
	"net/http"
	"sort"
	"strconv"
	"time"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// view is the data of the statistics page.
type view struct {
	api.Statistics
	Charts     []chart
	Rows       []row           // the latest first
	Moderators []api.Moderator // over all periods
}

// row is a period prepared for display.
type row struct {
	*api.Period
	Half string
}

// chart is a stacked column chart with one column per period. The tallest column fills its height.
type chart struct {
	ID, Title string
	Series    []string // in stacking order, from the bottom
	By        string   // day, week or month
	Rounded   bool     // see [domain.TransparencyReport]
	Most      uint64
	Columns   []column
}

// column has a value for each series, and a segment for each nonzero value.
type column struct {
	From   time.Time
	Values []uint64
	Parts  []segment
}

// segment is one rectangle of a column. The chart is 100 units high, and each column takes 10 units of its width.
type segment struct {
	Series, X int
	Y, Height string
}

// Width returns the chart's total width.
func (c *chart) Width() int { return 10 * len(c.Columns) }

// First and Last return the start of the first and of the last period, or zero for an empty chart.
func (c *chart) First() time.Time { return c.from(0) }
func (c *chart) Last() time.Time  { return c.from(len(c.Columns) - 1) }

func (c *chart) from(i int) time.Time {
	if i < 0 || i >= len(c.Columns) {
		return time.Time{}
	}
	return c.Columns[i].From
}

// Page shows the statistics.
func (g *Handlers) Page(c *edge.Call) error {
	s, err := g.read(c)
	if err != nil {
		return err
	}
	if err := g.leaveOutPages(c, s.Periods); err != nil {
		return err
	}

	v := view{Statistics: s, Charts: charts(&s)}
	sums := map[domain.ID]api.Moderator{}
	for i := len(s.Periods) - 1; i >= 0; i-- {
		p := &s.Periods[i]
		v.Rows = append(v.Rows, row{p, durationText(p.HalfWithin)})
		for _, m := range p.Moderators {
			sum := sums[m.ID]
			sums[m.ID] = api.Moderator{
				ID:       m.ID,
				Name:     m.Name,
				Approved: sum.Approved + m.Approved,
				Rejected: sum.Rejected + m.Rejected,
				Answered: sum.Answered + m.Answered,
			}
		}
	}
	for _, m := range sums {
		v.Moderators = append(v.Moderators, m)
	}
	sortModerators(v.Moderators)
	return g.Render(c, http.StatusOK, "statistics.html", web.View{Title: "Statistics", Wide: true, Data: &v})
}

// leaveOutPages subtracts the pages of other sites, which the API counts as posts.
func (g *Handlers) leaveOutPages(c *edge.Call, periods []api.Period) error {
	spaces := edge.SpaceSet{All: c.Space == nil, Spaces: []string{c.Slug()}}
	return g.EachPage(c.Context(), spaces, func(page *domain.FeedPost) {
		i := sort.Search(len(periods), func(i int) bool { return periods[i].From.After(page.Post.CreatedAt) }) - 1
		if i >= 0 && periods[i].Posts > 0 {
			periods[i].Posts--
		}
	})
}

// durationText formats seconds as whole minutes, hours or days. It returns "" for 0.
func durationText(seconds int) string {
	switch d := time.Duration(seconds) * time.Second; {
	case d == 0:
		return ""
	case d < time.Hour:
		return web.Count(int(d/time.Minute), "minute", "minutes")
	case d < day:
		return web.Count(int(d/time.Hour), "hour", "hours")
	default:
		return web.Count(int(d/day), "day", "days")
	}
}

// charts builds the charts of the statistics page.
func charts(s *api.Statistics) []chart {
	draw := func(id, title string, series []string, of func(p *api.Period) []uint64) chart {
		starts := make([]time.Time, len(s.Periods))
		values := make([][]uint64, len(s.Periods))
		for i := range s.Periods {
			starts[i] = s.Periods[i].From
			values[i] = of(&s.Periods[i])
		}
		return chart{ID: id, Title: title, Series: series, By: s.By}.with(starts, values)
	}
	return []chart{
		draw("written", "New content", []string{"comments", "posts"},
			func(p *api.Period) []uint64 { return []uint64{p.Comments, p.Posts} }),
		draw("rejected", "Rejected", []string{"posts and comments"},
			func(p *api.Period) []uint64 { return []uint64{p.Rejected} }),
		draw("asked", "New tickets", []string{"held", "reports", "appeals"},
			func(p *api.Period) []uint64 { return []uint64{p.Held, p.Reports, p.Appeals} }),
		draw("decided", "Moderator decisions", []string{"decisions"},
			func(p *api.Period) []uint64 { return []uint64{p.Decided} }),
		draw("waiting", "Backlog", []string{"tickets"},
			func(p *api.Period) []uint64 { return []uint64{p.Waiting} }),
	}
}

// with returns the chart with a column for each period.
func (c chart) with(starts []time.Time, values [][]uint64) chart {
	for _, v := range values {
		c.Most = max(c.Most, sum(v))
	}
	if c.Rounded {
		c.Most = (c.Most + smallCount - 1) / smallCount * smallCount
	}
	for i, v := range values {
		c.Columns = append(c.Columns, c.column(i, starts[i], v))
	}
	return c
}

func sum(all []uint64) (n uint64) {
	for _, one := range all {
		n += one
	}
	return n
}

// column stacks the values of one period.
func (c *chart) column(i int, from time.Time, values []uint64) column {
	out := column{From: from, Values: values}
	below := 0.0
	for k, n := range values {
		if n == 0 {
			continue
		}
		height := 100 * float64(n) / float64(c.Most)
		below += height
		out.Parts = append(out.Parts, segment{k, 10*i + 1, decimal(100 - below), decimal(height)})
	}
	return out
}

func decimal(f float64) string { return strconv.FormatFloat(f, 'f', 1, 64) }
