//go:build peers

package wordpress

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/url"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/browser"
	"ticketing/test/testutil/poll"
)

func TestDecisionsReachTheOtherSide(t *testing.T) {
	s := connected(t)
	const text = `It's "fine" & costs 5 € in C:\beds`
	allowed := s.comment("Ada", text, "url", "https://ada.example/?a&b=2")
	s.wantStatus("a legitimate comment", allowed, published)
	item := s.stored(allowed)
	s.equal("the stored item", []string{item.Text, item.Author.Name, item.Author.URL}, []string{text, "Ada", "https://ada.example/?a&b=2"})
	s.equal("checks of one comment", s.proxy.count("/judge"), 1)
	s.wantStatus("a banned word split by markup", s.comment("Bo", banned), spam)

	held := s.comment("Cy", shortened, "comment_parent", allowed)
	s.wantStatus("a held comment", held, pending)
	s.equal("its parent", s.stored(held).Parent.Text, text)
	s.get(s.admin, commentsPage).Want(200, "Held for review", "target cannot be seen")
	visible := func() bool { return strings.Contains(s.get(s.visitors, "/?p=1").Want(200).Body, "bit.ly") }
	s.equal("visible before the approval", visible(), false)
	ticket := s.decide(held, "approve")
	s.awaitEvent(s.stored(held).Decision)
	s.get(s.visitors, "/wp-cron.php").Want(200)
	s.equal("visible after WP-Cron ran", visible(), true)
	must(s.op.Undo(t.Context(), ticket))
	s.awaitStatus("undo makes the comment pending", held, pending)
	s.decide(held, "reject")
	s.awaitEvent(s.stored(held).Decision)
	s.get(s.admin, commentsPage).Want(200)
	s.wantStatus("a rejected comment, after an administrator opened the list", held, spam)
	s.sync()
	s.equal("decisions sent back", s.proxy.count("/items/decision"), 0)

	s.wantStatus("typed link markup", s.comment("Ed", `Quiet river. <a href="https://a.example.com/">sheds</a>`), pending)

	theirs := s.comment("Di", "<a href='https://bit.ly/xyz'>My own garden</a> has the same soil.")
	s.ticket(theirs, domain.TicketOpen)
	s.moderate(theirs, "approve")
	s.ticket(theirs, domain.TicketClosed)
	item = s.stored(theirs)
	s.equal("an approval in WordPress", []string{item.Action, item.By}, "[allow moderator]")
	s.php(`wp_set_comment_status(%s, 'hold');`, theirs)
	s.awaitEvent(item.Decision)
	s.sync()
	s.wantStatus("a comment that was unapproved before the approval's event arrived", theirs, pending)
	s.moderate(allowed, "trash")
	s.equal("a removal in WordPress", s.stored(allowed).Action, "reject")
	s.awaitEvent(s.stored(allowed).Decision)
	s.sync()
	s.wantStatus("the removed comment", allowed, trash)
	s.equal("decisions sent", s.proxy.count("/items/decision"), 2)
	s.equal("requests with an email address", s.proxy.count("mail.example"), 0)
}

func TestAddressesAreSentWithTheOwnersConsent(t *testing.T) {
	s := connected(t)
	sent := func() [2]int { return [2]int{s.proxy.count(emailOf("Ann")), s.proxy.count(`"ip":"127.0.0.1"`)} }
	s.comment("Ann", "Roses need sun.")
	s.equal("requests with each address", sent(), [2]int{0, 0})
	s.php(`update_option('ticketing_share_addresses', '1');`)
	s.wantStatus("a comment with addresses", s.comment("Ann", "They need water, too."), "1")
	s.equal("requests with each address", sent(), [2]int{1, 1})
}

func TestRegularsAreEstablished(t *testing.T) {
	s := connected(t)
	for _, tc := range []struct {
		name                           string
		comments, days, approved, user int
		want                           bool
	}{
		{"Regular", 3, 8, 1, 0, true},
		{"Rare", 2, 8, 1, 0, false},
		{"Recent", 3, 6, 1, 0, false},
		{"Unapproved", 3, 8, 0, 0, false},
		{"Impostor", 3, 8, 1, 1, false},
	} {
		s.php(`global $wpdb; for ($i = 0; $i < %d; $i++) $wpdb->insert($wpdb->comments, ['comment_post_ID' => 1,
			'comment_author' => 'A', 'comment_author_email' => '%s', 'comment_content' => "Earlier $i",
			'comment_date' => $at = gmdate('Y-m-d H:i:s', time() - %d * DAY_IN_SECONDS), 'comment_date_gmt' => $at,
			'comment_approved' => %d, 'user_id' => %d]);`, tc.comments, emailOf(tc.name), tc.days, tc.approved, tc.user)
		s.equal(tc.name, s.stored(s.comment(tc.name, "Roses need sun, says "+tc.name)).Author.Established, tc.want)
	}
}

