package conditions

import (
	"strconv"
	"strings"
)

// A sentence quotes this many entries of a leaf, and this many characters of each.
const (
	quotedEntries = 4
	quotedLength  = 40
)

// Sentence describes a valid leaf in English, without a final period: Text contains the word “a” or “b”.
func (n *Node) Sentence() string {
	f, param, _ := FieldOf(n.Field)
	op, _ := f.Operator(n.Op)
	s := f.Label
	if param != "" {
		s += " " + quote([]string{param})
	}
	s += " " + op.Label + " "
	switch op.Value {
	case Boolean:
		if yes, _ := n.Bool(); yes {
			return f.Yes
		}
		return f.No
	case Number:
		value, _ := n.Number()
		unit := f.Unit
		if value == 1 {
			unit = strings.TrimSuffix(unit, "s")
		}
		return strings.TrimSpace(s + strconv.FormatFloat(value, 'g', 10, 64) + " " + unit)
	}
	s += quote(n.Strings())
	if len(n.Except) > 0 {
		s += ", except in " + quote(n.Except)
	}
	return s
}

// Explanation is the sentence that decisions keep about a leaf.
func (n *Node) Explanation() string {
	if f, _, _ := FieldOf(n.Field); IsIdentifier(f.Name) {
		return f.Yes
	}
	return n.Sentence()
}

// Phrases splits a [Node.Sentence] into the parts that are translated one by one: the field, the operator and the
// values. Joined with spaces, they are the sentence again. A sentence of another form is one phrase.
func Phrases(sentence string) []string {
	phrases := []string{sentence}
	longest := 0
	for _, f := range Fields() {
		for _, op := range f.Operators {
			values, ok := strings.CutPrefix(sentence, f.Label+" "+op.Label+" ")
			if n := len(sentence) - len(values); ok && n > longest {
				phrases = []string{f.Label, op.Label, values}
				longest = n
				if first, last, ok := strings.Cut(values, "” or “"); ok {
					phrases = append(phrases[:2], first+"”", "or", "“"+last)
				}
			}
		}
	}
	return phrases
}

// quote lists alternatives: “a”, “b” or “c”.
func quote(entries []string) string {
	var parts []string
	for _, e := range entries[:min(len(entries), quotedEntries)] {
		if chars := []rune(e); len(chars) > quotedLength {
			e = string(chars[:quotedLength]) + "…"
		}
		parts = append(parts, "“"+e+"”")
	}
	if more := len(entries) - len(parts); more > 0 {
		parts = append(parts, strconv.Itoa(more)+" more")
	}
	return alternatives(parts)
}

func alternatives(parts []string) string {
	if last := len(parts) - 1; last > 0 {
		return strings.Join(parts[:last], ", ") + " or " + parts[last]
	}
	return strings.Join(parts, "")
}
