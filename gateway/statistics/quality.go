package statistics

import (
	"cmp"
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
	if g.Site().Quality != nil {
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
	return c.Respond(&s, err)
}

// QualityView is the section of the Quality page about second reviews.
type QualityView struct {
	api.QualityStatistics
	On          bool // the space has a rate
	Unavailable bool
	Periods     []int
}

// QualitySection returns nil before the cluster has quality sampling. A moderation shard without a leader
// makes only this section unavailable.
func (g *Handlers) QualitySection(c *edge.Call) (*QualityView, error) {
	rates, _ := g.Site().Quality.Rates(c.Slug())
	s, err := g.quality(c)
	v := &QualityView{
		QualityStatistics: s,
		On:                rates != domain.QualityRates{},
		Periods:           []int{7, defaultQualityDays, domain.QualityKeptDays},
	}
	if v.Unavailable = domain.KindOf(err) == domain.Unavailable; v.Unavailable {
		err = nil
	}
	v.Rules = slices.DeleteFunc(v.Rules, func(a api.QualityAccuracy) bool { return a.Precision == nil && a.Recall == nil })
	return v, err
}
