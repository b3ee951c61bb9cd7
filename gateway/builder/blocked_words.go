package builder

import (
	"errors"
	"fmt"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
	"ticketing/internal/rules/conditions"
	"ticketing/internal/rules/ruleconfig"
	"ticketing/internal/text/lists"
)

// The names of the rule behind the box of blocked words. Earlier releases named it in the moderator's language.
const (
	blockedWordsRule       = "Blocked words"
	germanBlockedWordsRule = "Gesperrte Wörter"
)

// wordsView is the box of blocked words.
type wordsView struct {
	Text      string // one entry per line
	Before    string // the text that the viewer started from
	Paused    bool
	Staff     bool // the words are blocked for staff too
	Elsewhere []wordSource
	owner     string
}

// A wordSource is another rule or list that stops words in the site.
type wordSource struct {
	Plugin     string // that has the list; empty for the builder
	Name, Link string
	Entries    []string // the first ones
	More       int
}

func newWordSource(name, link string, entries []string) wordSource {
	shown := min(len(entries), 20)
	return wordSource{Name: name, Link: link, Entries: entries[:shown], More: len(entries) - shown}
}

// blockedWordsOf returns the condition that holds a rule's words, or nil if the box does not stand for the rule. A rule
// that was given another action, an expiry or more conditions is edited in the builder.
func blockedWordsOf(r *conditions.Rule) *conditions.Node {
	n := &r.When
	if len(n.All) == 1 {
		n = &n.All[0]
	}
	name := strings.TrimRight(r.Name, " 0123456789")
	if (name != blockedWordsRule && name != germanBlockedWordsRule) || r.Action != conditions.Reject || r.Disabled ||
		!r.Expires.IsZero() || n.Field != conditions.FieldContent || n.Op != conditions.OpContainsWord {
		return nil
	}
	return n
}

// wordsOwner returns the space whose rules store the site's blocked words.
func (s *site) wordsOwner() string {
	if s.whole && s.inherits(domain.ConditionsRule) {
		return domain.FirstSpace
	}
	return s.slug
}

func (s *ruleSet) blockedWords() (all []string) {
	for i := range s.Rules {
		if n := blockedWordsOf(&s.Rules[i]); n != nil {
			all = append(all, n.Strings()...)
		}
	}
	return all
}

func (g *Handlers) blockedWords(c *edge.Call, s *site) (*wordsView, error) {
	set, err := g.BuilderRules(c.Context(), s.wordsOwner())
	if err != nil {
		return nil, err
	}

	text := boxText((&ruleSet{set}).blockedWords())
	v := &wordsView{Text: text, Before: text, Paused: set.Paused(), Staff: set.JudgeStaff, owner: s.wordsOwner()}
	if c.Sent != nil && c.Sent.Get("do") == "words" {
		v.Text = c.Sent.Get("words")
		v.Before = c.Sent.Get("before")
	}

	for _, r := range s.rules {
		switch {
		case r.Name == domain.ConditionsRule && c.MayOpen(Path, r.owner):
			v.addBuilderRules(c, r)
		case r.Name == "blocklist" && c.MayOpen("/plugins/{name}/lists", r.owner):
			v.addPluginLists(r)
		}
	}
	return v, nil
}

// addBuilderRules lists the other rules that stop words or domains, and the shared lists that they use.
func (v *wordsView) addBuilderRules(c *edge.Call, plugin siteRule) {
	for _, r := range Views(c, plugin.owner, plugin.Config) {
		stops := r.Then.Name == conditions.Hold || r.Then.Name == conditions.Reject
		if !stops || !r.InForce(c.At) || (plugin.owner == v.owner && blockedWordsOf(r.Rule) != nil) {
			continue
		}

		var entries []string
		for _, n := range r.When.Leaves("") {
			switch n.Op {
			case conditions.OpContainsWord, conditions.OpContains, conditions.OpInDomains:
				entries = append(entries, n.Strings()...)
			case conditions.OpInList:
				for _, list := range n.Strings() {
					link := "/moderation/lists/" + list + web.InSpace(plugin.owner)
					v.Elsewhere = append(v.Elsewhere, wordSource{Name: r.Name + ": " + list, Link: link})
				}
			}
		}
		if len(entries) > 0 {
			v.Elsewhere = append(v.Elsewhere, newWordSource(r.Name, r.Link, entries))
		}
	}
}

// addPluginLists links to a plugin's lists. It quotes no entries, because the built-in ones are slurs.
func (v *wordsView) addPluginLists(r siteRule) {
	for _, l := range ruleconfig.Lists(r.Config) {
		query := url.Values{"list": {l.Name}, "kind": {l.Kind}}
		if r.owner != domain.FirstSpace {
			query.Set("space", r.owner)
		}
		link := "/plugins/" + r.Name + "/lists?" + query.Encode()
		v.Elsewhere = append(v.Elsewhere, wordSource{Plugin: r.Name, Name: l.Title, Link: link})
	}
}

