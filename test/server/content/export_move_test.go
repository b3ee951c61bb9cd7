package content_test

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"ticketing/api"
	"ticketing/client"
	"ticketing/domain"
)

func TestMoveKeepsDecisionsAboutPeople(t *testing.T) {
	t.Parallel()
	old := newExportSite(t).newCommunity("Banned", "Muted", "Spammer", "Disabled", "Leaver", "Rude",
		"Edited", "Fan", "Local")
	leaver := old.comments["Leaver"]
	old.decideAboutPeople()
	export := old.export(old.Operator, "")

	moved := old.movedTo(newExportSite(t))
	local := moved.signUp("Local")
	moved.verify(must(local.Me(moved.ctx)).ID)
	for _, handle := range []string{"the-fan", "the-unknown"} {
		stranger := must(client.New(moved.URL, client.Options{}))
		must(stranger.SignUpWithHandle(moved.ctx, handle+"@example.org", password, "Stranger", handle))
	}
	hook := must(moved.Operator.CreateWebhook(moved.ctx, client.NewWebhook{}))
	for range 2 {
		moved.restore(export, nil)
	}

	t.Run("disabled account", func(t *testing.T) {
		if !moved.person("Disabled").Disabled {
			t.Error("the account is enabled")
		}
	})
	t.Run("deleted account", func(t *testing.T) {
		if p := must(moved.Operator.Person(moved.ctx, moved.comment(leaver).Author.ID)); !p.Removed || p.Handle != "" {
			t.Errorf("%+v", p)
		}
	})
	t.Run("moderator's edit", func(t *testing.T) {
		if !moved.comment(old.comments["Edited"]).EditedByModerator {
			t.Fatal("the moderator's words pass for the author's")
		}
		author := moved.claim("Edited")
		again := must(author.EditComment(moved.ctx, old.thread, old.comments["Edited"], "*", "As I said before"))
		if got := moved.decided(author, again); got.Status != domain.Held {
			t.Errorf("the author replaced the moderator's edit without a review: %v", got.Status)
		}
	})
	t.Run("mentions", func(t *testing.T) {
		page := moved.page("/posts/" + old.thread.String())
		wantText(t, page, true, "/"+moved.person("Fan").Handle+`">@the-fan</a>`, "and @the-unknown")
	})
	t.Run("comments of a deleted topic that was merged", func(t *testing.T) {
		wantText(t, moved.page("/posts/"+old.thread.String()), true, "An answer that stays")
	})
	t.Run("sanctions", func(t *testing.T) {
		for _, name := range []string{"Banned", "Muted", "Spammer", "Rude"} {
			if got, want := moved.record(name), old.record(name); got != want || want == "" {
				t.Errorf("%s has\n%swant\n%s", name, got, want)
			}
		}
		external := must(moved.op.Sanctions(moved.ctx, "club", client.SanctionFilter{Author: "p-7"}, client.Page{}))
		if len(external.Items) != 1 || moved.person("Banned").Suspension == nil {
			t.Fatalf("external sanctions %+v, account %+v", external.Items, moved.person("Banned"))
		}
		for _, name := range []string{"Banned", "Muted"} {
			owner := moved.claim(name)
			moved.want(name+" cannot post", 403, func() any {
				return statusOf(owner.CreateComment(moved.ctx, "", old.thread, domain.ID{}, "Back again"))
			})
		}
	})
	t.Run("policies and strikes", func(t *testing.T) {
		got, want := must(moved.op.Policies(moved.ctx)), must(old.op.Policies(old.ctx))
		last := got.Policies[len(got.Policies)-1].PolicyRef
		if last != want.Policies[len(want.Policies)-1].PolicyRef ||
			fmt.Sprint(got.Strikes) != fmt.Sprint(want.Strikes) {
			t.Fatalf("got %+v, want %+v", got, want)
		}
		moved.want("both strikes", 4, func() any { return moved.points(moved.id("Rude")) })
	})
	t.Run("preferences", func(t *testing.T) {
		fan, before := moved.claim("Fan"), old.people["Fan"]
		if got, want := must(fan.EmailSettings(moved.ctx)), must(before.EmailSettings(old.ctx)); got != want {
			t.Fatalf("got %+v, want %+v", got, want)
		}
		moved.want("the follows", must(before.Follows(old.ctx, "")),
			func() any { return must(fan.Follows(moved.ctx, "")) })
		moved.want("the bookmark", true, func() any {
			saved := must(fan.Bookmarks(moved.ctx, client.Page{})).Items
			return len(saved) == 1 && saved[0].Post != nil
		})
		moved.want("the mutes", 1, func() any { return len(must(fan.Mutes(moved.ctx))) })
		moved.want("nothing unread", 0, func() any { return must(fan.Notices(moved.ctx, client.Page{})).Unread })
	})
	t.Run("existing account", func(t *testing.T) {
		must(0, local.SignIn(moved.ctx, "local@example.org", password))
		settings := must(local.EmailSettings(moved.ctx))
		if p := moved.person("Local"); p.ID != must(local.Me(moved.ctx)).ID || p.Disabled ||
			moved.record("Local") != "" || settings.Replies != api.EmailImmediate {
			t.Errorf("%+v has the settings %+v and the sanctions %s", p, settings, moved.record("Local"))
		}
	})
	t.Run("webhooks", func(t *testing.T) {
		// The only event is about the edit above.
		moved.wantEvents(hook.ID, domain.HookItemHeld)
	})
	t.Run("undo of a ban", func(t *testing.T) {
		bans := moved.sanctions("Spammer")
		if len(bans) != 1 {
			t.Fatalf("%+v", bans)
		}
		must(moved.Operator.UndoSanction(moved.ctx, bans[0].ID))
		moved.want("the restored comment", domain.Approved, func() any {
			return moved.comment(old.comments["Spammer"]).Status
		})
	})
	t.Run("appeal against a strike", func(t *testing.T) {
		appeal := must(moved.claim("Rude").Appeal(moved.ctx, domain.KindComment, old.comments["Rude"], "I was kind."))
		must(moved.op.Decide(moved.ctx, appeal.ID, "*", domain.OutcomeApprove, ""))
		moved.want("the automatic mute", "lifted", func() any { return moved.sanctions("Rude")[0].State })
	})
	t.Run("version 1", func(t *testing.T) {
		text := old.Do(t, old.Operator.Token(), "GET", "/api/export", "", "User-Agent", "ticketing CLI").Body
		wantText(t, text, true, `"version":1,`, "The moderator's words", `"type":"end"`)
		wantText(t, text, false, "sanction", "grounds", "restrictions", "moderatorEdit", "preferences", "policies")
	})
	t.Run("export by a space's operator", func(t *testing.T) {
		must(old.op.SetSpaceMember(old.ctx, "club", client.NewSpaceMember{ID: old.id("Edited"), Role: "operator"}))
		own := old.export(old.people["Edited"], "club")
		wantText(t, own, true, "About Muted", "p-7", "rudeness")
		wantText(t, own, false, "About Banned", "serverWide", `"disabled"`, "preferences", "@example.org")
	})
}

