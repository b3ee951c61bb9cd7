// Package mailhtml renders the HTML part of an email: a logo, paragraphs, quotes, one button and a footer. The result
// loads no remote content, and all text is escaped.
package mailhtml

import (
	"cmp"
	"html/template"
	"path"
	"strings"

	"ticketing/domain"
)

const defaultAccent = "#1f63c6"

// The largest size at which a logo is shown, in CSS pixels.
const (
	maxLogoWidth  = 200
	maxLogoHeight = 36
)

// A Document collects the parts of one email.
type Document struct {
	Language string // a BCP 47 tag; empty means English
	Site     string // the sender's name
	Accent   string // the button's color, on which white text is readable; empty selects the default

	header    *header
	blocks    []block
	footer    []block
	hasButton bool
}

// A header shows the logo above the body.
type header struct {
	Image         domain.InlineImage
	Width, Height int
	HideName      bool
}

// SetLogo shows the branding's logo, whose content is image, beside the site's name or instead of it.
func (d *Document) SetLogo(b *domain.Branding, image []byte) {
	scale := min(maxLogoWidth/float64(b.Logo.Width), maxLogoHeight/float64(b.Logo.Height))
	d.header = &header{
		Image:    domain.InlineImage{Name: "logo" + path.Ext(b.Logo.File), Content: string(image)},
		Width:    max(1, int(float64(b.Logo.Width)*scale+0.5)),
		Height:   max(1, int(float64(b.Logo.Height)*scale+0.5)),
		HideName: b.HideName,
	}
}

// AddTo sets an email's HTML part, and attaches the logo.
func (d *Document) AddTo(m *domain.EmailMessage) {
	m.HTML = d.String()
	if d.header != nil && m.HTML != "" {
		m.Logo = d.header.Image
	}
}

// A block is one part of the body. Kind selects its markup.
type block struct {
	Kind, Text, URL string
}

// Lines returns the text without its line breaks.
func (b block) Lines() []string { return strings.Split(b.Text, "\n") }

// Heading adds a line in bold.
func (d *Document) Heading(text string) { d.add(block{Kind: "heading", Text: text}) }

// Paragraphs adds a text in which blank lines separate paragraphs.
func (d *Document) Paragraphs(text string) {
	for paragraph := range strings.SplitSeq(text, "\n\n") {
		d.add(block{Kind: "paragraph", Text: strings.TrimSpace(paragraph)})
	}
}

// Quote adds a user's text, set apart from the site's own words.
func (d *Document) Quote(text string) { d.add(block{Kind: "quote", Text: text}) }

// Action adds the button. A document has only one, so later actions become links.
func (d *Document) Action(label, url string) {
	if d.hasButton {
		d.Link(label, url)
		return
	}

	d.hasButton = true
	d.add(block{Kind: "button", Text: label, URL: url})
}

// Link adds a paragraph with a link.
func (d *Document) Link(label, url string) { d.add(block{Kind: "link", Text: label, URL: url}) }

// FooterLink adds a link below the site's name.
func (d *Document) FooterLink(label, url string) {
	d.footer = append(d.footer, block{Text: label, URL: url})
}

func (d *Document) add(b block) {
	if b.Text != "" {
		d.blocks = append(d.blocks, b)
	}
}

// Mail clients ignore style sheets, so all styles are inline. The logo has a white background for their dark mode.
var page = template.Must(template.New("email").Parse(`<!doctype html>
<html lang="{{.Language}}"><head><meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1"></head>
<body><div style="max-width:560px;margin:0 auto;padding:8px;font:16px/1.5 system-ui,sans-serif;overflow-wrap:anywhere">
{{with .Header}}<p style="margin:0 0 16px;padding-bottom:12px;border-bottom:1px solid #c5cad1;font-size:18px">
<img src="cid:{{.Image.Name}}" width="{{.Width}}" height="{{.Height}}" alt="{{if .HideName}}{{$.Site}}{{end}}"
style="padding:4px;border-radius:6px;background:#ffffff;vertical-align:middle">
{{- if not .HideName}} <strong style="vertical-align:middle">{{$.Site}}</strong>{{end}}</p>
{{end}}{{range .Blocks}}{{if eq .Kind "heading"}}<p dir="auto" style="margin-top:24px"><strong>{{.Text}}</strong></p>
{{else if eq .Kind "paragraph"}}<p dir="auto">{{.Text}}</p>
{{else if eq .Kind "quote"}}<blockquote dir="auto" style="margin:16px 0;padding:0 12px;border-left:3px solid #c5cad1">
{{- range $i, $line := .Lines}}{{if $i}}<br>{{end}}{{$line}}{{end}}</blockquote>
{{else if eq .Kind "link"}}<p><a href="{{.URL}}">{{.Text}}</a></p>
{{else}}<p><a href="{{.URL}}" style="display:inline-block;padding:10px 18px;border-radius:6px;
background:{{$.Accent}};color:#ffffff;font-weight:600;text-decoration:none">{{.Text}}</a></p>
{{end}}{{end}}<p style="margin-top:32px;padding-top:12px;border-top:1px solid #c5cad1;font-size:13px;color:#555e6a">
{{- .Site}}{{range .Footer}} · <a href="{{.URL}}" style="color:#555e6a">{{.Text}}</a>{{end}}</p>
</div></body></html>
`))

// String returns the HTML. It returns "" if rendering fails, because the text part is enough to send the email.
func (d *Document) String() string {
	var out strings.Builder
	err := page.Execute(&out, map[string]any{
		"Language": cmp.Or(d.Language, "en"),
		"Site":     d.Site,
		"Accent":   cmp.Or(d.Accent, defaultAccent),
		"Header":   d.header,
		"Blocks":   d.blocks,
		"Footer":   d.footer,
	})
	if err != nil {
		return ""
	}
	return out.String()
}