func TestBulkActionsReachWordPress(t *testing.T) {
	s := connected(t)
	other, id := s.comment("Ada", "Roses need sun."), s.comment("Bo", "Ask me about watches.")
	for action, status := range map[domain.BulkKind]string{domain.BulkRemove: spam, domain.BulkReview: pending} {
		bulk := must(s.op.StartBulkAction(t.Context(),
			client.NewBulkAction{InvestigationFilter: client.InvestigationFilter{Words: "watches"}, Action: action}))
		s.awaitStatus("the action "+string(action)+" arrives", id, status)
		must(s.op.UndoBulkAction(t.Context(), bulk.ID))
		s.awaitStatus("its undo arrives", id, published)
	}
	s.wantStatus("another comment", other, published)
	s.equal("decisions sent back", s.proxy.count("/items/decision"), 0)
}

func TestDecisionsWhileThePostIsInTheTrash(t *testing.T) {
	s := connected(t)
	rejected, approved := s.comment("Ada", "Ask me about watches."), s.comment("Bo", shortened)
	unapproved, edited := s.comment("Cy", "Roses need sun."), s.comment("Di", "Tulips need cold.")
	s.moderate(unapproved, "unapprove")
	s.moderate(unapproved, "approve")
	s.moderate(unapproved, "unapprove")
	s.php(`wp_trash_post(1);`)
	for _, text := range []string{banned, "Tulips need water."} {
		s.php(`wp_update_comment(['comment_ID' => %s, 'comment_content' => '%s']);`, edited, text)
	}
	must(s.op.StartBulkAction(t.Context(), client.NewBulkAction{
		InvestigationFilter: client.InvestigationFilter{Words: "watches"}, Action: domain.BulkRemove}))
	s.decide(approved, "approve")
	poll.Until(t, "both decisions arrive", func() bool {
		return s.php(`do_action('ticketing_sync');
			echo Ticketing\Item::load(%s)->action, Ticketing\Item::load(%s)->action;`, rejected, approved) == "rejectallow"
	})
	s.wantStatus("a comment of the trashed post", edited, "post-trashed")
	sent := s.proxy.count("/items/decision")
	s.php(`wp_set_current_user(1); wp_untrash_post(1);`)
	s.equal("the restored comments",
		[]string{s.status(rejected), s.status(approved), s.status(unapproved), s.status(edited)}, "[spam 1 0 spam]")
	s.equal("decisions sent back", s.proxy.count("/items/decision"), sent)
}

func TestEveryKindOfComment(t *testing.T) {
	s := connected(t)
	rest := s.restComment("Ada", `A backslash \ and <em>one</em> quote '`)
	s.wantStatus("a legitimate REST comment", rest, published)
	s.equal("its text", s.stored(rest).Text, `A backslash \ and one quote '`)
	s.equal("its checks", s.proxy.count("/judge"), 1)
	s.wantStatus("a REST comment with a shortened link", s.restComment("Bo", shortened), pending)
	s.wantStatus("a shortened link as the website", s.comment("Cy", "Nice roses.", "url", "https://bit.ly/abc"), pending)

	browser.Send(t, s.visitors, "POST", s.url+"/xmlrpc.php", fmt.Sprintf(`<methodCall><methodName>pingback.ping</methodName>
		<params><param><value><string>%s/links-to/%s</string></value></param>
		<param><value><string>%s/?p=1</string></value></param></params></methodCall>`,
		s.mockURL, strings.TrimPrefix(s.url, "http://"), s.url),
		"Content-Type", "text/xml").Want(200, "registered")
	s.equal("a pingback", []string{s.status(s.newest()), s.stored(s.newest()).Action}, "[0 hold]")
	s.post(s.visitors, "/wp-trackback.php?p=1", url.Values{"url": {"https://other.example/"}, "blog_name": {"Other"},
		"title": {"Roses"}, "excerpt": {"What a patzer."}}).Want(200, "<error>0</error>")
	s.wantStatus("a trackback", s.newest(), spam)

	long := s.comment("Di", strings.Repeat("Roses need sun. ", 2_000))
	s.sync()
	s.wantStatus("a comment that is too long to check", long, pending)
	s.get(s.admin, commentsPage).Want(200, "Could not be checked", "20000 characters")
	s.moderate(long, "approve")
	s.get(s.admin, settingsPage).Want(200, "Connected.", "<td>0</td>")

	checks := s.proxy.count("/judge")
	s.post(s.admin, "/wp-comments-post.php", url.Values{"comment_post_ID": {"1"}, "comment": {shortened}}).Want(200)
	s.wantStatus("the administrator's comment", s.newest(), published)
	s.equal("its checks", s.proxy.count("/judge"), checks)

	s.php(`update_option('comment_previously_approved', '1');`)
	s.wantStatus("an allowed comment that the site's settings hold", s.comment("Ed", "My first comment here."), pending)
}

