package rules

import (
	"strconv"
	"strings"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// limitField is the prefix of limit fields in forms and in validation errors.
const limitField = "limits."

// limitDisplay holds a limit's label, its unit in forms, and its formatter.
type limitDisplay struct {
	name, label, unit string
	text              func(n uint64) string
}

// limitTable lists the limits in display order.
var limitTable = []limitDisplay{
	{"fuel", "Fuel per item", "units", web.Number},
	{"memoryPages", "Memory", "pages of 64 KiB", func(n uint64) string { return web.BytesText(n * (64 << 10)) }},
	{"wallMicroseconds", "Time per item", "µs", microsText},
	{"hostCalls", "Host calls per item", "", web.Number},
	{"callDepth", "Call depth", "", web.Number},
	{"keyValueBytes", "Key and value size", "bytes", web.BytesText},
	{"logBytes", "Log per item", "bytes", web.BytesText},
	{"outputBytes", "Output per item", "bytes", web.BytesText},
	{"initFuel", "Startup fuel", "units", web.Number},
	{"initMicroseconds", "Startup time", "µs", microsText},
}

// microsText formats microseconds as seconds or milliseconds.
func microsText(n uint64) string {
	if n%1_000_000 == 0 {
		return web.Number(n/1_000_000) + " s"
	}
	return strconv.FormatFloat(float64(n)/1000, 'g', -1, 64) + " ms"
}

// ruleBound is a limit of a rule, and where it comes from.
type ruleBound struct {
	Name, Server, Manifest, Rule, Effective string

	Field, Unit, Value string // for the form; an empty value selects the server's default
	Usual, Most        uint64
	Fault              string
}

// boundsOf lists the limits of the active version, or else of the newest one.
func (g *Handlers) boundsOf(p *pluginCard) (version string, bounds []ruleBound) {
	rule := domain.Rule{Name: p.Name}
	v := &p.Versions[0]
	if p.Rule != nil {
		rule = *p.Rule
		if active := p.Version(rule.Active); active != nil {
			v = active
		}
	}
	usual, most := g.Services.Plugins.Limits()
	holds := g.Services.Plugins.Effective(rule, v.Manifest)
	for _, w := range limitTable {
		say := func(l domain.RuleLimits) string {
			if n := l.Get(w.name); n > 0 {
				return w.text(n)
			}
			return "–"
		}
		b := ruleBound{
			Name:      w.label,
			Server:    say(usual),
			Manifest:  say(v.Manifest.Limits),
			Rule:      say(rule.Limits),
			Effective: say(holds),
			Field:     limitField + w.name,
			Unit:      w.unit,
			Usual:     usual.Get(w.name),
			Most:      most.Get(w.name),
		}
		if n := rule.Limits.Get(w.name); n > 0 {
			b.Value = strconv.FormatUint(n, 10)
		}
		bounds = append(bounds, b)
	}
	return v.Version, bounds
}

// restoreLimitFields copies the submitted values and their errors into the limit fields.
func restoreLimitFields(bounds []ruleBound, f *edge.Form, wrong *web.FormErrors) {
	for i := range bounds {
		b := &bounds[i]
		b.Value = f.Get(b.Field)
		b.Fault = wrong.Of(b.Field)
	}
}

// Limited reports whether any limit is set or invalid, in which case the page expands the limit fields.
func (p *pluginView) Limited() bool {
	for _, b := range p.Limits {
		if b.Value != "" || b.Fault != "" {
			return true
		}
	}
	return false
}

// formLimits changes the limits that a form has fields for.
func formLimits(f *edge.Form, l *domain.RuleLimits) error {
	var faults domain.Fields
	for _, name := range domain.LimitNames() {
		text, sent := f.Values[limitField+name]
		if !sent {
			continue
		}
		n, err := strconv.ParseUint(strings.TrimSpace(text[0]), 10, 64)
		if err != nil && strings.TrimSpace(text[0]) != "" {
			faults.Add(limitField+name, "A limit must be a whole number. Leave the field empty for the server's default.")
		}
		if err := l.Set(name, n); err != nil {
			return err
		}
	}
	return faults.Err()
}
