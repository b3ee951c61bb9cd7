package builder

import (
	"ticketing/gateway/web"
	"ticketing/internal/rules/conditions"
)

// An action is a [conditions.Action] as the builder presents it.
type action struct {
	Name         conditions.Action
	Label, About string
}

var actions = []action{
	{conditions.Hold, "Hold for review", "Hidden until a moderator approves it."},
	{conditions.Reject, "Reject", "Not published. The author can appeal."},
	{conditions.Review, "Publish and queue", "Visible at once, and reviewed afterward."},
	{conditions.Notify, "Publish and tell the author", "Published, and the author gets your message."},
	{conditions.Flag, "Label only", "Published, with a label on the decision."},
	{conditions.Allow, "Allow", "Exempt from other rules."},
	{conditions.Premoderate, "Pre-moderate", "Waits for approval, without counting as suspicious."},
}

// ageText describes an account's age, given in milliseconds, in whole minutes, hours or days.
func ageText(millis int64) string {
	switch minutes := int(millis / 60_000); {
	case minutes < 60:
		return web.Count(minutes, "minute", "minutes")
	case minutes < 48*60:
		return web.Count(minutes/60, "hour", "hours")
	default:
		return web.Count(minutes/(24*60), "day", "days")
	}
}