func TestEdits(t *testing.T) {
	s := connected(t)
	edit := func(id, text string) { // as plugins do that let authors edit
		s.php(`wp_update_comment(['comment_ID' => %s, 'comment_content' => '%s']);`, id, text)
	}
	id := s.comment("Ada", "Roses need sun.")
	edit(id, "Roses need a lot of sun.")
	s.wantStatus("a harmless edit", id, published)
	edit(id, shortened)
	s.wantStatus("an edit that adds a shortened link", id, pending)
	s.equal("its revision", s.stored(id).Revision, 3)
	s.decide(id, "approve")
	s.awaitStatus("the edit is published", id, published)

	s.proxy.outage(func() {
		edit(id, "Roses need water.")
		edit(id, "Roses need water, too.")
		s.wantStatus("an unchecked edit", id, pending)
	})
	s.sync()
	s.wantStatus("the edit after its check", id, published)
	s.equal("decisions sent for authors' edits", s.proxy.count("/items/decision"), 0)

	form := s.get(s.admin, "/wp-admin/comment.php?action=editcomment&c="+id)
	s.post(s.admin, "/wp-admin/comment.php", url.Values{"_wpnonce": {s.find(form, nonceField)}, "action": {"editedcomment"},
		"comment_ID": {id}, "comment_post_ID": {"1"}, "comment_status": {published}, "content": {"See bit.ly/roses"}}).Want(200)
	s.sync()
	item := s.stored(id)
	s.equal("a moderator's edit", []string{s.status(id), item.Text, item.Action}, "[1 See bit.ly/roses allow]")

	edit("1", banned)
	s.wantStatus("an edit of a comment from before the plugin", "1", spam)
}

func TestOutage(t *testing.T) {
	s := connected(t)
	before, deleted := s.comment("Ada", "Roses need sun."), s.comment("Bo", "Tulips need cold.")
	item, author := s.item(deleted)
	var good, held, bad, decided string
	s.proxy.outage(func() {
		good, held, bad = s.comment("Cy", "Ferns like shade."), s.comment("Di", shortened), s.restComment("Ed", banned)
		decided = s.comment("Flo", "Moss grows on the north side.")
		s.moderate(decided, "spam")
		s.moderate(before, "spam")
		s.php(`wp_delete_comment(%s, true);`, deleted)
		s.sync()
		s.equal("comments during the outage", []string{s.status(good), s.status(held), s.status(bad)}, "[0 0 0]")
		s.get(s.admin, commentsPage).Want(200, "cannot check comments", "Waiting to be sent")
		s.get(s.admin, settingsPage).Want(200, "cannot be reached", "<td>6</td>")
	})
	s.settings("sync", "", "").Want(200, "Connected.", "<td>0</td>")
	s.equal("comments after it", []string{s.status(good), s.status(held), s.status(bad), s.status(decided)}, "[1 0 spam spam]")
	s.equal("the decisions", []string{s.stored(before).Action, s.stored(decided).Action}, "[reject reject]")
	s.erased(author, item)

	must(0, s.op.DeleteWebhook(t.Context(), must(s.op.Webhooks(t.Context()))[0].ID))
	s.decide(held, "approve")
	s.awaitStatus("a decision arrives although the webhook was deleted", held, published)

	s.php(`Ticketing\Connection::load()->set_feed(get_option('ticketing_feed')['webhook'], 1000, 'lost');`)
	held = s.comment("Gil", "Seeds at https://bit.ly/seeds")
	s.decide(held, "reject")
	s.awaitStatus("a decision arrives although the cursor is ahead, as after a restore", held, spam)
}

