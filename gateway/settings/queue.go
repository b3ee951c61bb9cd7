package settings

import (
	"strconv"
	"strings"
	"time"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

const hideField = "queue.hideAfterReports"

// queueFields are the review queue's settings in the form.
type queueFields struct {
	Due  []dueField
	Hide string
}

type dueField struct {
	web.Duration
	Label, Hint string
}

// queueFields returns the fields with what was submitted, or else with the current settings.
func (g *Handlers) queueFields(c *edge.Call) *queueFields {
	s := g.Site().QueueSettings()
	due := func(name string, minutes int) web.Duration {
		if c.Sent != nil && c.Sent.Values.Has(name) {
			return web.SentDuration(c.Sent, name, time.Minute)
		}
		return web.DurationOf(name, minutes, time.Minute)
	}
	fields := &queueFields{
		Hide: strconv.Itoa(s.HideAfterReports),
		Due: []dueField{
			{due("queue.urgentMinutes", s.UrgentMinutes), "Urgent tickets are due after",
				"Reports of severe harm in published content, and escalated tickets."},
			{due("queue.normalMinutes", s.NormalMinutes), "Normal tickets are due after",
				"Other reports, appeals and questions."},
			{due("queue.lowMinutes", s.LowMinutes), "Low-priority tickets are due after",
				"Held content, which the public cannot see."},
		},
	}
	if c.Sent != nil && c.Sent.Values.Has(hideField) {
		fields.Hide = c.Sent.Get(hideField)
	}
	return fields
}

// queueChange parses the submitted fields. It returns nil if the form has none.
func queueChange(f *edge.Form) (*domain.QueueSettingsChange, error) {
	var faults domain.Fields
	read := func(name string, n int, valid bool) *int {
		if !f.Values.Has(name) {
			return nil
		}
		if !valid {
			faults.Add(name, "Enter a whole number.")
		}
		return &n
	}
	minutes := func(name string) *int {
		n, valid := web.SentDuration(f, name, time.Minute).Count()
		return read(name, n, valid)
	}
	hide, err := strconv.Atoi(strings.TrimSpace(f.Get(hideField)))
	change := domain.QueueSettingsChange{
		UrgentMinutes:    minutes("queue.urgentMinutes"),
		NormalMinutes:    minutes("queue.normalMinutes"),
		LowMinutes:       minutes("queue.lowMinutes"),
		HideAfterReports: read(hideField, hide, err == nil),
	}
	if change == (domain.QueueSettingsChange{}) {
		return nil, nil
	}
	return &change, faults.Err()
}

// auditQueueChange records the new values of the queue's settings. The change may be nil.
func auditQueueChange(c *edge.Call, q *domain.QueueSettingsChange) {
	if q == nil {
		return
	}
	for name, value := range map[string]*int{
		"urgentMinutes":    q.UrgentMinutes,
		"normalMinutes":    q.NormalMinutes,
		"lowMinutes":       q.LowMinutes,
		"hideAfterReports": q.HideAfterReports,
	} {
		if value != nil {
			c.AuditDetail(name, strconv.Itoa(*value))
		}
	}
}
