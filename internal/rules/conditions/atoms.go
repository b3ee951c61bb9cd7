package conditions

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"ticketing/domain"
	"ticketing/internal/text/lists"
)

// An atom compares one field with one value. A leaf is true if one of its atoms is.
type atom struct {
	field, op string
	// numeric atoms also stand for choices and Booleans, by their position.
	numeric bool
	number  float64
	// entry is in lowercase where the operator ignores case, and folded has its other variants unified too.
	entry, folded string
	except        string
}

// atomsOf splits a valid leaf.
func atomsOf(n *Node) (all []atom) {
	f, _, _ := FieldOf(n.Field)
	op, _ := f.Operator(n.Op)
	if number, ok := n.Number(); ok {
		return []atom{{field: n.Field, op: n.Op, numeric: true, number: number}}
	} else if yes, ok := n.Bool(); ok {
		return []atom{{field: n.Field, op: OpEq, numeric: true, number: map[bool]float64{true: 1}[yes]}}
	} else if n.Op == OpOutsideDomains || n.Op == OpOutsideList { // true only if no entry matches
		return []atom{{field: n.Field, op: n.Op, entry: strings.ToLower(strings.Join(n.Strings(), "\n"))}}
	}
	except := strings.Join(n.Except, "\n")
	for _, entry := range n.Strings() {
		a := atom{field: n.Field, op: n.Op, entry: entry, folded: entry, except: except}
		switch op.Value {
		case Choice:
			a = atom{field: n.Field, op: OpEq, numeric: true, number: float64(slices.Index(f.Choices, entry))}
		case Languages, Categories:
			a.op = OpEquals
		case Identifiers:
			a.entry, a.folded = IdentifierOf(f.Name, entry), IdentifierOf(f.Name, entry)
		case Words:
			a.entry, a.folded = strings.ToLower(strings.Join(strings.Fields(entry), " ")),
				fold(strings.Trim(entry, "*"))
		case Domains:
			a.entry = strings.ToLower(entry)
			a.folded, _ = lists.Domain(entry)
		}
		if f.Name == FieldContent {
			a.field = FieldTitle
			all = append(all, a)
			a.field = FieldText
		}
		all = append(all, a)
	}
	return all
}

// complementOf returns the leaf that is true whenever n is false, if n is an allowlist of email domains. An allowlist
// of links has none, because there can be several links.
func complementOf(n *Node) *Node {
	if op := map[string]string{OpOutsideDomains: OpInDomains, OpOutsideList: OpInList}[n.Op]; op != "" &&
		n.Field == FieldEmailDomain {
		return &Node{Field: n.Field, Op: op, Value: n.Value}
	}
	return nil
}

// needsLink reports whether a leaf can be true only if the content has a link. A listed domain also counts in an email
// address, for example.
func needsLink(n *Node) bool {
	return n.Field == FieldLinkURL || (n.Field == FieldLinkDomain && n.Op != OpInDomains && n.Op != OpInList)
}

// conflicts reports whether two literals about the same text cannot both hold.
func (l literal) conflicts(o literal) bool {
	switch {
	case l.holds && o.holds:
		hasSeveral := l.field == FieldLinkDomain || l.field == FieldLinkURL || l.field == FieldLabels ||
			l.field == FieldTags || l.field == FieldStaffTags || l.field == FieldTopicTags ||
			l.field == FieldAuthorLabels || isAboutImages(l.field)
		return !hasSeveral && (l.excludes(o.atom) || o.excludes(l.atom))
	case l.holds:
		return l.implies(o.atom)
	}
	return o.holds && o.implies(l.atom)
}

// isLiteral reports whether an atom requires the text to contain its entry.
func (a *atom) isLiteral() bool {
	return a.op == OpContainsWord || a.op == OpContains || a.op == OpStartsWith || a.op == OpEndsWith ||
		a.op == OpEquals
}

