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
	b.Grant = host.NeedGrant(m, b.Limits)
	for _, gap := range b.Grant.Beyond(b.Limits) {
		b.warnf("the tests ran with the requested %s of %d, but the rule gets %d without a grant", gap.Limit, gap.Asked,
			gap.Granted)
	}
	if b.StartFuel > b.Limits.InitFuel {
		b.warnf("the rule needs %d fuel to start, and gets %d", b.StartFuel, b.Limits.InitFuel)
		b.Grant.InitFuel = min(withMargin(b.StartFuel), most.InitFuel)
	}

	setupDominates := false
	timeLimit := time.Duration(most.WallMicros) * time.Microsecond
	for _, t := range b.Texts {
		text := fmt.Sprintf("a %s of about %d characters", t.Subject(), t.FailsAt)
		if t.Edit {
			text = fmt.Sprintf("an %s of about %d characters", t.Subject(), t.FailsAt)
		}

		switch {
		case t.Failure == "fuel":
			reader := "the rule"
			if name := javascript.PackageIn(t.Log); name != "" {
				reader = "the package " + name
			}
			b.warnf("the rule runs out of fuel on %s; the longest needs more than an operator can grant, so let %s "+
				"read only the start of a long text", text, reader)
		case t.Failure != "":
			b.warnf("the rule fails on %s: %s", text, t.explanation)
		case t.FailsAt > 0:
			b.warnf("the rule runs out of fuel on %s", text)
			b.Grant.Fuel = max(b.Grant.Fuel, min(withMargin(t.Fuel), most.Fuel))
			setupDominates = setupDominates || t.FailsAt <= shortText
		}
		if t.Failure == "" && t.Took > timeLimit/2 {
			b.warnf("the longest %v took %v here, and a server stops a call after %v whatever its fuel", t.Subject(),
				t.Took.Round(time.Millisecond), timeLimit)
		}
	}

	if setupDominates && javascript.IsScript(m) {
		b.warnf("a library that prepares itself on first use does so again for every item; call it once at the top " +
			"level of the script, with a text that has everything it looks for")
	}
}

// grantAdvice says how a rule in a rules directory gets the limits that it needs.
func (d *Deployment) grantAdvice(m domain.Manifest, needed domain.RuleLimits) string {
	switch {
	case largeLimitsSuffice(m, needed) && d.Limits == (domain.RuleLimits{}):
		return largeLimitsAdvice
	case d.SettingsFile == "" && !isOnlyFuel(needed):
		return "a space's rules cannot get higher limits, so deploy the rule for the whole server if it needs them"
	case d.SettingsFile == "":
		return "a space's rules cannot get more fuel, so let the rule read only the start of a long text"
	}

	limits, _ := json.Marshal(needed) // it has only numbers
	advice := fmt.Sprintf(`grant %s with "limits": %s in %s`, describeGrant(needed), limits, d.SettingsFile)
	if len(needed.Beyond(needed.Least(m.Limits))) > 0 {
		advice += ", and in plugin.json, whose limits are lower"
	}
	return advice
}

const largeLimitsAdvice = `to get the fuel for libraries, add "x-limits": "large" to "config" in plugin.json`

// largeLimitsSuffice reports whether a rule only has to ask for the large limits.
func largeLimitsSuffice(m domain.Manifest, needed domain.RuleLimits) bool {
	fitsLarge := isOnlyFuel(needed) && len(needed.Beyond(host.LargeLimits())) == 0
	return fitsLarge && !host.HasLargeLimits(m) && m.Limits.Fuel == 0 && m.Limits.InitFuel == 0
}

func isOnlyFuel(l domain.RuleLimits) bool {
	return l == domain.RuleLimits{Fuel: l.Fuel, InitFuel: l.InitFuel}
}

func describeGrant(needed domain.RuleLimits) string {
	if isOnlyFuel(needed) {
		return "more fuel"
	}
	return "higher limits"
}

// grantAdvice says how a rule gets the limits that it needs.
func grantAdvice(m domain.Manifest, needed domain.RuleLimits) string {
	if largeLimitsSuffice(m, needed) {
		return largeLimitsAdvice
	}

	requested := host.TestLimits(m)
	var flags strings.Builder
	for _, name := range domain.LimitNames() {
		if n := needed.Get(name); n > 0 {
			fmt.Fprintf(&flags, " --limit %s=%d", name, n)
		}
	}
	grant := fmt.Sprintf("an operator grants it with: ticketing plugin activate %s VERSION%s", cmp.Or(m.Name, "NAME"),
		&flags)
	if needed.Fuel == 0 && needed.InitFuel == 0 {
		return grant
	}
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