// saveBlockedWords applies the difference between two texts of the box, so that it keeps what others saved meanwhile.
func (g *Handlers) saveBlockedWords(c *edge.Call, s *site, before, after string) error {
	added, removed, err := wordChanges(before, after)
	if err != nil || len(added)+len(removed) == 0 {
		return err
	}
	return g.UpdateBuilderRules(c, s.wordsOwner(), func(rules *web.BuilderRules) error {
		return (&ruleSet{rules}).applyWords(added, removed)
	})
}

// applyWords changes the blocked words, and checks that the rules can be saved.
func (s *ruleSet) applyWords(added []string, removed map[string]bool) error {
	if err := s.changeBlockedWords(added, removed); err != nil {
		return err
	}
	if problem := new(conditions.Error); errors.As(s.Validate(), &problem) {
		return domain.InvalidField("words", "Nothing was saved: %s.", problem.Problem)
	}
	return s.CheckResume(func(r *conditions.Rule) bool { return blockedWordsOf(r) != nil })
}

// boxText shows entries one per line, in quotes if editing or copying the line would otherwise split it.
func boxText(entries []string) string {
	lines := make([]string, len(entries))
	for i, entry := range entries {
		lines[i] = singleSpaced(entry)
	}
	return lists.Pasted.Join(lines)
}

// singleSpaced returns an entry as the box shows it. Matching treats all white space alike.
func singleSpaced(entry string) string {
	return strings.Join(lists.AsTyped(strings.Fields(entry)), " ")
}

// wordChanges compares two texts of the box. A line of the first text is one stored entry, and stays as it is.
func wordChanges(before, after string) (added []string, removed map[string]bool, _ error) {
	stored := map[string]string{} // by line
	known := map[string]bool{"": true}
	removed = map[string]bool{}
	for line := range strings.Lines(before) {
		entry := singleSpaced(line)
		if entries := lists.Pasted.Split(line); len(entries) == 1 && boxText(entries) == entry {
			entry = singleSpaced(entries[0])
		}
		stored[singleSpaced(line)] = entry
		known[entry] = true
		removed[entry] = true
	}

	for line := range strings.Lines(after) {
		if entry, ok := stored[singleSpaced(line)]; ok {
			delete(removed, entry)
			continue
		}

		for _, entry := range lists.Pasted.Split(line) {
			entry = bareAddress(singleSpaced(entry))
			delete(removed, entry)
			if known[entry] {
				continue
			}
			if err := checkWord(entry); err != nil {
				return nil, nil, err
			}
			known[entry] = true
			added = append(added, entry)
		}
	}
	return added, removed, nil
}

// pastedAddress matches a web address as a browser shows it. Its group is the part that every link to it contains.
var pastedAddress = regexp.MustCompile(`^(?i:https?://(?:www\.)?|www\.)([^\s/]+\.[^\s/]+(?:/\S*?)?)/*$`)

// bareAddress removes the scheme, the "www." and the final slash from a web address, so that the entry blocks every
// spelling of it. It returns any other entry unchanged.
func bareAddress(entry string) string {
	if m := pastedAddress.FindStringSubmatch(entry); m != nil {
		return strings.TrimSuffix(m[1], "/")
	}
	return entry
}

func checkWord(entry string) error {
	if utf8.RuneCountInString(entry) > conditions.MaxEntry {
		return domain.InvalidField("words", "A word or phrase can have at most %d characters.", conditions.MaxEntry)
	}
	if flaw := conditions.WordFlaw(entry); flaw != "" {
		return domain.InvalidField("words", "Nothing was saved: %s.", flaw)
	}
	return nil
}

// changeBlockedWords creates the rule with its first word, and deletes it with its last.
func (s *ruleSet) changeBlockedWords(added []string, removed map[string]bool) error {
	present := lists.AsTyped(s.blockedWords())
	added = slices.DeleteFunc(slices.Clone(added), func(word string) bool { return slices.Contains(present, word) })
	if len(present) == 0 {
		s.addBlockedWordsRule()
	}

	var empty []string
	for i := range s.Rules {
		n := blockedWordsOf(&s.Rules[i])
		if n == nil {
			continue
		}
		words := slices.DeleteFunc(n.Strings(), func(word string) bool { return removed[singleSpaced(word)] })
		words = append(words, added...)
		added = nil
		if len(words) > conditions.MaxEntries {
			return domain.InvalidField("words", "The box takes up to %d entries. Put longer lists under Lists.",
				conditions.MaxEntries)
		}
		if len(words) == 0 {
			empty = append(empty, s.Rules[i].Name)
		}
		n.Value = words
	}

	for _, name := range empty {
		if err := s.remove(name); err != nil {
			return err
		}
	}
	return nil
}

func (s *ruleSet) addBlockedWordsRule() {
	name := blockedWordsRule
	for n := 2; s.find(name) != nil; n++ {
		name = fmt.Sprint(blockedWordsRule, " ", n)
	}
	s.Rules = append(s.Rules, conditions.Rule{
		Name:    name,
		Action:  conditions.Reject,
		Message: "It contains a blocked word.",
		When:    leaf(conditions.FieldContent, conditions.OpContainsWord, nil),
	})
}
