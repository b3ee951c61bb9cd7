package main

import (
	_ "embed"
	"fmt"
	"math/rand/v2"
	"strings"
)

//go:embed parts.txt
var commentParts string

// generated returns kinds of spam of which no openly licensed collection is known, and the legitimate comments that
// resemble them. Both share courtesies, offers and real sentences, so that the model learns the part that differs.
func generated(real []comment, rounds int) (all []comment) {
	parts, random := map[string][]comment{}, rand.New(rand.NewPCG(1, 2))
	for _, section := range strings.Split(commentParts, "\n[")[1:] {
		name, lines, _ := strings.Cut(section, "]")
		parts[name] = linesOf(lines, comment{})
	}
	for _, c := range real {
		if len(c.text) < 160 {
			parts["real"] = append(parts["real"], c)
		}
	}
	pick := func(name string) string { return parts[name][random.IntN(len(parts[name]))].text }
	pitch := func() string { return fmt.Sprintf(pick("pitch"), pick("product")) }
	add := func(spam bool, words ...string) {
		all = append(all, comment{source: "written", text: strings.Join(words, " "), spam: spam})
	}
	for i := range rounds {
		add(true, pick("flattery"), pitch())
		add(true, pick([]string{"courtesy", "real"}[i%2]), pitch())
		add(true, pitch())
		add(false, pick("experience"))
		add(i%2 == 0, pick("flattery")) // ambiguous, so it is held only with a link
		add(false, pick("courtesy"), pick([]string{"courtesy", "real"}[i%2]))
		add(false, withLink(pick([]string{"courtesy", "real"}[i%2])+" "+pick("citation"), i/2))
	}
	for i := range rounds / 5 {
		add(true, pick("trouble"), pick("savior"), pick("referral"))
		add(false, pick("trouble"), pick("real"))
		add(true, pick("offer"), pick("catch"))
		add(false, pick("offer"), pick("terms"), pick("reply"))
		add(false, pick("offer"), pick("terms"), pick("reply"))
		add(false, pick("position"), pick("employer"), pick("employer"), withLink(pick("application"), i))
		add(true, pick("real"), pick("helpline"))
		add(false, withLink(pick("occupation")+" "+pick("homepage"), i))
	}
	return all
}
