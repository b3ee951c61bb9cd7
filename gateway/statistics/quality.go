package statistics

import (
	"cmp"
	"net/http"
	"slices"
	"strconv"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

const defaultQualityDays = 30

// quality computes the results of the second reviews of the last ?days= days.
func (g *Handlers) quality(c *edge.Call) (s api.QualityStatistics, err error) {
	text, err := c.Query("days")
	if err != nil {
		return s, err
	}
	n, err := strconv.Atoi(cmp.Or(text, strconv.Itoa(defaultQualityDays)))
	if err != nil || n < 1 || n > domain.QualityKeptDays {
		return s, domain.InvalidField("days", "The days parameter must be from 1 to %d.", domain.QualityKeptDays)
	}
	var counts domain.QualityCounts
	if g.Services.Quality != nil && g.Site().Quality != nil {
		if counts, err = g.Services.Quality.CountQuality(c.Context(), c.Slug(), c.At.AddDate(0, 0, -n), c.At); err != nil {
			return s, err
		}
	}
	s = qualityOf(counts)
	s.Days = n
	for _, m := range s.Moderators {
		m.Moderator.Name = g.nameOf(c, m.Moderator.ID)
	}
	slices.SortStableFunc(s.Moderators, func(a, b api.QualityAgreement) int {
		return cmp.Compare(a.Moderator.Name, b.Moderator.Name)
	})
	return s, nil
}

// Quality returns the precision and recall of the rules, and the agreement between moderators.
func (g *Handlers) Quality(c *edge.Call) error {
	s, err := g.quality(c)
	if err != nil {
		return err
	}
	return c.Reply(http.StatusOK, &s)
}

// qualityView is the quality section of the statistics page.
type qualityView struct {
	api.QualityStatistics
	On          bool // the space has a rate
	Unavailable bool
	Periods     []int
}

// qualitySection returns nil before the cluster has quality sampling. The rest of the page comes from this node's read
// model, so the page is also shown while a moderation shard has no leader.
func (g *Handlers) qualitySection(c *edge.Call) (*qualityView, error) {
	if g.Services.Quality == nil || !g.Knows(domain.Format6) {
		return nil, nil
	}
	rates, _ := g.Site().Quality.Rates(c.Slug())
	s, err := g.quality(c)
	v := &qualityView{QualityStatistics: s, On: rates != domain.QualityRates{},
		Periods: []int{7, defaultQualityDays, domain.QualityKeptDays}}
	if v.Unavailable = domain.KindOf(err) == domain.Unavailable; v.Unavailable {
		err = nil
	}
	v.Rules = slices.DeleteFunc(v.Rules, func(a api.QualityAccuracy) bool { return a.Precision == nil && a.Recall == nil })
	return v, err
}
