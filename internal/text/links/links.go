// Package links defines what moderation counts as a link: a URL with a scheme, a name that starts with "www.", or a
// name with a common ending. Recorded decisions replay through [Append] and [Refine], so their results must not change.
//
// Rules in C and raid detection have their own scanners. The table in test/testutil/linktest lists how they differ.
package links

import (
	"bytes"
	"strings"
	"unicode"
	"unicode/utf8"
)

// A Link is a web address in a text, in folded form.
type Link struct {
	Address string // the host and the path, without scheme, user and port
	hostLen int
	// The offsets of the host's start and of the path's end in the text.
	start, end int
	hasScheme  bool
}

// Host returns the link's host name or IP address.
func (l Link) Host() string { return l.Address[:l.hostLen] }

// Path returns what follows the host and the port, including the query and the fragment.
func (l Link) Path() string { return l.Address[l.hostLen:] }

// Searches see this many bytes from the start of a link's path, and fewer than MaxHost from the end of its host.
const (
	maxPath = 512
	MaxHost = 1024
)

// The top-level domains that make a link of a bare name such as example.com. Ambiguous ones are also words or file
// extensions, and count only before a slash or after a name with a hyphen. Replay depends on these lists, so they must
// not change.
var (
	linkEndings = setOf("com net org info biz co io tv tk ru uk de fr es nl eu ca au br pl xyz cn jp ch cz ua рф " +
		"bet casino vip")

	ambiguousEndings = setOf("me be us it in ly to gl at cc gg se no online site shop club top link live app dev " +
		"win store pro example")
)

func setOf(list string) map[string]bool {
	set := map[string]bool{}
	for _, s := range strings.Fields(list) {
		set[s] = true
	}
	return set
}

// Append appends the links in a folded text: URLs, names that start with www, and names with a common ending. It
// takes time linear in the text.
func Append(links []Link, text []byte) []Link {
	for at := 0; ; {
		dot := bytes.IndexAny(text[at:], ".:")
		if dot < 0 {
			return links
		}
		dot += at
		after := text[dot+1:]
		if len(after) == 0 || after[0] <= ' ' { // the end of a sentence
			at = dot + 1
			continue
		}
		if text[dot] == ':' && bytes.HasPrefix(after, []byte("//")) {
			links, at = appendLink(links, text, dot+3+userLen(after[2:]), true)
			continue
		}
		start := dot
		for start > at {
			r, n := utf8.DecodeLastRune(text[:start])
			if !isHostRune(r) {
				break
			}
			start -= n
		}
		if text[dot] == ':' || start == dot {
			at = dot + 1
			continue
		}
		links, at = appendLink(links, text, start, false)
	}
}

// userLen returns the length of the "user@" that an authority starts with.
func userLen(authority []byte) int {
	if end := bytes.IndexAny(authority, `/?#\<>"`+" \t\n\v\f\r"); end >= 0 {
		authority = authority[:end]
	}
	return bytes.LastIndexByte(authority, '@') + 1
}

// appendLink appends the link whose host begins at start, and returns the offset at which to continue the search.
// Without a scheme, it appends nothing for a part of an email address, or for a name that IsBare rejects.
func appendLink(links []Link, text []byte, start int, hasScheme bool) (_ []Link, next int) {
	end := start + prefixLen(text[start:], func(r rune) bool {
		return isHostRune(r) || r == '.' || (hasScheme && (r == '。' || r == '%'))
	})
	host := trimHost(text[start:end])
	rest := text[start+len(host):]
	if len(rest) > 1 && rest[0] == ':' && '0' <= rest[1] && rest[1] <= '9' {
		rest = bytes.TrimLeft(rest[1:], "0123456789")
	}
	hasPath := len(rest) > 0 && strings.ContainsRune("/?#", rune(rest[0]))
	isEmail := (start > 0 && text[start-1] == '@') || bytes.HasPrefix(text[end:], []byte("@"))
	if len(host) == 0 || (!hasScheme && (isEmail || !IsBare(host, hasPath && rest[0] == '/'))) {
		return links, end
	}

	var path []byte
	if hasPath {
		// A URL inside the path, as in [a.com/x](https://b.com) or a redirect, is a link of its own.
		n := prefixLen(rest, func(r rune) bool { return r > ' ' && !strings.ContainsRune(`<>"()[]:`, r) })
		path = bytes.TrimRight(rest[:min(n, maxPath)], ".,;!?")
		end = len(text) - len(rest) + n
	}

	name := strings.ToValidUTF8(string(host[max(len(host)-MaxHost+1, 0):]), "")
	name = strings.ReplaceAll(name, "。", ".")
	return append(links, Link{name + strings.ToValidUTF8(string(path), ""), len(name), start, end, hasScheme}), end
}

// trimHost removes the punctuation that follows a host. It also cuts the host where an ASCII top-level domain runs into
// a character from U+0E00 on, because scripts such as Thai and Chinese put no space after a link.
func trimHost(host []byte) []byte {
	host = bytes.TrimRightFunc(host, func(r rune) bool { return r == '.' || r == '-' || r == '_' || r == '。' })
	ending := bytes.LastIndexByte(host, '.') + 1
	if ascii := prefixLen(host[ending:], func(r rune) bool { return r < utf8.RuneSelf }); ending > 0 && ascii >= 2 {
		if r, _ := utf8.DecodeRune(host[ending+ascii:]); r >= 0x0e00 && r != '。' && r != utf8.RuneError {
			return host[:ending+ascii]
		}
	}
	return host
}

// IsBare reports whether a lowercase name without a scheme is a link. It needs a well-known top-level domain or a
// leading "www.". An ambiguous top-level domain is enough if a slash follows, or the name has a hyphen.
func IsBare(host []byte, beforeSlash bool) bool {
	dot := bytes.LastIndexByte(host, '.')
	ending := host[dot+1:]
	likely := beforeSlash || bytes.IndexByte(host, '-') > 0
	return dot > 0 && (linkEndings[string(ending)] || (likely && ambiguousEndings[string(ending)]) ||
		(dot > 4 && bytes.HasPrefix(host, []byte("www."))))
}

// isHostRune reports whether a character of folded text can be part of a label in a host name.
func isHostRune(r rune) bool {
	if r < utf8.RuneSelf {
		return ('a' <= r && r <= 'z') || ('0' <= r && r <= '9') || r == '-' || r == '_'
	}
	return unicode.IsLetter(r) || unicode.IsDigit(r) || unicode.IsMark(r)
}

// prefixLen returns the length of the longest prefix whose characters all satisfy ok.
func prefixLen(text []byte, ok func(rune) bool) int {
	return len(text) - len(bytes.TrimLeftFunc(text, ok))
}
