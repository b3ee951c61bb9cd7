package forum_test

import (
	"bytes"
	"image"
	"image/png"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func pngOfWidth(width int) []byte {
	var b bytes.Buffer
	must(0, png.Encode(&b, image.NewGray(image.Rect(0, 0, width, 20))))
	return b.Bytes()
}

func TestLogoAccessAndCaching(t *testing.T) {
	t.Parallel()
	s := startWithPublicURL(t)
	ola := s.MemberOf("ola", "operator", "chess")
	member := s.MemberOf("mel", "member", "chess")
	stranger := s.Member("sam")
	siteURL := must(s.Operator.SetLogo(s.Ctx, pngOfWidth(30))).Logo.URL
	site := pathOf(siteURL)
	private := pathOf(must(s.In("chess", ola).SetLogo(s.Ctx, pngOfWidth(40))).Logo.URL)

	assert.Equal(t, "a space operator sets the site's logo",
		testserver.StatusOf(ola.SetLogo(s.Ctx, pngOfWidth(50))), 403)

	logo := s.Get("", site)
	assert.Equal(t, "the site's logo", []string{logo.Header.Get("Content-Type"), logo.Header.Get("Cache-Control")},
		[]string{"image/png", "public, max-age=31536000, immutable"})
	assert.Equal(t, "its width", must(png.DecodeConfig(strings.NewReader(logo.Body))).Width, 30)
	assert.Equal(t, "revalidation", s.Get("", site, "If-None-Match", logo.Header.Get("ETag")).Status, 304)
	assert.Contains(t, "a public space", s.Get("", "/spaces/golf").Body, `"og:image" content="`+siteURL+`"`)

	logo = s.Get(member.Token(), private).Want(200)
	assert.Equal(t, "the private logo for a member",
		[]string{logo.Header.Get("Cache-Control"), logo.Header.Get("Cross-Origin-Resource-Policy")},
		[]string{"private, max-age=86400", "same-origin"})
	assert.Contains(t, "the private space", s.Get(member.Token(), "/spaces/chess").Body, private)
	assert.Equal(t, "for a visitor", s.Get("", private).Status, 401)
	assert.Equal(t, "for a stranger", s.Get(stranger.Token(), private).Status, 404)
	assert.Equal(t, "through another space", s.Get("", strings.Replace(private, "chess", "golf", 1)).Status, 404)
	assert.Equal(t, "through the site", s.Get("", strings.TrimSuffix(private, "?space=chess")).Status, 404)

	must(0, s.Operator.DeleteLogo(s.Ctx))
	assert.Equal(t, "a removed logo", s.Get("", site).Status, 404)
}

func TestAccentIsInherited(t *testing.T) {
	t.Parallel()
	s := startWithPublicURL(t)
	golf := s.In("golf", s.Operator)

	assert.Equal(t, "an invalid color", testserver.StatusOf(golf.SetAccent(s.Ctx, "red;}")), 400)
	site := must(s.Operator.SetAccent(s.Ctx, "#FF0"))
	assert.Equal(t, "the inherited palette", must(golf.Branding(s.Ctx)).Palette, site.Palette)
	assert.Contains(t, "the space", s.Get("", "/spaces/golf").Body, `href="/accents/ffff00.css"`)
	assert.Contains(t, "the stylesheet", s.Get("", "/accents/ffff00.css").Body,
		"--accent-fill: "+site.Palette.Fill+"; --accent-ink: "+site.Palette.LightText)
	assert.Equal(t, "a stylesheet for no color", s.Get("", "/accents/yellow.css").Status, 404)

	must(golf.SetAccent(s.Ctx, "#0f766e"))
	must(s.Operator.SetAccent(s.Ctx, ""))
	assert.Contains(t, "the space", s.Get("", "/spaces/golf").Body, `href="/accents/0f766e.css"`)
	assert.Equal(t, "the site after a reset", must(s.Operator.Branding(s.Ctx)), client.Branding{})
}

func TestStoryAppearanceForm(t *testing.T) {
	t.Parallel()
	s := startWithPublicURL(t)
	const path = "/appearance?space=golf"

	s.Upload(s.Operator.Token(), path, "logo.png", []byte("<svg/>")).
		Want(400, `id="e-file">The file must be a PNG or JPEG image.`)
	s.Upload(s.Operator.Token(), path, "logo.png", pngOfWidth(30)).WantRedirect()
	s.Do(s.Operator.Token(), "POST", path, "accent=%230f766e")
	s.Get(s.Operator.Token(), path).Want(200, `value="#0f766e"`, `width="30"`)

	s.Do(s.Operator.Token(), "POST", path, "remove=logo")
	s.Do(s.Operator.Token(), "POST", path, "accent=%230f766e&remove=accent")
	assert.Equal(t, "after removing both", must(s.Client("", "golf").Branding(s.Ctx)), client.Branding{})
}

func TestManifest(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	s.Get("", "/").Want(200, `rel="manifest" href="/manifest.webmanifest"`)
	s.Get("", "/manifest.webmanifest").Want(200, `"display":"standalone"`, "/app-icon.png")

	_, tabIcon := linkedImage(s, tabIconTag)
	assert.Equal(t, "the favicon", s.Get("", "/favicon.ico").Want(200).Body, tabIcon)

	icon := s.Get("", "/app-icon.png").Body
	assert.Equal(t, "the icon's width", must(png.DecodeConfig(strings.NewReader(icon))).Width, 512)
}