func (c *community) decideAboutPeople() {
	ctx, fan := c.ctx, c.people["Fan"]
	c.enforceRudeness()
	c.sanction("", "Banned", "ban", 0)
	c.sanction("club", "Muted", "mute", 72)
	c.sanction("club", "Muted", "premoderate", 0)
	must(c.Operator.LiftSanction(ctx, c.sanction("club", "Muted", "warn", 0).ID))
	must(c.Operator.CreateSanction(ctx, "club",
		client.NewSanction{User: c.id("Spammer"), Kind: "ban", Reason: "Spam", RemoveContent: true}))
	must(c.Operator.CreateSanction(ctx, "club",
		client.NewSanction{Author: api.SanctionedAuthor{ID: "p-7"}, Kind: "ban", Reason: "Cheating"}))
	must(c.Operator.Disable(ctx, c.id("Disabled")))
	must(0, c.people["Leaver"].RemoveMe(ctx, password))

	covered := c.say("Rude", "Words that I will delete")
	c.remove(covered)
	must(c.people["Rude"].DeleteComment(ctx, c.thread, covered, "*"))
	c.remove(c.comments["Rude"])
	c.decided(c.op, must(c.op.EditComment(ctx, c.thread, c.comments["Edited"], "*", "The moderator's words")))

	must(fan.ChangeEmailSettings(ctx, client.EmailSettings{Mentions: api.EmailDaily, Decisions: api.EmailOff}))
	must(fan.Follow(ctx, c.thread))
	must(0, fan.AddBookmark(ctx, c.thread))
	must(0, fan.Mute(ctx, c.id("Rude")))
	c.decided(c.op, must(c.op.CreateComment(ctx, "", c.thread, c.comments["Fan"], "An old reply")))
	c.say("Fan", heldText)
	c.say("Edited", "Hello @the-fan and @the-unknown")
	duplicate := c.post(fan, "Duplicate")
	c.decided(c.op, must(c.op.CreateComment(ctx, "", duplicate, domain.ID{}, "An answer that stays")))
	must(c.op.MergeThread(ctx, duplicate, c.thread))
	must(fan.DeletePost(ctx, duplicate, "*"))
	must(c.op.PinPost(ctx, c.thread))

	must(c.people["Local"].ChangeEmailSettings(ctx, client.EmailSettings{Replies: api.EmailOff}))
	c.sanction("", "Local", "ban", 0)
	must(c.Operator.Disable(ctx, c.id("Local")))
	c.until("the ban's removal", func() bool {
		return c.sanctions("Spammer")[0].Content.State == "removed" &&
			c.comment(c.comments["Spammer"]).Status == domain.Rejected
	})
}

