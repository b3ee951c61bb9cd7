package review_test

import (
	"bytes"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/internal/auditlog"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

// secret is private text that must stay out of the audit log.
const secret = "zugzwang"

// auditWatch checks what each step of a test adds to the log.
type auditWatch struct {
	site *testserver.Site
	seen int
}

func watchAudit(s *testserver.Site) *auditWatch {
	return &auditWatch{s, len(s.AuditEntries(s.Operator, client.AuditFilter{}))}
}

// adds checks that exactly the wanted entries are new. Each is given as its action, followed by words that its summary
// must contain.
func (w *auditWatch) adds(want ...string) {
	s := w.site
	s.T.Helper()
	var got []string
	for _, e := range s.AuditEntries(s.Operator, client.AuditFilter{})[w.seen:] {
		got = append(got, fmt.Sprintf("%s via:%s by:%s in:%s; %s:%s person:%s %v", e.Action, e.Via, e.Actor.Name,
			e.Space, e.Target.Type, e.Target.ID, e.Person, e.Details))
	}

	w.seen += len(got)
	left := slices.Clone(got)
	for _, entry := range want {
		words := strings.Fields(entry)
		i := slices.IndexFunc(left, func(summary string) bool {
			return strings.HasPrefix(summary, words[0]+" ") &&
				!slices.ContainsFunc(words, func(word string) bool { return !strings.Contains(summary, word) })
		})
		if i < 0 {
			break
		}
		left = slices.Delete(left, i, i+1)
	}

	if len(left) > 0 || len(got) < len(want) {
		s.T.Errorf("the log got\n%s\nwant\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
}

// send makes a request as the operator with an idempotency key, and checks the entries that it adds.
func (w *auditWatch) send(key, method, path, body string, want ...string) {
	s := w.site
	s.T.Helper()
	r := s.Do(s.Operator.Token(), method, path, body, "If-Match", "*", "Idempotency-Key", key)
	if r.Status >= 400 {
		s.T.Fatalf("%s %s: %d %s", method, path, r.Status, r.Body)
	}
	w.adds(want...)
}

func (w *auditWatch) do(method, path, body string, want ...string) {
	w.site.T.Helper()
	w.send("", method, path, body, want...)
}

// auditExport returns an export that it has verified.
func auditExport(s *testserver.Site, trust auditlog.Trust) (string, auditlog.Report) {
	body := must(s.Operator.ExportAudit(s.Ctx))
	defer body.Close()
	text := must(io.ReadAll(body))
	return string(text), must(auditlog.Verify(bytes.NewReader(text), trust))
}

func TestStoryAuditRecordsStaffActions(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	ada := s.MemberOf("ada", "member", "chess")
	w := watchAudit(s)
	for _, area := range []func(*auditWatch, testserver.Member){auditPeople, auditSanctions, auditTickets, auditContent,
		auditRules, auditIntegrations, auditSettings, auditData} {
		area(w, ada)
	}
	export, _ := auditExport(s, auditlog.Trust{})
	w.adds("audit.export")
	assert.Lacks(t, "the log", export, secret, "example.org", "bit.ly", domain.KeyPrefix, "whsec_")
}

func auditPeople(w *auditWatch, _ testserver.Member) {
	s := w.site
	bob := s.Member("bob")
	id := bob.ID.String()
	until := time.Now().Add(time.Hour).UTC().Format(time.RFC3339)
	user := "/api/users/" + id
	w.do("POST", user+"/suspend", `{"until":"`+until+`","reason":"`+secret+`"}`,
		"user.suspend via:api by:Operator in:; user:"+id+" until:"+until)
	w.do("POST", user+"/unsuspend", "{}", "user.unsuspend user:"+id)
	w.do("POST", user+"/name", `{"name":"Robert"}`, "user.rename user:"+id)
	w.do("POST", user+"/password-link", "{}", "user.password_link user:"+id)
	w.do("DELETE", user+"/sessions", "", "user.sign_out user:"+id)
	w.do("POST", user+"/roles", `{"roles":["moderator"]}`, "user.roles moderator user:"+id)
	w.do("POST", "/api/spaces/golf/members", `{"id":"`+id+`","role":"operator"}`, "member.set in:golf operator "+id)
	w.do("DELETE", "/api/spaces/golf/members/"+id, "", "member.remove in:golf "+id)
	w.do("POST", user+"/disable", "{}", "user.disable user:"+id)
	w.do("POST", "/people/"+id+"/disable", "", "user.enable via:page user:"+id)
}

func auditSanctions(w *auditWatch, _ testserver.Member) {
	s := w.site
	w.do("PUT", "/api/policies/cheating?space=golf", `{"name":"Cheating","weight":3}`,
		"policy.save in:golf policy:cheating weight:3")
	mute := `{"author":{"id":"` + secret + `"},"kind":"mute","hours":1,"reason":"` + secret + `","policy":"cheating"}`
	w.send("the-first-mute", "POST", "/api/spaces/golf/sanctions", mute,
		"sanction.create in:golf kind:mute policy:cheating")
	w.send("the-first-mute", "POST", "/api/spaces/golf/sanctions", mute)
	id := s.AuditEntries(s.Operator, client.AuditFilter{Action: "sanction"})[0].Target.ID
	w.do("DELETE", "/api/sanctions/"+id, "", "sanction.lift in:golf sanction:"+id)
	w.do("DELETE", "/api/spaces/golf/authors?id="+secret, "", "author.erase in:golf", "audit.erase via:server")
}

func auditTickets(w *auditWatch, ada testserver.Member) {
	s := w.site
	a := s.HeldTicket(ada, "chess").ID.String()
	b := s.HeldTicket(ada, "").ID.String()
	ticket := "/api/tickets/" + a
	w.do("POST", ticket+"/claim", "{}", "ticket.claim in:chess ticket:"+a+" person:"+ada.ID.String())
	w.do("POST", ticket+"/release", "{}", "ticket.release ticket:"+a)
	w.do("POST", ticket+"/notes", `{"text":"`+secret+`"}`, "ticket.note visible:false")
	w.do("POST", ticket+"/escalate", `{"text":"`+secret+`"}`, "ticket.escalate")
	bulk := `{"ids":["` + a + `","` + b + `","` + domain.ID{0, 1}.String() +
		`"],"outcome":"reject","note":"` + secret + `"}`
	w.send("bulk-decision", "POST", "/api/tickets/decide", bulk,
		"ticket.decide in:chess outcome:reject ticket:"+a, "ticket.decide in:; ticket:"+b)
	w.send("bulk-decision", "POST", "/api/tickets/decide", bulk)
	for _, id := range []string{a, b} {
		s.Do(s.Operator.Token(), "POST", "/api/tickets/"+id+"/undo", "{}").Want(http.StatusOK)
		w.adds("ticket.undo ticket:" + id)
	}

	must(ada.Message(s.Ctx, must(ada.Ask(s.Ctx, "Help?")).ID, "Anyone?"))
	w.adds()
}

func auditContent(w *auditWatch, ada testserver.Member) {
	s := w.site
	p := s.Post(ada, "chess", "About "+secret)
	own := s.Post(s.Operator, "chess", "My own thread")
	post := "/api/posts/" + p.ID.String()
	comment := s.Comment(ada, p.ID, "More on "+secret).ID.String()
	w.do("PUT", post+"/pin", "", "thread.pin in:chess post:"+p.ID.String())
	w.do("DELETE", post+"/pin", "", "thread.unpin")
	w.do("PATCH", post+"/comments/"+comment, `{"text":"Less","reason":"`+secret+`"}`, "comment.edit comment:"+comment)
	w.do("PUT", post+"/lock", "", "thread.lock")
	w.do("DELETE", post+"/lock", "", "thread.unlock")
	w.do("DELETE", post+"/comments/"+comment+"?reason="+secret, "", "comment.remove person:"+ada.ID.String())
	w.do("DELETE", post+"?reason="+secret, "", "post.remove in:chess person:"+ada.ID.String())
	w.do("PATCH", "/api/posts/"+own.ID.String(), `{"body":"Edited by its author"}`)
	w.do("DELETE", "/api/posts/"+own.ID.String(), "")
}

func auditRules(w *auditWatch, _ testserver.Member) {
	s := w.site
	s.ConfigurePlugin("chess", "blocklist", `{"match":[{"words":["`+secret+`"]}]}`)
	w.adds("rule.change in:chess rule:blocklist active:sha256: config:sha256:")
	w.do("DELETE", "/api/rules/blocklist?space=chess", "", "rule.retire in:chess active:none")
	must(s.Operator.SaveNamedList(s.Ctx, "words", "",
		client.NamedListChange{Kind: domain.ListWords, Entries: []string{secret}}))
	w.adds("list.save list:words")
	w.do("DELETE", "/api/lists/words", "", "list.delete list:words")
	w.do("PUT", "/api/hash-lists/scams", `{}`, "hash_list.save hash_list:scams action:reject")
	w.do("POST", "/api/hash-lists/scams/hashes", `{"hashes":["`+strings.Repeat("a5", 32)+`"]}`,
		"hash_list.change hash_list:scams added:1")
	w.do("POST", "/api/hash-lists/scams/restore", `{"version":1}`, "hash_list.restore restored:1 removed:1")
	w.do("DELETE", "/api/hash-lists/scams", "", "hash_list.delete hash_list:scams")
	w.do("POST", "/api/spaces/golf/presets", `{"preset":"chat"}`, "preset.apply in:golf preset:chat")
	w.do("POST", "/api/recalls", `{"rule":"spam"}`, "recall.start rule:spam")
	w.do("POST", "/api/rules/spam/try", `{"text":"Hello"}`)
}

func auditIntegrations(w *auditWatch, _ testserver.Member) {
	s := w.site
	const newKey = `{"name":"Bot","space":"golf","scopes":["moderate"]}`
	w.send("the-first-key", "POST", "/api/keys", newKey, "key.create in:golf name:Bot scopes:moderate")
	w.send("the-first-key", "POST", "/api/keys", newKey)
	key := s.Key("chess", "moderate")
	w.adds("key.create key:" + key.ID.String())
	must(s.Client(key.Key, "chess").StartLockdown(s.Ctx, time.Hour))
	w.adds("lockdown.start via:key by:Robot in:chess until:")
	w.do("DELETE", "/api/lockdown?space=chess", "", "lockdown.end in:chess")
	w.do("POST", "/api/keys/"+key.ID.String()+"/rotate", "{}", "key.rotate in:chess")
	w.do("DELETE", "/api/keys/"+key.ID.String(), "", "key.revoke in:chess key:"+key.ID.String())
	w.do("POST", "/api/keys/rotate", "{}", "signing_key.rotate")
	inGolf := s.In("golf", s.Operator)
	hook := "/api/webhooks/" + must(inGolf.CreateWebhook(s.Ctx, client.NewWebhook{})).ID.String()
	w.adds("webhook.create in:golf")
	w.do("POST", hook+"/secret", "{}", "webhook.rotate_secret in:golf")
	w.do("POST", hook+"/test", "{}", "webhook.test in:golf")
	w.do("DELETE", hook, "", "webhook.delete in:golf")
}

func auditSettings(w *auditWatch, ada testserver.Member) {
	s := w.site
	w.do("PATCH", "/api/site", `{"name":"Club","rules":"`+secret+`"}`, "settings.change name:Club rules:changed")
	w.do("PATCH", "/api/site", `{"queue":{"hideAfterReports":0}}`, "settings.change hideAfterReports:0")
	w.do("PUT", "/api/oidc/providers/corp", `{"type":"oidc","label":"Corp","issuer":"`+s.URL+`","clientId":"forum",
		"clientSecret":"`+secret+`","roles":[{"group":"pros","space":"golf","role":"operator"}]}`,
		"sso_provider.save provider:corp roles:pros: operator golf enabled:true")
	w.do("DELETE", "/api/oidc/providers/corp", "", "sso_provider.delete provider:corp")
	w.do("PATCH", "/api/security", `{"staffMfa":false}`, "security.update staffMfa:false")
	w.do("PATCH", "/api/strike-settings?space=golf", `{"days":30}`, "strikes.configure in:golf days:30")
	w.do("PATCH", "/api/branding?space=golf", `{"accent":"#336699"}`, "branding.change in:golf")
	w.do("PUT", "/api/embed/settings?space=golf", `{"origins":["https://golf.example"]}`, "embed.change golf.example")
	w.do("POST", "/api/spaces", `{"slug":"go","name":"Go","preset":"chat"}`, "space.create in:go")
	w.do("PATCH", "/api/spaces/go", `{"retentionDays":7}`, "space.change space:go retentionDays:7")

	assert.Equal(s.T, "a taken slug", testserver.StatusOf(s.Operator.CreateSpace(s.Ctx, "go", "Again")),
		http.StatusConflict)
	assert.Equal(s.T, "a member's attempt", testserver.StatusOf(ada.SetRoles(s.Ctx, ada.ID, "operator")),
		http.StatusForbidden)
	w.adds()
}

func auditData(w *auditWatch, _ testserver.Member) {
	s := w.site
	w.do("GET", "/api/backup", "", "backup.create keys:false")
	w.do("HEAD", "/api/backup", "")
	w.do("GET", "/api/export?space=go", "", "content.export in:go emails:true")
	w.do("POST", "/sample", "", "sample.load via:page")
	id := must(s.Operator.StartImport(s.Ctx, client.NewImport{Name: "old.csv"})).ID
	w.adds("import.start import:" + id.String())
	rows := []client.Row{{Type: "user", Key: "ann", Name: "Ann"},
		{Type: "post", Key: "a", Author: "ann", Title: secret, Body: secret},
		{Type: "post", Key: "b", Author: "ann", Title: secret, Body: secret}}
	for _, want := range [][]string{{"import.rows"}, nil} {
		must(s.Operator.ImportInto(s.Ctx, id, rows))
		w.adds(want...)
	}

	w.do("POST", "/api/imports/"+id.String()+"/finish", "{}", "import.finish")
	w.do("POST", "/api/imports/"+id.String()+"/undo", "{}", "import.undo")
}

func TestAuditSearch(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	ola := s.MemberOf("ola", "operator", "chess")
	gus := s.MemberOf("gus", "operator", "chess", "golf")
	mia := s.MemberOf("mia", "moderator", "chess")

	must(ola.ChangeSpace(s.Ctx, "chess", domain.SpaceChange{Name: new("<b>Knights</b>")}))
	must(s.Operator.SetRoles(s.Ctx, mia.ID, "moderator"))
	assert.Equal(t, "audit entries", len(s.AuditEntries(s.Operator, client.AuditFilter{})), 8)
	now := time.Now()
	for _, tc := range []struct {
		who    *client.Client
		filter client.AuditFilter
		want   int
	}{
		{s.Operator, client.AuditFilter{Space: "golf"}, 2}, {s.Operator, client.AuditFilter{Space: "-"}, 1},
		{s.Operator, client.AuditFilter{Actor: ola.ID}, 1}, {s.Operator, client.AuditFilter{Action: "space"}, 3},
		{s.Operator, client.AuditFilter{Action: "space.create"}, 2}, {s.Operator, client.AuditFilter{Action: "spa"}, 0},
		{s.Operator, client.AuditFilter{Target: mia.ID.String()}, 2},
		{s.Operator, client.AuditFilter{Text: "KNIGHT ola"}, 1},
		{s.Operator, client.AuditFilter{Since: now.Add(-time.Hour), Until: now.Add(time.Hour)}, 8},
		{s.Operator, client.AuditFilter{Since: now.Add(time.Hour)}, 0},
		{s.Operator, client.AuditFilter{Until: now.Add(-time.Hour)}, 0},
		{ola.Client, client.AuditFilter{}, 5}, {ola.Client, client.AuditFilter{Target: mia.ID.String()}, 1},
		{gus.Client, client.AuditFilter{}, 7},
	} {
		assert.Equal(t, fmt.Sprintf("entries for %+v", tc.filter), len(s.AuditEntries(tc.who, tc.filter)), tc.want)
	}
	first := must(s.Operator.AuditLog(s.Ctx, client.AuditFilter{}, client.Page{Limit: 4}))
	second := must(s.Operator.AuditLog(s.Ctx, client.AuditFilter{}, client.Page{Limit: 4, Cursor: first.Next}))
	assert.Equal(t, "the end of the first page", first.Items[3].Index, 4)
	assert.Equal(t, "the start of the second page", second.Items[0].Index, 3)
	assert.Equal(t, "entries on the second page", len(second.Items), 4)
	assert.Equal(t, "the last cursor", second.Next, "")

	s.Get(ola.Token(), "/api/audit?space=golf").Want(http.StatusNotFound)
	s.Get(ola.Token(), "/api/audit/export").Want(http.StatusForbidden)
	s.Get(mia.Token(), "/api/audit").Want(http.StatusForbidden)
	s.Get(ola.Token(), "/api/audit?since=yesterday").Want(http.StatusBadRequest, "RFC 3339")
	s.Get(ola.Token(), "/admin/audit?since=yesterday&q=kept").Want(http.StatusBadRequest, "RFC 3339", "kept")
	page := s.Get(ola.Token(), "/admin/audit?until="+now.UTC().Format(time.DateOnly)).Want(200).Body
	assert.Contains(t, "the page", page, "space.change", "&lt;b&gt;Knights", "member.set")
	assert.Lacks(t, "the page of a space's operator", page, "golf", "Verify")
}

func TestAuditErasure(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	mia := s.MemberOf("Miabelle", "operator", "chess")
	app := s.Integration("golf")

	const actions = 150 // more than the service erases in one step
	for days := range actions {
		must(mia.ChangeSpace(s.Ctx, "chess", domain.SpaceChange{RetentionDays: new(days + 1)}))
	}

	app.Store("player-1", "m1", testserver.HeldText)
	ticket := s.Ticket(func(t client.Ticket) bool { return t.Space == "golf" })
	must(s.Operator.Claim(s.Ctx, ticket.ID))
	assert.Equal(t, "audit entries", len(s.AuditEntries(s.Operator, client.AuditFilter{})), actions+5)
	_, before := auditExport(s, auditlog.Trust{})
	trust := auditlog.Trust{Key: before.Signed.Key, Earlier: &before.Checkpoint}
	awaitErasure := func(texts ...string) {
		t.Helper()
		s.Until(fmt.Sprint("the log no longer has ", texts), func() bool {
			export, _ := auditExport(s, trust)
			return !slices.ContainsFunc(texts, func(text string) bool { return strings.Contains(export, text) })
		})
	}

	must(0, mia.RemoveMe(s.Ctx, testserver.Password))
	awaitErasure("Miabelle", `"target":"`+mia.ID.String())
	assert.Equal(t, "actions of the deleted account",
		len(s.AuditEntries(s.Operator, client.AuditFilter{Actor: mia.ID, Action: "space.change"})), actions)

	must(0, app.API.EraseExternalAuthor(s.Ctx, "golf", "player-1"))
	awaitErasure(ticket.ID.String(), `"person"`, "player-1")

	s.Get(s.Operator.Token(), "/api/export?space=chess").Want(http.StatusOK)
	must(0, s.Operator.DeleteSpace(s.Ctx, "chess"))
	awaitErasure("retentionDays", "The chess club")
	deletion := s.AuditEntries(s.Operator, client.AuditFilter{Action: domain.AuditDeleteSpace})
	assert.Equal(t, "deletions", len(deletion), 1)
	assert.Equal(t, "the deleted space", deletion[0].Space, "chess")
	assert.Equal(t, "the actor", deletion[0].Actor.Name, "Operator")

	assert.Equal(t, "entries that a new space chess would see", must(s.Node.Services().Audit.SearchAudit(s.Ctx,
		domain.AuditFilter{Spaces: []string{"chess", "go"}}, 0, 10)).Entries, nil)
}