func TestBadSettings(t *testing.T) {
	s := installed(t)
	key := func(name, space string, scopes ...string) client.Key {
		return must(s.server.Operator.CreateKey(t.Context(), client.NewKey{Name: name, Space: space, Scopes: scopes}))
	}
	must(s.op.CreateSpace(t.Context(), "other", "Other"))
	for _, tc := range []struct{ url, key, want string }{
		{"moderation.example", s.key, "Enter the server URL"},
		{s.proxy.url, "", "Enter the API key"},
		{s.proxy.url, s.key[:len(s.key)-1], "Malformed API key"},
		{s.proxy.url + "/queue", s.key, "notice-error"},
		{s.proxy.url, key("Judge only", space, "judge").Key, "moderate"},
		{s.proxy.url, key("No events", space, "judge", "moderate").Key, "events"},
		{s.proxy.url, key("Whole server", "", "judge", "moderate", "events").Key, "must belong to one space"},
	} {
		page := s.settings("connect", tc.url, tc.key).Want(200, `value="`+tc.url+`"`)
		message := s.find(page, `(?s)(notice-error.*?)</div>`)
		s.equal("the error "+message+" contains "+tc.want, strings.Contains(message, tc.want), true)
	}
	s.post(s.admin, settingsPage, url.Values{"ticketing_action": {"connect"}, "ticketing_url": {s.proxy.url},
		"ticketing_key": {s.key}}).Want(403)
	s.php(`update_option('comment_previously_approved', '');`)
	s.wantStatus("a comment without a connection", s.comment("Ada", shortened), published)

	first := key("First", space, "judge", "moderate", "events")
	page := s.settings("connect", s.proxy.url, first.Key).Want(200, "Connected.")
	s.equal("the page shows the key", strings.Contains(page.Body, first.Key), false)
	held := s.comment("Bo", shortened)
	must(0, s.server.Operator.EndKey(t.Context(), first.ID))
	poll.Until(t, "the key is refused", func() bool {
		return s.php(`do_action('ticketing_sync'); echo get_option('ticketing_error');`) != ""
	})
	waiting := s.comment("Cy", "Ferns like shade.")
	s.wantStatus("a comment while the key is revoked", waiting, pending)
	s.get(s.admin, commentsPage).Want(200, "cannot check comments", "API key")
	s.decide(held, "approve")
	s.settings("connect", s.proxy.url, s.key).Want(200, "Connected.")
	s.awaitStatus("a decision from before the new key arrives", held, published)
	s.wantStatus("the waiting comment", waiting, published)
	s.equal("webhooks", len(must(s.op.Webhooks(t.Context()))), 1)

	s.php(`require_once ABSPATH . 'wp-admin/includes/plugin.php'; $p = 'ticketing-moderation/ticketing-moderation.php';
		deactivate_plugins($p);`)
	s.php(uninstall)
	s.equal("webhooks after uninstalling", len(must(s.op.Webhooks(t.Context()))), 0)
	s.equal("data after uninstalling", s.php(`echo wp_next_scheduled('ticketing_sync'),
		$wpdb->get_var("SELECT option_name FROM $wpdb->options WHERE option_name LIKE 'ticketing%%'"),
		$wpdb->get_var("SELECT meta_key FROM $wpdb->commentmeta WHERE meta_key LIKE '%%ticketing%%'");`), "")
}

// erased checks that the server no longer has an item's text.
func (s *setup) erased(author, item string) {
	s.t.Helper()
	stored, err := s.op.ExternalItem(s.t.Context(), space, author, item)
	if e, failed := errors.AsType[*client.Error](err); stored.Text != "" || err != nil && (!failed || e.Status != 404) {
		s.t.Fatalf("the item is not erased: %+v, %v", stored, err)
	}
}

