package spaces_test

import (
	"html"
	"regexp"
	"slices"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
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

func (s *site) navigation(token, path string) (nav navigation) {
	s.t.Helper()
	status, page := s.request(token, "GET", path, "")
	if status != 200 {
		s.t.Errorf("%s: status %d", path, status)
	}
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
func (s *site) crawlNavigation(token, start string) string {
	s.t.Helper()
	labels := strings.Join(s.navigation(token, start).sections, " ")
	labels = strings.ReplaceAll(labels, "*", "")
	for urls, i := []string{start}, 0; i < len(urls); i++ {
		nav := s.navigation(token, urls[i])
		got := strings.Join(nav.sections, " ")
		if strings.Count(got, "*") != 1 || strings.ReplaceAll(got, "*", "") != labels {
			s.t.Errorf("%s: the sidebar is %q, and %q on %s", urls[i], got, labels, start)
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
	s := newSite(t)
	operator, sam := s.Operator.Token(), s.person("sam", "")
	must(s.Operator.SetRoles(s.ctx, sam.id, "moderator"))
	s.expect(sam.Token(), "GET", "/people", "", 200)
	ola, mia := s.person("ola", "operator", "chess").Token(), s.person("mia", "moderator", "chess").Token()
	tom := s.person("max", "moderator", "chess", "golf").Token()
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
		s.equal(tc.who, s.crawlNavigation(tc.token, tc.start), tc.want)
		s.expect(tc.token, "GET", "/admin/welcome", "", 200, "Open the queue")
	}
	s.equal("tabs", s.navigation(operator, "/webhooks?space=chess").tabs, "[API keys Single sign-on WordPress Webhooks*]")
	tabs := strings.Join(s.navigation(mia, "/moderation/rules?space=chess").tabs, " ")
	s.contains("a space moderator's tabs", tabs, "Rules*", "Lists")
	s.equal("the queue's tabs", s.navigation(mia, "/queue").tabs, "[Queue* Spam waves]")
	s.equal("the tabs of Content", s.navigation(operator, "/decisions").tabs, "[Comments Decisions* Restore]")
	s.equal("tabs below a page", s.navigation(operator, "/plugins/spam/history").tabs[0], "Rules*")

	member := s.person("ada", "member", "chess")
	s.held(member, "chess")
	for path, want := range map[string]bool{"/": true, "/queue?space=chess": true, "/tally?space=chess": true,
		"/queue?space=golf": false, "/tally?space=golf": false} {
		_, page := s.request(tom, "GET", path, "")
		s.equal("the count on "+path, strings.Contains(page, `1<span class="sr"> waiting`), want)
	}
	for _, path := range []string{"/", "/spaces/chess", "/queue", "/admin"} {
		if _, page := s.request(member.Token(), "GET", path, ""); strings.Contains(page, `href="/admin`) ||
			strings.Contains(page, `aria-label="Admin"`) {
			t.Errorf("%s shows the admin area to a member", path)
		}
	}
	for token, path := range map[string]string{mia: "/admin", sam.Token(): "/admin", tom: "/admin?space=chess",
		ola: "/admin?space=golf"} {
		status, _ := s.request(token, "GET", path, "")
		s.equal(path+" redirects to the queue", status, 303)
	}
}

func TestMergedPagesRedirect(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	for from, to := range map[string]string{"/admin/quality": "/moderation/quality",
		"/moderation/overturned?space=golf": "/moderation/quality?space=golf",
		"/spaces/golf/checklist":            "/admin?space=golf"} {
		s.equal(from, s.Do(t, s.Operator.Token(), "GET", from, "").Header.Get("Location"), to)
	}
}

// The overview and the audit log quote content only while it exists, and only to the staff of its current space.
func TestOverviewAndAuditLogQuoteContent(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	op, ola := s.Operator.Token(), s.person("ola", "operator", "chess").Token()
	ada := s.person("ada", "member", "chess", "golf")
	ticket := s.held(ada, "chess")
	s.pageShows(ola, "en", "/admin?space=chess", "Needs attention", "badge held")
	must(s.Operator.Decide(s.ctx, ticket.ID, "*", "approve", ""))
	page := s.pageShows(ola, "en", "/admin?space=chess", "Nothing is waiting")
	s.equal("still shown as held", strings.Contains(page, "badge held"), false)
	s.pageShows(ola, "en", "/admin/audit", "approved the <a", "<bdi>post</bdi>")
	quotes := func(token, query string) int {
		return strings.Count(s.page(token, "/admin"+query)+s.page(token, "/admin/audit"+query), shortened)
	}
	s.equal("in the space", quotes(ola, "?space=chess"), 2)
	must(s.Operator.MovePost(s.ctx, ticket.Subject, "golf"))
	s.equal("after a move", quotes(ola, "?space=chess"), 0)
	s.equal("for the server's operator", quotes(op, ""), 2)
	must(ada.DeletePost(s.ctx, ticket.Subject, "*"))
	s.equal("after deletion", quotes(op, ""), 0)
}

// digest returns the digest of a built-in plugin.
func (s *site) digest(name string) string {
	all := must(s.Operator.Plugins(s.ctx))
	return all[slices.IndexFunc(all, func(v domain.PluginVersion) bool { return v.Name == name })].Digest.String()
}

// Each step of the checklist follows the server's state.
func TestSetupChecklist(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	op := s.Operator.Token()
	send := func(method, path, body string) {
		if status, text := s.request(op, method, path, body); status >= 400 {
			t.Fatalf("%s: %d %s", path, status, text)
		}
	}
	s.pageShows(op, "en", "/admin", "0 of 7 steps")
	for _, step := range []struct {
		link string
		do   func()
	}{
		{"Name your site", func() { send("PATCH", "/api/site", `{"name":"Chess"}`) }},
		{"Write community guidelines", func() { send("PATCH", "/api/site", `{"rules":"Be kind."}`) }},
		{"Add a moderator", func() { must(s.Operator.SetRoles(s.ctx, s.person("sam", "").id, "moderator")) }},
		{"Create a rule", func() {
			must(s.Operator.SetRule(s.ctx, "conditions", "*", client.RuleChange{Active: s.digest("conditions"),
				Config: []byte(`{"any":[{"links":3}]}`)}))
		}},
		{"Turn on the multilingual model", func() {
			send("POST", "/api/models", `{"name":"local","format":"local","enabled":true}`)
		}},
		{"Connect an integration", func() { s.key("", "judge") }},
	} {
		done := regexp.MustCompile(`<li class="done"><div>\s*<a href="[^"]+">` + step.link)
		isDone := func() bool { _, page := s.request(op, "GET", "/admin", ""); return done.MatchString(page) }
		s.equal(step.link+" is done beforehand", isDone(), false)
		step.do()
		s.until(step.link+" is done", isDone)
	}
	s.pageShows(op, "en", "/admin", "6 of 7 steps", `<a href="/site#email">`)
	s.pageShows(op, "en", "/site", `id="email"`, `id="f-name"`, `id="f-rules"`)
}
