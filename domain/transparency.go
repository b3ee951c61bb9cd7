package domain

import (
	"cmp"
	"context"
	"slices"
	"time"
)

// MonthLayout is the format of a month. Months are in UTC.
const MonthLayout = "2006-01"

// Limits of transparency reports.
const (
	MaxReportMonths     = 120
	MaxPublishedReports = 24
	MaxReportNote       = 5_000 // characters
)

// A MonthlyCount is a total that names nobody, and so outlives erasure and retention.
type MonthlyCount struct {
	Month string    `cbor:"1,keyasint"`
	Name  string    `cbor:"2,keyasint"` // a section and a row, such as "notices/removed"
	Count int64     `cbor:"3,keyasint"`
	Since time.Time `cbor:"4,keyasint"` // when it was first written
}

// A TotalsSource returns all its totals. One month and name can occur several times.
type TotalsSource interface {
	MonthlyCounts(ctx context.Context) ([]MonthlyCount, error)
}

// A TransparencyReport summarizes the moderation of a range of months.
type TransparencyReport struct {
	From string `cbor:"1,keyasint" json:"from"`
	To   string `cbor:"2,keyasint" json:"to"`
	// CountingSince is the time of the first event that the server counted, and zero if there is none.
	CountingSince time.Time `cbor:"3,keyasint,omitzero" json:"countingSince,omitzero"`
	// Totals has the counts by section and row.
	Totals map[string]map[string]uint64 `cbor:"4,keyasint" json:"totals"`
	// HandlingTimes has the median time to a decision, by section.
	HandlingTimes map[string]MedianTime `cbor:"5,keyasint" json:"handlingTimes"`
	Months        []TransparencyMonth   `cbor:"6,keyasint" json:"months"`
	ErrorRates    ErrorRates            `cbor:"7,keyasint" json:"errorRates"`

	// The other fields are set in a report for the public. If Rounded is set, counts are multiples of 5, and 2 stands
	// for any count from 1 to 4.
	Rounded     bool      `cbor:"8,keyasint,omitempty" json:"rounded,omitzero"`
	Note        string    `cbor:"9,keyasint,omitempty" json:"note,omitempty"`
	PublishedAt time.Time `cbor:"10,keyasint,omitzero" json:"publishedAt,omitzero"`
}

// Period identifies a published report.
func (r *TransparencyReport) Period() string { return r.From + "_" + r.To }

// A MedianTime is a bound of a median. Only one field is set.
type MedianTime struct {
	AtMostSeconds int `cbor:"1,keyasint,omitempty" json:"atMostSeconds,omitzero"`
	OverSeconds   int `cbor:"2,keyasint,omitempty" json:"overSeconds,omitzero"`
}

// A TransparencyMonth has one month's main counts.
type TransparencyMonth struct {
	Month     string `cbor:"1,keyasint" json:"month"`
	Notices   uint64 `cbor:"2,keyasint,omitempty" json:"notices"`
	Reports   uint64 `cbor:"3,keyasint,omitempty" json:"reports"`
	Automated uint64 `cbor:"4,keyasint,omitempty" json:"automated"` // rejections and removals
	Human     uint64 `cbor:"5,keyasint,omitempty" json:"human"`     // likewise
}

// ErrorRates are the errors of automated moderation, according to blind reviews. A rate is nil if there are too few.
type ErrorRates struct {
	Reviews int `cbor:"1,keyasint,omitempty" json:"reviews"`
	// WronglyStopped is the share of held and rejected content that was legitimate.
	WronglyStopped *ErrorRate `cbor:"2,keyasint,omitempty" json:"wronglyStopped,omitzero"`
	// Missed is the share of violations that the rules published.
	Missed *ErrorRate `cbor:"3,keyasint,omitempty" json:"missed,omitzero"`
}

// An ErrorRate is a share with its 95% confidence interval.
type ErrorRate struct {
	Value float64 `cbor:"1,keyasint" json:"value"`
	Low   float64 `cbor:"2,keyasint" json:"low"`
	High  float64 `cbor:"3,keyasint" json:"high"`
}

// A PublishReport replaces the published report of the same period, or with Withdraw only deletes it.
type PublishReport struct {
	Report   TransparencyReport `cbor:"1,keyasint"`
	Withdraw bool               `cbor:"2,keyasint,omitempty"`
}

// apply changes a site's reports, which are sorted by their end, the latest first. The change may be nil.
func (p *PublishReport) apply(s *Site) error {
	if p == nil {
		return nil
	}

	s.Reports = slices.DeleteFunc(slices.Clone(s.Reports),
		func(r TransparencyReport) bool { return r.Period() == p.Report.Period() })
	if p.Withdraw {
		return nil
	}
	if len(s.Reports) >= MaxPublishedReports {
		return Errorf(Conflict, "At most %d reports can be published. Withdraw an old one first.", MaxPublishedReports)
	}

	s.Reports = append(s.Reports, p.Report)
	slices.SortFunc(s.Reports, func(a, b TransparencyReport) int {
		return cmp.Or(cmp.Compare(b.To, a.To), cmp.Compare(a.From, b.From))
	})
	var f Fields
	checkOptionalText(&f, "note", p.Report.Note, MaxReportNote, true)
	return f.Err()
}
