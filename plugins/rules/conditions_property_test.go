package rules_test

import (
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"ticketing/domain"
	"ticketing/internal/rules/conditions"
	"ticketing/internal/rules/ruleitem"
)

// A generator makes random rules and samples from a vocabulary that is small enough for them to match often.
type generator struct{ *rand.Rand }

func pick[T any](g generator, from ...T) T { return from[g.IntN(len(from))] }

func (g generator) some(from ...string) []string {
	return []string{pick(g, from...), pick(g, from...)}[:1+g.IntN(2)]
}

var (
	vocabulary = []string{"a", "ab", "b", "ba", "a b", "b a b", "1", "2"}
	hosts      = []string{"a.com", "b.a.com", "ba.com", "ab.org"}
	categories = []string{"a", "a-b", "b"}
	topicIDs   = []string{"04t038g89hy40b75xy2asam56g", "04t038g89hy40b75xy2asam570"}
)

func (g generator) phrase() string {
	var parts []string
	for range g.IntN(5) {
		parts = append(parts, pick(g, vocabulary...))
	}
	return pick(g, strings.ToLower, strings.ToUpper)(strings.Join(parts, " "))
}

func (g generator) leaf() conditions.Node {
	f := pick(g, conditions.Fields()...)
	op := pick(g, f.Operators...)
	if f.Name == conditions.FieldLanguage || op.Value == conditions.WordList || op.Value == conditions.DomainList {
		return g.leaf() // TestConditionsSearches covers these
	}
	n := conditions.Node{Field: f.Name, Op: op.Name, Value: map[conditions.ValueType]any{
		conditions.Words: g.some(vocabulary...), conditions.Domains: g.some(hosts...), conditions.Labels: g.some("x", "y"),
		conditions.Patterns: g.some(`^a`, `(?i)b\s+a`, `\d$`, `\bab?\b`), conditions.Boolean: g.IntN(2) == 0,
		conditions.Number: float64(g.IntN(3)), conditions.Identifiers: g.some("a", "ab", "1"),
		conditions.HashLists: g.some("x", "y"), conditions.Categories: g.some(categories...),
		conditions.TopicIDs: g.some(topicIDs...),
	}[op.Value]}
	if op.Value == conditions.Choice {
		n.Value = g.some(f.Choices...)
	}
	if f.Param != "" {
		n.Field += pick(g, "x", "y")
	}
	if op.Except && g.IntN(2) == 0 {
		n.Except = g.some(vocabulary...)
	}
	return n
}

func (g generator) node(depth int) conditions.Node {
	if depth == 0 {
		return g.leaf()
	}
	a, b := g.node(g.IntN(depth)), g.node(g.IntN(depth))
	return pick(g, conditions.Node{All: []conditions.Node{a, b}}, conditions.Node{Any: []conditions.Node{a, b}},
		conditions.Node{Not: &a})
}

func (g generator) sample() *domain.TestItem {
	small := func() uint32 { return g.Uint32N(3) }
	scores := func() map[string]float64 {
		return map[string]float64{pick(g, "x", "y", "z"): pick(g, 0, 1, 1.5, 69.99, 70)}
	}
	s := &domain.TestItem{Kind: pick(g, "post", "comment"), Text: g.phrase(),
		IsEdit: small() == 0, IsReply: small() == 0,
		Scores: scores(), Labels: scores(), Reports: small(), SimilarAuthors: small(), DomainAuthors: small(),
		Author: domain.TestAuthor{Name: g.phrase(), AgeHours: float64(g.IntN(5)) / 2, AgeUnknown: small() == 0,
			Approved: small(), Rejected: small(), Role: pick(g, "member", "moderator", "operator"),
			EmailVerified: pick(g, nil, new(true), new(false)), EmailDomain: pick(g, "", pick(g, hosts...)),
			Attributes: map[string]string{pick(g, "x", "y"): pick(g, g.phrase(), "1", "1.5")}}}
	if small() > 0 {
		s.Model = &domain.TestModel{Verdict: pick(g, "violation", "clean", "unknown"), Score: pick(g, 0, 1.5, 70),
			Labels: scores()}
	}
	s.Author.Handle, s.Author.ID = pick(g, "", "a", "AB", "ba1"), pick(g, "a", "ab", "ba1")
	if s.Kind == "post" {
		s.Title, s.Tags = g.phrase(), pick[domain.Tags](g, "", "a", "ab", "ba1")
	}
	for range g.IntN(3) {
		match := domain.RuleImageMatch{List: pick(g, "x", "y", "z"), Distance: uint8(small())}
		match.Exact = match.Distance == 0 && small() > 0
		s.Images = append(s.Images, domain.RuleImage{Width: small(), Height: small(), Animated: small() == 0,
			Matches: []domain.RuleImageMatch{match}})
	}
	for range g.IntN(3) {
		s.Text += " http://" + pick(g, hosts...) + pick(g, "", "/1")
	}

	s.NewDomains = new(small())
	s.Body = &s.Text // the reference evaluator appends no tags
	s.Source = strings.TrimSpace("a " + g.phrase())
	s.Attributes = map[string]string{pick(g, "x", "y"): pick(g, g.phrase(), "1", "1.5")}
	s.Author.Labels = g.some("x", "y", "z")
	if s.Text != "" { // otherwise it would be an event
		s.Type = pick(g, "", "a", "ab")
	}
	if s.IsEdit && small() > 0 {
		s.PreviousSource = new(pick(g, s.Source, g.phrase()))
	}
	if s.Kind == "post" {
		s.StaffTags = pick[domain.Tags](g, "", "x", "z")
	}
	if small() == 0 {
		g.moveToForum(s)
	}
	return s
}

