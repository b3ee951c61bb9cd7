package audit

import (
	"cmp"
	"fmt"
	"strings"

	"ticketing/domain"
	"ticketing/gateway/web"
)

// sentences maps each action to the words that follow the actor's name. The target's name replaces %s, and is left out
// if the entry has none.
var sentences = map[string]string{
	"app.adopt":              "adopted the app %s",
	"app.create":             "registered the app %s",
	"app.delete":             "deleted the app %s",
	"app.rotate":             "rotated the secret of the app %s",
	"audit.erase":            "erased personal data from the audit log",
	"audit.export":           "exported the audit log",
	"author.delete_note":     "deleted a note about the author %s",
	"author.label":           "labeled the author %s",
	"author.unlabel":         "removed a label from the author %s",
	"author.note":            "added a note about the author %s",
	"author.relink":          "restored a link of the author %s",
	"author.unlink":          "dismissed a link of the author %s",
	"author.erase":           "erased the author %s",
	"author.export":          "exported the data of the author %s",
	"backtest.cancel":        "canceled the backtest %s",
	"backtest.start":         "started the backtest %s",
	"backup.create":          "created a backup",
	"branding.change":        "changed the appearance",
	"bulk.block_image":       "blocked an image in the bulk action %s",
	"bulk.start":             "started the bulk action %s",
	"bulk.undo":              "undid the bulk action %s",
	"cluster.replication":    "raised the replication factor",
	"cluster.upgrade":        "upgraded the cluster",
	"comment.edit":           "edited the comment %s",
	"comment.remove":         "removed the comment %s",
	"content.export":         "exported content",
	"dead_letter.redeliver":  "redelivered the dead letter %s",
	"embed.attach":           "attached a topic to an embedding page",
	"embed.change":           "changed the embed settings",
	"hash_list.change":       "changed the hashes of the image list %s",
	"hash_list.delete":       "deleted the image list %s",
	"hash_list.restore":      "restored a version of the image list %s",
	"hash_list.save":         "saved the image list %s",
	"import.confirm":         "confirmed the import %s",
	"import.finish":          "finished the import %s",
	"import.rows":            "imported a batch of content",
	"import.start":           "started the import %s",
	"import.undo":            "undid the import %s",
	"decision.record":        "recorded the decision %s from another system",
	"item.delete":            "deleted the item %s",
	"job.retry":              "retried the job %s",
	"key.adopt":              "adopted the API key %s",
	"key.create":             "created the API key %s",
	"key.end_previous":       "ended the previous secret of the API key %s",
	"key.revoke":             "revoked the API key %s",
	"key.rotate":             "rotated the API key %s",
	"learning.activate":      "turned on the learned policy %s",
	"learning.configure":     "changed the learning settings of the policy %s",
	"learning.deactivate":    "turned off the learned policy %s",
	"learning.teach":         "taught the policy %s",
	"learning.train":         "trained the policy %s",
	"list.delete":            "deleted the list %s",
	"list.save":              "saved the list %s",
	"invitation.create":      "created the invitation %s",
	"category.create":        "added the category %s",
	"category.update":        "changed the category %s",
	"category.delete":        "deleted the category %s",
	"invitation.revoke":      "revoked the invitation %s",
	"lockdown.end":           "ended a lockdown",
	"lockdown.start":         "started a lockdown",
	"text.allow":             "exempted a text from spam wave detection",
	"text.withdraw":          "withdrew an allowed text",
	"notice.attach":          "attached the legal notice %s to other content",
	"notice.erase":           "erased the sender's details of the legal notice %s",
	"notice.reply":           "replied to the legal notice %s",
	"transparency.publish":   "published a transparency report",
	"transparency.withdraw":  "withdrew a transparency report",
	"member.remove":          "removed the member %s",
	"member.set":             "set the role of the member %s",
	"model.delete":           "deleted the model %s",
	"model.save":             "saved the model %s",
	"node.drain":             "drained the node %s",
	"node.remove":            "removed the node %s",
	"node.undrain":           "stopped draining the node %s",
	"plugin.resume":          "resumed the plugin %s",
	"plugin.sign":            "signed the plugin %s",
	"plugin.train":           "trained the plugin %s",
	"plugin.upload":          "uploaded the plugin %s",
	"policy.inherit":         "switched to the server’s policies",
	"policy.retire":          "retired the policy %s",
	"policy.save":            "saved the policy %s",
	"post.edit":              "edited the post %s",
	"post.remove":            "removed the post %s",
	"preset.apply":           "applied the preset %s",
	"quality.configure":      "changed the quality sampling rates",
	"quality.correct":        "corrected the decision on the sample %s",
	"quality.inherit":        "switched to the server’s quality sampling rates",
	"quality.review":         "reviewed a sample",
	"thread.restore_deleted": "restored the comments below deleted topics",
	"recall.start":           "started the restore %s",
	"recall.undo":            "undid the restore %s",
	"rule.change":            "changed the rule %s",
	"rule.edit_list":         "edited a list of the rule %s",
	"rule.promote":           "promoted a version of the rule %s",
	"rule.restore":           "restored an earlier revision of the rule %s",
	"rule.retire":            "turned off the rule %s",
	"rule.rollback":          "rolled back the rule %s",
	"sample.load":            "loaded the sample content",
	"sample.remove":          "removed the sample content",
	"sanction.create":        "sanctioned the user %s",
	"sanction.lift":          "lifted a sanction on the user %s",
	"sanction.undo":          "undid a sanction on the user %s",
	"security.update":        "changed the security settings",
	"settings.change":        "changed the site settings",
	"signer.add":             "added the plugin signer %s",
	"pages.restore":          "restored the removed pages",
	"signer.remove":          "removed the plugin signer %s",
	"signing_key.rotate":     "rotated the token signing key",
	"space.change":           "changed the settings of the site %s",
	"space.create":           "created the site %s",
	"space.delete":           "deleted the site %s",
	"sso.configure":          "changed the single sign-on settings",
	"sso_provider.delete":    "deleted the identity provider %s",
	"sso_provider.save":      "saved the identity provider %s",
	"strikes.configure":      "changed the strike thresholds",
	"suggestion.delete":      "deleted suggested scores",
	"thread.link":            "linked the topic %s",
	"thread.lock":            "locked the topic %s",
	"thread.merge":           "merged the topic %s",
	"thread.move":            "moved the topic %s",
	"thread.pin":             "pinned the topic %s",
	"thread.restore":         "restored the page %s",
	"thread.unlink":          "unlinked the topic %s",
	"thread.unlock":          "unlocked the topic %s",
	"thread.unmerge":         "unmerged the topic %s",
	"thread.unpin":           "unpinned the topic %s",
	"ticket.claim":           "claimed the ticket %s",
	"ticket.decide":          "decided the ticket %s",
	"ticket.escalate":        "escalated the ticket %s",
	"ticket.note":            "added a note to the ticket %s",
	"ticket.release":         "released the ticket %s",
	"ticket.separate":        "separated the ticket %s from its group",
	"ticket.undo":            "undid the decision on the ticket %s",
	"user.approve":           "approved the sign-up of %s",
	"user.approve_picture":   "approved the profile picture of %s",
	"user.reject_picture":    "rejected the profile picture of %s",
	"user.remove_picture":    "removed the profile picture of %s",
	"user.remove_bio":        "removed the bio of %s",
	"user.delete":            "deleted the account %s",
	"user.delete_content":    "deleted content of the account %s",
	"user.disable":           "disabled the account %s",
	"user.enable":            "enabled the account %s",
	"user.password_link":     "created a password link for the account %s",
	"user.rename":            "renamed the account %s",
	"user.reset_factors":     "reset the second factors of the account %s",
	"user.roles":             "changed the roles of the account %s",
	"user.sign_out":          "signed out the account %s",
	"user.suspend":           "suspended the account %s",
	"user.unsuspend":         "lifted the suspension of the account %s",
	"webhook.adopt":          "adopted the webhook %s",
	"webhook.change":         "changed the webhook %s",
	"webhook.create":         "created the webhook %s",
	"webhook.delete":         "deleted the webhook %s",
	"webhook.end_previous":   "ended the previous secret of the webhook %s",
	"webhook.replay":         "replayed events to the webhook %s",
	"webhook.rotate_secret":  "rotated the secret of the webhook %s",
	"webhook.test":           "tested the webhook %s",
}