func TestPersonalData(t *testing.T) {
	s := connected(t)
	// tool runs all of WordPress's exporters or erasers in their order, and returns the plugin's result.
	tool := func(kind, name string) string {
		return s.php(`foreach (apply_filters('wp_privacy_personal_data_%s', []) as $key => $tool) {
			$result = call_user_func($tool['callback'], '%s', 1);
			if ($key === 'ticketing-moderation') echo json_encode($result); }`, kind, emailOf(name))
	}
	contains := func(what, got, want string) {
		t.Helper()
		s.equal(what+" "+got+" contains "+want, strings.Contains(got, want), true)
	}
	ada, bo, cy := s.comment("Ada", "Roses need sun."), s.comment("Bo", "Tulips need cold."), s.comment("Cy", banned)
	contains("the export", tool("exporters", "Ada"), "Roses need sun.")
	s.equal("a stranger's export", tool("exporters", "Zed"), `{"data":[],"done":true}`)

	item, author := s.item(ada)
	contains("the erasure", tool("erasers", "Ada"), `"items_removed":true,"items_retained":false`)
	s.erased(author, item)
	s.equal("the export after it", tool("exporters", "Ada"), `{"data":[],"done":true}`)
	s.equal("another author's comment", s.stored(bo).Text, "Tulips need cold.")

	item, author = s.item(bo)
	s.proxy.outage(func() {
		contains("an export during an outage", tool("exporters", "Bo"), "ticketing_export_failed")
		contains("an erasure during an outage", tool("erasers", "Bo"), `"items_retained":true`)
	})
	s.sync()
	s.erased(author, item)

	item, author = s.item(cy)
	s.moderate(cy, "delete")
	s.sync()
	s.erased(author, item)
	s.get(s.admin, "/wp-admin/options-privacy.php?tab=policyguide").Want(200, "our moderation server")
}

func TestTrialBesideAkismet(t *testing.T) {
	s := connected(t)
	s.php(`require_once ABSPATH . 'wp-admin/includes/plugin.php'; activate_plugin('akismet/akismet.php');
		update_option('wordpress_api_key', 'placeholder1'); update_option('moderation_keys', 'compost');`)
	setTrial := func(on bool) {
		s.server.Do(s.op.Token(), "PATCH", "/api/spaces/"+space, fmt.Sprintf(`{"trial":%t}`, on)).Want(200)
	}
	setTrial(true)
	s.settings("sync", "", "").Want(200, "trial mode")

	missed := s.comment("Ada", banned)
	s.wantStatus("a comment that only we reject", missed, published)
	s.wantStatus("a comment that only Akismet rejects", s.comment("Bo", "My "+akismetWord+" is huge."), spam)
	s.wantStatus("the same through the REST API", s.restComment("Cy", "Fry the "+akismetWord+" in oil."), spam)
	s.wantStatus("a comment that both allow", s.comment("Di", "Roses need sun."), published)
	s.wantStatus("a comment that WordPress's word list holds", s.comment("Ed", "Turn the compost weekly."), pending)
	s.proxy.outage(func() { s.wantStatus("a comment during an outage", s.comment("Flo", "Ferns like shade."), published) })
	s.php(`update_option('comment_previously_approved', '1');`)
	s.wantStatus("a first comment that the site's settings hold", s.comment("Gil", "Moss grows slowly."), pending)
	s.php(`update_option('comment_previously_approved', '');`)
	s.sync()
	s.equal("the incumbent's rejections and holds",
		[]int{s.proxy.count(`"incumbent":{"action":"reject"}`), s.proxy.count(`"incumbent":{"action":"hold"}`)}, "[2 1]")
	var report struct{ Items, Disagreements int }
	poll.Until(t, "the report counts every comment", func() bool {
		body := s.server.Do(s.key, "GET", "/api/spaces/"+space+"/trial", "").Want(200).Body
		return json.Unmarshal([]byte(body), &report) == nil && report.Items >= 7
	})
	s.equal("the report", report, "{7 4}")
	s.equal("tickets", len(must(s.op.Tickets(t.Context(), client.TicketFilter{}, client.Page{})).Items), 0)
	s.wantStatus("the missed comment after a sync", missed, published)

	setTrial(false)
	s.wantStatus("a banned word after the trial", s.comment("Hal", "What a patzer."), spam)
	caught := s.comment("Ida", "Buy "+akismetWord+" at https://bit.ly/abc")
	s.sync()
	item, _ := s.item(caught)
	s.equal("Akismet's spam after the trial, and its item", []string{s.status(caught), item}, []string{spam, ""})

	held := s.comment("Jo", shortened)
	s.php(`update_comment_meta(%s, 'akismet_error', time()); Akismet::cron_recheck();`, held)
	s.wantStatus("a held comment that Akismet allows in a later check", held, pending)
	s.php(`define('DOING_CRON', true); wp_set_comment_status(%s, 'approve');`, held)
	s.wantStatus("a held comment that another cron job approves", held, pending)
}
