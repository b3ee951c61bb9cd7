package authoring

import (
	"cmp"
	"encoding/json"
	"fmt"
	"strings"
	"time"

	"ticketing/domain"
	"ticketing/plugins/host"
	"ticketing/plugins/javascript"
)

// shortText is a length, in characters, at which a rule's cost is mostly setup.
const shortText = 500

// advise sets the grant and the warnings from the measurements. most has the highest limits that an operator can set.
func (b *Budget) advise(m domain.Manifest, most domain.RuleLimits) {
	if b.StartFuel > b.Limits.InitFuel {
		b.warnf("the rule needs %d fuel to start, and gets %d", b.StartFuel, b.Limits.InitFuel)
		b.Grant.InitFuel = min(withMargin(b.StartFuel), most.InitFuel)
	}

	setupDominates := false
	timeLimit := time.Duration(most.WallMicros) * time.Microsecond
	for _, t := range b.Texts {
		switch {
		case t.Failure == "fuel":
			b.warnf("the rule runs out of fuel on a %v of about %d characters; the longest needs more than an "+
				"operator can grant", t.Kind, t.FailsAt)
		case t.Failure != "":
			b.warnf("the rule fails on a %v of about %d characters: %s", t.Kind, t.FailsAt, cmp.Or(t.Log, t.Failure))
		case t.FailsAt > 0:
			b.warnf("the rule runs out of fuel on a %v of about %d characters", t.Kind, t.FailsAt)
			b.Grant.Fuel = max(b.Grant.Fuel, min(withMargin(t.Fuel), most.Fuel))
			setupDominates = setupDominates || t.FailsAt <= shortText
		}
		if t.Failure == "" && t.Took > timeLimit/2 {
			b.warnf("the longest %v took %v here, and a server stops a call after %v whatever its fuel", t.Kind,
				t.Took.Round(time.Millisecond), timeLimit)
		}
	}

	if setupDominates && javascript.IsScript(m) {
		b.warnf("a library that prepares itself on first use does so again for every item; call it once at the top " +
			"level of the script, with a text that has everything it looks for")
	}
	if b.Grant != (domain.RuleLimits{}) {
		b.warnf("%s", grantAdvice(m, b.Grant))
	}
}

// grantAdvice says how a rule gets the limits that it needs.
func grantAdvice(m domain.Manifest, needed domain.RuleLimits) string {
	requested := host.TestLimits(m)
	fitsLarge := needed.Least(host.LargeLimits())
	if !host.HasLargeLimits(m) && requested == (domain.RuleLimits{}) && len(needed.Beyond(fitsLarge)) == 0 {
		return `to get the fuel for libraries, add "x-limits": "large" to "config" in plugin.json`
	}

	var flags strings.Builder
	for _, name := range domain.LimitNames() {
		if n := needed.Get(name); n > 0 {
			fmt.Fprintf(&flags, " --limit %s=%d", name, n)
		}
	}
	grant := fmt.Sprintf("an operator grants it with: ticketing plugin activate %s VERSION%s", cmp.Or(m.Name, "NAME"),
		&flags)
	if requested.Fuel >= needed.Fuel && requested.InitFuel >= needed.InitFuel {
		return "plugin.json requests enough fuel; " + grant
	}

	request, _ := json.Marshal(needed) // it has only numbers
	return fmt.Sprintf(`request more fuel with "limits": %s in plugin.json; %s`, request, grant)
}

// withMargin adds a quarter for texts that cost more than the sample, and rounds up to two significant digits.
func withMargin(fuel uint64) uint64 {
	fuel += fuel / 4
	unit := uint64(1)
	for fuel/unit >= 100 {
		unit *= 10
	}
	return (fuel + unit - 1) / unit * unit
}
