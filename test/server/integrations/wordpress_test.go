package integrations_test

import (
	"archive/zip"
	"io/fs"
	"net/url"
	"regexp"
	"strings"
	"testing"

	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

// The plugin itself is tested in test/peers/wordpress.
func TestWordPressPage(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	b := s.SignedInBrowser(testserver.OperatorEmail, testserver.OperatorPassword)
	submit := func(path, name string, status int) string {
		return b.Submit(b.Get(path), path, url.Values{"name": {name}}).Want(status).Body
	}
	spaceOfKey := func(path, name string) string {
		key := regexp.MustCompile(`tkt_\w{40}`).FindString(submit(path, name, 200))
		spaces := must(s.Client(key, "").Spaces(s.Ctx))
		assert.Equal(t, "the spaces of the key for "+name, len(spaces), 1)
		assert.Equal(t, "a public space", spaces[0].Public, false)
		return spaces[0].Slug
	}

	for _, name := range []string{"", " ", strings.Repeat("a", 101)} {
		submit("/admin/wordpress", name, 400)
	}
	assert.Equal(t, "spaces after invalid names", len(must(s.Operator.Spaces(s.Ctx))), 2)
	assert.Equal(t, "the first site", spaceOfKey("/admin/wordpress", "Garden"), "wordpress")
	assert.Equal(t, "the second site", spaceOfKey("/admin/wordpress", "kitchen.example.org"), "wordpress-2")
	assert.Equal(t, "the first site again", spaceOfKey("/admin/wordpress", "Garden"), "wordpress")
	assert.Equal(t, "a selected space", spaceOfKey("/admin/wordpress?space=chess", "Club blog"), "chess")
	assert.Equal(t, "the scopes", must(s.Operator.APIKeys(s.Ctx))[0].Scopes, []string{"judge", "moderate", "events"})

	ada := s.SignedInBrowser(s.Member("Ada").Email, testserver.Password)
	ada.Get("/admin/wordpress/plugin.zip").Want(403)

	body := b.Get("/admin/wordpress/plugin.zip").Want(200).Body
	archive := must(zip.NewReader(strings.NewReader(body), int64(len(body))))
	main := string(must(fs.ReadFile(archive, "ticketing-moderation/ticketing-moderation.php")))
	required := regexp.MustCompile(`require_once __DIR__ \. '(.+)'`).FindAllStringSubmatch(main, -1)
	assert.Equal(t, "the required files", len(required),
		len(must(fs.ReadDir(archive, "ticketing-moderation/includes"))))

	for _, m := range required {
		must(fs.Stat(archive, "ticketing-moderation"+m[1]))
	}
}
