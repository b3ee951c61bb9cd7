package gateway

import (
	"bufio"
	"context"
	"crypto/ed25519"
	"encoding/base64"
	"encoding/hex"
	"encoding/json"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"testing"

	"go.yaml.in/yaml/v3"

	"github.com/golang-jwt/jwt/v5"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/openapi"
	"ticketing/gateway/web"
	"ticketing/internal/delivery/mail"
	"ticketing/test/testutil/mailtest"
)

// The names in the description's examples.
const (
	exampleUser      = "0d8g38g88vz00mpm4aw6ne0za4"
	examplePost      = "0dgg38g8939c1s1xcqn6f6bfc4"
	exampleComment   = "03a038g896yj1jkb91b97w84tg"
	exampleParent    = "01pg38g89akr0bxrqy8xe8qwdm"
	exampleTicket    = "026g38g89e8y0wf10f22s1pghm"
	exampleSession   = "08rg38g89nka0ywx6m5a1qa664"
	exampleRefused   = "0ccg38g8939c1s1xcqn6f6bfc4" // a post that was rejected
	exampleProof     = "DWgZQiHvwACloiV1t9HfQm9ycm93ZWQgdG9rZW4gZm9yIGFuIGV4YW1wbGUgMTIz"
	exampleTested    = "000g38g89hy40b75xy2asam56g" // a backtest
	exampleHook      = "0000g38g88vz00mpm4aw6ne0z8"
	exampleDecided   = "04t038g89hy40b75xy2asam56g"
	exampleAssertion = "eyJhbGciOiJIUzI1NiJ9.eyJzdWIiOiI3In0.c2lnbmF0dXJl"
	exampleSetup     = "EXAMPLE7TOKEN3OF5THE2LINK"
	exampleSignature = "6qx2kZJ0v1yM3XqYb0C6m8cQvW5b5c9p1l2m3n4o5p6q7r8s9t0u1v2w3x4y5z6A7B8C9D0E1F2G3H4I5J6K7A=="
	exampleDigest    = "sha256:e9526e247f3d9cc11ea0e04661c75d50c7f35e2a36e45a057c56d75befe2a77a"
)

// world is a site in which everything that the examples name is there.
type world struct {
	*site
	author, mod, op *client
	comment         domain.ID
	people          int               // who were made up
	real            *strings.Replacer // from the examples' names to what there is
}

func newWorld(t testing.TB) *world {
	t.Helper()
	s := newSite(t)
	w := &world{site: s, author: s.signedIn("author", 0), mod: s.signedIn("mod", domain.RoleModerator), op: s.signedIn("op", domain.RoleOperator)}
	post := w.author.post("Which bicycle?")
	refused := w.author.post("Buy!")
	w.m.judge(refused, domain.Rejected, "No advertising.")
	parent := w.author.comment(post, "A question.")
	w.comment = w.author.comment(post, "Wide tyres.")
	ticket := w.author.do("POST", "/api/tickets", `{"kind":"report","subjectKind":"comment","subject":"`+w.comment.String()+`","text":"x"}`).want(201)
	module := w.op.do("POST", "/api/plugins/links/versions", wasm, "Content-Type", "application/wasm").want(201)
	w.op.do("PUT", "/api/rules/links", `{"active":"`+module.str("digest")+`"}`).want(201)
	tested := w.op.do("POST", "/api/backtests", `{"rule":"links","digest":"`+module.str("digest")+`"}`).want(201)
	s.m.backtests.goOn(tested.id("id"), func(b *domain.Backtest) {
		b.State, b.EndedAt, b.Report = domain.BacktestDone, s.clock.now(), &domain.BacktestReport{Judged: 3, Caught: []domain.Sample{{
			Kind: domain.KindComment, Subject: w.comment, Author: w.author.user, Text: "Wide tyres.", Was: domain.Approved, Now: domain.ActionHold}}}
	})
	hook := w.op.do("POST", "/api/webhooks", `{"url":"https://example.org/"}`).want(201)
	w.op.do("POST", "/api/webhooks/"+hook.str("id")+"/test", "").want(200)
	w.g.edge.Services.Setup = oneTimeLink{s.m}
	w.g.edge.Services.Checks = memoryChecks{}
	w.addPolicies()
	w.g.edge.Services.Backups = &memoryBackups{closed: make(chan struct{}, 1<<20)}
	w.real = strings.NewReplacer(exampleRefused, refused.String(), exampleUser, w.author.user.String(), examplePost, post.String(), exampleComment, w.comment.String(),
		exampleParent, parent.String(), exampleTicket, ticket.str("id"), exampleSession, s.m.sessionOf(w.author.user).String(),
		exampleDigest, module.str("digest"), exampleTested, tested.str("id"),
		exampleHook, hook.str("id"), exampleDecided, s.m.decisions[0].ID.String())
	return w
}