// builderSentences replace the sentence of rule.change for a rule from the rule builder, by the detail "change".
var builderSentences = map[string]string{
	"create": "created the rule",
	"delete": "deleted the rule",
	"edit":   "edited the rule",
	"off":    "turned off the rule",
	"on":     "turned on the rule",
	"test":   "added a test to the rule",

	"hold":     "changed which comments are held",
	"swearing": "changed whether swearing is allowed",
	"words":    "changed the blocked words",
}

// sentence describes an entry. Its parts are separate so that the page can link and isolate the target's name.
type sentence struct{ Before, Target, After string }

// Sentence returns the words that follow the actor's name.
func (e entryView) Sentence() sentence {
	if text := builderSentences[e.Details["change"]]; text != "" && e.Action == "rule.change" {
		return sentence{Before: text, Target: e.Details["name"]}
	}
	if e.Repeats > 0 && e.Action == "quality.review" {
		return sentence{Before: fmt.Sprintf("reviewed %d samples", e.Repeats+1)}
	}
	// A newer node can record an action that this one does not know.
	text := cmp.Or(sentences[e.Action], "performed the action "+e.Action)
	before, after, named := strings.Cut(text, " %s")
	if !named {
		return sentence{Before: text}
	}
	target := e.Target.ID
	if t := e.Ticket; t != nil {
		target = ticketSubject(t)
		before += " about the"
		if e.Action == "ticket.decide" {
			before = outcomeVerb(t, e.Details["outcome"]) + " the"
		}
	} else if e.Name != "" && (e.Person.IsZero() || namesPerson(e.Action)) {
		target = e.Name
	} else if e.Target.Type == "rule" || e.Target.Type == "plugin" {
		target = web.RuleTitle(target)
	} else if strings.HasPrefix(e.Action, "sanction.") {
		target = "" // the ID is the sanction's, not the user's
	} else if _, err := domain.ParseID(target); err == nil && !namesPerson(e.Action) {
		last := strings.LastIndexByte(before, ' ') // an ID says nothing, so the noun before it is the link
		before, target = before[:last], before[last+1:]
	}
	return sentence{before, target, after}
}

