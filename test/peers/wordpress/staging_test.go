//go:build peers

package wordpress

import (
	"slices"
	"strings"
	"testing"
)

const (
	question  = "Has this site moved, or is it a copy?"
	uninstall = `require_once ABSPATH . 'wp-admin/includes/plugin.php';
		uninstall_plugin('ticketing-moderation/ticketing-moderation.php');`
)

// with returns the same site with other environment variables, for PHP code.
func (s *setup) with(env ...string) *setup {
	other, site := *s, *s.site
	site.env, other.site = slices.Concat(s.env, env), &site
	return &other
}

// clone copies the database and replaces the address in its options, as staging tools do. The copy has no WP_HOME.
func (s *setup) clone(database string) *setup {
	c := s.with("SITE_DATABASE="+database, "SITE_URL=")
	c.url = freeURL()
	s.php(`$wpdb->query('CREATE DATABASE %[1]s');
		foreach ($wpdb->get_col('SHOW TABLES') as $t) {
			$wpdb->query("CREATE TABLE %[1]s.$t LIKE $t"); $wpdb->query("INSERT INTO %[1]s.$t SELECT * FROM $t");
		}
		foreach ($wpdb->get_results('SELECT * FROM wp_options') as $o) {
			$value = map_deep(maybe_unserialize($o->option_value),
				fn($v) => is_string($v) ? str_replace('%s', '%s', $v) : $v);
			$wpdb->query($wpdb->prepare('UPDATE %[1]s.wp_options SET option_value = %%s WHERE option_id = %%d',
				maybe_serialize($value), $o->option_id));
		}`, database, strings.TrimPrefix(s.url, "http://"), strings.TrimPrefix(c.url, "http://"))
	return c
}

// sends reports whether a sync gets as far as the feed.
func (s *setup) sends() bool {
	before := s.proxy.count("/events")
	s.sync()
	return s.proxy.count("/events") > before
}

func TestCopySendsNothing(t *testing.T) {
	live := connected(t)
	public, held := live.comment("Ada", "Roses need sun."), live.comment("Bo", shortened)
	_, author := live.item(public)
	requests := live.proxy.count("")

	s := live.clone("staging")
	s.serve()
	s.moderate(public, "trash")
	s.php(`wp_delete_comment(%s, true);`, held)
	s.wantStatus("a comment before the answer", s.comment("Cy", "Ferns like shade."), pending)
	s.php(`$erasers = apply_filters('wp_privacy_personal_data_erasers', []);
		call_user_func($erasers['ticketing-moderation']['callback'], '%s');`, emailOf("Bo"))
	s.sync()
	s.equal("requests from the copy", s.proxy.count(""), requests)
	s.get(s.admin, commentsPage).Want(200, "is paused")
	s.settings("connect", s.proxy.url, s.key).Want(200, question, live.url[len("http://"):], "Nothing is sent until")
	s.clone("removed").php(uninstall)

	s.settings("copy", "", "").Want(200, "The plugin is off")
	s.wantStatus("a comment after the answer", s.comment("Di", shortened), published)
	s.sync()
	s.equal("requests from the copy", s.proxy.count(""), requests)
	s.equal("the copy's database sends at the live address",
		s.clone("pushed").with("SITE_URL="+live.url).php(`echo (int) has_action('ticketing_sync'),
			(int) (new Ticketing\Site())->is_paused();`), "10")

	s.settings("connect", s.proxy.url, s.key).Want(200, "Connected.", "<td>0</td>")
	_, other := s.item(s.comment("Ada", "Tulips need cold."))
	s.php(`wp_delete_comment(%s, true);`, public)
	s.sync()
	s.equal("the connected copy shares author IDs", other == author, false)
	s.equal("its erasures and decisions", s.proxy.count("DELETE")+s.proxy.count("/decision"), 0)
	s.equal("webhooks", len(must(s.op.Webhooks(t.Context()))), 2)
	s.equal("the live items", []string{live.stored(public).Action, live.stored(held).Action}, "[allow hold]")
}

func TestMovedSite(t *testing.T) {
	old := connected(t)
	address := strings.TrimPrefix(old.url, "http://")
	for env, want := range map[string]bool{
		"SITE_URL=": true, "SITE_URL=https://" + address + "/": true, "SITE_URL=http://WWW." + address: true,
		"SITE_URL=" + old.url + "/staging": false, "WP_ENVIRONMENT_TYPE=staging": false,
	} {
		old.equal("sends with "+env, old.with(env).sends(), want)
	}
	old.equal("paused by a multilingual plugin", old.with("SITE_URL=").php(`
		foreach (['home_url', 'option_home', 'pre_option_home'] as $f) add_filter($f, fn() => '%s/de');
		echo (int) (new Ticketing\Site())->is_paused();`, old.url), 0)

	held := old.comment("Ada", shortened)
	s := old.clone("moved")
	s.serve()
	waiting := s.comment("Bo", "Roses need sun.")
	s.decide(held, "approve")
	s.settings("copy", "", "").Want(200, "The plugin is off") // by mistake
	s.settings("moved", "", "").Want(200, "Connected.")
	s.awaitStatus("a decision from during the move arrives", held, published)
	s.wantStatus("a comment from before the answer", waiting, published)
	s.equal("a copy at the old address sends", s.with("SITE_URL="+old.url).sends(), false)

	alias := old.with()
	alias.url = freeURL()
	alias.env = append(alias.env, "SITE_URL="+alias.url)
	alias.serve()
	alias.settings("alias", "", "").Want(200, "Connected.")
	s.equal("both addresses send", []bool{alias.sends(), old.sends()}, "[true true]")
}

// Version 1.0 did not store the site's address.
func TestConnectionOfAnEarlierVersion(t *testing.T) {
	live := connected(t)
	id := live.comment("Ada", "Roses need sun.")
	live.php(`delete_option('ticketing_site'); delete_option('ticketing_copy');`)
	requests := live.proxy.count("")
	live.with("WP_ENVIRONMENT_TYPE=staging").sync()
	live.equal("requests from a staging environment", live.proxy.count(""), requests)

	live.clone("emptied").php(`wp_delete_comment(%s, true); do_action('ticketing_sync');`, id)
	live.equal("erasures by a copy that deleted all comments", live.proxy.count("DELETE"), 0)
	requests = live.proxy.count("")
	s := live.clone("early")
	s.equal("a copy from before the update sends", []bool{s.sends(), s.sends()}, "[false false]")
	s.equal("its lookups", s.proxy.count(""), requests+1)

	live.proxy.outage(live.sync)
	live.wantStatus("a comment on the live site", live.comment("Bo", "Tulips need cold."), published)
	s.equal("a later copy sends", live.clone("late").sends(), false)
}

func TestSitesOfANetwork(t *testing.T) {
	s := connected(t)
	s.php(`require_once ABSPATH . 'wp-admin/includes/upgrade.php';
		foreach ($wpdb->tables('ms_global') as $table => $name) $wpdb->$table = $name;
		install_network(); populate_network(1, '127.0.0.1', 'admin@example.org', 'Gardens', '/', false);`)
	s = s.with("SITE_NETWORK=127.0.0.1")
	s.equal("paused sites, of the main one and its clone", s.php(`
		echo (int) is_multisite(), (int) (new Ticketing\Site())->is_paused();
		$known = get_option('ticketing_site');
		switch_to_blog(wp_insert_site(['domain' => '127.0.0.1', 'path' => '/clone/']));
		update_option('ticketing_site', $known);
		echo (int) (new Ticketing\Site())->is_paused();`), "101")
}