// implies reports whether b is true whenever a is.
func (a *atom) implies(b *atom) bool {
	switch have, want := strings.Trim(a.entry, "*"), strings.Trim(b.entry, "*"); {
	case a.op == b.op && a.entry == b.entry:
		return b.except == "" || a.except == b.except
	case a.op == OpInDomains && b.op == OpInDomains:
		return strings.HasSuffix(a.entry, "."+b.entry)
	case !a.isLiteral() || b.except != "":
		return false
	case b.op == OpContains:
		return strings.Contains(have, want)
	case b.op == OpStartsWith:
		return (a.op == b.op || a.op == OpEquals) && strings.HasPrefix(have, want)
	case b.op == OpEndsWith:
		return (a.op == b.op || a.op == OpEquals) && strings.HasSuffix(have, want)
	}
	return b.op == OpContainsWord && (a.op == b.op || a.op == OpEquals) &&
		strings.Contains(" "+a.entry+" ", " "+b.entry+" ")
}

// excludes reports whether b is false whenever a is true, for a field that has one value.
func (a *atom) excludes(b *atom) bool {
	x := a.folded
	y := b.folded
	switch {
	case a.op == OpInDomains && b.op == a.op:
		x = "." + strings.TrimPrefix(x, ".")
		y = "." + strings.TrimPrefix(y, ".")
		return !strings.HasSuffix(x, y) && !strings.HasSuffix(y, x)
	case a.op == OpEquals && b.isLiteral():
		return !strings.Contains(x, y) || (b.op == OpStartsWith && !strings.HasPrefix(x, y)) ||
			(b.op == OpEndsWith && !strings.HasSuffix(x, y))
	case a.op == OpStartsWith && b.op == a.op:
		return !strings.HasPrefix(x, y) && !strings.HasPrefix(y, x)
	}
	return a.op == OpEndsWith && b.op == a.op && !strings.HasSuffix(x, y) && !strings.HasSuffix(y, x)
}

// maxRaidAuthors is where raid detection stops counting.
const maxRaidAuthors = 64

// rangeOf returns the lowest and the highest value that a numeric field has in content.
func rangeOf(f Field) (low, high float64) {
	switch {
	case f.Choices != nil:
		return 0, float64(len(f.Choices) - 1)
	case f.No != "":
		return 0, 1
	case f.Name == FieldAttribute, f.Name == FieldItemAttribute:
		return math.Inf(-1), math.Inf(1)
	case f.Name == FieldLength: // content with images needs no text
		return 0, domain.MaxBody
	case f.Name == FieldLinkCount:
		return 0, domain.MaxBody + domain.MaxTitle
	case f.Name == FieldSimilarAuthors, f.Name == FieldDomainAuthors:
		return 0, maxRaidAuthors
	case f.Max < maxCount:
		return 0, f.Max
	}
	return 0, math.Inf(1)
}

func describeRange(f Field) string {
	low, high := rangeOf(f)
	if math.IsInf(high, 1) {
		return "the value is never negative"
	}
	return fmt.Sprintf("the value is always from %.0f to %.0f", low, high)
}

// someNumberFits reports whether a value of a field satisfies all literals about it. It is enough to try the compared
// numbers, their neighbors and the ends of the range.
func someNumberFits(all []literal) bool {
	f, _, _ := FieldOf(all[0].field)
	low, high := rangeOf(f)
	candidates := []float64{low, high}
	for _, l := range all {
		below := math.Nextafter(l.number, math.Inf(-1))
		above := math.Nextafter(l.number, math.Inf(1))
		if f.Whole || f.Choices != nil || f.No != "" {
			below = l.number - 1
			above = l.number + 1
		}
		candidates = append(candidates, below, l.number, above)
	}
	return slices.ContainsFunc(candidates, func(x float64) bool {
		return low <= x && x <= high &&
			!slices.ContainsFunc(all, func(l literal) bool { return Compare(x, l.op, l.number) != l.holds })
	})
}

// Compare applies a numeric operator.
func Compare(value float64, op string, number float64) bool {
	switch op {
	case OpLess:
		return value < number
	case OpAtMost:
		return value <= number
	case OpAtLeast:
		return value >= number
	case OpMore:
		return value > number
	}
	return value == number
}
