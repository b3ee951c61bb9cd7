package lists

import (
	"math"
	"net/netip"
	"regexp"
	"slices"
	"strings"
)

// Domains parses a list of domains without a limit. It is for settings, and so refuses the lines that
// [Limit.Domains] skips.
func Domains(text string) *List {
	l := Limit(math.MaxInt32).Domains(text)
	for reason, n := range l.Skipped {
		if n > 0 {
			first := l.firstSkipped[reason]
			l.refuse(first.Line, first.Text, "this rule of an ad blocker does not block a whole domain")
		}
	}
	return l
}

// Domains parses a list of domains or URLs, a hosts file, or a blocklist for ad blockers, uBlacklist or DNS servers. It
// also accepts a table with a domain column, such as Mastodon's domain blocks.
func (limit Limit) Domains(text string) *List { return limit.EditedDomains(text, nil) }

// EditedDomains is [Limit.Domains] for a new text of a stored list. Earlier releases stored some rules of ad blockers
// as entries. Those are kept, unless the text is an ad blocker list itself.
func (limit Limit) EditedDomains(text string, stored []string) *List {
	r := domainReader{List: limit.start(text), stored: stored, unblocked: map[string]bool{}}
	if !r.addTable(text) {
		r.each(text, r.addDomains)
	}

	r.Entries = slices.DeleteFunc(r.Entries, func(entry string) bool { return r.unblocked[entry] })
	r.warnOfSkipped()
	return r.List
}

// A domainReader adds lines to a list of domains.
type domainReader struct {
	*List
	stored    []string
	isStored  map[string]bool // built from stored when a line needs it
	unblocked map[string]bool // the entries that an exception cancels

	hasHeader     bool // of an ad blocker list
	inFrontMatter bool // with which uBlacklist names a list
}

var (
	comment = regexp.MustCompile(`(^|[\s\p{Zs}])#.*|^!.*`)
	server  = regexp.MustCompile(`^(?:address|server|local)=/([^/]+)/.*$`) // dnsmasq
	machine = regexp.MustCompile(`^(?:local|localhost|localhost\.localdomain|broadcasthost|ip6-\w+)$`)
	setting = regexp.MustCompile(`^\w+:(?:\s|$)`)
)

// addDomains adds the domains that a line names.
func (r *domainReader) addDomains(line int, s string) {
	if len(s) > maxLine && styleRule.MatchString(s) { // these can name thousands of sites
		r.skip(line, s, StyleRule)
		return
	}
	if !r.fits(line, s) || r.readHeader(line, s) {
		return
	}

	for _, name := range r.namesIn(line, s) {
		domain, err := Domain(name)
		if err == nil {
			r.add(domain)
			continue
		}
		why := err.Error()
		if strings.ContainsAny(name, columnSeparators) {
			why += "; if this is a table, its header row must have a column named domain"
		}
		r.refuse(line, s, why)
		return
	}
}

// readHeader reports whether a line describes the list itself.
func (r *domainReader) readHeader(line int, s string) bool {
	switch {
	case s == "---" && (line == 1 || r.inFrontMatter):
		r.inFrontMatter = !r.inFrontMatter
		return true
	case blockerHeader.MatchString(s):
		r.hasHeader = true
		return true
	}
	return r.inFrontMatter && setting.MatchString(s)
}

// namesIn returns the domains on a line, without normalizing them. It returns nil for a comment, and for a line that it
// counts as skipped.
func (r *domainReader) namesIn(line int, s string) []string {
	if !r.hasHeader && isPlainName(s) {
		return []string{s}
	}
	if r.hasHeader && styleRule.MatchString(s) { // one for all sites starts like a comment
		r.skip(line, s, StyleRule)
		return nil
	}
	if s = strings.TrimSpace(comment.ReplaceAllString(s, "")); s == "" {
		return nil
	}
	if m := server.FindStringSubmatch(s); m != nil {
		return m[1:2]
	}

	fields := strings.Fields(s)
	if _, err := netip.ParseAddr(fields[0]); err == nil && len(fields) > 1 {
		return slices.DeleteFunc(fields[1:], func(name string) bool {
			_, err := netip.ParseAddr(name)
			return err == nil || machine.MatchString(name)
		})
	}

	rule, isRule := parseBlockerRule(s, r.hasHeader)
	switch {
	case !isRule || r.keeps(s):
		return []string{s}
	case rule.skip == 0:
		return []string{rule.name}
	}

	r.skip(line, s, rule.skip)
	if domain, err := Domain(rule.cancels); err == nil {
		r.unblocked[domain] = true
	}
	return nil
}

// keeps reports whether a line stays an entry because the stored list has it.
func (r *domainReader) keeps(s string) bool {
	if r.hasHeader {
		return false
	}
	if r.isStored == nil {
		r.isStored = make(map[string]bool, len(r.stored))
		for _, entry := range r.stored {
			r.isStored[entry] = true
		}
	}
	return r.isStored[s]
}
