package statistics

import (
	"cmp"
	"net/http"
	"slices"
	"time"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// Values of the parameter "by", which selects the length of a period.
const (
	byDay  = "day"
	byWeek = "week"
)

// The number of periods that the statistics cover.
const (
	daysShown  = 6 * 7
	weeksShown = 53
)

const day = 24 * time.Hour

// periodBoundaries returns the start of each period up to the one that contains now, followed by the end of that
// period.
func periodBoundaries(by string, now time.Time) (at []time.Time) {
	last := now.UTC().Truncate(day)
	length := day
	n := daysShown
	if by == byWeek {
		last = last.AddDate(0, 0, -(int(last.Weekday())+6)%7)
		length = 7 * day
		n = weeksShown
	}
	for i := range n + 1 {
		at = append(at, last.Add(time.Duration(i-n+1)*length))
	}
	return at
}

// sumByPeriod adds up daily figures, which must be in order, for each period between the boundaries at.
func sumByPeriod(found []domain.Figures, at []time.Time) []domain.Figures {
	out := make([]domain.Figures, len(at)-1)
	for i := range out {
		out[i].From = at[i]
		for len(found) > 0 && found[0].From.Before(at[i+1]) {
			if !found[0].From.Before(at[i]) {
				out[i].Add(&found[0])
			}
			found = found[1:]
		}
	}
	return out
}

// read computes the statistics that the request selects.
func (g *Handlers) read(c *edge.Call) (out api.Statistics, err error) {
	const op = "gateway.statistics"
	if out.By, err = c.Query("by"); err != nil {
		return out, err
	}
	if out.By = cmp.Or(out.By, byDay); out.By != byDay && out.By != byWeek {
		return out, domain.InvalidField("by", "The by parameter must be day or week.")
	}
	at := periodBoundaries(out.By, c.At)
	found, err := g.Services.Query.StatisticsIn(c.Context(), c.Slug(), at[0])
	if err != nil {
		return out, domain.Wrap(op, err)
	}
	out.Waiting = found.Waiting
	var waiting uint64
	for _, w := range found.Waiting {
		waiting += w.Open
	}
	figures := sumByPeriod(found.Days, at)
	out.Periods = make([]api.Period, len(figures))
	for i := len(figures) - 1; i >= 0; i-- {
		f := &figures[i]
		out.Periods[i] = g.periodOf(c, f)
		out.Periods[i].Waiting = waiting
		waiting -= f.Opened - f.Closed // the backlog at the start of the period
	}
	return out, nil
}

func (g *Handlers) periodOf(c *edge.Call, f *domain.Figures) api.Period {
	p := api.Period{
		From:           f.From,
		Posts:          f.Posts,
		Comments:       f.Comments,
		Rejected:       f.Rejected,
		Held:           f.Held,
		Reports:        f.Reports,
		Appeals:        f.Appeals,
		AppealsDecided: f.Reviewed,
		AppealsWon:     f.Won,
		Moderators:     []api.Moderator{},
	}
	if step, ok := f.Half(); ok {
		p.HalfWithin = int(step / time.Second)
	}
	for id, d := range f.By {
		p.Decided += d.All()
		p.Moderators = append(p.Moderators, api.Moderator{
			ID:       id,
			Name:     g.nameOf(c, id),
			Approved: d.Approved,
			Rejected: d.Rejected,
			Answered: d.Answered,
		})
	}
	sortModerators(p.Moderators)
	return p
}

// sortModerators sorts moderators by their number of decisions, highest first.
func sortModerators(all []api.Moderator) {
	slices.SortFunc(all, func(a, b api.Moderator) int {
		return cmp.Or(cmp.Compare(b.All(), a.All()), slices.Compare(a.ID[:], b.ID[:]))
	})
}

// nameOf returns a user's name, or a placeholder if the account cannot be read.
func (g *Handlers) nameOf(c *edge.Call, id domain.ID) string {
	u, err := g.Services.Query.User(c.Context(), id)
	if err != nil {
		return domain.RemovedName
	}
	return u.Name
}

// Get returns the statistics as JSON or CSV.
func (g *Handlers) Get(c *edge.Call) error {
	format, err := c.Query("format")
	if err != nil {
		return err
	}
	s, err := g.read(c)
	if err != nil {
		return err
	}
	switch format {
	case "", "json":
		return c.Reply(http.StatusOK, &s)
	case "csv":
		return sendCSV(c, "statistics", periodRows(&s))
	case "moderators.csv":
		return sendCSV(c, "moderators", moderatorRows(&s))
	}
	return domain.InvalidField("format", "The format must be json, csv or moderators.csv.")
}
