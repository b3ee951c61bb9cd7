package host

import (
	"slices"
	"unicode/utf8"

	"github.com/tetratelabs/wazero/api"

	"ticketing/domain"
	"ticketing/plugins/abi"
)

// An explanation is what a guest has added to its verdict with the imports explain, review and exempt.
type explanation struct {
	matches   []domain.RuleMatch
	explained int // bytes of notes and conditions
	review    bool
	exempts   []string
}

// importExplain implements explain(part, ptr, len), which adds to the outcome's matches. It charges fuel for each byte,
// even if the text is refused.
func importExplain(c *call, memory api.Memory, stack []uint64) {
	if c.view == nil {
		stack[0] = errorResult(abi.Denied)
		return
	}
	text := c.guestBytes(memory, stack[1], stack[2])
	c.charge(len(text))
	stack[0] = errorResult(c.explain(uint32(stack[0]), text, c.loaded.config.maxMatches()))
}

// explain starts a new match named text, or adds text to the latest match as its note or as a condition. After a match
// is refused with Limit, all further notes and conditions of the call are refused too.
func (e *explanation) explain(part uint32, text []byte, maxMatches int) abi.ErrorCode {
	switch {
	case part < abi.ExplainMatch || part > abi.ExplainCondition || len(text) == 0 || !utf8.Valid(text):
		return abi.BadArgument
	case part == abi.ExplainMatch && (len(e.matches) == maxMatches || len(text) > abi.MaxMatchName):
		e.explained = abi.MaxExplanation // its note and conditions must not end up in the previous match
		return abi.Limit
	case part == abi.ExplainMatch:
		e.matches = append(e.matches, domain.RuleMatch{Name: string(text)})
		return 0
	case len(e.matches) == 0:
		return abi.BadArgument
	case e.explained+len(text) > abi.MaxExplanation:
		return abi.Limit
	}

	e.explained += len(text)
	m := &e.matches[len(e.matches)-1]
	if part == abi.ExplainNote {
		m.Note = string(text)
	} else {
		m.Conditions = append(m.Conditions, string(text))
	}
	return 0
}

// importReview implements review(), which requests human review of the item.
func importReview(c *call, _ api.Memory, stack []uint64) {
	stack[0] = errorResult(abi.Denied)
	if c.view != nil {
		stack[0] = 0
		c.review = true
	}
}

// importExempt implements exempt(ptr, len), which asks that another rule's verdict not count for the item. The host
// only lists the name in the outcome, and still runs that rule. [domain.RuleOutcome.ExemptsFrom] decides whether the
// request applies: for example, a space's plugin cannot switch off the server's rules.
func importExempt(c *call, memory api.Memory, stack []uint64) {
	if c.view == nil {
		stack[0] = errorResult(abi.Denied)
		return
	}

	raw := c.guestBytes(memory, stack[0], stack[1])
	c.charge(costState)
	switch name := string(raw[:min(len(raw), abi.MaxLabel)]); {
	case !domain.ValidPluginName(name):
		stack[0] = errorResult(abi.BadArgument)
	case slices.Contains(c.exempts, name):
		stack[0] = 0
	case len(c.exempts) == abi.MaxExempts:
		stack[0] = errorResult(abi.Limit)
	default:
		stack[0] = 0
		c.exempts = append(c.exempts, name)
	}
}
