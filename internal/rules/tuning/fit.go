package tuning

import "math"

// A risk has, for each dial and level, the probability that an item is a violation.
type risk [dials][maxStep + 1]float64

// fitRisk estimates the risk by weighted isotonic regression. A label counts toward the dial that gave the item the
// higher level, so that spam does not make low toxicity scores look risky.
func fitRisk(p *period) (r risk) {
	var blocks [dials][maxStep + 1]block
	for _, s := range p.strata {
		for _, l := range s.labels {
			if l.Base != Published {
				continue
			}
			dial := 0
			if l.Levels[1] > l.Levels[0] {
				dial = 1
			}
			b := &blocks[dial][l.Levels[dial]]
			b.weight += l.weight
			if l.violation {
				b.violations += l.weight
			}
		}
	}
	for dial := range r {
		r[dial] = isotonic(blocks[dial])
	}
	return r
}

// A block is a run of levels that share one probability.
type block struct {
	violations, weight float64
	levels             int
}

func (b block) mean() float64 { return b.violations / b.weight }

// isotonic pools adjacent levels until the probabilities rise with the level. A weak prior fills the levels without
// labels, and a slight slope orders those within a block.
func isotonic(levels [maxStep + 1]block) (p [maxStep + 1]float64) {
	const priorWeight, slope = 0.1, 0.01
	var pooled []block
	for level, b := range levels {
		b = block{b.violations + priorWeight*float64(level)/maxStep, b.weight + priorWeight, 1}
		for len(pooled) > 0 && pooled[len(pooled)-1].mean() >= b.mean() {
			last := pooled[len(pooled)-1]
			pooled = pooled[:len(pooled)-1]
			b = block{b.violations + last.violations, b.weight + last.weight, b.levels + last.levels}
		}
		pooled = append(pooled, b)
	}
	level := 0
	for _, b := range pooled {
		for range b.levels {
			p[level] = b.mean() + slope*float64(level)/maxStep
			level++
		}
	}
	return p
}

// A grid has the daily queue and the expected missed violations of one period, for every choice of steps.
type grid struct {
	cells            [maxStep + 2][maxStep + 2]cell // the items that pass at the steps that are the indexes
	most             float64                        // the queue if nothing passes
	current, highest steps
}

type cell struct{ saved, missed float64 }

func newGrid(p *period, r *risk, all []*Dial) *grid {
	g := &grid{current: steps{1, 1}, highest: steps{1, 1}} // a missing dial has the level 0, which never holds
	for i, d := range all {
		g.current[i], g.highest[i] = d.current, d.highest
	}
	for i := range p.items {
		it := &p.items[i]
		if it.Base != Stopped || it.Disputed {
			g.most += 1 / p.Days
		}
		if it.Base != Published {
			continue
		}
		c := &g.cells[it.Levels[0]+1][it.Levels[1]+1]
		c.missed += max(r[0][it.Levels[0]], r[1][it.Levels[1]]) / p.Days
		if !it.Disputed {
			c.saved += 1 / p.Days
		}
	}
	for a := 1; a < len(g.cells); a++ {
		var row cell
		for b := 1; b < len(g.cells); b++ {
			row = cell{row.saved + g.cells[a][b].saved, row.missed + g.cells[a][b].missed}
			g.cells[a][b] = cell{row.saved + g.cells[a-1][b].saved, row.missed + g.cells[a-1][b].missed}
		}
	}
	return g
}

func (g *grid) queue(s steps) float64  { return max(g.most-g.cells[s[0]][s[1]].saved, 0) }
func (g *grid) missed(s steps) float64 { return g.cells[s[0]][s[1]].missed }

// epsilon is far less than one item in the longest period, and far more than the rounding errors of a grid.
const epsilon = 1e-6

// best returns the steps that miss the least within a budget, and among equals those closest to the current ones. If no
// steps meet the budget, it returns the most lenient ones and false.
func (g *grid) best(budget float64) (best steps, ok bool) {
	best, least := g.highest, math.Inf(1)
	for a := 1; a <= g.highest[0]; a++ {
		for b := 1; b <= g.highest[1]; b++ {
			s := steps{a, b}
			cost := g.missed(s) + epsilon*(math.Abs(float64(a-g.current[0]))+math.Abs(float64(b-g.current[1])))
			if cost < least && g.queue(s) <= budget+epsilon {
				best = s
				least = cost
				ok = true
			}
		}
	}
	return best, ok
}

// propose is best, but keeps the current steps if they use the budget and are nearly as good. Otherwise every run would
// propose a small change that is only noise.
func (g *grid) propose(budget float64) (_ steps, ok bool) {
	const nearlyAsGood = 1.05
	best, ok := g.best(budget)
	if math.Abs(g.queue(g.current)-budget) <= tolerance/2*budget && g.missed(g.current) <= nearlyAsGood*g.missed(best) {
		return g.current, true
	}
	return best, ok
}
