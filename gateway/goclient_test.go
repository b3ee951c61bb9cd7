package gateway

import (
	"context"
	"errors"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"sync"
	"testing"
	"time"

	goclient "ticketing/client"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// browsersOnly are the operations that the Go client has no use for.
var browsersOnly = map[string]bool{"getEmbedThreadWithToken": true,
	"signIn": true, "listPosts": true, "createWidgetToken": true, "previewEmbedComment": true,
	"getChallenge": true, "getGuestChallenge": true}

// recorder stands between a client and a site and notes which operations are asked for.
type recorder struct {
	mu    sync.Mutex
	asked map[string]bool
	url   string
}

func (w *world) record(k *contract) *recorder {
	r := &recorder{asked: make(map[string]bool)}
	to := &url.URL{Scheme: "http", Host: w.addr}
	proxy := &httputil.ReverseProxy{FlushInterval: -1, Rewrite: func(p *httputil.ProxyRequest) { p.SetURL(to) }}
	s := httptest.NewServer(http.HandlerFunc(func(rw http.ResponseWriter, req *http.Request) {
		if op := k.operation(req.Method, req.URL.EscapedPath()); op != nil {
			r.mu.Lock()
			r.asked[op.ID] = true
			r.mu.Unlock()
		}
		proxy.ServeHTTP(rw, req)
	}))
	w.t.Cleanup(s.Close)
	r.url = s.URL
	return r
}

// goProgram is a Go client and what went wrong with it so far.
type goProgram struct {
	*goclient.Client
	t   *testing.T
	ctx context.Context
}

func (p *goProgram) ok(errs ...error) {
	p.t.Helper()
	if err := errors.Join(errs...); err != nil {
		p.t.Fatal(err)
	}
}

// programOf is a Go client with somebody's tokens.
func (w *world) programOf(t *testing.T, r *recorder, c *client) *goProgram {
	t.Helper()
	token := ""
	if c != nil {
		us, err := w.m.Session(t.Context(), c.user, w.m.sessionOf(c.user))
		if err != nil {
			t.Fatal(err)
		}
		if token, err = w.g.edge.Tokens.Issue(edge.ForAPI, us); err != nil {
			t.Fatal(err)
		}
	}
	p, err := goclient.New(r.url, goclient.Options{Token: token})
	if err != nil {
		t.Fatal(err)
	}
	return &goProgram{p, t, t.Context()}
}

// The Go client has a method for every operation, and the real gateway understands it.
func TestGoClient(t *testing.T) {
	// Not parallel: closing an httptest server also closes the default transport's connections.
	k, err := theContract()
	if err != nil {
		t.Fatal(err)
	}
	w := newWorld(t)
	r := w.record(k)
	ann := w.programOf(t, r, nil)
	w.useAccount(ann)
	ann.useDeviceGrant()
	ann.useItems()
	w.useLikesAndLocks(w.programOf(t, r, w.mod))
	ann.useProfiles(w.mod.user)
	ann.useRemoval(w.programOf(t, r, w.mod))
	w.useTickets(w.programOf(t, r, w.author), w.programOf(t, r, w.mod))
	w.useOperation(w.programOf(t, r, w.op))
	w.usePeople(w.programOf(t, r, w.op))
	w.useFactors(w.programOf(t, r, nil), w.programOf(t, r, w.op))
	w.usePasskeys(w.programOf(t, r, nil), w.programOf(t, r, w.op))
	w.useSite(w.programOf(t, r, w.op))
	w.programOf(t, r, w.op).useBranding()
	w.programOf(t, r, w.op).useImages()
	w.useEmbedding(w.programOf(t, r, w.op))
	w.useOIDC(w.programOf(t, r, w.signedIn("sso", domain.RoleOperator))) // unlinking needs a recent sign-in
	w.useLockdown(w.programOf(t, r, w.op))
	w.useCategories(w.programOf(t, r, w.op))
	w.usePolicies(w.programOf(t, r, w.op))
	w.programOf(t, r, w.mod).usePreview()
	w.programOf(t, r, w.op).useDeployment()
	w.programOf(t, r, w.mod).useExplanations()
	w.programOf(t, r, w.op).useAudit()
	w.programOf(t, r, w.op).useQuality()
	w.useCluster(w.programOf(t, r, w.op))
	w.useBacktests(w.programOf(t, r, w.op))
	w.programOf(t, r, w.op).useImports()
	w.useRecalls(w.programOf(t, r, w.op))
	w.useInvestigations(w.programOf(t, r, w.op))
	w.programOf(t, r, w.op).useModels()
	w.useRules(w.programOf(t, r, w.op))
	w.programOf(t, r, w.op).useRuleEditor()
	w.programOf(t, r, w.op).useHashLists()
	w.useSpaces(w.programOf(t, r, w.op))
	w.programOf(t, r, w.op).usePresetsAndTraining()
	w.programOf(t, r, w.op).useTuning()
	w.programOf(t, r, w.op).useLearning()
	w.programOf(t, r, w.op).useExport()
	w.usePrograms(w.programOf(t, r, w.op))
	w.programOf(t, r, w.op).useSanctions(ann)
	w.useAuthors(w.programOf(t, r, w.op))
	w.programOf(t, r, w.op).useNotices()
	w.useEnd(ann)
	for _, op := range k.model.Operations {
		if !r.asked[op.ID] && !browsersOnly[op.ID] {
			t.Errorf("the Go client does not ask for %s", op.ID)
		}
	}
}

const annsPassword = "correct horse battery"

func (w *world) useAccount(p *goProgram) {
	p.t.Helper()
	u, err := p.SignUp(p.ctx, "ann@example.org", annsPassword, "Ann")
	p.ok(err, p.SignIn(p.ctx, "ann@example.org", annsPassword))
	me, err := p.Me(p.ctx)
	if p.ok(err); me.ID != u.ID || me.Name != "Ann" {
		p.t.Errorf("%+v is not %+v", me, u)
	}
	_, err1 := p.CurrentUser(p.ctx)
	_, err2 := p.SetName(p.ctx, "Anna")
	_, err3 := p.CSRFToken(p.ctx)
	_, err4 := p.Export(p.ctx)
	p.ok(err1, err2, err3, err4, p.AskVerification(p.ctx), p.AskReset(p.ctx, "ann@example.org"))
	p.ok(p.SetPassword(p.ctx, annsPassword, "staple horse correct"))
	w.clock.advance(edge.TokenLife) // the refresh token has to do
	sessions, err := p.Sessions(p.ctx)
	if p.ok(err); len(sessions) != 1 || !sessions[0].Current {
		p.t.Errorf("%+v", sessions)
	}
	text, hash := mailed(u.ID)
	_, err = w.m.StartProof(p.ctx, domain.StartProof{Meta: testMeta(w.clock.now()), User: u.ID, Kind: domain.ProveVerify, Token: hash})
	p.ok(err)
	if u, err = p.ConfirmVerification(p.ctx, text); err != nil || !u.Verified {
		p.t.Errorf("%+v, %v", u, err)
	}
	for _, email := range []string{"anna@example.org", "ann@example.org"} { // there and back
		p.ok(p.ChangeEmail(p.ctx, email, "staple horse correct"))
		text, w.m.moving.Token = mailed(u.ID)
		if email == "anna@example.org" {
			u, err = p.ConfirmEmail(p.ctx, text)
		} else {
			u, err = p.UndoEmail(p.ctx, text, "staple horse correct")
			w.clock.advance(time.Second)
			p.ok(p.SignIn(p.ctx, email, "staple horse correct"))
		}
		if p.ok(err); u.Email != email {
			p.t.Errorf("%+v", u)
		}
	}
}

func (p *goProgram) useItems() {
	p.t.Helper()
	post, err := p.CreatePost(p.ctx, "", "A title", "A body.")
	p.ok(err)
	read, err := p.Post(p.ctx, post.ID)
	p.ok(err)
	edited, err := p.EditPost(p.ctx, post.ID, read.ETag, "New", "A body.")
	if p.ok(err); edited.Title != "New" || edited.Position == "" || edited.ETag == read.ETag {
		p.t.Errorf("%+v", edited)
	}
	var e *goclient.Error
	if _, err := p.EditPost(p.ctx, post.ID, read.ETag, "", "x"); !errors.As(err, &e) || e.Status != 400 || e.Field("title") == "" {
		p.t.Errorf("%v", err)
	}
	comment, err := p.CreateComment(p.ctx, "comment-0001", post.ID, domain.ID{}, "One")
	p.ok(err)
	again, err := p.CreateComment(p.ctx, "comment-0001", post.ID, domain.ID{}, "One")
	if p.ok(err); again.ID != comment.ID {
		p.t.Error("a key makes two comments")
	}
	reply, err := p.CreateComment(p.ctx, "", post.ID, comment.ID, "Two")
	p.ok(err)
	page := goclient.Page{Limit: 1, Position: reply.Position}
	list, err := p.Comments(p.ctx, post.ID, page)
	if p.ok(err); len(list.Items) != 1 || list.Next == "" {
		p.t.Errorf("%+v", list)
	}
	page.Cursor = list.Next
	if list, err = p.Comments(p.ctx, post.ID, page); err != nil || len(list.Items) != 1 || list.Items[0].ParentID != comment.ID || list.Next != "" {
		p.t.Errorf("%+v, %v", list, err)
	}
	one, err := p.Comment(p.ctx, post.ID, comment.ID)
	p.ok(err)
	one, err = p.EditComment(p.ctx, post.ID, comment.ID, one.ETag, "Three")
	p.ok(err)
	_, err1 := p.DeleteComment(p.ctx, post.ID, comment.ID, one.ETag)
	_, err2 := p.Feed(p.ctx, goclient.Page{})
	_, err3 := p.Thread(p.ctx, post.ID, goclient.Page{})
	_, err4 := p.Search(p.ctx, "bicycle", goclient.Page{})
	_, err5 := p.MyPosts(p.ctx, domain.Pending, goclient.Page{})
	_, err6 := p.MyComments(p.ctx, 0, goclient.Page{})
	_, err7 := p.Notices(p.ctx, goclient.Page{})
	p.readsForum(post.ID)
	_, err8 := p.ReadNotices(p.ctx, post.CreatedAt)
	p.useNotifications(post.ID)
	_, err9 := p.DeletePost(p.ctx, post.ID, "*")
	p.ok(err1, err2, err3, err4, err5, err6, err7, err8, err9)
}

// useRemoval has a moderator take down what the program's user wrote.
func (p *goProgram) useRemoval(mod *goProgram) {
	p.t.Helper()
	post, err1 := p.CreatePost(p.ctx, "", "A title", "A body.")
	comment, err2 := p.CreateComment(p.ctx, "", post.ID, domain.ID{}, "One")
	p.ok(err1, err2)
	_, err1 = mod.RemoveComment(p.ctx, post.ID, comment.ID, "*", "An advertisement.")
	taken, err2 := p.Comment(p.ctx, post.ID, comment.ID)
	if p.ok(err1, err2); taken.Status != domain.Rejected || taken.Reason != "An advertisement." {
		p.t.Errorf("%+v", taken)
	}
	_, err1 = mod.RemovePost(p.ctx, post.ID, "*", "Another one.")
	post, err2 = p.Post(p.ctx, post.ID)
	if p.ok(err1, err2); post.Status != domain.Rejected || post.Reason != "Another one." {
		p.t.Errorf("%+v", post)
	}
}

func (w *world) useTickets(author, mod *goProgram) {
	author.t.Helper()
	ctx := author.ctx
	asked, err := author.Ask(ctx, "Help.")
	author.ok(err)
	_, err1 := author.Message(ctx, asked.ID, "Please.")
	_, err2 := mod.Claim(ctx, asked.ID)
	_, err3 := mod.Note(ctx, asked.ID, "A note.")
	_, err4 := mod.Release(ctx, asked.ID)
	_, err5 := mod.Escalate(ctx, asked.ID, "Too hard.")
	_, err6 := mod.CountTickets(ctx)
	_, err7 := mod.History(ctx, w.author.user)
	author.ok(err1, err2, err3, err4, err5, err6, err7)
	report, err := mod.Report(ctx, domain.KindComment, w.comment, "Spam.")
	author.ok(err)
	found, err := mod.Ticket(ctx, report.ID)
	if author.ok(err); found.Item == nil || found.Item.Comment == nil || found.ETag == "" {
		author.t.Errorf("%+v", found)
	}
	decided, err := mod.Decide(ctx, report.ID, found.ETag, "reject", "It is.")
	if author.ok(err); decided.State != domain.TicketClosed {
		author.t.Errorf("%+v", decided)
	}
	if all, err := mod.DecideAll(ctx, []domain.ID{report.ID}, "reject", ""); err != nil || len(all) != 1 || all[0].Decided || all[0].Error == "" {
		author.t.Errorf("%+v %v", all, err)
	}
	undone, err := mod.Undo(ctx, report.ID)
	if author.ok(err); undone.State != domain.TicketOpen || undone.ClaimedBy == nil {
		author.t.Errorf("%+v", undone)
	}
	w.m.judge(w.comment, domain.Rejected, "It is.")
	open, err := mod.Tickets(ctx, goclient.TicketFilter{State: domain.TicketOpen, Oldest: true}, goclient.Page{})
	if author.ok(err); len(open.Items) == 0 {
		author.t.Error("no ticket is open")
	}
	_, err1 = author.AppealTicket(ctx, mustID(author.t, w.real.Replace(exampleTicket)), "It is not.")
	_, err2 = mod.Stats(ctx)
	_, err3 = author.Decisions(ctx, w.comment)
	_, err4 = author.Appeal(ctx, domain.KindPost, mustID(author.t, w.real.Replace(exampleRefused)), "It is not.")
	author.ok(err1, err2, err3, err4)
	stop := errors.New("heard enough")
	if err := author.Events(ctx, domain.ID{}, func(goclient.Event) error { return stop }); !errors.Is(err, stop) {
		author.t.Errorf("%v", err)
	}
}

// useEnd is what ends sessions, and the account.
func (w *world) useEnd(p *goProgram) {
	p.t.Helper()
	me, err := p.Me(p.ctx)
	p.ok(err, p.EndOtherSessions(p.ctx))
	text, hash := mailed(me.ID)
	_, err = w.m.StartProof(p.ctx, domain.StartProof{Meta: testMeta(w.clock.now()), User: me.ID, Kind: domain.ProveReset, Token: hash})
	p.ok(err)
	_, err = p.ConfirmReset(p.ctx, text, annsPassword)
	w.clock.advance(time.Second)
	p.ok(err, p.SignIn(p.ctx, "ann@example.org", annsPassword))
	sessions, err := p.Sessions(p.ctx)
	p.ok(err, p.EndSession(p.ctx, sessions[0].ID))
	w.clock.advance(time.Second)
	p.ok(p.SignIn(p.ctx, "ann@example.org", annsPassword), p.SignOut(p.ctx))
	w.clock.advance(time.Second)
	p.ok(p.SignIn(p.ctx, "ann@example.org", annsPassword), p.EndAllSessions(p.ctx))
	if _, err := p.Me(p.ctx); err == nil {
		p.t.Error("the client's own session goes on")
	}
	w.clock.advance(time.Second)
	p.ok(p.SignIn(p.ctx, "ann@example.org", annsPassword), p.RemoveMe(p.ctx, annsPassword))
}
