package hypertext

import (
	"cmp"
	"net/url"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/net/html"
	"golang.org/x/net/html/atom"
)

func (c *converter) inlineElement(f *flow, n *html.Node) {
	switch n.DataAtom {
	case atom.Br:
		f.inline.WriteByte('\n')
	case atom.B, atom.Strong:
		c.emphasis(f, n, "**")
	case atom.I, atom.Em:
		c.emphasis(f, n, "*")
	case atom.Del, atom.S, atom.Strike:
		f.write(n, surround(c.line(n), "~~", "~~"))
	case atom.Q:
		f.write(n, surround(c.line(n), "“", "”"))
	case atom.Sup:
		f.write(n, script(c.line(n), "⁰¹²³⁴⁵⁶⁷⁸⁹⁺⁻", "^"))
	case atom.Sub:
		f.write(n, script(c.line(n), "₀₁₂₃₄₅₆₇₈₉₊₋", c.escape("_")))
	case atom.Code, atom.Tt, atom.Kbd, atom.Samp:
		c.code(f, n)
	case atom.A:
		c.link(f, n)
	case atom.Img, atom.Iframe, atom.Embed, atom.Video, atom.Audio, atom.Source:
		c.media(f, n)
	default:
		c.children(f, n)
	}
}

// line converts the children of a node to a single line.
func (c *converter) line(n *html.Node) string {
	defer func(was bool) { c.inLine = was }(c.inLine)
	c.inLine = true
	return strings.Join(strings.Fields(c.blocks(n)), " ")
}

// write adds a converted element, and the spaces at its edges that [converter.line] has trimmed.
func (f *flow) write(n *html.Node, text string) {
	raw := rawText(n)
	if strings.TrimLeftFunc(raw, unicode.IsSpace) != raw {
		text = " " + text
	}
	if strings.TrimRightFunc(raw, unicode.IsSpace) != raw && text != " " {
		text += " "
	}
	f.inline.WriteString(text)
}

func surround(text, before, after string) string {
	if text == "" {
		return ""
	}
	return before + text + after
}

// emphasis keeps emphasis only around whole words on one line, where every Markdown parser recognizes the marks.
func (c *converter) emphasis(f *flow, n *html.Node, mark string) {
	before := f.inline.String()
	afterSpace := (before == "" && isBlock(n.Parent)) ||
		strings.HasSuffix(before, " ") || strings.HasSuffix(before, "\n")
	delimited := (afterSpace || opensWithoutSpace(before, n)) && (beforeBreak(n) || closesWithoutSpace(n))
	if c.inEmphasis || !delimited || !oneLine(n) || strings.Contains(rawText(n), "://") {
		c.children(f, n)
		return
	}
	c.inEmphasis = true
	text := c.line(n)
	c.inEmphasis = false
	c.sawMarkup = c.sawMarkup || text != ""
	if c.markdown {
		text = surround(text, mark, mark)
	}
	f.write(n, text)
}

// beforeBreak reports whether a space, punctuation or the end of the line follows an element.
func beforeBreak(n *html.Node) bool {
	switch next := n.NextSibling; {
	case next == nil:
		return isBlock(n.Parent)
	case next.Type == html.TextNode:
		return strings.IndexAny(next.Data, " \n.,;:!?)") == 0
	default:
		return next.DataAtom == atom.Br || (isBlock(next) && !hidden(next))
	}
}

func oneLine(n *html.Node) bool { return !strings.Contains(rawText(n), "\n") }

// script writes a superscript or subscript number with the Unicode digits, and other text as mark(text).
func script(text, digits, mark string) string {
	const ascii = "0123456789+-"
	switch {
	case strings.Trim(text, ascii+"−") == "":
		return strings.Map(func(r rune) rune { return []rune(digits)[strings.IndexRune(ascii, r)] },
			strings.ReplaceAll(text, "−", "-"))
	case slices.Contains([]string{"st", "nd", "rd", "th", "®", "™"}, text):
		return text
	}
	return mark + "(" + text + ")"
}

func (c *converter) code(f *flow, n *html.Node) {
	code := rawText(n)
	switch trimmed := strings.TrimSpace(code); {
	case trimmed == "" || c.inLink || strings.HasSuffix(f.inline.String(), "`") || containsLink(n):
		c.children(f, n)
	case strings.Contains(trimmed, "\n") && !c.inLine:
		c.endParagraph(f)
		f.add(c.codeBlock(code, ""))
		c.sawMarkup = true
	default:
		code = strings.Join(strings.Fields(code), " ")
		c.sawMarkup = true
		if c.markdown {
			mark := strings.Repeat("`", longestBackticks(code)+1)
			if len(mark) > 1 {
				code = " " + code + " "
			}
			code = mark + code + mark
		}
		f.write(n, code)
	}
}

