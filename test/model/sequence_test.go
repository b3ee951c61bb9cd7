package model

import (
	"flag"
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"ticketing/test/cluster"
)

var (
	replay   = flag.String("steps", "", "the comma-separated seeds of one sequence to run")
	sample   = flag.Uint64("sample", 1, "in a full crawl, each person fetches one route in so many")
	patience = flag.Duration("patience", time.Minute, "how long a check may keep failing")
)

func TestMain(m *testing.M) {
	for name, value := range map[string]string{"seed": "8", "checks": "2", "steps": "20", "nofailfile": "true",
		"shrinktime": "2m"} {
		must(0, flag.Set("rapid."+name, value)) // the command line overrides these
	}
	os.Exit(cluster.Run(m))
}

// related returns an item with the posts that store and show it.
func (w *world) related(it *item) []*item {
	return filter(w.items, func(other *item) bool {
		return it != nil && (other == it || other == it.root() || other == it.post)
	})
}

// crawlShare is the share of routes, one in so many, that each person fetches after a step.
const crawlShare = 25

// step runs one action and the checks. afterWrite may disturb the server before they begin.
func (w *world) step(seed uint64, afterWrite func(*step)) {
	s := &step{world: w, seed: seed}
	before := map[*person]string{}
	for _, p := range w.people {
		before[p] = w.standing(p)
	}
	if !s.run() {
		return
	}
	afterWrite(s)
	w.noteReaders()
	w.checkState()
	for _, p := range filter(w.people, func(p *person) bool { return p.active() && w.standing(p) != before[p] }) {
		w.checkStanding(p)
	}
	w.checkRestrictions()
	items := w.related(s.touched)
	w.checkVisible(items)
	if s.touched != nil {
		w.checkSearch(s.touched)
	}
	p := s.someone((*person).active)
	w.eventually("counts", func() error { return w.checkCounts(p) })
	w.crawl(items, func(r route, p *person) bool { return s.oneIn(crawlShare) && r.admits(p) })
	w.checkMessages()
}

// checkEverything runs every check for every person and item. Each person fetches one route in share.
func (w *world) checkEverything(share uint64) {
	w.checkState()
	for _, p := range filter(w.people, (*person).active) {
		w.checkStanding(p)
	}
	w.checkRestrictions()
	w.checkVisible(w.items)
	for _, it := range w.items {
		w.checkSearch(it)
	}
	for _, p := range filter(w.people, (*person).active) {
		w.eventually("counts", func() error { return w.checkCounts(p) })
	}
	s := &step{world: w, seed: uint64(w.requests)}
	w.crawl(w.items, func(route, *person) bool { return s.oneIn(share) })
	w.checkMessages()
}

// play runs a sequence on a new single node, and then moves its data to new ones.
func (w *world) play(seeds []uint64) {
	w.start(w.withEmail)
	w.populate()
	for _, seed := range seeds {
		w.step(seed, func(*step) {})
	}
	w.checkEverything(*sample)
	w.restoreBackup()
	w.checkEverything(8 * *sample)
	if slices.Max(append(seeds, 1))%4 == 0 {
		w.waitADay()
		return
	}
	w.moveByExport()
	w.checkEverything(8 * *sample)
}

// attempt calls play in a subtest, whose servers stop when it ends. It returns the failure, with the steps so far.
func attempt(t *testing.T, patience time.Duration, used map[string]int, play func(*world)) (f *failure) {
	used["sequence"]++
	t.Run("sequence", func(t *testing.T) {
		w := newWorld(t, patience)
		defer func() {
			r := recover()
			t.Log("\n" + strings.Join(w.log, "\n")) // for -v
			if f, _ = r.(*failure); f != nil {
				f.detail = strings.Join(w.log, "\n") + "\n\n" + f.detail
			} else if r != nil {
				panic(r)
			}
			for name, n := range w.used {
				used[name] += n
			}
		}()
		play(w)
	})
	return f
}

// drawSeeds draws a sequence. rapid prefers small numbers, so each seed is made of unbiased bits.
func drawSeeds(t *rapid.T) (seeds []uint64) {
	seed := rapid.Custom(func(t *rapid.T) (n uint64) {
		for range 24 {
			if n <<= 1; rapid.Bool().Draw(t, "bit") {
				n++
			}
		}
		return n
	})
	for range 4 { // the length of one repetition varies too much
		t.Repeat(map[string]func(*rapid.T){"step": func(t *rapid.T) {
			if n := seed.Draw(t, "seed"); !slices.Contains(seeds, n) && len(seeds) < 120 {
				seeds = append(seeds, n)
			}
		}})
	}
	return seeds
}

func stepsFlag(seeds []uint64) string {
	return "-steps " + strings.ReplaceAll(strings.Trim(fmt.Sprint(seeds), "[]"), " ", ",")
}

func TestSequences(t *testing.T) {
	if *replay != "" {
		replaySteps(t)
		return
	}
	used, wait, shortest := map[string]int{}, *patience, ""
	defer func() {
		if t.Log(shortest); !t.Failed() && used["sequence"] > 1 && (used["email"] == 0 || used["webhook event"] == 0) {
			t.Errorf("no emails or no webhook events were checked: %v", used)
		}
	}()
	rapid.Check(t, func(rt *rapid.T) {
		seeds := drawSeeds(rt)
		if f := attempt(t, wait, used, func(w *world) { w.play(seeds) }); f != nil {
			wait = min(wait, 3*time.Second) // while the sequence is shortened
			shortest = fmt.Sprintf("\nThe check %q failed. Repeat it with %s\n\n%s", f.check,
				stepsFlag(seeds), f.detail)
			rt.Fatal(f.check)
		}
	})
}

func replaySteps(t *testing.T) {
	var seeds []uint64
	for field := range strings.FieldsFuncSeq(*replay, func(r rune) bool { return r == ',' }) {
		seeds = append(seeds, must(strconv.ParseUint(field, 10, 64)))
	}
	if f := attempt(t, *patience, map[string]int{}, func(w *world) { w.play(seeds) }); f != nil {
		t.Errorf("The check %q failed.\n\n%s", f.check, f.detail)
	}
}
