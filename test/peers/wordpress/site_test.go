//go:build peers

package wordpress

import (
	"bytes"
	"encoding/json"
	"fmt"
	"html"
	"io"
	"mime/multipart"
	"net"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"os"
	"os/exec"
	"os/user"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"ticketing/internal/freeport"
	"ticketing/test/testutil/browser"
	"ticketing/test/testutil/checkout"
	"ticketing/test/testutil/poll"
	"ticketing/test/testutil/testserver"
)

const (
	adminPassword = "a long passphrase"
	formType      = "application/x-www-form-urlencoded"
	settingsPage  = "/wp-admin/options-general.php?page=ticketing-moderation"
	commentsPage  = "/wp-admin/edit-comments.php"
)

// The values of comment_approved.
const (
	published = "1"
	pending   = "0"
	spam      = "spam"
	trash     = "trash"
)

func must[T any](v T, err error) T { return testserver.Must(v, err) }

// site is a stock WordPress with its own MariaDB.
type site struct {
	t        *testing.T
	url      string
	mockURL  string
	root     string // WordPress's files, which all sites share
	dir      string // the database, wp-content and the log
	env      []string
	admin    *http.Client
	visitors *http.Client
}

// startSite installs WordPress, and signs in its administrator. Akismet's requests go to mockURL.
func startSite(t *testing.T, mockURL string) *site {
	s := &site{t: t, mockURL: mockURL, root: checkout.Path(".ci/peers/wordpress/env/usr/share/wordpress"),
		dir: must(os.MkdirTemp("", "wp"))} // t.TempDir can be too long for a socket's path
	t.Cleanup(func() { must(0, os.RemoveAll(s.dir)) })
	if _, err := os.Stat(s.root); err != nil {
		t.Fatalf("run .ci/peers/wordpress/install first: %v", err)
	}
	s.url = freeURL()
	s.env = append(os.Environ(), "SITE_DIR="+s.dir, "SITE_DATABASE=site", "SITE_URL="+s.url, "MOCK_URL="+mockURL,
		"WORDPRESS_CONFIG="+must(filepath.Abs("testdata/config.php")))
	content := filepath.Join(s.dir, "wp-content")
	must(0, os.CopyFS(content, os.DirFS(filepath.Join(s.root, "wp-content"))))
	must(0, os.Mkdir(content+"/mu-plugins", 0o755))
	must(0, os.WriteFile(content+"/mu-plugins/isolation.php", must(os.ReadFile("testdata/isolation.php")), 0o644))

	s.startDatabase()
	s.run(`define('WP_INSTALLING', true); require '` + s.root + `/wp-load.php';
		require_once ABSPATH . 'wp-admin/includes/upgrade.php';
		wp_install('Garden', 'admin', 'admin@example.org', true, '', '` + adminPassword + `');`)
	t.Cleanup(s.checkLog)
	s.serve()
	return s
}

func freeURL() string {
	ln := must(freeport.Listen())
	must(0, ln.Close())
	return "http://" + ln.Addr().String()
}

// serve starts the web server, and signs in the administrator.
func (s *site) serve() {
	address := strings.TrimPrefix(s.url, "http://")
	s.start("tcp", address, "php", "-S", address, "-t", s.root)
	s.admin = &http.Client{Jar: must(cookiejar.New(nil))}
	s.visitors = &http.Client{CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }}
	s.post(s.admin, "/wp-login.php", url.Values{"log": {"admin"}, "pwd": {adminPassword},
		"redirect_to": {s.url + "/wp-admin/profile.php"}}).Want(200, "Profile")
}

// startDatabase starts MariaDB with its own temporary directory. At startup, MariaDB deletes the temporary tables in
// that directory, which can crash another test's server if they share it.
func (s *site) startDatabase() {
	socket, data := filepath.Join(s.dir, "db.sock"), filepath.Join(s.dir, "db")
	must(0, os.MkdirAll(filepath.Join(data, "site"), 0o755)) // an empty directory is an empty database
	s.start("unix", socket, "/usr/sbin/mariadbd", "--no-defaults", "--skip-networking", "--skip-grant-tables",
		"--user="+must(user.Current()).Username, "--datadir="+data, "--socket="+socket, "--tmpdir="+s.dir,
		"--innodb-log-file-size=8M", "--innodb-flush-log-at-trx-commit=0")
}

// start runs a server until the test ends, and waits until it accepts connections. If the server exits earlier, the
// test fails with the server's output.
func (s *site) start(network, address string, command ...string) {
	cmd := exec.CommandContext(s.t.Context(), command[0], command[1:]...)
	var output bytes.Buffer
	cmd.Env, cmd.Stdout, cmd.Stderr = s.env, &output, &output
	must(0, cmd.Start())
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		err := cmd.Wait()
		if s.t.Context().Err() == nil {
			s.t.Errorf("%s exited during the test: %v\n%s", command[0], err, &output)
		}
	}()
	s.t.Cleanup(func() { <-ended })
	poll.Until(s.t, command[0]+" listens", func() bool {
		select {
		case <-ended:
			s.t.FailNow()
		default:
		}
		conn, err := net.Dial(network, address)
		return err == nil && conn.Close() == nil
	})
}

// checkLog fails the test if PHP logged anything about the plugin, even a notice.
func (s *site) checkLog() {
	log, _ := os.ReadFile(filepath.Join(s.dir, "debug.log")) // missing if nothing was logged
	for line := range strings.Lines(string(log)) {
		if strings.Contains(strings.ToLower(line), "ticketing") || strings.Contains(line, "Fatal") {
			s.t.Error(line)
		}
	}
}

