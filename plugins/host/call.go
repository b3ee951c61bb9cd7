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
	failedDeadline = "deadline"
	failedFuel     = "fuel"
	failedDepth    = "call depth"
	failedMemory   = "memory"
	failedCalls    = "too many host calls"
	failedReads    = "reads too much from its memory"
	failedStart    = "cannot start"
	failedHost     = "host error" // the server's fault, which does not count against the plugin
)

// deadlineCheckInterval is the number of host calls between two deadline checks. Host functions can take longer than
// their fuel suggests, so the check between fuel slices is not enough.
const deadlineCheckInterval = 64

// errAborted is the panic value with which a host function unwinds the guest. call.failure holds the reason.
var errAborted = errors.New("stopped")

// A call holds the state that host functions work on: the current item, the budget, and the guest's output so far. A
// runner reuses one call for all items. Host functions find it through the instance's callContext.
type call struct {
	budget
	host    *Host
	rule    string
	version string
	loaded  *loadedRule
	limits  domain.RuleLimits
	log     func(domain.RuleLog) // where lines go

	view           *itemView // nil while the instance starts
	state          domain.RuleState
	stateMark      int    // of the state when the call began
	hostCalls      uint32 // calls of imports so far
	pendingFuel    int64  // units for the import that runs, until the next charge
	outputBytes    uint32 // bytes of labels, detail and log
	logBytes       uint32 // bytes
	labels         []string
	scores         []uint16 // of the labels; nil if all are full
	detail         string
	failure        string     // why an import stopped the call
	denied         abi.Fields // that the guest asked for, and its manifest does not name
	random         random
	clockReads     uint64 // readings of WASI's clock
	reads          []byte // what the state has answered, see reads.go
	unrecordedPuts int    // values written since the last of these
	lastStartupLog string // the last line that the guest logged while it started
	partialLine    []byte // the beginning of one that it prints
	stream         uint32 // to which
	keys           []byte // of counters and values
	stateBytes     int    // bytes written to the state

	lastLabels []string // by position, from earlier calls

	explanation
	searcher searcher

	scanner  int                   // of the view, that knows the rule's words
	firstSet int32                 // the number of its first set there
	scanPaid [len(wordFields)]bool // what the call has paid for
	prepaid  int                   // units, before it began
	logRate  logRateLimiter        // of lines
}

func newCall(h *Host, rule, version string, l *loadedRule, limits domain.RuleLimits) *call {
	c := &call{host: h, rule: rule, version: version, loaded: l, limits: limits, log: h.logs.add}
	c.clock = h.clock
	return c
}

// begin clears what the previous call left behind, and marks the rule state for a rollback. v is nil when the call
// starts an instance.
func (c *call) begin(v *itemView, state domain.RuleState) {
	c.view = v
	c.state = state
	c.hostCalls = 0
	c.outputBytes = 0
	c.logBytes = 0
	c.labels = nil
	c.scores = nil
	c.detail = ""
	c.failure = ""
	c.keys, c.reads, c.unrecordedPuts, c.stateBytes = c.keys[:0], c.reads[:0], 0, 0
	c.clockReads = 0
	c.random.seeded = false
	c.explanation = explanation{}
	c.searcher.reset()
	if state != nil {
		c.stateMark = state.Mark()
	}
	c.scanPaid = [len(wordFields)]bool{}
	c.denied = 0
}

// abort fails the call from inside a host function. It does not return: wazero recovers the panic, and returns it as
// the error of the guest function.
func (c *call) abort(reason string) {
	c.failure = reason
	panic(errAborted)
}

// enterHostCall runs before every host function. It enforces the limit on host calls and, periodically, the deadline.
// The fixed cost of the host call is deferred to the next charge, to update the guest's fuel only once.
func (c *call) enterHostCall() {
	c.hostCalls++
	if c.hostCalls > c.limits.HostCalls {
		c.abort(failedCalls)
	}
	if c.hostCalls%deadlineCheckInterval == 0 {
		c.checkDeadline()
	}
	c.pendingFuel = costImport
}

// leaveHostCall runs after every host function, and charges its fixed cost unless a charge has included it.
func (c *call) leaveHostCall() {
	if c.pendingFuel > 0 {
		c.charge(0)
	}
}

// undo takes back what the call wrote to the state.
func (c *call) undo() {
	if c.state != nil {
		c.state.Rewind(c.stateMark)
	}
}

// finishRead runs after each entry is appended to c.reads. It aborts the call if the entries have grown too large to
// store with a decision.
func (c *call) finishRead() {
	c.unrecordedPuts = 0
	if len(c.reads) > maxReads {
		c.abort(failedReads)
	}
}

// copyReads returns a copy of the call's recorded reads, or nil if there are none.
func (c *call) copyReads() []byte {
	if len(c.reads) == 0 {
		return nil
	}
	return slices.Clone(c.reads)
}

// classifyFailure turns the error of a guest function into one of the failure strings in the package comment. Guests
// have no way to report that they are out of memory, so an exit or a typical trap counts as that if memoryFull is set.
func (c *call) classifyFailure(err error, full bool) string {
	var exit *sys.ExitError
	switch {
	case c.failure != "":
		if full && strings.HasPrefix(c.failure, "exit ") {
			return failedMemory
		}
		return c.failure
	case errors.As(err, &exit):
		return "closed"
	case c.depth != nil && c.depthExceeded():
		return failedDepth
	}

	line, _, _ := strings.Cut(err.Error(), "\n")
	trap, ok := strings.CutPrefix(line, "wasm error: ")
	switch {
	case ok && full && (trap == "unreachable" || trap == "out of bounds memory access"):
		return failedMemory
	case ok:
		return "trap: " + trap
	case line == "stack overflow":
		return failedDepth
	}

	c.host.opts.Log.Error("a host function failed", "rule", c.rule, "err", err)
	return failedHost
}

// countOutput counts n bytes of labels or detail, and aborts the call if they exceed its output limit.
func (c *call) countOutput(n int) {
	c.outputBytes += uint32(n)
	if c.outputBytes > c.limits.OutputBytes {
		c.abort("bad output: too much")
	}
}
