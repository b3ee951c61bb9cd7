package integrations_test

import (
	"os"
	"slices"
	"strings"
	"testing"

	"ticketing/api"
	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestMoveKeepsDecisionsAboutPeople(t *testing.T) {
	t.Parallel()
	from := testserver.Start(t)
	old := newCommunity(from, "Banned", "Muted", "Spammer", "Disabled", "Leaver", "Rude", "Edited", "Fan", "Local")
	leaver := old.comments["Leaver"]
	old.decideAboutPeople()
	export := exportOf(from, "")

	to := testserver.Start(t)
	moved := old.movedTo(to)
	local := memberWithHandle(to, "Local")
	moved.verify(must(local.Me(to.Ctx)).ID)

	for _, handle := range []string{"the-fan", "the-unknown"} {
		stranger := to.Client("", "")
		must(stranger.SignUp(to.Ctx, handle+"@example.org", testserver.Password, "Stranger", client.WithHandle(handle)))
	}

	hook := must(to.Operator.CreateWebhook(to.Ctx, client.NewWebhook{}))
	for range 2 {
		importExport(to, export)
	}

	t.Run("disabled account", func(t *testing.T) {
		if !moved.person("Disabled").Disabled {
			t.Error("the account is enabled")
		}
	})

	t.Run("deleted account", func(t *testing.T) {
		if p := must(to.Operator.Person(to.Ctx, moved.comment(leaver).Author.ID)); !p.Removed || p.Handle != "" {
			t.Errorf("%+v", p)
		}
	})

	t.Run("moderator's edit", func(t *testing.T) {
		to := to.For(t)
		if !moved.comment(old.comments["Edited"]).EditedByModerator {
			t.Fatal("the moderator's words pass for the author's")
		}
		author := moved.claim("Edited")
		again := must(author.EditComment(to.Ctx, old.thread, old.comments["Edited"], "*", "As I said before"))
		if got := wantDecided(to, author, again); got.Status != domain.Held {
			t.Errorf("the author replaced the moderator's edit without a review: %v", got.Status)
		}
	})

	t.Run("mentions", func(t *testing.T) {
		moved := moved.forSubtest(t)
		moved.threadPage().Want(200, "/"+moved.person("Fan").Handle+`">@the-fan</a>`, "and @the-unknown")
	})

	t.Run("comments of a deleted topic that was merged", func(t *testing.T) {
		moved := moved.forSubtest(t)
		moved.threadPage().Want(200, "An answer that stays")
	})

	t.Run("sanctions", func(t *testing.T) {
		to := to.For(t)
		for _, name := range []string{"Banned", "Muted", "Spammer", "Rude"} {
			if got, want := moved.sanctionHistory(name), old.sanctionHistory(name); got != want || want == "" {
				t.Errorf("%s has\n%swant\n%s", name, got, want)
			}
		}
		external := must(moved.op.Sanctions(to.Ctx, "club", client.SanctionFilter{Author: "p-7"}, client.Page{}))
		if len(external.Items) != 1 || moved.person("Banned").Suspension == nil {
			t.Fatalf("external sanctions %+v, account %+v", external.Items, moved.person("Banned"))
		}
		for _, name := range []string{"Banned", "Muted"} {
			owner := moved.claim(name)
			awaitValue(to, "the status of a comment by "+name, 403, func() int {
				return testserver.StatusOf(owner.CreateComment(to.Ctx, "", old.thread, domain.ID{}, "Back again"))
			})
		}
	})

	t.Run("policies and strikes", func(t *testing.T) {
		to := to.For(t)
		got := must(moved.op.Policies(to.Ctx))
		want := must(old.op.Policies(from.Ctx))
		last := got.Policies[len(got.Policies)-1].PolicyRef
		assert.Equal(t, "the last policy", last, want.Policies[len(want.Policies)-1].PolicyRef)
		assert.Equal(t, "the strike settings", got.Strikes, want.Strikes)
		awaitValue(to, "both strikes", 4, func() int { return moved.points(moved.id("Rude")) })
	})

	t.Run("preferences", func(t *testing.T) {
		to := to.For(t)
		fan := moved.claim("Fan")
		before := old.people["Fan"]
		assert.Equal(t, "the email settings", must(fan.EmailSettings(to.Ctx)), must(before.EmailSettings(from.Ctx)))
		awaitValue(to, "the follows", must(before.Follows(from.Ctx, "")), func() []client.Follow {
			return must(fan.Follows(to.Ctx, ""))
		})
		awaitValue(to, "the bookmark", true, func() bool {
			saved := must(fan.Bookmarks(to.Ctx, client.Page{})).Items
			return len(saved) == 1 && saved[0].Post != nil
		})
		awaitValue(to, "the mutes", 1, func() int { return len(must(fan.Mutes(to.Ctx))) })
		awaitValue(to, "the unread count", 0, func() int { return must(fan.Notices(to.Ctx, client.Page{})).Unread })
	})

	t.Run("existing account", func(t *testing.T) {
		must(0, local.SignIn(to.Ctx, "local@example.org", testserver.Password))
		settings := must(local.EmailSettings(to.Ctx))
		if p := moved.person("Local"); p.ID != must(local.Me(to.Ctx)).ID || p.Disabled ||
			moved.sanctionHistory("Local") != "" || settings.Replies != api.EmailImmediate {
			t.Errorf("%+v has the settings %+v and the sanctions %s", p, settings, moved.sanctionHistory("Local"))
		}
	})

	t.Run("webhooks", func(t *testing.T) {
		moved := moved.forSubtest(t)
		// The only event is about the edit above.
		moved.wantEvents(hook.ID, domain.HookItemHeld)
	})

	t.Run("undo of a ban", func(t *testing.T) {
		to := to.For(t)
		bans := moved.sanctions("Spammer")
		if len(bans) != 1 {
			t.Fatalf("%+v", bans)
		}
		must(to.Operator.UndoSanction(to.Ctx, bans[0].ID))
		awaitValue(to, "the restored comment", domain.Approved, func() domain.Status {
			return moved.comment(old.comments["Spammer"]).Status
		})
	})

	t.Run("appeal against a strike", func(t *testing.T) {
		to := to.For(t)
		appeal := must(moved.claim("Rude").Appeal(to.Ctx, domain.KindComment, old.comments["Rude"], "I was kind."))
		must(moved.op.Decide(to.Ctx, appeal.ID, "*", domain.OutcomeApprove, ""))
		awaitValue(to, "the automatic mute", "lifted", func() string { return moved.sanctions("Rude")[0].State })
	})

	t.Run("version 1", func(t *testing.T) {
		from := from.For(t)
		text := from.Get(from.Operator.Token(), "/api/export?version=1").Body
		assert.Contains(t, "version 1", text, `"version":1,`, "The moderator's words", `"type":"end"`)
		assert.Lacks(t, "version 1", text, "sanction", "grounds", "restrictions", "moderatorEdit", "preferences",
			"policies")
	})

	t.Run("export by a space's operator", func(t *testing.T) {
		must(old.op.SetSpaceMember(from.Ctx, "club", client.NewSpaceMember{ID: old.id("Edited"), Role: "operator"}))
		own := exportAs(from, old.people["Edited"], "club")
		assert.Contains(t, "the export", own, "About Muted", "p-7", "rudeness")
		assert.Lacks(t, "the export", own, "About Banned", "serverWide", `"disabled"`, "preferences", "@example.org")
	})
}

func (c *community) decideAboutPeople() {
	ctx := c.site.Ctx
	fan := c.people["Fan"]
	c.enforceRudeness()
	c.sanction("", "Banned", "ban", 0)
	c.sanction("club", "Muted", "mute", 72)
	c.sanction("club", "Muted", "premoderate", 0)
	must(c.site.Operator.LiftSanction(ctx, c.sanction("club", "Muted", "warn", 0).ID))
	must(c.site.Operator.CreateSanction(ctx, "club",
		client.NewSanction{User: c.id("Spammer"), Kind: "ban", Reason: "Spam", RemoveContent: true}))
	must(c.site.Operator.CreateSanction(ctx, "club",
		client.NewSanction{Author: api.SanctionedAuthor{ID: "p-7"}, Kind: "ban", Reason: "Cheating"}))
	must(c.site.Operator.Disable(ctx, c.id("Disabled")))
	must(0, c.people["Leaver"].RemoveMe(ctx, testserver.Password))

	covered := c.addComment("Rude", "Words that I will delete")
	c.remove(covered)
	must(c.people["Rude"].DeleteComment(ctx, c.thread, covered, "*"))
	c.remove(c.comments["Rude"])
	wantDecided(c.site, c.op, must(c.op.EditComment(ctx, c.thread, c.comments["Edited"], "*", "The moderator's words")))

	must(fan.ChangeEmailSettings(ctx, client.EmailSettings{Mentions: api.EmailDaily, Decisions: api.EmailOff}))
	must(fan.Follow(ctx, c.thread))
	must(0, fan.AddBookmark(ctx, c.thread))
	must(0, fan.Mute(ctx, c.id("Rude")))
	c.site.Reply(c.op, c.thread, c.comments["Fan"], "An old reply")
	c.addComment("Fan", testserver.HeldText)
	c.addComment("Edited", "Hello @the-fan and @the-unknown")
	duplicate := c.startThread(fan, "Duplicate")
	c.site.Comment(c.op, duplicate, "An answer that stays")
	must(c.op.MergeThread(ctx, duplicate, c.thread))
	must(fan.DeletePost(ctx, duplicate, "*"))
	must(c.op.PinPost(ctx, c.thread))

	must(c.people["Local"].ChangeEmailSettings(ctx, client.EmailSettings{Replies: api.EmailOff}))
	c.sanction("", "Local", "ban", 0)
	must(c.site.Operator.Disable(ctx, c.id("Local")))
	c.site.Until("the ban has removed the comment", func() bool {
		return c.sanctions("Spammer")[0].Content.State == "removed" &&
			c.comment(c.comments["Spammer"]).Status == domain.Rejected
	})
}

// wantEvents checks all events of a webhook. It first causes two more, which follow all earlier events of the
// moderation and users services.
func (c *community) wantEvents(hook domain.ID, want ...string) {
	c.site.T.Helper()
	must(c.site.Operator.CreateSanction(c.site.Ctx, "",
		client.NewSanction{User: c.site.Member("Last").ID, Kind: "ban", Reason: "The end"}))
	want = slices.Sorted(slices.Values(append(want, domain.HookSanctionCreated, domain.HookAccountSuspended)))
	awaitValue(c.site, "the webhook's events", want, func() []string {
		var types []string
		for _, e := range must(c.site.Operator.WebhookEvents(c.site.Ctx, hook, 0, client.Page{})).Items {
			types = append(types, e.Event.Type)
		}
		return slices.Sorted(slices.Values(types))
	})
}

func TestFinalMoveAfterTrial(t *testing.T) {
	t.Parallel()
	from := testserver.Start(t)
	old := newCommunity(from, "Removed", "Banned", "Pardoned", "Forgiven", "Leaver", "Moved", "Kicked", "Fan")
	to := testserver.Start(t)
	moved := old.movedTo(to)
	ctx := from.Ctx

	old.enforceRudeness()
	withdrawn := old.addComment("Fan", "Soon withdrawn")
	edited := old.addComment("Fan", "Soon edited")
	held := old.addComment("Removed", testserver.HeldText)
	contested := old.addComment("Moved", testserver.HeldText+"d")
	deletedPost := old.startThread(old.people["Fan"], "Soon deleted")
	pinned := old.startThread(old.op, "Pinned")
	pardon := old.sanction("", "Pardoned", "ban", 0)
	old.sanction("club", "Forgiven", "mute", 0)
	must(from.Operator.Disable(ctx, old.id("Forgiven")))
	must(old.op.PinPost(ctx, pinned))
	must(old.people["Fan"].Follow(ctx, pinned))

	for _, name := range []string{"Kicked", "Forgiven", "Fan"} {
		must(old.op.SetSpaceMember(ctx, "club", client.NewSpaceMember{ID: old.id(name), Role: "moderator"}))
	}

	must(from.Member("Reader").Follow(ctx, pinned))
	trial := exportOf(from, "club")
	assert.Contains(t, "the export", trial, "reader@example.org")

	importExport(to, trial)

	// Staff decide on the new server.
	awaitValue(to, "the ticket count", 2, func() int { return len(to.OpenTickets()) })

	moved.decide(contested, domain.OutcomeApprove)
	must(to.Operator.Enable(ctx, moved.id("Forgiven")))
	for _, s := range moved.sanctions("Forgiven") {
		must(to.Operator.LiftSanction(ctx, s.ID))
	}

	must(0, moved.op.RemoveSpaceMember(ctx, "club", moved.id("Forgiven")))
	must(moved.op.UnpinPost(ctx, pinned))
	fan := moved.claim("Fan")
	leaver := moved.id("Leaver")
	moved.claim("Banned")

	// The old server is still in use.
	old.remove(old.comments["Removed"])
	old.decide(held, domain.OutcomeApprove)
	old.decide(contested, domain.OutcomeReject)
	must(old.people["Fan"].DeleteComment(ctx, old.thread, withdrawn, "*"))
	wantDecided(from, old.op, must(old.people["Fan"].EditComment(ctx, old.thread, edited, "*", "Edited since")))

	must(old.people["Fan"].DeletePost(ctx, deletedPost, "*"))
	must(old.people["Fan"].Unfollow(ctx, pinned))
	must(old.people["Fan"].ChangeEmailSettings(ctx, client.EmailSettings{Replies: api.EmailOff}))
	old.sanction("", "Banned", "ban", 24)
	old.sanction("", "Leaver", "ban", 0)
	must(0, old.people["Leaver"].RemoveMe(ctx, testserver.Password))
	must(from.Operator.LiftSanction(ctx, pardon.ID))
	must(from.Operator.NameUser(ctx, old.id("Moved"), "Polite"))
	must(0, old.op.RemoveSpaceMember(ctx, "club", old.id("Kicked")))
	must(old.op.SetSpaceMember(ctx, "club", client.NewSpaceMember{ID: old.id("Fan"), Role: "member"}))
	must(old.op.LockPost(ctx, pinned))
	final := strings.ReplaceAll(exportOf(from, ""), "moved@example.org", "polite@example.org")

	hook := must(to.Operator.CreateWebhook(ctx, client.NewWebhook{}))
	for _, export := range []string{final, trial, final} { // the older file reverts nothing
		importExport(to, export)
		post := must(moved.op.Post(ctx, pinned))

		assert.Equal(t, "takedown", moved.comment(old.comments["Removed"]).Status, domain.Rejected)
		assert.Equal(t, "approval", moved.comment(held).Status, domain.Approved)
		assert.Equal(t, "decision made here", moved.comment(contested).Status, domain.Approved)
		assert.Equal(t, "edit", moved.comment(edited).Text, "Edited since")
		assert.Equal(t, "deleted comment", testserver.StatusOf(moved.op.Comment(ctx, old.thread, withdrawn)), 404)
		assert.Equal(t, "deleted post", testserver.StatusOf(moved.op.Post(ctx, deletedPost)), 404)
		assert.Equal(t, "deleted account", must(to.Operator.Person(ctx, leaver)).Removed, true)
		assert.Equal(t, "new ban", moved.sanctionHistory("Banned"), old.sanctionHistory("Banned"))
		assert.Equal(t, "lifted ban", moved.sanctionHistory("Pardoned"), old.sanctionHistory("Pardoned"))
		assert.Equal(t, "lifted suspension", moved.person("Pardoned").Suspension, nil)
		assert.Contains(t, "mute lifted here", moved.sanctionHistory("Forgiven"), "lifted")
		assert.Equal(t, "account enabled here", moved.person("Forgiven").Disabled, false)
		assert.Equal(t, "name", moved.person("Moved").Name, "Polite")
		assert.Equal(t, "address", moved.person("Moved").Email, "polite@example.org")
		assert.Equal(t, "members", moved.roles(), map[string]string{"Fan": "member"})
		assert.Equal(t, "lock, and pin", []bool{post.Locked, post.Pinned}, []bool{true, false})
		assert.Equal(t, "email settings", must(fan.EmailSettings(ctx)).Replies, api.EmailOff)
	}
	if t.Failed() {
		return
	}
	awaitValue(to, "the strike", 2, func() int { return moved.points(moved.id("Removed")) })
	awaitValue(to, "the ticket count", 0, func() int { return len(to.OpenTickets()) })
	awaitValue(to, "the unfollowed thread", false, func() bool { return must(fan.Following(ctx, pinned, "")) })
	moved.wantEvents(hook.ID)

	again := to.Client("", "")
	if must(again.SignUp(ctx, "leaver@example.org", testserver.Password, "Back")).Suspension == nil {
		t.Error("deleting the account has ended the ban of its address")
	}
}

// decide closes the ticket about a held comment, and checks that the comment is no longer held.
func (c *community) decide(comment domain.ID, outcome string) {
	ticket := c.site.TicketAbout(comment)
	must(c.op.Decide(c.site.Ctx, ticket.ID, "*", outcome, ""))
	assert.Equal(c.site.T, "the comment is decided", c.comment(comment).Status != domain.Held, true)
}

// Release bfddd1e7 wrote both files, before and after it removed one comment and deleted another.
func TestReleasedExportsImport(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	for _, step := range []struct {
		file     string
		statuses map[string]int
	}{
		{"bfddd1e7-trial.jsonl", map[string]int{"approved": 4, "held": 1}},
		{"bfddd1e7-final.jsonl", map[string]int{"approved": 2, "deleted": 1, "held": 1, "rejected": 1}},
	} {
		importExport(s, string(must(os.ReadFile("testdata/"+step.file))))
		assert.Equal(t, step.file, blogStatuses(s), step.statuses)
	}
	assert.Contains(t, "the export", exportOf(s, ""), `"name":"deleted user","deleted":true`)
}