// moveToForum turns external content into a post or a comment.
func (g generator) moveToForum(s *domain.TestItem) {
	s.Author.ID = ""
	if g.IntN(4) == 0 {
		s.Topic.Unknown = true
		return
	}

	s.Category = pick(g, "", pick(g, categories...))
	s.Topic.ID, _ = domain.ParseID(pick(g, topicIDs...))
	s.Topic.AgeHours = float64(1+g.IntN(5)) / 2
	if s.Kind == "comment" {
		s.Topic.ByAuthor = new(g.IntN(2) == 0)
		s.Topic.Tags = pick[domain.Tags](g, "", "x", "y z")
	}
}

// The reference evaluator follows docs/reference/conditions.md, and is as simple as possible.
const (
	no = iota
	unknown
	yes
)

func truth(b bool) int { return map[bool]int{true: yes}[b] }

func reference(n *conditions.Node, s *domain.TestItem) int {
	if n.Not != nil {
		return yes - reference(n.Not, s)
	}
	var children []int
	for _, child := range slices.Concat(n.All, n.Any) {
		children = append(children, reference(&child, s))
	}
	if n.All != nil {
		return slices.Min(children)
	} else if n.Any != nil {
		return slices.Max(children)
	}
	values, known := valuesOf(n.Field, s)
	if want, ok := n.Number(); ok && known {
		have, err := strconv.ParseFloat(values[0], 64)
		if known = err == nil; known {
			return truth(map[string]bool{"lt": have < want, "lte": have <= want, "eq": have == want, "gte": have >= want,
				"gt": have > want}[n.Op])
		}
	}
	if !known {
		return unknown
	}
	return truth(slices.ContainsFunc(values, func(v string) bool { return satisfies(n, v) }))
}

