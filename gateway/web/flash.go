package web

import (
	"strings"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// notices are what a page says about the step before. Only their names travel, and behind a point the ticket that was decided.
var notices = map[string]string{
	"posted":     "Your post was saved.",
	"commented":  "Your comment was saved.",
	"edited":     "Your changes were saved.",
	"deleted":    "Deleted.",
	"reported":   "Thank you. A moderator will look at it.",
	"asked":      "Your question was sent. A moderator will answer it here.",
	"appealed":   "Your appeal was sent. Somebody else will look at the decision again.",
	"noted":      "Saved.",
	"escalated":  "The operators will look at this ticket.",
	"reset":      "Your new password is set. You can now sign in with it.",
	"sent":       "An e-mail with a link is on its way.",
	"removed":    RemovedText,
	"claimed":    "This ticket is yours for 15 minutes.",
	"released":   "Other moderators can take this ticket now.",
	"undone":     "Your decision was undone. The ticket is open again.",
	"undone-all": "Your decisions were undone. The tickets are open again.",
	"signed-out": "You are signed out.",
	"welcome":    "Welcome! Your account is ready.",
	"ended":      "That session was signed out.",
	"ended-all":  "You are signed out everywhere.",
	"password":   "Your password was changed. You are signed out everywhere else.",
	"name":       "Your name was changed.",
	"name-waits": "A moderator will check your new name first. Until then you keep your current one.",
	"moving": "An e-mail with a link is on its way to the new address. You keep the old one until you open " +
		"that link.",
	"moved":           "Your e-mail address was changed.",
	"verified":        "Your e-mail address is confirmed.",
	"uploaded":        "The version was uploaded. It will not judge anything until you activate it.",
	"uploaded-as":     "This version had already been uploaded. Nothing changed.",
	"activated":       "The rule is active on every node.",
	"rolled-back":     "The rule is back on its previous version.",
	"retired":         "The rule is retired. Roll back to use it again.",
	"shadowed":        "The shadow is running alongside the active version, without any effect.",
	"list-saved":      "The list was saved, and is in use on every node.",
	"watching":        "The rule is running as a shadow: its answers are counted, but have no effect.",
	"unshadowed":      "The shadow was stopped.",
	"canaried":        "The canary is judging its share of authors.",
	"uncanaried":      "The canary was stopped. The active version judges everybody again.",
	"promoted":        "The candidate is now the active version, on every node.",
	"resumed":         "The version is out of quarantine.",
	"draining":        "The node is handing over its work.",
	"undrained":       "The node is back in service.",
	"leaving":         "The node is leaving. Its replicas are being moved, one by one.",
	"given-up":        "The node was given up. Its data is being copied from the other nodes.",
	"hook-made":       "The webhook was created.",
	"hook-deleted":    "The webhook was deleted.",
	"hook-on":         "The webhook is on. What waits is being sent.",
	"hook-off":        "The webhook is off. Its events are kept.",
	"hook-tested":     "A test is on its way. This page shows what becomes of it.",
	"hook-again":      "These events are being sent again.",
	"read":            "Your notices are marked as read.",
	"suspended":       "They can read, but not post, until the suspension ends.",
	"unsuspended":     "The suspension is over. They can post again.",
	"renamed":         "Their name was changed.",
	"roles":           "The roles were changed.",
	"app-ended":       "The app signs in nobody any more.",
	"space-made":      "The space was created.",
	"space-left":      "You have left the space.",
	"member-removed":  "They are no longer a member.",
	"key-ended":       "The key no longer works.",
	"signed-out-all":  "They are signed out everywhere.",
	"disabled":        "The account is disabled: nobody can sign in to it.",
	"enabled":         "The account is enabled again.",
	"site":            "Saved. Everybody sees the change now.",
	"restored":        "The removal was undone.",
	"post-removed":    "The post was removed. Its author will be told your reason, and can appeal.",
	"comment-removed": "The comment was removed. Its author will be told your reason, and can appeal.",

	"sample-loaded":  "Sample content loaded.",
	"sample-removed": "Sample content removed.",
}

const noticeAge = 30 // seconds

// SeeNotice sends a browser to a page of ours, which says what was done.
func SeeNotice(c *edge.Call, local, notice string) error {
	c.Edge.WriteCookie(c, c.Edge.NoticeName(), notice, noticeAge)
	return c.SeeOther(local)
}

// Decided names the notice about tickets that were decided, which offers to take that back.
func Decided(outcome string, ids []domain.ID) string {
	for _, id := range ids {
		outcome += "." + id.String()
	}
	return outcome
}

// takeNotice puts into a page what the step before left to say, once, and where that can be taken back.
func (g *Web) takeNotice(c *edge.Call, v *View) {
	name, count := edge.OneCookie(&c.Request.Header, g.NoticeName())
	if count == 0 || c.Request.Header.Peek("HX-Request") != nil { // a page that is live in another tab has not led here
		return
	}
	g.WriteCookie(c, g.NoticeName(), "", -1)
	parts := strings.Split(string(name), ".")
	v.Notice = notices[parts[0]]
	for _, text := range parts[1:] {
		if id, err := domain.ParseID(text); err == nil {
			v.Undone = append(v.Undone, id)
		}
	}
	f, _, err := g.FilterOf(c)
	n := len(v.Undone)
	if v.Notice == "" {
		v.Notice = decidedNotice(parts[0], n)
	}
	switch {
	case n == 0 || v.Notice == "" || err != nil:
	case n == 1:
		v.Undo = "/queue/" + v.Undone[0].String() + "/undo" + f.Query()
	default:
		v.Undo = "/queue/undo" + f.Query()
	}
}