func containsLink(n *html.Node) bool {
	for d := range n.Descendants() {
		if d.DataAtom == atom.A {
			return true
		}
	}
	return false
}

func (c *converter) link(f *flow, n *html.Node) {
	href := target(withScheme(attribute(n, "href")))
	if c.inLink || !isWeb(href) {
		c.children(f, n)
		to := strings.TrimPrefix(href, "mailto:")
		readable := to != href || strings.HasPrefix(to, "/") || strings.HasPrefix(to, "ftp:")
		if readable && !strings.Contains(rawText(n), to) {
			f.inline.WriteString(c.escape(" (" + to + ")"))
		}
		return
	}
	c.inLink = true
	label := c.line(n)
	c.inLink = false
	if text := strings.TrimSpace(rawText(n)); abbreviates(text, href) && !isBareName(text) {
		label = ""
	}
	c.sawMarkup = c.sawMarkup || !beforeBreak(n) // in plain text, the URL would run into what follows
	f.write(n, c.linkTo(f, label, href))
}

// urlEscaper encodes the characters that would end a Markdown link's target.
var urlEscaper = strings.NewReplacer(" ", "%20", "\t", "", "\n", "", "<", "%3C", ">", "%3E", `\`, "%5C", "`", "%60")

// linkTo returns a link that follows the text of f. label is already escaped, and may be empty.
func (c *converter) linkTo(f *flow, label, href string) string {
	href = urlEscaper.Replace(href)
	c.sawMarkup = c.sawMarkup || label != ""
	switch {
	case !c.markdown:
		return strings.TrimSpace(label + " " + href)
	case label == "":
		return "<" + href + ">"
	case strings.ContainsAny(href, "()"):
		href = "<" + href + ">"
	}
	if strings.HasSuffix(f.inline.String(), "!") { // would make the link an image
		return " [" + label + "](" + href + ")"
	}
	return "[" + label + "](" + href + ")"
}

// emojiClasses are parts of the class names that platforms give to emoji images.
var emojiClasses = []string{"smiley", "emoji", "emoticon", "owo-emotion"}

// withScheme completes a protocol-relative URL.
func withScheme(link string) string {
	if strings.HasPrefix(link, "//") {
		return "https:" + link
	}
	return link
}

// media turns an image, video or frame into a link. Images that stand for an emoji become that emoji.
func (c *converter) media(f *flow, n *html.Node) {
	src := withScheme(attribute(n, "src"))
	alt := c.escape(strings.Join(strings.Fields(attribute(n, "alt")), " "))
	class := attribute(n, "class")
	isEmoji := slices.ContainsFunc(emojiClasses, func(part string) bool { return strings.Contains(class, part) })

	switch {
	case c.inLink:
		f.inline.WriteString(" " + cmp.Or(alt, c.escape(src)) + " ")
	case !isWeb(src) || (alt != "" && isEmoji):
		f.inline.WriteString(alt)
	default:
		f.inline.WriteString(" " + strings.TrimSpace(alt+" "+c.linkTo(f, "", src)) + " ")
	}
	if n.DataAtom != atom.Iframe {
		c.children(f, n)
	}
}

// isBareName reports whether a link's text is like "test.py". Platforms link such names of files and methods by
// mistake, so a scheme would change what the author wrote.
func isBareName(text string) bool {
	return !strings.Contains(text, "/") && !strings.HasPrefix(text, "www.") && text == strings.TrimRight(text, ".…")
}

// abbreviates reports whether a link's text is its URL. Platforms shorten long URLs, and leave "http://" out.
func abbreviates(text, href string) bool {
	shown := strings.TrimRight(text, ".…")
	shortened := (shown != text && len(text)-len(shown) > 1) || strings.Contains(shown, "/")
	return shown != "" && ((shortened && strings.Contains(shown, ".") && strings.HasPrefix(bare(href), bare(shown))) ||
		strings.TrimSuffix(bare(href), "/") == bare(text))
}

// target unwraps the Disqus redirect that every link in a Disqus export uses. Its url parameter holds the destination,
// a colon and a signature. Other links are returned unchanged.
func target(href string) string {
	u, err := url.Parse(href)
	if err != nil || u.Hostname() != "disq.us" || u.Path != "/url" {
		return href
	}
	to := u.Query().Get("url")
	if end := strings.LastIndexByte(to, ':'); end > len("https") {
		to = to[:end]
	}
	if !isWeb(to) {
		return href
	}
	return to
}

// bare returns a URL in lowercase, without its scheme and "www.".
func bare(address string) string {
	_, rest, ok := strings.Cut(address, "://")
	if !ok {
		rest = address
	}
	return strings.TrimPrefix(strings.ToLower(rest), "www.")
}

func isWeb(s string) bool {
	s = strings.ToLower(s)
	return strings.HasPrefix(s, "http://") || strings.HasPrefix(s, "https://")
}
