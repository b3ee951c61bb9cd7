package learning

import "ticketing/plugins/trainer/spam"

// The functions in this file have counterparts in the rule's text.h. FuzzMarginsMatchTheRule keeps them in step.

// readable returns the start of a text without invisible characters, with ASCII for full-width forms, and with one
// space or line break for each run of them. Padding that readers do not see therefore cannot use up the model's input.
func readable(text string) string {
	out := make([]byte, 0, min(len(text), spam.MaxInput+3))
	last := rune(' ')
	for _, r := range text {
		switch {
		case len(out) >= spam.MaxInput:
			return string(out[:spam.MaxInput])
		case r == 0xad || (0x200b <= r && r <= 0x200f) || (0x2060 <= r && r <= 0x2064) || r == 0xfeff:
			continue
		case '！' <= r && r <= '～':
			r += '!' - '！'
		case (r <= ' ' && r != '\n') || r == 0xa0 || (0x2000 <= r && r <= 0x200a) || r == 0x3000:
			r = ' '
		}
		if r > ' ' || last > ' ' {
			out = append(out, string(r)...)
			last = r
		}
	}
	return string(out[:min(len(out), spam.MaxInput)])
}

// questionShare returns the share of the bytes that are in sentences with a question mark. A question about a topic
// has the same n-grams as a post on it.
func questionShare(texts ...string) float64 {
	asked := 0
	total := 0
	for _, text := range texts {
		start := 0
		for i := range len(text) {
			if c := text[i]; i+1 < len(text) && text[i+1] > ' ' && c != '\n' { // as in a URL
				continue
			} else if c == '?' {
				asked += i + 1 - start
				start = i + 1
			} else if c == '.' || c == '!' || c == '\n' {
				start = i + 1
			}
		}
		total += len(text)
	}
	return float64(asked) / float64(max(total, 1))
}
