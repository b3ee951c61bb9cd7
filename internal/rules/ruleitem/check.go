package ruleitem

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"unicode/utf8"

	"ticketing/domain"
	"ticketing/internal/text/locale"
)

// Limits of a test item.
const (
	maxEvaluations = 1_000 // with its repetitions and earlier items
	maxCounters    = 1_000
	maxAgeHours    = 1_000_000
)

const (
	formatText     = "text"
	formatMarkdown = "markdown"
	formatHTML     = "html"

	roleModerator = "moderator"
	roleOperator  = "operator"
)

// A Problem is a mistake in a test item.
type Problem struct {
	Path    string // within the item, such as earlier[0].format
	Message string // starts in lowercase, and has no final period
}

func problem(path, format string, args ...any) *Problem {
	return &Problem{path, fmt.Sprintf(format, args...)}
}

// Check returns the first mistake in a test item, or nil. It does not limit the length of plain text.
func Check(t *domain.TestItem) *Problem {
	if t.SecondsAgo != 0 {
		return problem("secondsAgo", "only an earlier item can have this property")
	}
	if p := cmp.Or(checkOne(t), checkState(t.State)); p != nil {
		return p
	}

	evaluations := times(t)
	ago := append(secondsAgo(t.Earlier), 0)
	for i, earlier := range t.Earlier {
		p := checkEarlier(earlier, t)
		if p == nil && ago[i]-int64(times(&earlier)-1) < ago[i+1] {
			p = problem("secondsAgo", "the item and its repetitions must precede the next item; list the oldest first")
		}
		if p != nil {
			p.Path = fmt.Sprintf("earlier[%d].%s", i, p.Path)
			return p
		}

		evaluations += times(&earlier)
		if evaluations > maxEvaluations {
			return problem("earlier", "a test can have at most %d items, including repetitions", maxEvaluations)
		}
	}
	return nil
}

func checkEarlier(earlier domain.TestItem, last *domain.TestItem) *Problem {
	var author domain.TestItem
	setAuthor(&author, &earlier)
	switch {
	case !reflect.ValueOf(author).IsZero():
		return problem("author", "an earlier item has the same author as the test's item")
	case len(earlier.Earlier) > 0:
		return problem("earlier", "earlier items cannot be nested")
	case earlier.State != nil:
		return problem("state", "only the test's item can have this property")
	case !earlier.At.IsZero():
		return problem("at", "use secondsAgo for an earlier item")
	}

	setAuthor(&earlier, last)
	return checkOne(&earlier)
}

func checkOne(t *domain.TestItem) *Problem {
	_, localeErr := locale.Parse(t.Locale)
	switch {
	case t.Decision != "":
		return problem("decision", `only a builder rule can refer to a decision; use "decision replay --test"`)
	case localeErr != nil:
		return problem("locale", "must be a language tag, such as pt-BR")
	case t.Repeat < 0 || t.Repeat > maxEvaluations:
		return problem("repeat", "must be from 0 to %d", maxEvaluations)
	case !(t.Author.AgeHours >= 0 && t.Author.AgeHours <= maxAgeHours):
		return problem("author.ageHours", "must be from 0 to %d", maxAgeHours)
	case !t.At.IsZero() && t.At.Unix() <= 0:
		return problem("at", "must be after 1970")
	case len(t.AltTexts) > len(t.Images):
		return problem("altTexts", "has more entries than images")
	}

	return cmp.Or(
		checkChoice("kind", t.Kind, "post", "comment"),
		checkChoice("format", t.Format, formatText, formatMarkdown, formatHTML),
		checkChoice("origin", t.Origin, OriginForum, OriginSpace, OriginAPI),
		checkChoice("author.role", t.Author.Role, "member", roleModerator, roleOperator),
		checkTags("tags", t.Tags),
		checkTags("staffTags", t.StaffTags),
		checkTopic(t),
		checkText(t),
		checkScores(t),
	)
}

func checkChoice(path, value string, choices ...string) *Problem {
	if value == "" || slices.Contains(choices, value) {
		return nil
	}
	last := len(choices) - 1
	return problem(path, "unknown value %.64q; use %s or %s", value, strings.Join(choices[:last], ", "), choices[last])
}

func checkTags(path string, tags domain.Tags) *Problem {
	if tags.Check() != nil {
		return problem(path, `must be up to %d tags as a post has them, such as "bug-report"`, domain.MaxTags)
	}
	return nil
}

func checkText(t *domain.TestItem) *Problem {
	switch {
	case t.Body != nil && !strings.HasPrefix(t.Text, *t.Body):
		return problem("body", "must be the start of the text; put the content into text")
	case t.Body != nil && t.Format != "":
		return problem("format", "cannot be combined with body, which turns off the conversion")
	case t.Format == formatMarkdown && t.Author.URL != "":
		return problem("format", "cannot be markdown with author.url, which only the Moderation API has")
	case t.Format == formatMarkdown && utf8.RuneCountInString(t.Text) > domain.MaxBody:
		return problem("text", "has more than %d characters", domain.MaxBody)
	case t.Format != formatHTML:
		return nil
	case len(t.Text) > MaxHTML:
		return problem("text", "has more than %d bytes", MaxHTML)
	}

	if _, _, err := FromHTML(t.Text); err != nil {
		return problem("text", "has too many nested or unclosed elements")
	}
	return nil
}

func checkScores(t *domain.TestItem) *Problem {
	p := cmp.Or(checkPercents("scores", t.Scores), checkPercents("labels", t.Labels))
	for _, labels := range t.PluginLabels {
		p = cmp.Or(p, checkPercents("pluginLabels", labels))
	}

	m := t.Model
	if p != nil || m == nil {
		return p
	}
	if m.Verdict == "" {
		return problem("model.verdict", "is missing")
	}
	return cmp.Or(
		checkChoice("model.verdict", m.Verdict, domain.ModelViolation, domain.ModelClean, domain.ModelUnknown),
		checkPercents("model.score", map[string]float64{"": m.Score}),
		checkPercents("model.labels", m.Labels),
	)
}

func checkPercents(path string, scores map[string]float64) *Problem {
	for _, percent := range scores {
		if !(percent >= 0 && percent <= 100) {
			return problem(path, "a score must be from 0 to 100")
		}
	}
	return nil
}

func checkState(s *domain.TestState) *Problem {
	if s == nil {
		return nil
	}
	if len(s.Counters) > maxCounters {
		return problem("state.counters", "has more than %d counters", maxCounters)
	}

	const malformed = `"hex:" must be followed by pairs of hexadecimal digits`
	for i, c := range s.Counters {
		if _, ok := DecodeBytes(c.Key); !ok {
			return problem(fmt.Sprintf("state.counters[%d].key", i), malformed)
		}
	}
	for key, value := range s.Values {
		_, keyOK := DecodeBytes(key)
		_, valueOK := DecodeBytes(value)
		if !keyOK || !valueOK {
			return problem("state.values", malformed)
		}
	}
	return nil
}