// oneTimeLink lets one operator be made.
type oneTimeLink struct{ *memory }

func (l oneTimeLink) Open(token string) bool { return token == exampleSetup }

func (l oneTimeLink) Claim(ctx context.Context, _ string, c domain.SignUp) (domain.User, error) {
	return l.SignUp(ctx, c)
}

// as makes the world ready for an operation, and returns who calls it.
func (w *world) as(op *openapi.Operation) *client {
	c := w.anonymous()
	switch op.ID {
	case "signIn", "createToken", "setPassword", "changeEmail", "removeMe",
		"reauthenticate", "beginTOTP", "removeTOTP", "replaceRecoveryCodes":
		c.do("POST", "/api/users/signup", signUpAnn).want(201)
		if op.ID == "signIn" || op.ID == "createToken" {
			return w.anonymous()
		}
		return c
	case "getEmbedThread", "getEmbedThreadWithToken", "getEmbedFragment", "createEmbedComment", "linkPage", "mergeThread":
		first, second := w.embedOnBlog()
		w.real = strings.NewReplacer(examplePost, first.String(), exampleMergeTarget, second.String())
	case "uploadImage", "getImage", "downloadImage", "setPicture":
		w.real = strings.NewReplacer(exampleImage, w.uploadImage())
		return w.author
	case "confirmReset":
		w.prove(domain.ProveReset)
	case "confirmVerification":
		w.prove(domain.ProveVerify)
	case "confirmEmail", "undoEmail":
		text, hash := mailed(w.author.user)
		w.m.moving = &domain.MoveEmail{Email: "ann@example.net", Token: hash}
		w.real = strings.NewReplacer(exampleProof, text)
	case "appealTicket":
		w.m.judge(w.comment, domain.Rejected, "No.")
	case "undoDecision":
		w.mod.do("POST", w.real.Replace("/api/tickets/"+exampleTicket+"/decide"), `{"outcome":"reject"}`).want(200)
	case "getProfile":
		w.author.do("PUT", "/api/users/me/handle", `{"handle":"ann"}`).want(200)
	case "addNote", "muteUser":
		return w.mod
	case "judgeText", "judgeTexts", "getSpace", "changeSpace", "listSpaceMembers", "setSpaceMember", "removeSpaceMember",
		"leaveSpace", "listPresets", "applyPreset", "deleteSpace":
		w.op.do("POST", "/api/spaces", `{"slug":"my-game","name":"My game","public":true}`).want(201)
	case "getExternalItem", "deleteExternalItem", "getExternalAuthor", "eraseExternalAuthor", "reportExternalItem",
		"appealExternalItem", "decideExternalItem", "getTrial":
		w.op.do("POST", "/api/spaces", `{"slug":"my-game","name":"My game"}`).want(201)
	case "getImport", "finishImport", "planImportUndo", "undoImport":
		w.real = strings.NewReplacer(exampleImport, w.op.do("POST", "/api/imports", `{"name":"a.csv"}`).want(201).str("id"))
	case "changeCategory", "deleteCategory", "followCategory":
		w.op.do("POST", "/api/categories", `{"name":"Help"}`).want(201)
	case "withdrawTransparencyReport":
		w.op.do("POST", "/api/transparency/published", `{"from":"2026-01","to":"2026-12"}`).want(201)
	case "revokeInvitation":
		w.real = strings.NewReplacer(exampleInvitation, w.op.do("POST", "/api/invitations", "{}").want(201).str("id"))
	case "deleteAuthorNote":
		note := w.op.do("POST", "/api/author-notes", `{"user":"`+w.author.user.String()+`","text":"x"}`).want(201)
		w.real = strings.NewReplacer(exampleNote, note.str("id"))
	case "deleteAuthorLabel":
		w.op.do("POST", "/api/author-labels", `{"user":"`+w.author.user.String()+`","name":"trusted"}`).want(201)
	case "createSpaceAuthorLabel", "listSpaceAuthorLabels", "deleteSpaceAuthorLabel":
		w.op.do("POST", "/api/spaces", `{"slug":"my-game","name":"My game"}`).want(201)
	case "markLinkedAuthor":
		w.m.authors.linked, _ = domain.ParseID(exampleLinked)
	case "createSpaceSanction", "listSpaceSanctions", "createSpaceAuthorNote", "listSpaceAuthorNotes":
		w.op.do("POST", "/api/spaces", `{"slug":"my-game","name":"My game"}`).want(201)
	case "getSanction", "liftSanction", "undoSanction", "appealSanction":
		w.real = strings.NewReplacer(exampleSanction, w.warnAuthor())
	case "getBulkAction", "undoBulkAction":
		started := w.mod.do("POST", "/api/investigations/actions", `{"words":"casino","action":"remove"}`).want(201)
		w.real = strings.NewReplacer(exampleBulkAction, started.str("id"))
	case "getRecall", "undoRecall":
		started := w.mod.do("POST", "/api/recalls", `{"rule":"conditions"}`).want(201)
		w.real = strings.NewReplacer(exampleRecall, started.str("id"))
	case "getModel", "changeModel", "deleteModel", "runModelTrial":
		w.op.do("POST", "/api/models", `{"name":"guard","url":"https://models.example"}`).want(201)
	case "deleteOIDCProvider":
		w.op.do("PUT", "/api/oidc/providers/company", `{"type":"google","clientId":"forum"}`).want(200)
	case "listIdentities", "unlinkIdentity":
		w.real = strings.NewReplacer(exampleIdentity, w.linkIdentity())
	case "redeliver":
		w.m.seedLetters(w.clock.now())
	case "removeAppUser":
		app := w.op.do("POST", "/api/apps", `{"name":"Garden Club"}`).want(201)
		sign := func() string {
			return w.assert(jwt.SigningMethodHS256, []byte(app.str("secret")), jwt.MapClaims{"iss": app.str("id")})
		}
		w.enter(sign()).want(200)
		w.real = strings.NewReplacer(exampleAssertion, sign())
	case "createWidgetToken":
		_, err := w.g.edge.Services.Site.ChangeSite(w.t.Context(), domain.ChangeSite{Meta: testMeta(w.clock.now()),
			By: domain.Principal{Roles: domain.RoleOperator}, IfMatch: domain.AnyMatch,
			Embed: &domain.EmbedSettings{Origins: []string{"https://blog.example"}, Guests: domain.GuestsHeld}})
		if err != nil {
			w.t.Fatal(err)
		}
	case "endApp":
		id, _ := domain.ParseID(exampleTested)
		w.m.programs.apps = append(w.m.programs.apps, domain.App{ID: id})
		w.real = strings.NewReplacer()
	case "endKey", "rotateKey":
		w.m.programs.keys = append(w.m.programs.keys, domain.APIKey{ID: w.author.user, Name: "CI",
			Scopes: domain.ScopeRules, Start: "tkt_ABCD", CreatedAt: w.clock.now(), CreatedBy: w.op.user})
	case "signVersion", "removeSigner":
		w.sign()
	case "startTuningShadows":
		w.addSpamRule()
	case "resumeVersion":
		w.m.plugins[0].State = domain.VersionQuarantined
	case "promoteRule":
		r := web.FindRule(&w.m.set, "links")
		r.Shadow = &domain.Candidate{Digest: r.Active}
	case "restoreRule":
		w.op.do("PUT", "/api/conditions", `{"config":{"any":[{}]}}`).want(200)
	case "getHashList", "deleteHashList", "exportHashes", "changeHashes", "restoreHashList":
		w.mod.do("PUT", "/api/hash-lists/scam-images", `{}`).want(201)
	case "getNamedList", "deleteNamedList":
		w.mod.do("PUT", "/api/lists/casino-words", `{"kind":"words","entries":["casino"]}`).want(201)
	case "listRuleLists", "changeRuleList":
		web.FindRule(&w.m.set, "links").Config = []byte(`{"match":[{"label":"abuse","words":["kys"]},` +
			`{"label":"link-shortener","domains":["bit.ly"]}]}`)
	}
	routes := w.g.edge.Mounted
	i := slices.IndexFunc(routes, func(r edge.Route) bool { return r.Method == op.Method && r.Pattern == op.Path })
	switch routes[i].Access {
	case edge.User:
		return w.author
	case edge.Moderator:
		return w.mod
	case edge.Operator:
		return w.op
	}
	return c
}

