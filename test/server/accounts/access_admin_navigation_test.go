package accounts_test

import (
	"html"
	"regexp"
	"slices"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

var (
	adminNavs = regexp.MustCompile(`(?s)<nav (?:class="tabs" )?aria-label="(Admin|Section)".*?</nav>`)
	navLinks  = regexp.MustCompile(`<li[^>]*><a href="([^"]+)"( aria-current)?[^>]*>(?:<svg.*?</svg>)?([^<]+)`)
)

// navigation is the sidebar and the tabs of an admin page.
type navigation struct {
	sections, tabs []string // labels; the current one ends with a star
	urls           []string
}

func readNavigation(s *testserver.Site, token, path string) (nav navigation) {
	s.T.Helper()
	page := s.Get(token, path).Want(200).Body
	for _, block := range adminNavs.FindAllStringSubmatch(page, -1) {
		for _, link := range navLinks.FindAllStringSubmatch(block[0], -1) {
			label := strings.TrimSpace(link[3])
			if link[2] != "" {
				label += "*"
			}
			if block[1] == "Admin" {
				nav.sections = append(nav.sections, label)
			} else {
				nav.tabs = append(nav.tabs, label)
			}
			nav.urls = append(nav.urls, html.UnescapeString(link[1]))
		}
	}
	return nav
}

// crawlNavigation opens every link that the navigation leads to from a page. Each must keep the same sidebar, with one
// current section. It returns the sidebar's labels.
func crawlNavigation(s *testserver.Site, token, start string) string {
	s.T.Helper()
	labels := strings.Join(readNavigation(s, token, start).sections, " ")
	labels = strings.ReplaceAll(labels, "*", "")
	for urls, i := []string{start}, 0; i < len(urls); i++ {
		nav := readNavigation(s, token, urls[i])
		got := strings.Join(nav.sections, " ")
		if strings.Count(got, "*") != 1 || strings.ReplaceAll(got, "*", "") != labels {
			s.T.Errorf("%s: the sidebar is %q, and %q on %s", urls[i], got, labels, start)
		}
		for _, u := range nav.urls {
			if !slices.Contains(urls, u) {
				urls = append(urls, u)
			}
		}
	}
	return labels
}

func TestStoryAdminNavigation(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	operator := s.Operator.Token()
	sam := s.Member("sam")

	must(s.Operator.SetRoles(s.Ctx, sam.ID, "moderator"))
	s.Get(sam.Token(), "/people").Want(200)
	ola := s.MemberOf("ola", "operator", "chess").Token()
	mia := s.MemberOf("mia", "moderator", "chess").Token()
	tom := s.MemberOf("max", "moderator", "chess", "golf").Token()
	for _, tc := range []struct{ who, token, start, want string }{
		{"operator", operator, "/admin",
			"Overview Queue Content People Rules Settings Statistics Quality Integrations Sites Audit log"},
		{"operator in a space", operator, "/queue?space=golf",
			"Overview Queue Content People Rules Settings Statistics Quality Integrations Audit log"},
		{"moderator", sam.Token(), "/queue", "Queue Content People Rules Statistics Quality Sites"},
		{"space operator", ola, "/queue",
			"Overview Queue Content People Rules Settings Statistics Quality Integrations Audit log"},
		{"space moderator", mia, "/queue", "Queue Content People Rules Statistics Quality"},
		{"moderator of two spaces", tom, "/queue", "Queue Sites"},
		{"the same in one of them", tom, "/queue?space=golf", "Queue Content People Rules Statistics Quality"},
	} {
		assert.Equal(t, tc.who, crawlNavigation(s, tc.token, tc.start), tc.want)
		s.Get(tc.token, "/admin/welcome").Want(200, "Open the queue")
	}

	assert.Equal(t, "tabs", readNavigation(s, operator, "/webhooks?space=chess").tabs,
		[]string{"API keys", "Single sign-on", "WordPress", "Webhooks*"})
	tabs := strings.Join(readNavigation(s, mia, "/moderation/rules?space=chess").tabs, " ")
	assert.Contains(t, "a space moderator's tabs", tabs, "Rules*", "Lists")
	assert.Equal(t, "the queue's tabs", readNavigation(s, mia, "/queue").tabs, []string{"Queue*", "Spam waves"})
	assert.Equal(t, "the tabs of Content", readNavigation(s, operator, "/decisions").tabs,
		[]string{"Comments", "Decisions*", "Restore"})
	assert.Equal(t, "tabs below a page", readNavigation(s, operator, "/plugins/spam/history").tabs[0], "Rules*")

	member := s.MemberOf("ada", "member", "chess")
	s.HeldTicket(member, "chess")
	for path, want := range map[string]bool{
		"/":                  true,
		"/queue?space=chess": true,
		"/tally?space=chess": true,
		"/queue?space=golf":  false,
		"/tally?space=golf":  false,
	} {
		page := s.Get(tom, path).Body
		assert.Equal(t, "the count on "+path, strings.Contains(page, `1<span class="sr"> waiting`), want)
	}

	for _, path := range []string{"/", "/spaces/chess", "/queue", "/admin"} {
		s.Get(member.Token(), path).Lacks(`href="/admin`, `aria-label="Admin"`)
	}

	for token, path := range map[string]string{
		mia:         "/admin",
		sam.Token(): "/admin",
		tom:         "/admin?space=chess",
		ola:         "/admin?space=golf",
	} {
		assert.Equal(t, path+" redirects to the queue", accessStatus(s.Get(token, path)), 303)
	}
}

func TestMergedPagesRedirect(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	for from, to := range map[string]string{
		"/admin/quality":                    "/moderation/quality",
		"/moderation/overturned?space=golf": "/moderation/quality?space=golf",
		"/spaces/golf/checklist":            "/admin?space=golf",
	} {
		assert.Equal(t, from, s.Get(s.Operator.Token(), from).Location(), to)
	}
}

// The overview and the audit log quote content only while it exists, and only to the staff of its current space.
func TestOverviewAndAuditLogQuoteContent(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	op := s.Operator.Token()
	ola := s.MemberOf("ola", "operator", "chess").Token()
	ada := s.MemberOf("ada", "member", "chess", "golf")
	ticket := s.HeldTicket(ada, "chess")

	s.Get(ola, "/admin?space=chess").Want(200, "Needs attention", "badge held")
	must(s.Operator.Decide(s.Ctx, ticket.ID, "*", "approve", ""))
	s.Get(ola, "/admin?space=chess").Want(200, "Nothing is waiting").Lacks("badge held")
	s.Get(ola, "/admin/audit").Want(200, "approved the <a", "<bdi>post</bdi>")
	quotes := func(token, query string) int {
		overview := s.Get(token, "/admin"+query).Want(200)
		audit := s.Get(token, "/admin/audit"+query).Want(200)
		return strings.Count(overview.Body+audit.Body, testserver.HeldText)
	}

	assert.Equal(t, "in the space", quotes(ola, "?space=chess"), 2)
	must(s.Operator.MovePost(s.Ctx, ticket.Subject, "golf"))
	assert.Equal(t, "after a move", quotes(ola, "?space=chess"), 0)
	assert.Equal(t, "for the server's operator", quotes(op, ""), 2)

	must(ada.DeletePost(s.Ctx, ticket.Subject, "*"))
	assert.Equal(t, "after deletion", quotes(op, ""), 0)
}

// Each step of the checklist follows the server's state.
func TestSetupChecklist(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	op := s.Operator.Token()

	s.Get(op, "/admin").Want(200, "0 of 8 steps")
	for _, step := range []struct {
		link string
		do   func()
	}{
		{"Name your site", func() { s.Do(op, "PATCH", "/api/site", `{"name":"Chess"}`).WantSuccess() }},
		{"Write community guidelines", func() { s.Do(op, "PATCH", "/api/site", `{"rules":"Be kind."}`).WantSuccess() }},
		{"Can members post pictures", func() { s.Do(op, "POST", "/admin/checklist", "images=off").WantRedirect() }},
		{"Add a moderator", func() { must(s.Operator.SetRoles(s.Ctx, s.Member("sam").ID, "moderator")) }},
		{"Create a rule", func() {
			must(s.Operator.SetRule(s.Ctx, "conditions", "*", client.RuleChange{
				Active: s.PluginDigest("conditions"),
				Config: []byte(`{"any":[{"links":3}]}`),
			}))
		}},
		{"Turn on the multilingual model", func() {
			s.Do(op, "POST", "/api/models", `{"name":"local","format":"local","enabled":true}`).WantSuccess()
		}},
		{"Connect an integration", func() { s.Key("", "judge") }},
	} {
		done := regexp.MustCompile(`<li class="done"><div>\s*<a href="[^"]+">` + step.link)
		isDone := func() bool { return done.MatchString(s.Get(op, "/admin").Body) }
		assert.Equal(t, step.link+" is done beforehand", isDone(), false)
		step.do()
		s.Until(step.link+" is done", isDone)
	}

	s.Get(op, "/admin").Want(200, "7 of 8 steps", `<a href="/site#email">`)
	s.Get(op, "/site").Want(200, `id="email"`, `id="f-name"`, `id="f-rules"`)

	s.Get(op, "/new").Want(200).Lacks("Add images")
	s.Do(op, "POST", "/admin/checklist", "images=on").WantRedirect()
	s.Get(op, "/admin").Want(200, "Pictures are allowed.")
	s.Get(op, "/new").Want(200, "Add images")
}
