//go:build peers

package wordpress

import (
	"fmt"
	"testing"
)

// submit adds a comment as other plugins do, and returns its ID.
func (s *setup) submit(kind, name, website, text string) string {
	return s.php(`$_SERVER['REMOTE_ADDR'] = '127.0.0.1'; add_filter('duplicate_comment_id', '__return_zero');
		echo wp_new_comment(['comment_post_ID' => 1, 'comment_type' => '%s', 'comment_author' => '%s',
		'comment_author_email' => '', 'comment_author_url' => '%s', 'comment_content' => '%s']);`,
		kind, name, website, text)
}

func TestWhichCommentsAreChecked(t *testing.T) {
	s := connected(t)
	for _, tc := range []struct{ kind, name, website, text, want string }{
		{"webmention", "Ada", "https://ada.example/", banned, spam},
		{"quote", "Bo", "https://bo.example/", banned, spam},
		{"like", "Cy", "https://cy.example/", "", published},
		{"order_note", "Shop", "", banned, published},
		{"note", "Editor", "", banned, published},
		{"review", "A patzer", "", "", spam},
		{"review", "A patzer", "", "<b></b>&nbsp;", spam},
		{"review", "Di", "https://bit.ly/abc", "", pending},
		{"review", "", "https://bit.ly/xyz", "", pending},
		{"review", "Ed Smith", "https://ed.example/", "", published},
		{"review", "Ed Smith", "", "", published},
		{"review", "Ed Smith", "", "", published},
		{"review", "Ed Smith", "", "", published},
		{"review", "Ed Smith", "", "", published},
		{"pingback", "Garden", s.url + "/?p=2", shortened, published},
		{"pingback", "Garden", s.url + "/?p=2&unapproved=5", banned, spam},
		{"pingback", "Other", "https://other.example/?p=2", banned, spam},
		{"trackback", "Garden", s.url + "/?p=2", banned, spam},
	} {
		if tc.website == s.url+"/?p=2" {
			tc.website = s.php(`echo get_permalink(2);`)
		}
		id := s.submit(tc.kind, tc.name, tc.website, tc.text)
		if got := s.status(id); got != tc.want {
			t.Errorf("%+v has the status %q: %s", tc, got, s.php(`echo json_encode(Ticketing\Item::load(%s));`, id))
		}
	}

	checks := s.proxy.count("/judge")
	s.equal("a record with a plugin's own status", s.php(`$id = wp_insert_comment(['comment_post_ID' => 1,
		'comment_type' => 'progress', 'comment_approved' => 'started']);
		wp_update_comment(['comment_ID' => $id, 'comment_content' => '%s']);
		echo get_comment($id)->comment_approved;`, banned),
		"started")
	s.equal("its checks", s.proxy.count("/judge"), checks)

	n := 0
	trackback := func(host string) string {
		n++
		return s.submit("trackback", "Notes", fmt.Sprintf("https://%s/%d", host, n),
			[]string{"Roses need sun.", "Tulips need cold.", "Ferns like shade."}[n-1])
	}
	first := trackback("notes.example")
	s.sync()
	s.wantStatus("a site's first trackback", first, pending)
	s.get(s.admin, commentsPage).Want(200, "first trackback from its site")
	s.moderate(first, "approve")
	s.wantStatus("its second", trackback("notes.example"), published)
	s.wantStatus("a trackback from a similar host", trackback("tes.example"), pending)
}