func valuesOf(field string, s *domain.TestItem) (values []string, known bool) {
	var urls, domains, labels []string
	for _, rest := range strings.Split(s.Text, " http://")[1:] {
		urls, domains = append(urls, rest), append(domains, strings.TrimSuffix(rest, "/1"))
	}
	for label, score := range s.Labels {
		if score >= 70 {
			labels = append(labels, label)
		}
	}
	a, post := &s.Author, s.Kind == "post"
	all := map[string]any{"text": s.Text, "content": []string{s.Text, s.Title}, "length": len(s.Text), "kind": s.Kind,
		"isEdit": s.IsEdit, "isReply": s.IsReply, "links.domain": domains, "links.url": urls, "links.count": len(urls),
		"author.approved": a.Approved, "author.rejected": a.Rejected, "author.role": a.Role, "labels": labels,
		"reports": s.Reports, "raid.similarAuthors": s.SimilarAuthors, "raid.domainAuthors": s.DomainAuthors}
	add := func(field string, known bool, value any) {
		if known {
			all[field] = value
		}
	}
	if m := s.Model; m != nil {
		all["model.verdict"] = m.Verdict
		add("model.score", m.Verdict != "unknown", m.Score)
		if label, ok := strings.CutPrefix(field, "model.labelScore."); ok {
			add(field, m.Verdict != "unknown", m.Labels[label])
		}
	}
	maps.Copy(all, imageValues(s.Images))
	add("title", post, s.Title)
	add("tags", post, append(s.Tags.List(), s.StaffTags.List()...))
	add("staffTags", post, s.StaffTags.List())
	add("source", true, s.Source)
	add("links.newDomains", true, *s.NewDomains)
	add("addedLines", !s.IsEdit, s.Source)
	if previous := s.PreviousSource; previous != nil {
		all["previousSource"] = *previous
		all["addedLines"] = s.Source
		if strings.TrimSpace(*previous) == strings.TrimSpace(s.Source) {
			all["addedLines"] = ""
		}
	}
	add("type", true, s.Type)
	add("author.labels", true, a.Labels)
	add("author.ageHours", !a.AgeUnknown, a.AgeHours)
	add("author.emailVerified", a.EmailVerified != nil, a.EmailVerified != nil && *a.EmailVerified)
	add("author.emailDomain", a.EmailDomain != "", a.EmailDomain)
	add("author.handle", a.Handle != "", a.Handle)
	if field == "author.id" {
		all[field] = ruleitem.Build(s).AuthorID() // made up, unless the author is external
	}
	add("origin", a.ID != "", "api")
	add("origin", a.ID == "", "forum")
	if a.ID == "" && !s.Topic.Unknown {
		all["category"] = s.Category
		all["topic.ageHours"] = s.Topic.AgeHours
		all["topic.id"] = s.Topic.ID.String()
		all["topic.byAuthor"] = post || *s.Topic.ByAuthor
		all["topic.tags"] = s.Topic.Tags.List()
		add("topic.tags", post, all["tags"])
	}
	add("author.name", a.Name != "", a.Name)
	for _, key := range []string{"x", "y"} {
		attribute, ok := a.Attributes[key]
		add("author.attributes."+key, ok, attribute)
		attribute, ok = s.Attributes[key]
		add("attributes."+key, ok, attribute)
		score, ok := s.Scores[key]
		add("score."+key, ok, score)
		score, ok = s.Labels[key]
		add("labelScore."+key, ok, score)
	}
	if list, ok := all[field].([]string); ok {
		return list, true
	}
	return []string{fmt.Sprint(all[field])}, all[field] != nil
}

func imageValues(images []domain.RuleImage) map[string]any {
	var lists, exact []string
	all := map[string]any{"images.count": len(images), "images.animated": false}
	for _, img := range images {
		if side, _ := all["images.longestSide"].(uint32); max(img.Width, img.Height) > side {
			all["images.longestSide"] = max(img.Width, img.Height)
		}
		if img.Animated {
			all["images.animated"] = true
		}
		m := img.Matches[0]
		if lists = append(lists, m.List); m.Exact {
			exact = append(exact, m.List)
		}
		if distance, ok := all["images.distance."+m.List].(uint8); !ok || m.Distance < distance {
			all["images.distance."+m.List] = m.Distance
		}
	}
	all["images.lists"], all["images.exactLists"] = lists, exact
	return all
}

func satisfies(n *conditions.Node, value string) bool {
	if want, ok := n.Bool(); ok {
		return value == fmt.Sprint(want)
	}
	lower := strings.TrimSpace(strings.ToLower(value))
	return (n.Op == "outsideDomains") != slices.ContainsFunc(n.Strings(), func(entry string) bool {
		switch n.Op {
		case "matches":
			return regexp.MustCompile(entry).MatchString(value)
		case "startsWith":
			return strings.HasPrefix(lower, entry)
		case "endsWith":
			return strings.HasSuffix(lower, entry)
		case "inDomains", "outsideDomains":
			return strings.HasSuffix("."+lower, "."+entry)
		case "contains", "containsWord":
			return slices.ContainsFunc(occurrences(lower, entry, n.Op == "containsWord"), func(at int) bool {
				return !slices.ContainsFunc(n.Except, func(except string) bool {
					return slices.ContainsFunc(occurrences(lower, except, true), func(from int) bool {
						return from <= at && at+len(entry) <= from+len(except)
					})
				})
			})
		}
		return lower == entry
	})
}

func occurrences(text, entry string, wholeWord bool) (starts []int) {
	boundary := func(i int) bool { return i < 0 || i >= len(text) || strings.ContainsRune(" .:/", rune(text[i])) }
	for i := range text {
		if strings.HasPrefix(text[i:], entry) && (!wholeWord || boundary(i-1) && boundary(i+len(entry))) {
			starts = append(starts, i)
		}
	}
	return starts
}