// wantEvents checks all events of a webhook. It first causes two more, which follow all earlier events of the
// moderation and users services.
func (c *community) wantEvents(hook domain.ID, want ...string) {
	c.t.Helper()
	must(c.Operator.CreateSanction(c.ctx, "",
		client.NewSanction{User: must(c.signUp("Last").Me(c.ctx)).ID, Kind: "ban", Reason: "The end"}))
	want = slices.Sorted(slices.Values(append(want, domain.HookSanctionCreated, domain.HookAccountSuspended)))
	c.want("the webhook's events", want, func() any {
		var types []string
		for _, e := range must(c.Operator.WebhookEvents(c.ctx, hook, 0, client.Page{})).Items {
			types = append(types, e.Event.Type)
		}
		return slices.Sorted(slices.Values(types))
	})
}

func TestFinalMoveAfterTrial(t *testing.T) {
	t.Parallel()
	old := newExportSite(t).newCommunity("Removed", "Banned", "Pardoned", "Forgiven", "Leaver", "Moved", "Kicked", "Fan")
	ctx, moved := old.ctx, old.movedTo(newExportSite(t))
	old.enforceRudeness()
	withdrawn, edited := old.say("Fan", "Soon withdrawn"), old.say("Fan", "Soon edited")
	held, contested := old.say("Removed", heldText), old.say("Moved", heldText+"d")
	deletedPost, pinned := old.post(old.people["Fan"], "Soon deleted"), old.post(old.op, "Pinned")
	pardon := old.sanction("", "Pardoned", "ban", 0)
	old.sanction("club", "Forgiven", "mute", 0)
	must(old.Operator.Disable(ctx, old.id("Forgiven")))
	must(old.op.PinPost(ctx, pinned))
	must(old.people["Fan"].Follow(ctx, pinned))
	for _, name := range []string{"Kicked", "Forgiven", "Fan"} {
		must(old.op.SetSpaceMember(ctx, "club", client.NewSpaceMember{ID: old.id(name), Role: "moderator"}))
	}
	must(old.signUp("Reader").Follow(ctx, pinned))
	trial := old.export(old.Operator, "club")
	wantText(t, trial, true, "reader@example.org")
	moved.restore(trial, nil)

	// Staff decide on the new server.
	moved.want("the tickets", 2, func() any { return len(openTickets(moved.exportSite)) })
	moved.decide(contested, domain.OutcomeApprove)
	must(moved.Operator.Enable(ctx, moved.id("Forgiven")))
	for _, s := range moved.sanctions("Forgiven") {
		must(moved.Operator.LiftSanction(ctx, s.ID))
	}
	must(0, moved.op.RemoveSpaceMember(ctx, "club", moved.id("Forgiven")))
	must(moved.op.UnpinPost(ctx, pinned))
	fan, leaver := moved.claim("Fan"), moved.id("Leaver")
	moved.claim("Banned")

	// Life goes on at the old server.
	old.remove(old.comments["Removed"])
	old.decide(held, domain.OutcomeApprove)
	old.decide(contested, domain.OutcomeReject)
	must(old.people["Fan"].DeleteComment(ctx, old.thread, withdrawn, "*"))
	old.decided(old.op, must(old.people["Fan"].EditComment(ctx, old.thread, edited, "*", "Edited since")))
	must(old.people["Fan"].DeletePost(ctx, deletedPost, "*"))
	must(old.people["Fan"].Unfollow(ctx, pinned))
	must(old.people["Fan"].ChangeEmailSettings(ctx, client.EmailSettings{Replies: api.EmailOff}))
	old.sanction("", "Banned", "ban", 24)
	old.sanction("", "Leaver", "ban", 0)
	must(0, old.people["Leaver"].RemoveMe(ctx, password))
	must(old.Operator.LiftSanction(ctx, pardon.ID))
	must(old.Operator.NameUser(ctx, old.id("Moved"), "Polite"))
	must(0, old.op.RemoveSpaceMember(ctx, "club", old.id("Kicked")))
	must(old.op.SetSpaceMember(ctx, "club", client.NewSpaceMember{ID: old.id("Fan"), Role: "member"}))
	must(old.op.LockPost(ctx, pinned))
	final := strings.ReplaceAll(old.export(old.Operator, ""), "moved@example.org", "polite@example.org")

	hook := must(moved.Operator.CreateWebhook(ctx, client.NewWebhook{}))
	for _, export := range []string{final, trial, final} { // the older file reverts nothing
		moved.restore(export, nil)
		post := must(moved.op.Post(ctx, pinned))
		for what, c := range map[string][2]any{
			"takedown":             {moved.comment(old.comments["Removed"]).Status, domain.Rejected},
			"approval":             {moved.comment(held).Status, domain.Approved},
			"decision made here":   {moved.comment(contested).Status, domain.Approved},
			"edit":                 {moved.comment(edited).Text, "Edited since"},
			"deleted comment":      {statusOf(moved.op.Comment(ctx, old.thread, withdrawn)), 404},
			"deleted post":         {statusOf(moved.op.Post(ctx, deletedPost)), 404},
			"deleted account":      {must(moved.Operator.Person(ctx, leaver)).Removed, true},
			"new ban":              {moved.record("Banned"), old.record("Banned")},
			"lifted ban":           {moved.record("Pardoned"), old.record("Pardoned")},
			"lifted suspension":    {moved.person("Pardoned").Suspension == nil, true},
			"mute lifted here":     {strings.Contains(moved.record("Forgiven"), "lifted"), true},
			"account enabled here": {moved.person("Forgiven").Disabled, false},
			"name":                 {moved.person("Moved").Name, "Polite"},
			"address":              {moved.person("Moved").Email, "polite@example.org"},
			"members":              {moved.roles(), map[string]string{"Fan": "member"}},
			"lock, and pin":        {[]bool{post.Locked, post.Pinned}, []bool{true, false}},
			"email settings":       {must(fan.EmailSettings(ctx)).Replies, api.EmailOff},
		} {
			if fmt.Sprint(c[0]) != fmt.Sprint(c[1]) {
				t.Errorf("%s: got %v, want %v", what, c[0], c[1])
			}
		}
	}
	if t.Failed() {
		return
	}
	moved.want("the strike", 2, func() any { return moved.points(moved.id("Removed")) })
	moved.want("the tickets", 0, func() any { return len(openTickets(moved.exportSite)) })
	moved.want("the unfollowed thread", false, func() any { return must(fan.Following(ctx, pinned, "")) })
	moved.wantEvents(hook.ID)
	again := must(client.New(moved.URL, client.Options{}))
	if must(again.SignUp(ctx, "leaver@example.org", password, "Back")).Suspension == nil {
		t.Error("deleting the account has ended the ban of its address")
	}
}

