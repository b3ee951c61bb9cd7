package host_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/plugins/host"
	"ticketing/test/testutil/hosttest"
	"ticketing/test/testutil/racerun"
)

// What ends a hostile module.
const (
	byCompiler  = "Type validation"
	byHost      = "Startup check"
	byFuel      = "Fuel limit"
	byDeadline  = "Deadline"
	byDepth     = "Call depth limit"
	byMemory    = "Memory limit"
	byOutput    = "Output validation"
	byBounds    = "Bounds check"
	byHostCalls = "Host call limit"
	byEngine    = "Trap"
	byGuest     = "The module itself"
)

// endOf finds what ended a call in the words of its failure.
func endOf(failure string) string {
	for prefix, end := range map[string]string{
		"fuel": byFuel, "deadline": byDeadline, "call depth": byDepth, "memory": byMemory, "bad output": byOutput,
		"bad pointer":         byBounds,
		"too many host calls": byHostCalls, "trap": byEngine, "exit": byGuest, "guest error": byGuest,
	} {
		if strings.HasPrefix(failure, prefix) {
			return end
		}
	}
	return failure
}

// A hostile is a module that means no good, and what it does.
type hostile struct {
	does   string
	wasm   []byte
	item   *domain.Item // that it does it with; nil: any
	config string
	late   bool // it has more fuel than time
	end    string
}

// forever is a rule that does something over and over when it judges; before it, it has so many pages of memory.
func forever(pages int, code ...byte) []byte {
	b := evalBody([]byte{0}, slices.Concat([]byte{0x03, 0x40}, code, []byte{0x0c, 0, 0x0b})...)
	b.memory = append([]byte{1, 0}, leb(pages)...)
	b.table = append([]byte{1, 0x70, 0}, leb(65_536)...)
	return b.module()
}

// starting is a rule with a start function.
func starting(code ...byte) []byte {
	return with(func(b *build) {
		b.functions, b.start = []byte{3, 0, 1, 2}, []byte{2}
		b.code = append(append([]byte{3}, b.code[1:]...), sized(slices.Concat([]byte{0}, code, []byte{0x0b}))...)
	})
}

// large is the LEB of 16 MiB, the length of what is copied and filled.
var large = []byte{0x80, 0x80, 0x80, 0x08}

// hostiles are admitted, each of them.
func hostiles(t *testing.T) []hostile {
	buffer := func(code ...byte) []byte {
		return with(func(b *build) { b.code = vec(sized(append([]byte{0}, code...)), sized([]byte{0, 0x42, 0, 0x0b})) })
	}
	goRule := goGuest(t, goManifest)
	endless := []byte{0x03, 0x40, 0x0c, 0, 0x0b}
	return []hostile{
		{"Pops an empty stack", evalBody([]byte{0}, 0x1a).module(), nil, "", false, byCompiler},
		{"Loops in its start function", starting(endless...), nil, "", false, byFuel},
		{"Loops in its start function, with ample fuel", starting(endless...), nil, "", true, byDeadline},
		{"Traps in its start function", starting(0), nil, "", false, byEngine},
		{"Loops in tk_init", hosttest.Picky, nil, `{"accept": 3}`, false, byFuel},
		{"Traps in tk_init", hosttest.Picky, nil, `{"accept": 2}`, false, byEngine},
		{"Rejects its configuration", hosttest.Picky, nil, `{"accept": 4}`, false, byGuest},
		{"Returns a 16-byte input buffer", buffer(0x42, 0x10, 0x0b), nil, "", false, byHost},
		{"Returns an out-of-bounds input buffer", buffer(0x42, 0x80, 0x80, 0x08, 0x0b), nil, "", false, byHost},

		{"Loops forever", hosttest.Loop, nil, "", false, byFuel},
		{"Loops forever, with ample fuel", hosttest.Loop, nil, "", true, byDeadline},
		{"Makes exponentially many calls", hosttest.Bomb, nil, "", false, byFuel},
		{"Makes exponentially many calls, with ample fuel", hosttest.Bomb, nil, "", true, byDeadline},
		{"Recurses forever", hosttest.Recurse, nil, "", false, byDepth},
		{"Exhausts its memory and traps", hosttest.Hog, nil, "", false, byMemory},
		{"Leaks 4 MiB per item", hosttest.Grow, nil, "", false,
			byMemory + " (the instance is replaced first)"},
		{"Calls memory.grow in a loop", forever(1, 0x41, 1, 0x40, 0, 0x1a), nil, "", false, byFuel},
		{"Fills 16 MiB in a loop", forever(256,
			slices.Concat([]byte{0x41, 0, 0x41, 0, 0x41}, large, []byte{0xfc, 11, 0})...), nil, "", false, byFuel},
		{"Copies 16 MiB in a loop", forever(256,
			slices.Concat([]byte{0x41, 0, 0x41, 0, 0x41}, large, []byte{0xfc, 10, 0, 0})...), nil, "", false, byFuel},
		{"Fills a table of 65,536 elements in a loop",
			forever(1, 0x41, 0, 0xd0, 0x70, 0x41, 0x80, 0x80, 0x04, 0xfc, 17, 0), nil, "", false, byFuel},
		{"Divides by zero", evalBody([]byte{0}, 0x41, 1, 0x41, 0, 0x6d, 0x1a).module(), nil, "", false, byEngine},
		{"Reads out of bounds", evalBody([]byte{0}, 0x41, 0x7f, 0x28, 2, 0, 0x1a).module(), nil, "", false, byEngine},
		{"Calls an empty table entry", forever(1, 0x41, 0, 0x11, 2, 0), nil, "", false, byEngine},
		{"Calls the host in a loop", hosttest.Probe, titled("many calls", "x"), "", false, byHostCalls},
		{"Sleeps for an hour (Go)", goRule, titled("wait", "x"), "", false, byHostCalls},
		{"Exits (Go)", goRule, titled("exit", "x"), "", false, byGuest},
		{"Passes an out-of-bounds input pointer", hosttest.Probe, titled("wild label", "x"), "", false, byBounds},
		{"Passes an out-of-bounds output pointer", hosttest.Probe, titled("wild field", "x"), "", false, byBounds},
		{"Returns an unknown status", hosttest.BadVerdict, comment("f000000000000000"), "", false, byOutput},
		{"Returns an unknown action", hosttest.BadVerdict, comment("0500000000000000"), "", false, byOutput},
		{"Returns a score over 10,000", hosttest.BadVerdict, comment("0027110000000000"), "", false, byOutput},
		{"Abstains but returns an action", hosttest.BadVerdict, comment("1100000000000000"), "", false, byOutput},
		{"Adds 33 labels", hosttest.Probe, titled("labels", "x"), "", false, byOutput},
		{"Adds a 65-byte label", hosttest.Probe, titled("long label", "x"), "", false, byOutput},
		{"Adds a label that is not UTF-8", hosttest.Probe, titled("broken label", "x"), "", false, byOutput},
		{"Sets a detail longer than 1,024 bytes", hosttest.Probe, titled("long detail", "x"), "", false, byOutput},
		{"Returns an error", hosttest.Probe, titled("error", "x"), "", false, byGuest},
	}
}

