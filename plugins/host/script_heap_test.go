package host_test

import (
	"bytes"
	"encoding/binary"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	"ticketing/domain"
	"ticketing/plugins/authoring"
	"ticketing/plugins/host"
	"ticketing/plugins/javascript"
	"ticketing/plugins/meter"
	"ticketing/test/testutil/hosttest"
	"ticketing/test/testutil/racerun"
	"ticketing/test/testutil/rulesets"
	"ticketing/test/testutil/shortrun"
)

// heapWriter changes what its top-level code has allocated, in many ways. The host writes a long normalized text into
// the block that the top-level code has freed.
const heapWriter = `import { normalized } from "ticketing"
	const bytes = new Uint8Array(9000), doubles = new Float64Array(900), floats = new Float32Array(900)
	const list = Array.from({ length: 300 }, (_, i) => ({ i })), seen = new Map([["a", 1]])
	const counter = (function* () { for (let i = 0; ; i++) yield i })()
	let blocks = [80000, 90000, 110000].map(size => new ArrayBuffer(size))
	blocks = null
	export default ({ text }) => {
		const n = text.length
		bytes.fill(n, n % 700, n % 9000).copyWithin(n % 5000, 0, n % 2000)
		doubles[n % 900] = floats[n % 900] = n / 7
		list.sort((a, b) => (a.i * n) % 17 - (b.i * n) % 17).splice(n % 300, 1)
		for (const word of text.split(/\s+/, 50)) seen.set(word, counter.next())
		Math["p" + n] = JSON.parse(JSON.stringify([...seen].slice(0, 9)))
		return { detail: [normalized("lowercase").length, list[0].i, seen.size].join() }
	}`

// heapProjects returns heapWriter and the example scripts.
func heapProjects(t *testing.T) map[string]domain.ScriptProject {
	projects := map[string]domain.ScriptProject{
		"writer": {Script: heapWriter, Manifest: `{"name": "writer", "abi": "ticketing/1"}`},
	}

	scripts, _ := filepath.Glob("../../examples/plugins/*/rule.js")
	for _, script := range scripts {
		p, err := authoring.ReadScriptProject(os.DirFS(filepath.Dir(script)))
		if err != nil {
			t.Fatal(err)
		}
		projects[filepath.Base(filepath.Dir(script))] = p
	}
	return projects
}

// openScript returns a judge for a module, and its host. The rule belongs to a space, so that any module is pooled.
func openScript(t *testing.T, module []byte, config string) (domain.Judge, *host.Host) {
	h := host.NewUntimed(hosttest.NewSource(module), host.Options{CodeCache: sharedCode})
	t.Cleanup(h.Close)
	rule := domain.Rule{Name: "site/script", Active: domain.DigestOf(module), Config: []byte(config)}
	return late(t, h, ruleSet(0, rule)), h
}

// heapAndCopy returns the two ranges of the copy that the shared engine has left to the host.
func heapAndCopy(memory []byte) (heap, saved []byte) {
	operand := func(i int) uint32 { return binary.LittleEndian.Uint32(memory[javascript.UnusedAddress+4*i:]) }
	return memory[operand(0):][:operand(2)], memory[operand(1):][:operand(2)]
}

func heapTexts() []string {
	return append(rulesets.Comments()[:200:200], strings.Repeat("Long text. ", 7_500), "")
}

func TestSharedEngineRestoresTheWholeHeap(t *testing.T) {
	racerun.Skip(t, "takes minutes")
	for name, p := range heapProjects(t) {
		t.Run(name, func(t *testing.T) {
			module, err := authoring.BuildScript(p)
			if err != nil {
				t.Fatal(err)
			}

			judge, h := openScript(t, module, p.Config)
			for i, text := range heapTexts() {
				if why := failure(judge.Judge(comment(text), nil)); why != "" {
					t.Fatalf("text %d: %s", i, why)
				}
				if heap, saved := heapAndCopy(h.IdleMemory()); len(heap) < 100_000 || !bytes.Equal(heap, saved) {
					t.Fatalf("text %d: the heap of %d bytes is not restored", i, len(heap))
				}
			}
		})
	}
}

// A module with another engine restores its heap by itself, as all scripts do on a node of an earlier release.
func TestCardTableChangesNoVerdictAndNoFuel(t *testing.T) {
	racerun.Skip(t, "takes minutes")
	shortrun.Skip(t, "compiles a second engine")
	module, err := authoring.BuildScript(heapProjects(t)["writer"])
	if err != nil {
		t.Fatal(err)
	}

	shared, _ := openScript(t, module, "")
	other := bytes.Replace(module, []byte("invalid array length"), []byte("invalid array LENGTH"), 1)
	alone, h := openScript(t, other, "")
	for i, text := range heapTexts() {
		got := shared.Judge(comment(text), nil).Outcomes[0]
		want := alone.Judge(comment(text), nil).Outcomes[0]
		want.Digest, want.Micros = got.Digest, got.Micros
		if got.Failure != "" || !reflect.DeepEqual(got, want) {
			t.Fatalf("text %d: got %+v, want %+v", i, got, want)
		}
	}

	unused := h.IdleMemory()[javascript.UnusedAddress:javascript.PayloadAddress]
	if len(unused) < meter.CardTableBytes || slices.Max(unused) != 0 {
		t.Error("the engine leaves no room for the card table")
	}
}