func (s *site) run(code string) string {
	s.t.Helper()
	cmd := exec.Command("php", "-r", code)
	cmd.Env = s.env
	out, err := cmd.Output()
	if err != nil {
		s.t.Fatalf("%v: %s\n%s", err, code, out)
	}
	return string(out)
}

// php runs code in WordPress without a signed-in user, and returns its output.
func (s *site) php(format string, args ...any) string {
	s.t.Helper()
	return s.run(`require '` + s.root + `/wp-load.php';` + fmt.Sprintf(format, args...))
}

// sync runs the plugin's cron job without waiting for its next minute.
func (s *site) sync() { s.php(`do_action('ticketing_sync');`) }

func (s *site) get(c *http.Client, path string) browser.Response {
	s.t.Helper()
	return browser.Send(s.t, c, "GET", s.url+path, "")
}

func (s *site) post(c *http.Client, path string, form url.Values) browser.Response {
	s.t.Helper()
	return browser.Send(s.t, c, "POST", s.url+path, form.Encode(), "Content-Type", formType)
}

// find returns the first group of a pattern in a page.
func (s *site) find(page browser.Response, pattern string) string {
	s.t.Helper()
	m := regexp.MustCompile(pattern).FindStringSubmatch(page.Body)
	if m == nil {
		s.t.Fatalf("%s has no %s:\n%s", page.Path, pattern, page.Body)
	}
	return html.UnescapeString(m[1])
}

const nonceField = `name="_wpnonce" value="(\w+)"`

// install uploads and activates a plugin, as on Plugins → Add New.
func (s *site) install(archive string) {
	var body bytes.Buffer
	form := multipart.NewWriter(&body)
	must(0, form.WriteField("_wpnonce", s.find(s.get(s.admin, "/wp-admin/plugin-install.php?tab=upload"), nonceField)))
	must(io.WriteString(must(form.CreateFormFile("pluginzip", "ticketing-moderation.zip")), archive))
	must(0, form.Close())
	page := browser.Send(s.t, s.admin, "POST", s.url+"/wp-admin/update.php?action=upload-plugin", body.String(),
		"Content-Type", form.FormDataContentType())
	s.get(s.admin, "/wp-admin/"+s.find(page, `href="(plugins\.php\?action=activate[^"]+)"`)).
		Want(200, "Plugin activated", "not connected to a server")
}

// settings presses a button on the plugin's page.
func (s *site) settings(button, server, key string) browser.Response {
	s.t.Helper()
	return s.post(s.admin, settingsPage, url.Values{"_wpnonce": {s.find(s.get(s.admin, settingsPage), nonceField)},
		"ticketing_action": {button}, "ticketing_url": {server}, "ticketing_key": {key}})
}

func emailOf(name string) string { return strings.ToLower(name) + "@mail.example" }

// comment submits the comment form of the first post as a guest, and returns the comment's ID. The extra fields are
// pairs of names and values.
func (s *site) comment(name, text string, extra ...string) string {
	s.t.Helper()
	form := url.Values{"comment_post_ID": {"1"}, "author": {name}, "email": {emailOf(name)}, "comment": {text}}
	for i := 0; i < len(extra); i += 2 {
		form.Set(extra[i], extra[i+1])
	}
	_, id, _ := strings.Cut(s.post(s.visitors, "/wp-comments-post.php", form).Want(302).Header.Get("Location"), "#comment-")
	return id
}

// restComment is [site.comment] through the REST API.
func (s *site) restComment(name, text string) string {
	s.t.Helper()
	var created struct{ ID int }
	must(0, json.Unmarshal([]byte(s.post(s.visitors, "/?rest_route=/wp/v2/comments", url.Values{"post": {"1"},
		"author_name": {name}, "author_email": {emailOf(name)}, "content": {text}}).Want(201).Body), &created))
	return fmt.Sprint(created.ID)
}

// newest returns the ID of the last comment.
func (s *site) newest() string {
	return s.php(`echo $wpdb->get_var("SELECT MAX(comment_ID) FROM $wpdb->comments");`)
}

// moderate follows a link in a comment's row on the Comments screen, such as approve, unapprove, spam or delete.
func (s *site) moderate(id, action string) {
	s.t.Helper()
	list := commentsPage
	if status := s.status(id); status == spam || status == trash {
		list += "?comment_status=" + status
	}
	// The order of the parameters depends on the version of WordPress.
	query := fmt.Sprintf(`(?:c=%[1]s&#038;action=%[2]scomment|action=%[2]scomment&#038;c=%[1]s)&`, id, action)
	s.get(s.admin, "/wp-admin/"+s.find(s.get(s.admin, list), `href=['"](comment\.php\?`+query+`[^'"]+)`)).Want(200)
}

func (s *site) status(id string) string { return s.php(`echo get_comment(%s)->comment_approved;`, id) }

func (s *site) wantStatus(what, id, want string) {
	s.t.Helper()
	if got := s.status(id); got != want {
		s.t.Fatalf("%s has the status %q, want %q; its item is %s", what, got, want,
			s.php(`echo json_encode(Ticketing\Item::load(%s)), get_option('ticketing_error');`, id))
	}
}

// awaitStatus syncs until a comment has a status. Events reach the feed shortly after their decision.
func (s *site) awaitStatus(what, id, want string) {
	s.t.Helper()
	poll.Until(s.t, what, func() bool {
		return s.php(`do_action('ticketing_sync'); echo get_comment(%s)->comment_approved;`, id) == want
	})
}

// item returns the IDs that a comment and its author have on the server.
func (s *site) item(id string) (item, author string) {
	item, author, _ = strings.Cut(s.php(`$i = Ticketing\Item::load(%s); echo $i ? "$i->id $i->author" : '';`, id), " ")
	return item, author
}