// sign lets the example's key, the first of RFC 8032, count, and makes its signature of the example's version.
func (w *world) sign() {
	w.t.Helper()
	seed, err := hex.DecodeString("9d61b19deffd5a60ba844af492ec2cc44449c5697b326919703bac031cae7f60")
	if err != nil {
		w.t.Fatal(err)
	}
	key := ed25519.NewKeyFromSeed(seed)
	w.m.signers = []domain.SignerKey{{Name: "release", Public: key.Public().(ed25519.PublicKey)}}
	v := w.m.plugins[0]
	sig := ed25519.Sign(key, domain.SignedMessage(v.Digest, v.Name, v.Manifest.Version))
	w.real = strings.NewReplacer(exampleDigest, v.Digest.String(), exampleSignature, base64.StdEncoding.EncodeToString(sig))
}

// prove makes the link of a mail, and lets the example stand for it.
func (w *world) prove(k domain.ProofKind) {
	w.t.Helper()
	text, hash := mailed(w.author.user)
	_, err := w.m.StartProof(w.t.Context(), domain.StartProof{Meta: testMeta(w.clock.now()), User: w.author.user, Kind: k, Token: hash})
	if err != nil {
		w.t.Fatal(err)
	}
	w.real = strings.NewReplacer(exampleProof, text)
}

