package spaces_test

import (
	"archive/zip"
	"io/fs"
	"net/url"
	"regexp"
	"strings"
	"testing"

	"ticketing/test/testutil/testserver"
)

// The plugin itself is tested in test/peers/wordpress.
func TestWordPressPage(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	b := s.Browser(t, testserver.OperatorEmail, testserver.OperatorPassword)
	submit := func(path, name string, status int) string {
		return b.Submit(b.Do("GET", path, ""), path, url.Values{"name": {name}}).Want(status).Body
	}
	spaceOfKey := func(path, name string) string {
		key := regexp.MustCompile(`tkt_\w{40}`).FindString(submit(path, name, 200))
		spaces := must(s.as(key, "").Spaces(s.ctx))
		s.equal("the spaces of the key for "+name, len(spaces), 1)
		s.equal("a public space", spaces[0].Public, false)
		return spaces[0].Slug
	}
	for _, name := range []string{"", " ", strings.Repeat("a", 101)} {
		submit("/admin/wordpress", name, 400)
	}
	s.equal("spaces after invalid names", len(must(s.Operator.Spaces(s.ctx))), 2)
	s.equal("the first site", spaceOfKey("/admin/wordpress", "Garden"), "wordpress")
	s.equal("the second site", spaceOfKey("/admin/wordpress", "kitchen.example.org"), "wordpress-2")
	s.equal("the first site again", spaceOfKey("/admin/wordpress", "Garden"), "wordpress")
	s.equal("a selected space", spaceOfKey("/admin/wordpress?space=chess", "Club blog"), "chess")
	s.equal("the scopes", must(s.Operator.APIKeys(s.ctx))[0].Scopes, "[judge moderate events]")

	ada := s.Browser(t, s.Member(t, "Ada", "").Email, password)
	ada.Do("GET", "/admin/wordpress/plugin.zip", "").Want(403)
	body := b.Do("GET", "/admin/wordpress/plugin.zip", "").Want(200).Body
	archive := must(zip.NewReader(strings.NewReader(body), int64(len(body))))
	main := string(must(fs.ReadFile(archive, "ticketing-moderation/ticketing-moderation.php")))
	required := regexp.MustCompile(`require_once __DIR__ \. '(.+)'`).FindAllStringSubmatch(main, -1)
	s.equal("the required files", len(required), len(must(fs.ReadDir(archive, "ticketing-moderation/includes"))))
	for _, m := range required {
		must(fs.Stat(archive, "ticketing-moderation"+m[1]))
	}
}