func TestConditionsAgreeWithReference(t *testing.T) {
	h, seen := newRuleHost(t), map[int]int{}
	for seed := range uint64(100) {
		g, config := generator{rand.New(rand.NewPCG(seed, 0))}, conditions.Config{JudgeStaff: true}
		for i := range 8 {
			config.Rules = append(config.Rules, conditions.Rule{Name: strconv.Itoa(i), When: g.node(g.IntN(4))})
		}
		text, _ := config.Marshal()
		j := h.open(t, builtinRule("conditions", string(text)))
		for range 30 {
			s := g.sample()
			item := ruleitem.Build(s)
			outcomes := item.Scenario.Outcomes
			o := j.Judge(item, &domain.StateWithOutcomes{Outcomes: outcomes}).Outcomes[0]
			for _, r := range config.Rules {
				want := reference(&r.When, s)
				if seen[want]++; o.Failure != "" || strings.Contains(matchNames(o), r.Name) != (want == yes) {
					shown, _ := json.Marshal([]any{r.When, s})
					t.Fatalf("seed %d: want %d, got matches %q, failure %q: %s", seed, want, matchNames(o), o.Failure, shown)
				}
			}
		}
	}
	if min(seen[no], seen[unknown], seen[yes]) < 2_000 {
		t.Errorf("the results are too one-sided: %v", seen)
	}
}

// legacyConfig returns a random configuration for version 1.
func (g generator) legacyConfig() []byte {
	config := map[string]any{"judge_staff": g.IntN(2) == 0}
	for _, group := range []string{"match", "regex", "any"} {
		list := []map[string]any{}
		for range g.IntN(3) {
			c := map[string]any{"label": "l", "detail": g.phrase(), "action": pick(g, "flag", "hold", "reject"),
				"younger_hours": 1 + g.IntN(2), "approved_below": 1 + g.IntN(2), "links": 1 + g.IntN(2),
				"kind": pick(g, "post", "comment")}
			if group == "match" {
				c["words"], c["domains"] = g.some("a*", "b a", "1"), g.some(hosts...)
			} else if group == "regex" {
				c["patterns"] = g.some(`^a`, `(?i)b\s+a`)
			}
			for _, key := range strings.Fields("label detail action younger_hours approved_below links kind words domains") {
				if g.IntN(3) > 0 {
					delete(c, key)
				}
			}
			list = append(list, c)
		}
		config[group] = list
	}
	text, _ := json.Marshal(config)
	return text
}

// Version 2 gives the results of version 1 for its configurations, and the same actions after converting them to rules.
func TestConditionsAgreeWithVersion1(t *testing.T) {
	v1, err := os.ReadFile("testdata/conditions-1.0.0.wasm")
	if err != nil {
		t.Fatal(err)
	}
	h, verdict := newRuleHost(t, v1), func(o domain.RuleOutcome) string {
		return fmt.Sprint(o.Failure, o.Action, o.Score, o.Severe, o.Code, o.Labels, o.Detail, o.Review, o.Matches)
	}
	for seed := range uint64(60) {
		g := generator{rand.New(rand.NewPCG(seed, 1))}
		config := g.legacyConfig()
		parsed, err := conditions.Parse(config)
		if err != nil {
			t.Fatal(err)
		}
		parsed.Upgrade()
		upgraded, _ := parsed.Marshal()
		if parsed.Regex != nil || parsed.Any != nil {
			t.Fatalf("seed %d: %s was not converted: %s", seed, config, upgraded)
		}
		old := h.open(t, domain.Rule{Name: "conditions", Active: domain.DigestOf(v1), Config: config})
		same, converted := h.open(t, builtinRule("conditions", string(config))), h.open(t, builtinRule("conditions", string(upgraded)))
		for range 30 {
			item := ruleitem.Build(g.sample())
			// Version 1 counts a URL without a path as two links, and links.count does not.
			item.Text = strings.NewReplacer(".com", ".com/", ".org", ".org/").Replace(item.Text)
			want, got := old.Judge(item, nil).Outcomes[0], converted.Judge(item, nil).Outcomes[0]
			if now := same.Judge(item, nil).Outcomes[0]; verdict(now) != verdict(want) || got.Action != want.Action {
				t.Fatalf("seed %d: %s on %+v:\n%s\n%s\n%s", seed, config, item, verdict(want), verdict(now), verdict(got))
			}
		}
	}
}
