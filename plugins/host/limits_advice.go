package host

import (
	"errors"
	"fmt"
	"regexp"
	"strings"

	"ticketing/domain"
	"ticketing/plugins/javascript"
)

// limitFailures matches the failure of a start or a call that exceeded a limit, as the host or the JavaScript engine
// describes it. Each group has the name of its limit.
var limitFailures = regexp.MustCompile(`(?P<callDepth>call depth)|(?P<hostCalls>too many host calls)|` +
	`(?P<memoryPages>half of the memory limit|out of memory|failure: memory|\(memory\))`)

// exceededLimit returns the name of the limit that a failure's message describes, or "".
func exceededLimit(message string) string {
	for i, text := range limitFailures.FindStringSubmatch(message) {
		if i > 0 && text != "" {
			return limitFailures.SubexpNames()[i]
		}
	}
	return ""
}

// withNextStep adds to the message of a failed start or call which package failed, and what to do about it. It adds
// nothing to an exception in the author's own code, or to a call's lack of fuel, whose advice needs a measurement.
func (c *call) withNextStep(message string) string {
	var next string
	switch limit := exceededLimit(message); {
	case limit != "":
		next = strings.TrimSpace(c.blamePackage(message, limit) + " " + c.limitAdvice(limit))
	case strings.Contains(message, "startup fuel"): // it has its next step
		next = javascript.BlameSize(c.loaded.version.wasm)
	case !strings.Contains(message, stopCauses[failedFuel]) && !strings.Contains(message, stopCauses[failedDeadline]):
		next = javascript.PackageAdvice(message)
	}

	if next == "" {
		return message
	}
	return strings.TrimSuffix(message, ".") + ". " + next
}

// blamePackage returns a sentence that names the npm package that has exceeded a limit, or "" if there is none.
func (c *call) blamePackage(message, limit string) string {
	if name := javascript.PackageIn(message); name != "" {
		return fmt.Sprintf("This happened in the package %s.", name)
	}
	if limit == "memoryPages" {
		return javascript.BlameSize(c.loaded.version.wasm)
	}
	return ""
}

// limitAdvice says how the rule gets more of a limit.
func (c *call) limitAdvice(limit string) string {
	have := c.limits.Get(limit)
	most := c.host.opts.Most.Get(limit)
	requested := min(c.loaded.version.manifest.Limits.Get(limit), most)
	switch {
	case have >= most:
		return fmt.Sprintf("%s is at its maximum of %d, so the rule must do less or use another library.", limit, most)
	case requested > have && spaceOf(c.rule) != "":
		return fmt.Sprintf("The module requests more %s, which only a server-wide rule can be granted.", limit)
	case requested > have:
		return fmt.Sprintf("The module requests more; grant it with --limit %s=%d.", limit, requested)
	}
	return fmt.Sprintf(`Request more with "limits": {%q: %d} in plugin.json.`, limit, most)
}

// Explain describes a failure that [Gauge.Run] has returned, with the next step if there is one.
func (g *Gauge) Explain(failure, logged string) string {
	switch {
	case logged != "":
		return g.runner.runner.call.withNextStep(logged)
	case failure == failedMemory:
		return g.runner.runner.call.withNextStep("out of memory")
	}
	return g.runner.runner.call.withNextStep(failure)
}

// NeedGrant returns the limits that the manifest requests beyond those granted, if the tests get them and live content
// does not. It omits fuel, which [Gauge] measures, and time, which depends on the machine.
func NeedGrant(m domain.Manifest, granted domain.RuleLimits) (needed domain.RuleLimits) {
	most := maxLimits()
	for _, gap := range TestLimits(m).Beyond(granted) {
		n := min(gap.Asked, most.Get(gap.Limit))
		switch gap.Limit {
		case "fuel", "initFuel", "wallMicroseconds", "initMicroseconds":
		default:
			if n > gap.Granted {
				_ = needed.Set(gap.Limit, n) // Beyond returns only valid names
			}
		}
	}
	return needed
}

// explainStart adds the next step to the error of a start that has exceeded a limit. It returns other errors unchanged.
func (c *call) explainStart(err error) error {
	if domain.KindOf(err) != domain.Invalid || exceededLimit(userMessage(err)) == "" {
		return err
	}
	return &domain.Error{Kind: domain.Invalid, Msg: c.withNextStep(userMessage(err)), Err: errors.Unwrap(err)}
}
