package host

import (
	"context"
	"errors"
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

	failedAuthorLabel = "bad output: an author label must look like author:watch:30d, with 1 to 90 days"
)

// deadlineCheckInterval is the number of host calls between two deadline checks. Host functions can take longer than
// their fuel suggests, so the check between fuel slices is not enough.
const deadlineCheckInterval = 64

// errAborted is the panic value with which a host function unwinds the guest. call.failure holds the reason.
var errAborted = errors.New("stopped")

// A call holds the state that host functions work on: the current item, the budget, and the guest's output so far. A
// runner reuses one call for all items. Host functions find it through its callContext.
type call struct {
	budget
	ctx     context.Context // passed to every guest function; holds this call
	host    *Host
	rule    string
	version string
	loaded  *loadedRule
	limits  domain.RuleLimits
	log     func(domain.RuleLog) // receives the guest's log lines

	// The input.
	view      *itemView        // nil while the instance starts
	state     domain.RuleState // may be nil
	stateMark int              // the position to roll back to if the call fails

	// The output.
	labels     []string
	scores     []uint16 // parallel to labels; nil if all are abi.MaxScore
	lastLabels []string // the labels of earlier calls; see internLabel
	detail     string
	failure    string       // why a host function aborted the call
	denied     abi.FieldSet // fields that the guest requested but its manifest does not declare
	effects    requestedEffects
	explanation

	// Resource use, for the limits.
	hostCalls   uint32
	pendingFuel int64  // the fixed cost of the current host call, until it is charged
	outputBytes uint32 // labels and detail
	logBytes    uint32
	streamBytes int
	stateBytes  int // written to the state

	// State access; see state_reads.go.
	reads          []byte // the recorded reads
	unrecordedPuts int    // successful puts since the last entry of reads
	keys           []byte // backing storage for the keys of counters and values

	// Deterministic randomness and time.
	random     random
	clockReads uint64 // readings of the WASI clock

	// Logging.
	partialLine    []byte // output that no newline has ended yet
	stream         uint32 // the file descriptor that partialLine was written to
	lastStartupLog string // the last line logged during startup, for error messages
	logRate        logRateLimiter
	loggedError    bool // the last line of this call was an error

	// Searches.
	scanner  int                   // the index of the view's scanner for the rule's words, or -1
	firstSet int32                 // the index of the rule's first word set in that scanner
	scanPaid [len(wordFields)]bool // the fields whose search the call has paid for
	searcher searcher
}

func newCall(h *Host, rule, version string, l *loadedRule, limits domain.RuleLimits) *call {
	c := &call{host: h, rule: rule, version: version, loaded: l, limits: limits, log: h.logs.add}
	c.ctx = &callContext{context.Background(), c}
	c.clock = h.clock
	return c
}

// begin clears what the previous call left behind, and marks the rule state for a rollback. v is nil when the call
// starts an instance.
func (c *call) begin(v *itemView, state domain.RuleState) {
	c.view = v
	c.state = state

	c.labels = nil // the previous outcome owns these slices
	c.scores = nil
	c.detail = ""
	c.failure = ""
	c.denied = 0
	c.effects = requestedEffects{}
	c.explanation = explanation{}

	c.hostCalls = 0
	c.outputBytes = 0
	c.logBytes = 0
	c.loggedError = false
	c.streamBytes = 0
	c.stateBytes = 0

	c.reads = c.reads[:0]
	c.unrecordedPuts = 0
	c.keys = c.keys[:0]

	c.random.seeded = false
	c.clockReads = 0

	c.scanPaid = [len(wordFields)]bool{}
	c.searcher.reset()

	if state != nil {
		c.stateMark = state.Mark()
	}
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

// classifyFailure turns the error of a guest function into one of the failure strings in the package comment. Guests
// have no way to report that they are out of memory, so an exit or a typical trap counts as that if memoryFull is set.
// An unrecognized error, such as a panic in a host function, is logged and becomes failedHost.
func (c *call) classifyFailure(err error, memoryFull bool) string {
	var exit *sys.ExitError
	switch {
	case c.failure != "":
		if memoryFull && strings.HasPrefix(c.failure, "exit ") {
			return failedMemory
		}
		return c.failure
	case errors.As(err, &exit):
		return "closed"
	case c.depth != nil && c.depthExceeded():
		return failedDepth
	}

	line, _, _ := strings.Cut(err.Error(), "\n")
	trap, isTrap := strings.CutPrefix(line, "wasm error: ")
	switch {
	case isTrap && memoryFull && (trap == "unreachable" || trap == "out of bounds memory access"):
		return failedMemory
	case isTrap:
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
