//go:build amd64 || arm64

package host_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"ticketing/domain"
	"ticketing/plugins/host"
	"ticketing/plugins/javascript"
	"ticketing/plugins/memstate"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/hosttest"
)

// largeRule has a heap like that of a library. It reports what earlier calls have left in it.
func largeRule(t *testing.T, source hosttest.Source, name string) domain.Rule {
	t.Helper()
	const script = `
		import { increment } from "ticketing"
		const table = new Uint8Array(2000000).fill(1), seen = []
		export default ({ text }) => {
			const calls = increment("calls", 60)
			let sum = seen.push(text)
			for (let i = 0; i < table.length; i += text === "all" ? 4000 : 200000) sum += table[i]++
			if (text === "throw") throw new Error("thrown")
			while (text === "loop") seen.push({})
			if (text === "grow") sum += new Uint8Array(5000000).length
			return { detail: sum + " " + calls }
		}`
	module, err := javascript.Build(javascript.Source{
		Project: domain.ScriptProject{Script: script},
		Manifest: []byte(`{"name": "script", "abi": "ticketing/1", "capabilities": ["counters"],
			"limits": {"fuel": 20000000}}`),
	})
	if err != nil {
		t.Fatal(err)
	}
	return domain.Rule{Name: name, Active: store(source, module)}
}

func hostWithImages(t *testing.T, source hosttest.Source, dir string, limit int64) *host.Host {
	h := host.NewUntimed(source, host.Options{
		CodeCache:  sharedCode,
		PoolMemory: limit,
		ImageDir:   func() string { return dir },
	})
	t.Cleanup(h.Close)
	return h
}

// openImages returns the paths of this process's descriptors for files in a directory.
func openImages(dir string) (paths []string) {
	all, _ := filepath.Glob("/proc/self/fd/*")
	for _, fd := range all {
		if target, _ := os.Readlink(fd); strings.HasPrefix(target, dir+"/") {
			paths = append(paths, fd)
		}
	}
	return paths
}

func detailOf(t *testing.T, j domain.Judge, text string) string {
	t.Helper()
	o := one(t, j, comment(text), memstate.New())
	return o.Failure + o.Detail
}

func TestImageChangesNoOutcome(t *testing.T) {
	texts := []string{"plain", "all", "plain", "throw", "plain", "grow", "all", "loop", "plain"}
	for name, limit := range map[string]int64{"kept": 0, "restored": 1 << 20, "started again": 1} {
		t.Run(name, func(t *testing.T) {
			source := hosttest.NewSource()
			rule := largeRule(t, source, "r")
			dir := t.TempDir()
			h := hostWithImages(t, source, dir, limit)
			mapped := late(t, h, ruleSet(0, rule))
			plain := late(t, hostWithPool(t, source, 0), ruleSet(0, rule))

			for _, text := range texts {
				got := one(t, mapped, comment(text), memstate.New())
				want := one(t, plain, comment(text), memstate.New())
				got.Micros = want.Micros
				assert.Equal(t, text, got, want)
				assert.Equal(t, text+" fails", got.Failure != "", text == "throw" || text == "loop")
			}
			assert.Equal(t, "the script has an image", len(openImages(dir)) == 1, limit != 1)
		})
	}
}

func TestImageIsDeletedWithItsRule(t *testing.T) {
	source := hosttest.NewSource()
	dir := t.TempDir()
	h := hostWithImages(t, source, dir, 3<<20)
	set := ruleSet(0, largeRule(t, source, "a/r"), largeRule(t, source, "b/r"))

	var shards sync.WaitGroup
	var judges []domain.Judge
	for range 4 {
		j := late(t, h, set)
		judges = append(judges, j)
		shards.Go(func() {
			for _, text := range []string{"plain", "throw", "all", "plain"} {
				for _, o := range j.Judge(comment(text), memstate.New()).Outcomes {
					assert.Equal(t, text+" fails", o.Failure != "", text == "throw")
				}
			}
		})
	}
	shards.Wait()
	assert.Equal(t, "images for two sites", len(openImages(dir)), 2)

	for _, j := range judges {
		j.Close()
	}
	maps, _ := os.ReadFile("/proc/self/maps")
	assert.Equal(t, "images without the rules", len(openImages(dir))+strings.Count(string(maps), dir), 0)
	assert.Equal(t, "counted memory", h.MappedMemory()+h.PoolBytes(), 0)
}

