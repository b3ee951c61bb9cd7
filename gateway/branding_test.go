package gateway

import (
	"bytes"
	"image"
	"image/png"
	"testing"
)

func exampleLogo(t testing.TB) []byte {
	var b bytes.Buffer
	if err := png.Encode(&b, image.NewGray(image.Rect(0, 0, 40, 20))); err != nil {
		t.Fatal(err)
	}
	return b.Bytes()
}

func (p *goProgram) useBranding() {
	_, accentErr := p.SetAccent(p.ctx, "#0F766E")
	_, logoErr := p.SetLogo(p.ctx, exampleLogo(p.t))
	b, err := p.Branding(p.ctx)
	p.ok(accentErr, logoErr, err, p.DeleteLogo(p.ctx))
	if b.Accent != "#0f766e" || b.Logo == nil || b.Logo.Width != 40 {
		p.t.Errorf("%+v", b)
	}
}