// target is an operation's path and query, and its headers, from the examples of its parameters.
func (w *world) target(op *openapi.Operation) (string, []string) {
	path, query, headers := op.Path, url.Values{}, []string(nil)
	for _, p := range op.Parameters {
		switch {
		case p.In == "path":
			path = strings.Replace(path, "{"+p.Name+"}", p.Example.Value, 1)
		case p.In == "query" && p.Example.Value != "":
			query.Set(p.Name, w.real.Replace(p.Example.Value))
		case p.In == "query" && len(p.Example.Content) > 0: // a list
			query.Set(p.Name, p.Example.Content[0].Value)
		case p.Name == "Origin":
			headers = append(headers, p.Name, p.Example.Value)
		case p.Name == "If-Match":
			headers = append(headers, p.Name, "*")
		case p.Name == "Idempotency-Key":
			headers = append(headers, p.Name, "example-0001")
		}
	}
	if len(query) > 0 {
		path += "?" + query.Encode()
	}
	return w.real.Replace(path), headers
}

// bodies are the bodies of an operation's examples, by media type; one empty body for an operation without.
func bodies(t testing.TB, op *openapi.Operation) [][2]string {
	t.Helper()
	if op.Body == nil {
		return [][2]string{{"", ""}}
	}
	var all [][2]string
	for _, m := range op.Body.Content {
		switch {
		case m.Key == "application/wasm":
			all = append(all, [2]string{m.Key, wasm + "another"})
		case op.ID == "setLogo", op.ID == "uploadImage", op.ID == "setPicture":
			all = append(all, [2]string{m.Key, string(exampleLogo(t))})
		case m.Key == "application/x-www-form-urlencoded" && len(m.Value.Example.Content) == 2: // one field
			field := m.Value.Example.Content
			all = append(all, [2]string{m.Key, url.Values{field[0].Value: {field[1].Value}}.Encode()})
		case len(m.Value.Examples) > 0:
			for _, e := range m.Value.Examples {
				all = append(all, [2]string{m.Key, text(t, &e.Value.Value)})
			}
		default:
			all = append(all, [2]string{m.Key, text(t, &m.Value.Example)})
		}
	}
	return all
}

