package spaces_test

import (
	"bytes"
	"image"
	"image/png"
	"io"
	"mime/multipart"
	"net/http"
	"strings"
	"testing"

	"ticketing/client"
)

func pngOfWidth(width int) []byte {
	var b bytes.Buffer
	must(0, png.Encode(&b, image.NewGray(image.Rect(0, 0, width, 20))))
	return b.Bytes()
}

func TestLogoAccessAndCaching(t *testing.T) {
	t.Parallel()
	s := newPublicSite(t)
	ola, member := s.person("ola", "operator", "chess"), s.person("mel", "member", "chess")
	stranger := s.person("sam", "")
	site := must(s.Operator.SetLogo(s.ctx, pngOfWidth(30))).Logo.URL
	private := must(s.as(ola.Token(), "chess").SetLogo(s.ctx, pngOfWidth(40))).Logo.URL
	s.equal("a space operator sets the site's logo", statusOf(ola.SetLogo(s.ctx, pngOfWidth(50))), 403)

	d := s.download("", site)
	s.equal("the site's logo", []string{d.Header.Get("Content-Type"), d.Header.Get("Cache-Control")},
		[]string{"image/png", "public, max-age=31536000, immutable"})
	s.equal("its width", must(png.DecodeConfig(strings.NewReader(d.Body))).Width, 30)
	s.equal("revalidation", s.download("", site, "If-None-Match", d.Header.Get("ETag")).Status, 304)
	s.contains("a public space", s.download("", "/spaces/golf").Body, `"og:image" content="`+site+`"`)

	d = s.download(member.Token(), private)
	s.equal("the private logo for a member",
		[]any{d.Status, d.Header.Get("Cache-Control"), d.Header.Get("Cross-Origin-Resource-Policy")},
		[]any{200, "private, max-age=86400", "same-origin"})
	s.contains("the private space", s.download(member.Token(), "/spaces/chess").Body,
		strings.TrimPrefix(private, publicURL))
	s.equal("for a visitor", s.download("", private).Status, 401)
	s.equal("for a stranger", s.download(stranger.Token(), private).Status, 404)
	s.equal("through another space", s.download("", strings.Replace(private, "chess", "golf", 1)).Status, 404)
	s.equal("through the site", s.download("", strings.TrimSuffix(private, "?space=chess")).Status, 404)

	must(0, s.Operator.DeleteLogo(s.ctx))
	s.equal("a removed logo", s.download("", site).Status, 404)
}

func TestAccentIsInherited(t *testing.T) {
	t.Parallel()
	s := newPublicSite(t)
	golf := s.as(s.Operator.Token(), "golf")
	s.equal("an invalid color", statusOf(golf.SetAccent(s.ctx, "red;}")), 400)
	site := must(s.Operator.SetAccent(s.ctx, "#FF0"))
	s.equal("the inherited palette", must(golf.Branding(s.ctx)).Palette, site.Palette)
	s.contains("the space", s.download("", "/spaces/golf").Body, `href="/accents/ffff00.css"`)
	s.contains("the stylesheet", s.download("", "/accents/ffff00.css").Body,
		"--accent-fill: "+site.Palette.Fill+"; --accent-ink: "+site.Palette.LightText)
	s.equal("a stylesheet for no color", s.download("", "/accents/yellow.css").Status, 404)

	must(golf.SetAccent(s.ctx, "#0f766e"))
	must(s.Operator.SetAccent(s.ctx, ""))
	s.contains("the space", s.download("", "/spaces/golf").Body, `href="/accents/0f766e.css"`)
	s.equal("the site after a reset", must(s.Operator.Branding(s.ctx)), client.Branding{})
}

func TestStoryAppearanceForm(t *testing.T) {
	t.Parallel()
	s := newPublicSite(t)
	const path = "/appearance?space=golf"
	upload := func(file []byte) (int, string) {
		var body bytes.Buffer
		form := multipart.NewWriter(&body)
		must(must(form.CreateFormFile("file", "logo.png")).Write(file))
		must(0, form.Close())
		req := must(http.NewRequestWithContext(s.ctx, "POST", s.URL+path, &body))
		req.Header.Set("Content-Type", form.FormDataContentType())
		req.Header.Set("Authorization", "Bearer "+s.Operator.Token())
		resp := must(http.DefaultTransport.RoundTrip(req))
		defer resp.Body.Close()
		return resp.StatusCode, string(must(io.ReadAll(resp.Body)))
	}
	status, page := upload([]byte("<svg/>"))
	s.equal("an SVG named logo.png", status, 400)
	s.contains("the refusal", page, `id="e-file">The logo must be a PNG or JPEG image.`)
	status, _ = upload(pngOfWidth(30))
	s.equal("a PNG", status, 303)
	s.request(s.Operator.Token(), "POST", path, "accent=%230f766e")
	s.contains("the page", s.download(s.Operator.Token(), path).Body, `value="#0f766e"`, `width="30"`)

	s.request(s.Operator.Token(), "POST", path, "remove=logo")
	s.request(s.Operator.Token(), "POST", path, "accent=%230f766e&remove=accent")
	s.equal("after removing both", must(s.as("", "golf").Branding(s.ctx)), client.Branding{})
}
