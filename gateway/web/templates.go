package web

import (
	"html/template"
	"maps"
	"path"
	"strconv"
	"strings"
	"time"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/translation"
	"ticketing/internal/text/markdown"
)

// templateFuncs returns the functions that templates can call, which translate into l. A nil language is English.
func templateFuncs(a *assets, l *translation.Language) template.FuncMap {
	all := template.FuncMap{
		"asset":       func(name string) string { return a.link(name, l) },
		"ext":         path.Ext,
		"lang":        l.Code,
		"say":         l.Say,
		"reason":      l.Reason,
		"reasonhtml":  func(m *BuilderMessages, text string) template.HTML { return m.ReasonHTML(l, text) },
		"messagehtml": (*BuilderMessages).MessageHTML,
		"draftnote":   func(note domain.DraftNote) template.HTML { return DraftNoteHTML(l, note) },
		"rfc3339":     func(t time.Time) string { return t.UTC().Format(time.RFC3339) },
		"formtime":    func(t time.Time) string { return t.UTC().Format(FormTime) },
		"exact":       func(t time.Time) string { return t.UTC().Format(time.RFC3339Nano) },
		"fields":      strings.Fields,
		"pair":        func(a, b any) [2]any { return [2]any{a, b} },
		"excerpt":     Excerpt,
		"learning":    LearningURL,
		"brief":       brief,
		"field":       newField,
		"plain":       markdown.Readable,
		"summary":     markdown.Summary,
		"answer":      markdown.Answer,
		"key":         func(i int) int { return i + 1 },
		"newskey":     announcementKey,
		"address":     AddressText,
		"bytes":       BytesText,
		"share":       Share,
		"percent":     func(score uint16) int { return int(score) * 100 / domain.FullScore },
		"each":        Each,
		"thin":        PrecisePercent,
		"few":         badgeCount,
		"passed":      passed,
		"average":     func(sum, n uint64) string { return Decimal(PerCall(sum, n)) },
		"actionword":  actionWord,
		"stateword":   stateWord,
		"thumbnails":  Thumbnails,
		"staffimages": StaffImages,
		"stafffields": NewStaffFields,
		"shortfields": shortStaffFields,
		"plainfields": markdown.ReadableFields,
		"blindimages": func(images []api.ReviewImage) []StaffImage { return staffImagesOf("", images) },
		"size":        func(s []domain.Sample) uint64 { return uint64(len(s)) },
	}
	maps.Copy(all, localizedFuncs(l))
	return all
}

// localizedFuncs returns the template functions whose output depends on the language.
func localizedFuncs(l *translation.Language) template.FuncMap {
	return template.FuncMap{
		"number":   func(n uint64) string { return figureText(l, false, n) },
		"figure":   func(rounded bool, n uint64) string { return figureText(l, rounded, n) },
		"intopic":  func(link string) bool { return strings.HasPrefix(link, "/posts/") },
		"category": func(id string) string { return l.Say(categoryName(id)) },
		"period":   func(by string, from time.Time) string { return periodText(l, by, from) },
		"when":     func(t time.Time) string { return l.Time(t, translation.InFull) },
		"ago":      func(t time.Time) string { return agoText(l, t, time.Now()) },
		"count":    func(n any, one, many string) string { return countText(l, n, one, many) },
		"integer":  func(n int) string { return figureText(l, false, uint64(max(n, 0))) },
		"markhelp": func(f domain.TextFormat) string { return l.Say(formattingHelp(f)) },
		"title":    func(t domain.Ticket) string { return l.Say(TicketTitle(&t)) },
		"button":   func(t domain.Ticket, outcome string) string { return l.Say(buttonWord(t, outcome)) },
		"badge":    func(t domain.Ticket) string { return l.Say(ticketBadge(t)) },
		"gone":     func(t domain.Ticket) string { return l.Say(goneText(t)) },
		"result":   func(t domain.Ticket) string { return l.Say(TicketResult(t)) },
		"kind":     func(kind string) string { return l.Say(kindWord(kind)) },
		"entry":    func(e domain.TicketEntry) string { return sayAbout(l, entryWord(e)) },
		"did":      func(e domain.AccountEntry) string { return l.Say(actWord(e)) },
		"notice":   func(n NoticeView) string { return sayAbout(l, n.Headline()) },
		"thread":   func(s api.ThreadStatus) string { return l.Say(threadStatusText(s)) },
		"status":   func(status any) string { return l.Say(statusWord(status)) },
		"rule":     func(rule string, page ...*View) string { return qualifiedRuleTitle(l.Say, rule, page...) },
		"person":   func(name string) string { return personName(l, name) },
		"withalt":  func(images *domain.Images, text string) string { return withAltText(l, images, text) },
		"prose":    func(h template.HTML) template.HTML { return template.HTML(TranslateHiddenQuotes(l, string(h))) },
		"agent":    func(agent string) string { return agentText(l, agent) },
	}
}

// figureText formats a count. In a rounded report, a count from 1 to 4 is only a range.
func figureText(l *translation.Language, rounded bool, n uint64) string {
	if rounded && n > 0 && n < 5 {
		return "1–4"
	}
	return strings.ReplaceAll(Number(n), ",", l.Say(","))
}

// personName translates the name of deleted accounts. Other names stay as they are.
func personName(l *translation.Language, name string) string {
	if name == domain.RemovedName {
		return l.Say(name)
	}
	return name
}

// sayAbout translates a sentence that names a person. Isolated names are never translated, so the name of deleted
// accounts loses its isolation first.
func sayAbout(l *translation.Language, sentence string) string {
	return l.Say(strings.ReplaceAll(sentence, domain.Isolated(domain.RemovedName), domain.RemovedName))
}

// Count formats a number with the singular or plural form of an English noun.
func Count(n any, one, many string) string { return countText(nil, n, one, many) }

func countText(l *translation.Language, n any, one, many string) string {
	var i uint64
	switch n := n.(type) {
	case int:
		i = uint64(n)
	case uint32:
		i = uint64(n)
	case uint64:
		i = n
	}
	if s, ok := l.Count(i, many); ok {
		return s
	}
	if i == 1 {
		return "1 " + one
	}
	return strconv.FormatUint(i, 10) + " " + many
}
