package branding

import (
	"fmt"
	"net/url"
	"strings"
	"unicode"
	"unicode/utf8"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/internal/images/logo"
	"ticketing/internal/pages/accent"
)

// Limits of a footer link, in characters.
const (
	maxLinkLabel = 40
	maxLinkURL   = 500
)

// An imageKind names one of the images that an owner can upload.
type imageKind string

const (
	mainLogo imageKind = "logo"
	darkLogo imageKind = "dark"
	tabIcon  imageKind = "icon"
)

var imageKinds = [...]imageKind{mainLogo, darkLogo, tabIcon}

func kindInQuery(c *edge.Call) (imageKind, error) {
	name, err := c.Query("kind")
	switch kind := imageKind(name); {
	case err != nil:
		return "", err
	case kind == "":
		return mainLogo, nil
	case kind == mainLogo || kind == darkLogo || kind == tabIcon:
		return kind, nil
	}
	return "", domain.InvalidField("kind", "The kind must be logo, dark or icon.")
}

// set adds an image to a change. The zero logo removes the image.
func (k imageKind) set(change *domain.BrandingChange, description domain.Logo, image []byte) {
	switch k {
	case mainLogo:
		change.Logo = &description
		change.Image = image
	case darkLogo:
		change.DarkLogo = &description
		change.DarkImage = image
	case tabIcon:
		change.Icon = &description
		change.IconImage = image
	}
}

// addUpload validates an image, and adds it to a change.
func (g *Handlers) addUpload(change *domain.BrandingChange, kind imageKind, upload []byte) error {
	g.decoding.Lock()
	defer g.decoding.Unlock()

	prepare := logo.Prepare
	if kind == darkLogo {
		prepare = logo.PrepareForDark
	}
	description, image, err := prepare(upload)
	if err == nil {
		kind.set(change, description, image)
	}
	return err
}

// parseChange validates a change. The result is never nil.
func parseChange(in api.BrandingChange) (*domain.BrandingChange, error) {
	var faults domain.Fields
	change := &domain.BrandingChange{HideName: in.HideName}
	if in.Accent != nil {
		change.Accent = new(parseAccent(&faults, *in.Accent))
	}
	if in.Links != nil {
		change.Links = new(parseLinks(&faults, *in.Links))
	}
	return change, faults.Err()
}

func parseAccent(faults *domain.Fields, text string) string {
	if text = strings.TrimSpace(text); text == "" {
		return ""
	}

	color, ok := accent.Parse(text)
	if !ok {
		faults.Add("accent", "Enter a hexadecimal color, such as #0f766e.")
	}
	return color.String()
}

// parseLinks skips blank links, which are the unused rows of the form.
func parseLinks(faults *domain.Fields, in []api.FooterLink) (links domain.FooterLinks) {
	if len(in) > len(links) {
		faults.Add("links", "The footer can have at most %d links.", len(links))
		return links
	}

	used := 0
	for i, link := range in {
		label := strings.TrimSpace(link.Label)
		address := strings.TrimSpace(link.URL)
		if label == "" && address == "" {
			continue
		}

		if !isLinkLabel(label) {
			faults.Add(linkField(i, "label"),
				"Enter the link's text, on one line of at most %d characters.", maxLinkLabel)
		}
		if utf8.RuneCountInString(address) > maxLinkURL {
			faults.Add(linkField(i, "url"), "The address must be at most %d characters.", maxLinkURL)
		} else if !isLinkTarget(address) {
			faults.Add(linkField(i, "url"), "Enter an address without spaces that starts with https://, mailto: or /.")
		}
		links[used] = domain.FooterLink{Label: label, URL: address}
		used++
	}
	return links
}

// linkField names a part of a link, in the form and in errors.
func linkField(index int, part string) string { return fmt.Sprintf("links.%d.%s", index, part) }

func isLinkLabel(text string) bool {
	oneLine := !strings.ContainsFunc(text, unicode.IsControl)
	return oneLine && domain.Shows(text) && utf8.RuneCountInString(text) <= maxLinkLabel
}

// isLinkTarget reports whether an address leads to a website, a mailbox or a page of this server.
func isLinkTarget(address string) bool {
	parsed, err := url.Parse(address)
	if err != nil || strings.ContainsFunc(address, unicode.IsSpace) || strings.Contains(address, `\`) {
		return false
	}

	switch parsed.Scheme {
	case "https", "http":
		return parsed.Hostname() != ""
	case "mailto":
		return strings.Contains(parsed.Opaque, "@")
	}
	return strings.HasPrefix(address, "/") && !strings.HasPrefix(address, "//")
}

func linksOf(b *domain.Branding) (links []api.FooterLink) {
	for _, link := range b.Links.List() {
		links = append(links, api.FooterLink(link))
	}
	return links
}