// meets lets a hostile module go its way, and returns what ended it and what the operator reads.
func (m hostile) meets(t *testing.T) (end, reads string) {
	t.Helper()
	opts := endless(30 * time.Millisecond)
	opts.Usual.InitMicros, opts.Most.InitMicros = 30_000, 30_000
	if !m.late {
		opts = host.Options{}
	}
	var trips []domain.RuleTrip
	opts.Tripped = func(trip domain.RuleTrip) { trips = append(trips, trip) }
	h := hostWith(t, opts, m.wasm, hosttest.HoldAll)
	if _, err := h.Check(m.wasm); err != nil {
		t.Fatalf("it is not admitted: %v", err)
	}
	if err := h.Compile(t.Context(), domain.DigestOf(m.wasm)); err != nil {
		return byCompiler, told(err)
	}
	set := ruleSet(1, uploaded("hostile", m.wasm, m.config), uploaded("other", hosttest.HoldAll, ""))
	if err := h.Prepare(t.Context(), set); err != nil {
		_, failure, failed := strings.Cut(told(err), "failed to start (")
		switch {
		case failed:
			return endOf(failure), told(err)
		case strings.Contains(err.Error(), "rejected the configuration"):
			return byGuest, told(err)
		}
		return byHost, told(err)
	}
	j := openIn(t, h, set)
	item := m.item
	if item == nil {
		item = comment("x")
	}
	failed := 0
	for n := 0; len(trips) == 0 && n < 20; n++ {
		item.Author.ID = by(n, "").Author.ID
		o := j.Judge(item, nil).Outcomes
		if o[0].Failure != "" {
			failed, reads = failed+1, o[0].Failure
		}
		if failed != 0 && failed != n+1 || o[0].Action == domain.ActionHold != (failed > 0) || o[1].Failure != "" ||
			o[1].Code != 8 {
			t.Fatalf("item %d: %+v", n, o)
		}
	}
	if len(trips) != 1 || failed != 0 && failed != 5 || trips[0].Rule != "hostile" ||
		failed != 0 && trips[0].Cause != reads {
		t.Fatalf("the version is given up after %d failures: %+v", failed, trips)
	}
	if reads = trips[0].Cause; failed == 0 {
		return endOf(reads) + " (the instance is replaced first)", reads
	}
	return endOf(reads), reads
}

// TestHostile: what admission lets through, and what means no good, is ended by what ends it and by nothing else; the
// items on which it fails are held, the other rule judges on, and when it has failed or worn an instance out for five
// authors, the version is given up.
func TestHostile(t *testing.T) {
	racerun.Skip(t, "takes minutes")
	table := hostileTable("hostile", "Module", "Stopped by", "Error message or failure")
	for _, m := range hostiles(t) {
		t.Run(m.does, func(t *testing.T) {
			end, reads := m.meets(t)
			if end != m.end {
				t.Errorf("%s: %s", end, reads)
			}
			table.Add(m.does, end, reads)
		})
	}
	hold(t, table)
}
