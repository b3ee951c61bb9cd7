package perspective

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"reflect"
	"strings"
	"testing"
)

// A speller writes random values in any syntax that Google's parser accepts.
type speller struct {
	*rand.Rand
	strings.Builder
}

func (s *speller) pick(from ...string) string { return from[s.IntN(len(from))] }

func (s *speller) token(t string) { s.WriteString(s.pick("", "", " ", "\n\t", "\v\f") + t) }

func (s *speller) text() string {
	quote, text := s.pick(`"`, `'`), ""
	s.token(quote)
	for range s.IntN(6) {
		c := s.pick(`"`, `'`, `\`, "\n", "\x00", "\v", ",", "}", "]", ":", "a", "n", "u", "é", " ")
		text += c
		switch {
		case s.IntN(5) == 0:
			c = fmt.Sprintf(`\u%04x`, []rune(c)[0])
		case c == "\v":
			c = s.pick(c, `\v`)
		case c == quote || c == `\` || c != "n" && c != "u" && s.IntN(3) == 0:
			c = `\` + c
		}
		s.WriteString(c)
	}
	s.WriteString(quote)
	return text
}

// each writes up to three elements between two brackets, perhaps with a trailing comma.
func (s *speller) each(open, end string, element func()) {
	s.token(open)
	for n := s.IntN(4); n > 0; n-- {
		if element(); n > 1 || s.IntN(2) == 0 {
			s.token(",")
		}
	}
	s.token(end)
}

func (s *speller) value(depth int) any {
	switch kind := s.IntN(2 + min(depth, 3)); kind {
	case 0:
		return s.text()
	case 1:
		word := s.pick("true", "null", "1.", "-.5", "2e+3", "0")
		s.token(word)
		return map[string]any{"true": true, "1.": 1.0, "-.5": -0.5, "2e+3": 2000.0, "0": 0.0}[word]
	case 2:
		list := []any{}
		s.each("[", "]", func() { list = append(list, s.value(depth-1)) })
		return list
	}
	object := map[string]any{}
	s.each("{", "}", func() {
		name := s.pick("", "text", "$x", "_1", "nullable", "SEVERE_TOXICITY")
		if s.token(name); name == "" {
			name = s.text()
		}
		s.token(":")
		object[name] = s.value(depth - 1)
	})
	return object
}

func TestEverySpellingDecodesToItsValue(t *testing.T) {
	for seed := range uint64(5000) {
		s := speller{Rand: rand.New(rand.NewPCG(seed, 0))}
		want := s.value(4)
		var got any
		if err := json.Unmarshal(toStrictJSON([]byte(s.String())), &got); err != nil || !reflect.DeepEqual(got, want) {
			t.Fatalf("seed %d: %q is %v, want %v: %v", seed, s.String(), got, want, err)
		}
	}
}

func TestMalformedJSONStaysMalformed(t *testing.T) {
	for _, in := range []string{
		``, `[,]`, `{,}`, `[1,,]`, `{a:,}`, `[1 2]`, `[tr ue]`, `{a:b}`, `{1:2}`, `{a:1`, `{a:'b"}`, `'a\'`, `'a\`,
		`{a:1},`, `[01]`, `[.5]`, `[1.e999]`, `{a b:1}`, `["\u12"]`, `{a:1}/* comment */`,
	} {
		if out := toStrictJSON([]byte(in)); json.Valid(out) {
			t.Errorf("%s is taken for %s", in, out)
		}
	}
}

func FuzzLenientJSON(f *testing.F) {
	f.Add([]byte(`{comment: {text: 'a\'b'}, languages: "en", requestedAttributes: {A: {scoreThreshold: "1",},}}`))
	f.Add([]byte(`{"comment":{"text":"a,}\\\/\ud83d","type":1},"x":[-1.5e3,null]}`))
	f.Fuzz(func(t *testing.T, in []byte) {
		_, _ = decode(in) // must not panic
		out := toStrictJSON(in)
		if len(out) > 6*len(in) {
			t.Fatalf("%d bytes grow to %d", len(in), len(out))
		}
		var want, got any
		if json.Unmarshal(in, &want) == nil && (json.Unmarshal(out, &got) != nil || !reflect.DeepEqual(got, want)) {
			t.Fatalf("the JSON %q becomes %q", in, out)
		}
	})
}
