package main

import (
	"fmt"
	"slices"
	"strings"

	"ticketing/plugins/trainer/spam"
)

// trainScams returns the model that the setting allow_ads uses to tell scams from offers. Its training data has many
// more legitimate offers than the spam model's, and leaves out spam that is merely advertising.
func (c *corpus) trainScams() *spam.Model {
	written := slices.DeleteFunc(slices.Clone(c.written), func(one comment) bool {
		return slices.Contains([]string{"spam promotion", "spam filler", "spam goods"}, one.group)
	})
	_, scams, _ := strings.Cut(writtenSpam, "\n# Scams that pose as small ads and job offers.")
	scams, _, _ = strings.Cut(scams, "\n#")
	g := newGenerator(c.forum)
	g.addOffers(rounds / 3)
	for i := range rounds {
		g.add(false, g.pick("offer"), g.pick("terms"), g.pick("sales talk"))
		g.add(false, g.pick("offer"), g.pick("sales talk"), g.pick("reply"))
		g.add(false, g.pick("terms"), g.pick("sales talk"))
		g.add(false, fmt.Sprintf(g.pick("small ad"), g.pick("thing")), g.pick("short reply"))
		g.add(false, g.pick("small job"), g.pick("short reply"))
		g.add(i%2 == 0, fmt.Sprintf(g.pick("small ad"), g.pick("thing")), g.pick([]string{"catch", "terms"}[i%2]))
		g.add(false, withLink(g.pick("employer")+" "+g.pick("sales talk"), i))
	}
	model := spam.NewModel(bias)
	model.Train(slices.Concat(thinned(c.ordinary, 1), thinned(c.forum, 1), thinned(g.all, 2), thinned(written, copies),
		thinned(linesOf(scams, comment{spam: true}), 4*copies), thinned(linesOf(writtenLegitimate, comment{}), copies)),
		epochs, learningRate)
	model.Shift(shift)
	return model
}