// ticketSubject names what a ticket is about.
func ticketSubject(t *domain.Ticket) string {
	switch {
	case t.Kind == domain.TicketAppeal:
		return "appeal"
	case t.Kind == domain.TicketRule:
		return "alert about a rule"
	case t.Item == domain.KindText:
		return "external content"
	case t.Item != 0:
		return t.Item.String()
	}
	return strings.ToLower(web.TicketTitle(t))
}

// outcomeVerb says what a decision did. The outcome is the entry's, because the ticket may have been decided again.
func outcomeVerb(t *domain.Ticket, outcome string) string {
	verbs := map[string]string{"approve": "approved", "reject": "rejected", "answered": "answered"}
	if t.Kind == domain.TicketReport && t.Item == 0 {
		verbs["approve"], verbs["reject"] = "cleared", "upheld the report against"
	} else if t.Kind == domain.TicketReport {
		verbs["approve"], verbs["reject"] = "kept", "removed"
	}
	return cmp.Or(verbs[outcome], "decided")
}

// namesPerson reports whether an action's sentence names the affected person, as opposed to a thing of theirs.
func namesPerson(action string) bool {
	noun, _, _ := strings.Cut(action, ".")
	return noun == "user" || noun == "member" || noun == "sanction" || noun == "author" || noun == "key"
}
