package host

import (
	"errors"
	"slices"
	"strings"

	"github.com/tetratelabs/wazero/sys"

	"ticketing/domain"
	"ticketing/plugins/abi"
)

// Failures of a call, besides those that a host function reports. Replays compare them with stored outcomes, so they
// must not be reworded.
const (
	failedLate   = "deadline"
	failedFuel   = "fuel"
	failedDeep   = "call depth"
	failedMemory = "memory"
	failedCalls  = "too many host calls"
	failedReads  = "reads too much from its memory"
	failedStart  = "cannot start"
	failedHost   = "host error" // of ours: no fault of the rule
)

// clockEvery is after how many imports the clock is read, whatever they cost: their time is not that of a slice.
const clockEvery = 64

// errStopped ends a guest's call from inside of an import; call.failure says why.
var errStopped = errors.New("stopped")

// A call is what the imports of one rule's instance work on: the item in hand, and what the guest has said so far.
// Imports reach it through the context that the instance is called with, which is the same for all its calls.
type call struct {
	tank
	host    *Host
	rule    string
	version string
	loaded  *loadedRule
	limits  domain.RuleLimits
	log     func(domain.RuleLog) // where lines go

	view    *view // nil while the instance starts
	state   domain.RuleState
	mark    int    // of the state when the call began
	imports uint32 // calls of imports so far
	owed    int64  // units for the import that runs, until the next charge
	written uint32 // bytes of labels, detail and log
	logged  uint32 // bytes
	labels  []string
	scores  []uint16 // of the labels; nil if all are full
	detail  string
	failure string     // why an import stopped the call
	denied  abi.Fields // that the guest asked for, and its manifest does not name
	random  random
	clocks  uint64 // readings of WASI's clock
	reads   []byte // what the state has answered, see reads.go
	puts    int    // values written since the last of these
	told    string // the last line that the guest logged while it started
	line    []byte // the beginning of one that it prints
	stream  uint32 // to which
	keys    []byte // of counters and values
	kept    int    // bytes written to the state

	lastLabels []string // by position, from earlier calls

	explanation
	searcher searcher

	scanner int                 // of the view, that knows the rule's words
	base    int32               // the number of its first set there
	scanned [len(searched)]bool // what the call has paid for
	prepaid int                 // units, before it began
	rate    rate                // of lines
}

func newCall(h *Host, rule, version string, l *loadedRule, limits domain.RuleLimits) *call {
	c := &call{host: h, rule: rule, version: version, loaded: l, limits: limits, log: h.logs.add}
	c.clock = h.clock
	return c
}

// begin readies the call for an item; a nil view is for starting an instance.
func (c *call) begin(v *view, state domain.RuleState) {
	c.view = v
	c.state = state
	c.imports = 0
	c.written = 0
	c.logged = 0
	c.labels = nil
	c.scores = nil
	c.detail = ""
	c.failure = ""
	c.keys, c.reads, c.puts, c.kept = c.keys[:0], c.reads[:0], 0, 0
	c.clocks = 0
	c.random.seeded = false
	c.explanation = explanation{}
	c.searcher.reset()
	if state != nil {
		c.mark = state.Mark()
	}
	c.scanned = [len(searched)]bool{}
	c.denied = 0
}

// stop ends the guest's call as a failure.
func (c *call) stop(reason string) {
	c.failure = reason
	panic(errStopped)
}

// enter is the beginning of every import, and leave the end. In between it may charge for its work.
func (c *call) enter() {
	c.imports++
	if c.imports > c.limits.HostCalls {
		c.stop(failedCalls)
	}
	if c.imports%clockEvery == 0 {
		c.onTime()
	}
	c.owed = costImport
}

func (c *call) leave() {
	if c.owed > 0 {
		c.charge(0)
	}
}

// undo takes back what the call wrote to the state.
func (c *call) undo() {
	if c.state != nil {
		c.state.Rewind(c.mark)
	}
}

// hasRead comes after each entry of reads. It ends the call if it has got more from its state
// than is kept with a decision.
func (c *call) hasRead() {
	c.puts = 0
	if len(c.reads) > maxReads {
		c.stop(failedReads)
	}
}

// evidence returns a copy of what the call has read.
func (c *call) evidence() []byte {
	if len(c.reads) == 0 {
		return nil
	}
	return slices.Clone(c.reads)
}

// reason says in a few words why a call failed. full says whether the instance used most of the
// memory that it may have.
func (c *call) reason(err error, full bool) string {
	var exit *sys.ExitError
	switch {
	case c.failure != "":
		if full && strings.HasPrefix(c.failure, "exit ") {
			return failedMemory
		}
		return c.failure
	case errors.As(err, &exit):
		return "closed"
	case c.depth != nil && c.overflowed():
		return failedDeep
	}

	line, _, _ := strings.Cut(err.Error(), "\n")
	trap, ok := strings.CutPrefix(line, "wasm error: ")
	switch {
	case ok && full && (trap == "unreachable" || trap == "out of bounds memory access"):
		return failedMemory
	case ok:
		return "trap: " + trap
	case line == "stack overflow":
		return failedDeep
	}

	c.host.opts.Log.Error("a host function failed", "rule", c.rule, "err", err)
	return failedHost
}

// write counts what a guest says.
func (c *call) write(n int) {
	c.written += uint32(n)
	if c.written > c.limits.OutputBytes {
		c.stop("bad output: too much")
	}
}
