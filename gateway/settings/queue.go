package settings

import (
	"strconv"
	"strings"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// A queueField is one of the review queue's settings in the form.
type queueField struct{ Name, Label, Hint, Value string }

// queueFields returns the fields with what was submitted, or else with the current settings.
func (g *Handlers) queueFields(c *edge.Call) []queueField {
	if !g.Knows(domain.Format6) {
		return nil
	}
	s := g.Site().QueueSettings()
	fields := []queueField{
		{"queue.urgentMinutes", "Urgent tickets are due after (minutes)",
			"Reports of severe harm in published content, and escalated tickets.", strconv.Itoa(s.UrgentMinutes)},
		{"queue.normalMinutes", "Normal tickets are due after (minutes)",
			"Other reports, appeals and questions.", strconv.Itoa(s.NormalMinutes)},
		{"queue.lowMinutes", "Low-priority tickets are due after (minutes)",
			"Held content, which the public cannot see.", strconv.Itoa(s.LowMinutes)},
		{"queue.hideAfterReports", "Trusted reports that hide content",
			"The content is hidden until a moderator reviews it. Enter 0 to turn this off.",
			strconv.Itoa(s.HideAfterReports)},
	}
	for i := range fields {
		if c.Sent != nil && c.Sent.Values.Has(fields[i].Name) {
			fields[i].Value = c.Sent.Get(fields[i].Name)
		}
	}
	return fields
}

// queueChange parses the submitted fields. It returns nil if the form has none.
func queueChange(f *edge.Form) (*domain.QueueSettingsChange, error) {
	var faults domain.Fields
	number := func(name string) *int {
		if !f.Values.Has(name) {
			return nil
		}
		n, err := strconv.Atoi(strings.TrimSpace(f.Get(name)))
		if err != nil {
			faults.Add(name, "Enter a whole number.")
		}
		return &n
	}
	change := domain.QueueSettingsChange{UrgentMinutes: number("queue.urgentMinutes"),
		NormalMinutes: number("queue.normalMinutes"), LowMinutes: number("queue.lowMinutes"),
		HideAfterReports: number("queue.hideAfterReports")}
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
	for name, value := range map[string]*int{"urgentMinutes": q.UrgentMinutes, "normalMinutes": q.NormalMinutes,
		"lowMinutes": q.LowMinutes, "hideAfterReports": q.HideAfterReports} {
		if value != nil {
			c.AuditDetail(name, strconv.Itoa(*value))
		}
	}
}
