package forum_test

import (
	"encoding/json"
	"html"
	"image/png"
	"net/url"
	"regexp"
	"strings"
	"testing"

	"ticketing/api"
	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/mailtest"
	"ticketing/test/testutil/testserver"
)

var (
	tabIconTag      = regexp.MustCompile(`rel="icon" href="([^"]+)"`)
	previewImageTag = regexp.MustCompile(`"og:image" content="([^"]+)"`)
)

// linkedImage fetches the image that a tag on the home page names.
func linkedImage(s *testserver.Site, tag *regexp.Regexp) (address, content string) {
	s.T.Helper()
	address = html.UnescapeString(tag.FindStringSubmatch(s.Get("", "/").Body)[1])
	return address, s.Get("", must(url.Parse(address)).RequestURI()).Want(200).Body
}

// submitAppearance sends the Appearance form, from pairs of names and values.
func submitAppearance(s *testserver.Site, path string, logo []byte, fields ...string) (status int, body string) {
	s.T.Helper()
	response := s.Upload(s.Operator.Token(), path, "logo.png", logo, fields...)
	return response.Status, response.Body
}

func TestTabIconFollowsTheBranding(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	seen := map[string]bool{}
	wantNewIcon := func(after string) {
		t.Helper()
		address, content := linkedImage(s, tabIconTag)
		assert.Equal(t, "the address or the icon is stale after "+after, seen[address] || seen[content], false)
		seen[address] = true
		seen[content] = true
	}

	wantNewIcon("the setup")
	must(s.Operator.ChangeSite(s.Ctx, client.AnyVersion, client.SiteChange{Name: new("Workbench")}))
	wantNewIcon("naming the site")
	must(s.Operator.SetAccent(s.Ctx, "#d9281e"))
	wantNewIcon("choosing a color")
	must(s.Operator.SetLogo(s.Ctx, pngOfWidth(30)))
	wantNewIcon("uploading a logo")
	derived, _ := linkedImage(s, tabIconTag)
	must(s.Operator.SetLogoOfKind(s.Ctx, client.TabIcon, pngOfWidth(20)))
	wantNewIcon("uploading an icon")

	must(0, s.Operator.DeleteLogoOfKind(s.Ctx, client.TabIcon))
	restored, _ := linkedImage(s, tabIconTag)
	assert.Equal(t, "the icon after removing the upload", restored, derived)

	assert.Equal(t, "an SVG icon",
		testserver.StatusOf(s.Operator.SetLogoOfKind(s.Ctx, client.TabIcon, []byte("<svg/>"))), 400)
	s.Get("", "/branding/other.png").Want(404)
}

func TestHeaderAndFooterShowTheBranding(t *testing.T) {
	t.Parallel()
	s := startWithPublicURL(t)
	must(s.Operator.ChangeSite(s.Ctx, client.AnyVersion, client.SiteChange{Name: new("Workbench")}))
	s.Get("", "/").Want(200, `data-initial="W"`)

	status, _ := submitAppearance(s, "/appearance", pngOfWidth(100), "name", "hidden",
		"file-dark", string(pngOfWidth(90)),
		"links.0.label", "", "links.0.url", "",
		"links.1.label", "<b>Shop</b>", "links.1.url", `https://example.org/?a="b"`)
	assert.Equal(t, "the status", status, 303)

	page := s.Get("", "/").Body
	dark := pathOf(must(s.Operator.Branding(s.Ctx)).DarkLogo.URL)
	assert.Contains(t, "the page", page, `alt="Workbench"`, `srcset="`+dark+`"`, "Report illegal content", "Deutsch",
		`<a href="https://example.org/?a=%22b%22" dir="auto">&lt;b&gt;Shop&lt;/b&gt;</a>`)
	assert.Lacks(t, "the page", page, "<bdi>Workbench</bdi>", ">API<")
	assert.Equal(t, "mentions of the product", strings.Count(page, "ticketing"), 1)

	_, preview := linkedImage(s, previewImageTag)
	size := must(png.DecodeConfig(strings.NewReader(preview)))
	assert.Equal(t, "the link preview is square", size.Width, size.Height)

	must(0, s.Operator.DeleteLogo(s.Ctx))
	s.Get("", "/").Want(200, "<bdi>Workbench</bdi>")
}