// decide closes the ticket about a held comment, and checks that the comment is no longer held.
func (c *community) decide(comment domain.ID, outcome string) {
	open := openTickets(c.exportSite)
	i := slices.IndexFunc(open, func(t client.Ticket) bool { return t.Subject == comment })
	if i < 0 {
		c.t.Fatal("the comment has no open ticket")
	}
	must(c.op.Decide(c.ctx, open[i].ID, "*", outcome, ""))
	c.equal("the comment is decided", c.comment(comment).Status != domain.Held, true)
}

// Release bfddd1e7 wrote both files, before and after it removed one comment and deleted another.
func TestReleasedExportsImport(t *testing.T) {
	t.Parallel()
	s := newExportSite(t)
	for _, step := range []struct{ file, statuses string }{
		{"bfddd1e7-trial.jsonl", "map[approved:4 held:1]"},
		{"bfddd1e7-final.jsonl", "map[approved:2 deleted:1 held:1 rejected:1]"},
	} {
		s.restore(string(must(os.ReadFile("testdata/"+step.file))), nil)
		if got := fmt.Sprint(statuses(s)); got != step.statuses {
			t.Errorf("%s: got %s, want %s", step.file, got, step.statuses)
		}
	}
	wantText(t, s.export(s.Operator, ""), true, `"name":"deleted user","deleted":true`)
}