// text is an example as it is sent.
func text(t testing.TB, n *yaml.Node) string {
	t.Helper()
	var v any
	if err := n.Decode(&v); err != nil {
		t.Fatal(err)
	}
	if s, ok := v.(string); ok {
		return s
	}
	b, err := json.Marshal(v)
	if err != nil {
		t.Fatal(err)
	}
	return string(b)
}

// Every operation works with its examples.
func TestExamples(t *testing.T) {
	t.Parallel()
	m := loadModel(t)
	for i := range m.Operations {
		op := &m.Operations[i]
		for _, b := range bodies(t, op) {
			t.Run(strings.TrimSuffix(op.ID+" "+b[0], " "), func(t *testing.T) {
				t.Parallel()
				runExample(t, op, b[0], b[1])
			})
		}
	}
}

func runExample(t *testing.T, op *openapi.Operation, media, body string) {
	w := newWorld(t)
	who := w.as(op)
	path, headers := w.target(op)
	if op.ID == "streamEvents" || op.ID == "streamWebhookEvents" {
		who.hear(path)
		return
	}
	if op.ID == "sendTestEmail" {
		smtp := mailtest.New(t, mailtest.Plain)
		mailer, err := mail.New(mail.Config{URL: "smtp://" + smtp.Addr, From: "noreply@example.org"})
		if err != nil {
			t.Fatal(err)
		}
		w.g.edge.Services.Mail = mailer
	}
	if media != "" {
		headers = append(headers, "Content-Type", media)
	}
	if a := who.do(op.Method, path, w.real.Replace(body), headers...); a.Status > 299 {
		t.Errorf("%d %s", a.Status, a.Body)
	}
}

// hear takes the first event of a stream, and holds what it has to the description.
func (c *client) hear(path string) {
	c.t.Helper()
	req, err := http.NewRequestWithContext(c.t.Context(), http.MethodGet, "http://"+c.addr+path, http.NoBody)
	if err != nil {
		c.t.Fatal(err)
	}
	req.Header.Set("Cookie", "session="+c.cookie)
	resp, err := c.http.Do(req)
	if err != nil {
		c.t.Fatal(err)
	}
	defer resp.Body.Close()
	first, err := bufio.NewReader(resp.Body).ReadString('}')
	if err != nil || !strings.HasPrefix(first, "retry: ") {
		c.t.Fatalf("%v: %q", err, first)
	}
	keepContract(c.t, req, "", resp, []byte(first))
}

// Every example of a reply is what the description says that replies are.
func TestReplyExamples(t *testing.T) {
	k, err := theContract()
	if err != nil {
		t.Fatal(err)
	}
	for i := range k.model.Operations {
		op := &k.model.Operations[i]
		path := op.Path
		for _, p := range op.Parameters {
			path = strings.Replace(path, "{"+p.Name+"}", p.Example.Value, 1)
		}
		req, err := http.NewRequest(op.Method, "http://example.org"+path, http.NoBody)
		if err != nil {
			t.Fatal(err)
		}
		for _, r := range op.Responses {
			status, _ := strconv.Atoi(r.Key) // 0 for default
			for _, m := range r.Value.Content {
				resp := &http.Response{StatusCode: status, Header: http.Header{"Content-Type": {m.Key}}, Body: http.NoBody}
				if status == 0 {
					resp.StatusCode = 599
				}
				if err := k.validator.reply(op, req, resp, []byte(text(t, &m.Value.Example))); err != nil {
					t.Error(err)
				}
			}
		}
	}
}
