package web

import (
	"strings"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// notices maps the names of flash messages to their text. The cookie carries only the name, optionally followed by
// dot-separated IDs of the tickets that were decided.
var notices = map[string]string{
	"posted":           "Your post was saved.",
	"commented":        "Your comment was saved.",
	"approved-replied": "Approved, and your reply was sent.",
	"edited":           "Your changes were saved.",
	"deleted":          "Deleted.",
	"reported":         "Thank you. A moderator will review your report.",
	"asked":            "Your request was sent. A moderator will reply here.",
	"appealed":         "Your appeal was sent. The decision will be reviewed.",
	"empty-note":       "The note was empty, so nothing was saved.",
	"unlabeled":        "The label was removed. Rules cannot add it again for 30 days.",
	"noted":            "Saved.",
	"escalated":        "The ticket was escalated to the operators.",
	"account-claimed":  "Your password is set. You can now sign in.",
	"reset":            "Your password was reset. You can now sign in.",
	"sent":             "Check your email for the link.",
	"removed":          RemovedText,
	"claimed":          "You reserved this ticket for 15 minutes.",
	"released":         "You released this ticket. Other moderators can now take it.",
	"separated":        "The copy now has its own ticket in the queue. Your decision about the other copies does not apply to it.",
	"undone":           "Your decision was undone. The ticket is open again.",
	"undone-all":       "Your decisions were undone. The tickets are open again.",
	"notice-sent":      "Thank you. We received your notice.",
	"notice-objected":  "We received your request for a second review.",
	"notice-replied":   "Your reply was sent.",
	"notice-unread":    "Nothing was restored yet. Read the legal notices first.",
	"notice-attached":  "The notice was attached to the content.",
	"notice-erased":    "The sender's details were erased.",
	"report-published": "The report is published.",
	"report-withdrawn": "The report was withdrawn.",
	"signed-out":       "You are signed out.",
	"welcome":          "Welcome! Your account is ready.",
	"ended":            "The session was signed out.",
	"ended-all":        "You are signed out everywhere.",
	"password":         "Your password was changed. You are signed out everywhere else.",
	"name":             "Your name was changed.",
	"handle":           "Your handle was changed.",
	"muted":            "You are ignoring this user. Only you are affected.",
	"unmuted":          "You are no longer ignoring this user.",
	"name-waits":       "Your new name is held for review. You keep your current name until it is approved.",
	"moving": "We sent a confirmation link to your new email address. Your current address stays in use " +
		"until you open the link.",
	"recovery-used":   "You signed in with a recovery code. You can create new codes on your account page.",
	"totp-removed":    "The authenticator app was removed.",
	"factors-reset":   "Two-factor authentication was reset, and the user was signed out everywhere.",
	"person-deleted":  "The account and any content that you selected were deleted.",
	"person-erasing":  "The account was deleted. This page shows how much of its content is left.",
	"moved":           "Your email address was changed.",
	"verified":        "Your email address is confirmed.",
	"uploaded":        "The version was uploaded. It has no effect until you activate it.",
	"uploaded-as":     "This version had already been uploaded. Nothing changed.",
	"activated":       "The rule is active on every node.",
	"rule-on":         "The rule is on.",
	"rule-off":        "The rule is off. Its settings were kept.",
	"rule-saved":      "The settings were saved and are active on every node.",
	"rule-marked":     "Authors now see this rule's message before they send.",
	"rule-unmarked":   "Authors no longer see this rule's message before they send.",
	"rule-unchanged":  "There were no changes to save.",
	"rolled-back":     "The rule was rolled back to its previous version.",
	"rule-restored":   "The rule was rolled back.",
	"retired":         "The rule was turned off. You can turn it on again at any time.",
	"shadowed":        "The shadow is running alongside the active version. It does not affect decisions.",
	"list-saved":      "The list was saved.",
	"list-pruned":     "The list was saved without the selected entries.",
	"list-created":    "The list was created. It has no effect until a rule uses it.",
	"watching":        "The rule is running in shadow mode. Its results are counted but do not affect decisions.",
	"unshadowed":      "The shadow was stopped.",
	"canaried":        "The canary is running on its share of authors.",
	"uncanaried":      "The canary was stopped. The active version applies to all authors again.",
	"promoted":        "The candidate is now the active version on every node.",
	"resumed":         "The version was released from quarantine.",
	"draining":        "The node is draining.",
	"undrained":       "The node is back in service.",
	"leaving":         "The node is leaving the cluster. Its replicas are being moved one at a time.",
	"given-up":        "The node was force removed. Its replicas are being rebuilt from the other nodes.",
	"builder-on":      "The rule is on. It applies to new posts and comments.",
	"builder-members": "The rule is on. It applies to new posts and comments. Moderators and operators are exempt.",
	"builder-off":     "The rule is off.",
	"builder-draft":   "The rule was saved. It stays off until you turn it on.",
	"builder-delete":  "The rule was deleted. You can restore it from the history.",
	"builder-body":    "The rule now checks only what the author wrote.",
	"builder-test":    "The content was added to the rule's tests.",
	"opinion-saved":   "The provider was saved. The second opinion is off until you turn it on.",
	"opinion-on":      "The second opinion is on.",
	"opinion-strict":  "The second opinion is on, but it flagged a harmless test sentence. Try a larger model.",
	"opinion-off":     "The second opinion is off. Its settings were kept.",
	"hook-made":       "The webhook was created.",
	"hook-deleted":    "The webhook was deleted.",
	"hook-on":         "The webhook was enabled. Pending events are being delivered.",
	"hook-off":        "The webhook was disabled. Its events are kept for later delivery.",
	"hook-tested":     "A test event was queued. The result will appear on this page.",
	"hook-arrived":    "The chat service accepted the test message.",
	"test-email":      "The mail server accepted the test email. Check that it arrives in your inbox.",
	"job-retried":     "The job will continue.",
	"hook-again":      "The events are being redelivered.",
	"read":            "Your notifications were marked as read.",
	"suspended":       "The user is banned and cannot post until the ban ends.",
	"unsuspended":     "The ban was lifted. The user can post again.",
	"renamed":         "The name was changed.",
	"roles":           "The roles were changed.",
	"app-ended":       "The app was revoked and can no longer sign users in.",
	"space-made":      "The site was created.",
	"space-deleted":   "The site was deleted. Its data is being erased in the background.",
	"space-left":      "You have left the site.",
	"member-removed":  "The member was removed.",
	"adopted":         "You now hold this credential. Its secret is unchanged.",
	"previous-ended":  "The previous secret has stopped working.",
	"key-ended":       "The API key was revoked.",
	"signed-out-all":  "The user was signed out everywhere.",
	"disabled":        "The account was disabled. The user can no longer sign in.",
	"signup-approved": "The sign-up was approved.",
	"enabled":         "The account was enabled.",
	"site":            "The site settings were saved.",
	"site-private":    "The forum is now private. Only members can read it.",
	"site-closed":     "The forum is now private. Only members can read it, and new members need approval.",
	"site-public":     "The forum is now public. Everyone can read it.",
	"lockdown-on":     "The lockdown is active.",
	"lockdown-off":    "The lockdown has ended. Content that it held stays in the queue.",
	"restored":        "The removal was undone.",
	"topic-removed":   "The topic was removed.",
	"post-removed":    "The post was removed. The author will see your reason and can appeal.",
	"comment-removed": "The comment was removed. The author will see your reason and can appeal.",

	"passkey-added":    "The passkey was added.",
	"passkey-removed":  "The passkey was removed. You can also delete it from your device or password manager.",
	"password-removed": "Your password was removed.",
	"sanction-applied": "The sanction is now active.",
	SpammerBanned:      "The author was banned, and their content is being removed.",
	"profile-saved":    "Your profile was saved.",
	"picture-saved":    "Your profile picture was changed.",
	"picture-waits":    "Your new profile picture is held for review.",
	"picture-removed":  "The profile picture was removed.",
	"picture-approved": "The profile picture was approved.",
	"picture-rejected": "The profile picture was rejected.",
	"bio-removed":      "The bio was removed.",
	"sanction-lifted":  "The sanction was lifted.",
	"sanction-undone":  "The ban was undone.",

	"invited":   "The invitation was created. Copy its link, and send it to the people whom you invite.",
	"uninvited": "The invitation was revoked.",
	"distinct":  "Saved. The link between these two authors no longer holds content.",

	"identity-linked":   "The account was linked.",
	"identity-unlinked": "The account was unlinked.",

	"quality-agreed": "Saved. You agree with the first decision.",
	"quality-gone":   "This sample is not available. Someone else may have reviewed it.",

	"page-closed":     "Comments are closed on this page. Readers can still see the earlier ones.",
	"page-opened":     "Comments are open on this page.",
	"topics-restored": "The topics were restored.",
	"pages-restored":  "Restored. Readers can see the comments again.",

	"category-added":   "The category was added. Your rules and learned policies already apply in it.",
	"category-deleted": "The category was deleted. To undo this, add a category with the same name.",

	"sample-loaded":  "Sample content loaded.",
	"sample-removed": "Sample content removed.",
}

// SpammerBanned names the notice about a ban. The ID that follows it is the sanction's.
const SpammerBanned = "spammer-banned"

const noticeAge = 30 // seconds

// RedirectWithFlash redirects to a local page, which then shows the named flash message.
func RedirectWithFlash(c *edge.Call, local, notice string) error {
	c.Edge.WriteCookie(c, c.Edge.FlashCookieName(), notice+skippedFlash(c)+backtestFlash(c), noticeAge)
	return c.SeeOther(local)
}

// ShowFlash puts the named flash message into the response to a form that does not redirect.
func ShowFlash(c *edge.Call, v *View, notice string) {
	v.Notice = notices[notice]
	v.Skipped = parseSkippedFlash(strings.Split(skippedFlash(c), "."))
}

// Decided returns the name of the flash message for decided tickets, which offers an undo.
func Decided(outcome string, ids []domain.ID) string {
	for _, id := range ids {
		outcome += "." + id.String()
	}
	return outcome
}

// takeNotice consumes the flash cookie, and adds its message and any undo action to the view.
func (g *Web) takeNotice(c *edge.Call, v *View) {
	name, count := edge.OneCookie(&c.Request.Header, g.FlashCookieName())
	if count == 0 || c.Request.Header.Peek("HX-Request") != nil { // a live update in another tab must not consume the message
		return
	}
	g.WriteCookie(c, g.FlashCookieName(), "", -1)
	parts := strings.Split(string(name), ".")
	v.Notice = notices[parts[0]]
	v.Backtest = parseBacktestFlash(parts[len(parts)-1])
	v.Skipped = parseSkippedFlash(parts)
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
	case parts[0] == SpammerBanned:
		v.Undo = "/moderation/sanctions/" + v.Undone[0].String() + "/undo" + backHere(c)
	case n == 1 && strings.HasPrefix(string(c.Path()), "/posts/"):
		v.Undo = "/queue/" + v.Undone[0].String() + "/undo" + backHere(c)
	case n == 1:
		v.Undo = "/queue/" + v.Undone[0].String() + "/undo" + f.Query()
		shown, onTicket := strings.CutPrefix(string(c.Path()), "/queue/")
		v.AboutPrevious = onTicket && shown != v.Undone[0].String()
	default:
		v.Undo = "/queue/undo" + f.Query()
	}
}