// A start costs hundreds of restores, and an image that no instance maps needs no RAM.
func TestImagesOutlastTheirInstances(t *testing.T) {
	source := hosttest.NewSource()
	dir := t.TempDir()
	const limit = 2 << 20
	h := hostWithImages(t, source, dir, limit)
	var all []domain.Rule
	for i := range 8 {
		all = append(all, largeRule(t, source, fmt.Sprint("r", i)))
	}

	j := late(t, h, ruleSet(0, all...))
	for range 3 {
		assert.Equal(t, "a failure", failure(j.Judge(comment("plain"), memstate.New())), "")
	}
	assert.Equal(t, "images", len(openImages(dir)), len(all))
	if mapped := h.MappedMemory(); mapped == 0 || mapped > limit {
		t.Errorf("the instances take %d bytes", mapped)
	}
}

func TestImageHasNoItem(t *testing.T) {
	source := hosttest.NewSource()
	dir := t.TempDir()
	j := late(t, hostWithImages(t, source, dir, 0), ruleSet(0, largeRule(t, source, "r")))
	detailOf(t, j, "a private remark")

	image, err := os.ReadFile(openImages(dir)[0])
	if err != nil || !strings.Contains(string(image), "thrown") || strings.Contains(string(image), "private remark") {
		t.Errorf("the image lacks the script, or has the item: %v", err)
	}
}

// The kernel reports a page beyond the end of a file like one that the disk cannot read.
func TestScriptSurvivesAReadError(t *testing.T) {
	source := hosttest.NewSource()
	dir := t.TempDir()
	h := hostWithImages(t, source, dir, 0)
	j := late(t, h, ruleSet(0, largeRule(t, source, "r")))
	want := detailOf(t, j, "all")

	for _, size := range []int64{0, 600 << 10, 2 << 20} { // the last one fails after the script has counted its call
		if err := os.Truncate(openImages(dir)[0], size); err != nil {
			t.Fatal(err)
		}
		assert.Equal(t, fmt.Sprint("the result with ", size, " readable bytes"), detailOf(t, j, "all"), want)
		assert.Equal(t, "images", len(openImages(dir)), 1)
	}
}

func TestScriptRunsIfItsImageCannotBeWritten(t *testing.T) {
	source := hosttest.NewSource()
	h := hostWithImages(t, source, filepath.Join(t.TempDir(), "missing"), 0)
	assert.Equal(t, "the result", detailOf(t, late(t, h, ruleSet(0, largeRule(t, source, "r"))), "plain"), "11 1")
	assert.Equal(t, "mapped memory", h.MappedMemory(), 0)
}

func TestFullDiskCostsASiteNothingAndEnds(t *testing.T) {
	source := hosttest.NewSource()
	dir := ""
	h := host.NewUntimed(source, host.Options{
		CodeCache:  sharedCode,
		PoolMemory: 8 << 20,
		ImageDir:   func() string { return dir },
	})
	t.Cleanup(h.Close)
	all := []domain.Rule{largeRule(t, source, "server"), largeRule(t, source, "site/r")}
	j := late(t, h, ruleSet(0, all...))
	evictions := func() uint64 {
		before := h.Evictions()
		for range 2 {
			judged := j.Judge(comment("plain"), memstate.New())
			assert.Equal(t, "the site's fuel for new instances", judged.RestartFuel, 0)
			for _, o := range judged.Outcomes {
				assert.Equal(t, o.Rule, o.Failure+o.Detail, "11 1")
			}
		}
		return h.Evictions() - before
	}

	assert.Equal(t, "evictions on the full disk", evictions() > 0 && h.LacksDiskForImages(), true)
	without := h.ScriptMemory(all[0].Active)

	dir = t.TempDir()
	evictions()
	assert.Equal(t, "evictions with space", evictions(), 0)
	assert.Equal(t, "images", len(openImages(dir)), 2)
	assert.Equal(t, "the script needs less", h.ScriptMemory(all[0].Active) < without/3, true)
}

func TestImageShrinksAScriptsPartOfThePool(t *testing.T) {
	source := hosttest.NewSource()
	rule := largeRule(t, source, "r")
	needs := func(h *host.Host) int64 {
		detailOf(t, late(t, h, ruleSet(0, rule)), "plain")
		return h.ScriptMemory(rule.Active)
	}

	mapped := needs(hostWithImages(t, source, t.TempDir(), 0))
	if plain := needs(hostWithPool(t, source, 0)); mapped == 0 || mapped > plain/3 {
		t.Errorf("the script needs %d bytes with an image, and %d without", mapped, plain)
	}
}
