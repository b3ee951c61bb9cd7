package main

import (
	_ "embed"
	"fmt"
	"math/rand/v2"
	"strings"
)

//go:embed parts.txt
var commentParts string

// A generator combines parts into kinds of spam of which no openly licensed collection is known, and into the
// legitimate comments that resemble them. Both share most parts, so that the model learns the part that differs.
type generator struct {
	parts  map[string][]comment
	random *rand.Rand
	all    []comment
}

// newGenerator adds the short ones of some real comments as the part "real".
func newGenerator(comments []comment) *generator {
	g := &generator{parts: map[string][]comment{}, random: rand.New(rand.NewPCG(1, 2))}
	for _, section := range strings.Split(commentParts, "\n[")[1:] {
		name, lines, _ := strings.Cut(section, "]")
		g.parts[name] = linesOf(lines, comment{})
	}
	for _, c := range comments {
		if len(c.text) < 160 {
			g.parts["real"] = append(g.parts["real"], c)
		}
	}
	return g
}

func (g *generator) pick(part string) string {
	return g.parts[part][g.random.IntN(len(g.parts[part]))].text
}

func (g *generator) add(spam bool, parts ...string) {
	g.all = append(g.all, comment{source: "written", text: strings.Join(parts, " "), spam: spam})
}

func (g *generator) addBlogComments(rounds int) {
	pitch := func() string { return fmt.Sprintf(g.pick("pitch"), g.pick("product")) }
	for i := range rounds {
		g.add(true, g.pick("flattery"), pitch())
		g.add(true, g.pick([]string{"courtesy", "real"}[i%2]), pitch())
		g.add(true, pitch())
		g.add(false, g.pick("experience"))
		g.add(i%2 == 0, g.pick("flattery")) // ambiguous, so it is held only with a link
		g.add(false, g.pick("courtesy"), g.pick([]string{"courtesy", "real"}[i%2]))
		g.add(false, withLink(g.pick([]string{"courtesy", "real"}[i%2])+" "+g.pick("citation"), i/2))
	}
}

func (g *generator) addOffers(rounds int) {
	for i := range rounds {
		g.add(true, g.pick("trouble"), g.pick("savior"), g.pick("referral"))
		g.add(false, g.pick("trouble"), g.pick("real"))
		g.add(true, g.pick("offer"), g.pick("catch"))
		g.add(false, g.pick("offer"), g.pick("terms"), g.pick("reply"))
		g.add(false, g.pick("offer"), g.pick("terms"), g.pick("reply"))
		g.add(false, g.pick("position"), g.pick("employer"), g.pick("employer"), withLink(g.pick("application"), i))
		g.add(true, g.pick("real"), g.pick("helpline"))
		g.add(false, withLink(g.pick("occupation")+" "+g.pick("homepage"), i))
	}
}