func TestInvalidAppearanceSavesNothing(t *testing.T) {
	t.Parallel()
	s := startWithPublicURL(t)

	for _, address := range []string{"javascript:alert(1)", "//example.org", "example.org", "https://", ""} {
		status, page := submitAppearance(s, "/appearance", pngOfWidth(30), "accent", "#d9281e",
			"links.0.label", "Shop", "links.0.url", address)
		assert.Equal(t, "the status for "+address, status, 400)
		assert.Contains(t, "the form", page, `id="e-links.0.url"`, `value="Shop"`, `value="#d9281e"`,
			"choose your images again", "/accents/d9281e.css")
		assert.Lacks(t, "the preview", page, "<bdi>Shop</bdi>")
	}

	_, page := submitAppearance(s, "/appearance", pngOfWidth(30), "file-icon", "<svg/>")
	assert.Contains(t, "the form", page, `id="e-file-icon">The file must be`)
	assert.Equal(t, "the branding", must(s.Operator.Branding(s.Ctx)), client.Branding{})

	assert.Equal(t, "an icon for a space",
		testserver.StatusOf(s.In("golf", s.Operator).SetLogoOfKind(s.Ctx, client.TabIcon, pngOfWidth(20))), 400)
}

func TestAppearancePreviewStoresNothing(t *testing.T) {
	t.Parallel()
	s := startWithPublicURL(t)

	for _, path := range []string{"/appearance/preview", "/appearance/preview?space=golf"} {
		status, preview := submitAppearance(s, path, pngOfWidth(30), "accent", "#d9281e")
		assert.Equal(t, "the status", status, 200)
		assert.Contains(t, "the preview", preview, `src="data:image/png;base64,`, "/accents/d9281e.css")
	}
	_, refusal := submitAppearance(s, "/appearance/preview", []byte("<svg/>"))
	assert.Contains(t, "the refusal", refusal, "must be a PNG or JPEG image")
	assert.Equal(t, "the branding", must(s.Operator.Branding(s.Ctx)), client.Branding{})
}

func TestEmailsAttachTheLogo(t *testing.T) {
	t.Parallel()
	smtp := mailtest.New(t, mailtest.Plain)
	s := testserver.Start(t, testserver.WithSMTP(smtp))
	logo := must(s.Operator.SetLogo(s.Ctx, pngOfWidth(30))).Logo
	must(s.Operator.SetAccent(s.Ctx, "#0f766e"))

	s.Member("ann")
	email := smtp.Next()
	assert.Contains(t, "the HTML", email.HTML, `src="cid:logo.png"`, "#0f766e")
	assert.Equal(t, "the attachment", string(email.Inline["logo.png"]), s.Get("", must(url.Parse(logo.URL)).Path).Body)
}

// spaceRecords returns the records of the spaces in a server's export.
func spaceRecords(s *testserver.Site) (records []api.Record) {
	export := must(s.Operator.ExportContent(s.Ctx, client.ExportOptions{}))
	defer export.Close()

	for lines := json.NewDecoder(export); lines.More(); {
		var record api.Record
		must(0, lines.Decode(&record))
		if record.Type == api.RecordSpace {
			records = append(records, record)
		}
	}
	return records
}

func TestAppearanceMovesWithAnExport(t *testing.T) {
	t.Parallel()
	old := testserver.Start(t, testserver.WithSpaces("golf"))
	links := []client.FooterLink{{Label: "Shop", URL: "/shop"}}
	must(old.Operator.ChangeBranding(old.Ctx,
		client.BrandingChange{Accent: new("#d9281e"), HideName: new(true), Links: &links}))
	for i, kind := range []client.LogoKind{client.MainLogo, client.DarkLogo, client.TabIcon} {
		must(old.Operator.SetLogoOfKind(old.Ctx, kind, pngOfWidth(30+i)))
	}
	must(old.In("golf", old.Operator).SetLogoOfKind(old.Ctx, client.DarkLogo, pngOfWidth(40)))
	records := spaceRecords(old)

	s := testserver.Start(t)
	invalid := api.Record{Type: api.RecordSpace, Branding: &api.RecordBranding{Logo: []byte("<svg/>")}}
	results := must(s.Operator.ImportRecords(s.Ctx, domain.ID{}, []api.Record{invalid}))
	assert.Contains(t, "the warning", results[0].Warning, "The appearance was not imported.", "PNG or JPEG")

	must(s.Operator.ImportRecords(s.Ctx, domain.ID{}, records))
	for i, moved := range spaceRecords(s) {
		assert.Equal(t, "the appearance of "+moved.Space, moved.Branding, records[i].Branding)
	}

	must(s.Operator.SetAccent(s.Ctx, "#0f766e"))
	must(s.Operator.ImportRecords(s.Ctx, domain.ID{}, records))
	assert.Equal(t, "the color after another import", must(s.Operator.Branding(s.Ctx)).Accent, "#0f766e")
}
