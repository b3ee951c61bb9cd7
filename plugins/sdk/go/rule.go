// Package rule is the Go SDK for moderation plugins. A plugin registers one function, which receives an [Item] (a post
// or a comment) and returns a [Verdict]. The underlying ABI is documented in docs/reference/plugin-abi.md.
//
//	package main
//
//	import rule "…"
//
//	func init() { rule.Register(judge) }
//	func main() {}
//
//	func judge(item rule.Item) rule.Verdict {
//		if _, ok := rule.Match(0, rule.Text); ok {
//			return rule.Hold("It contains a word that needs review.")
//		}
//		return rule.None()
//	}
//
// Build a plugin with the standard Go toolchain: GOOS=wasip1 GOARCH=wasm go build -buildmode=c-shared. The package
// depends only on the standard library. In native builds, unit tests can stub the host functions through [Host].
//
// A module contains one rule, and the host never calls an instance concurrently, so the registered function is kept in
// a package variable.
package rule

import (
	"errors"
	"unicode/utf8"
)

// An Action is the treatment that a rule requests for an item.
type Action uint8

// The actions, from mildest to strictest.
const (
	ActionNone   Action = iota // no objection
	ActionAllow                // explicitly allow the item
	ActionFlag                 // publish the item with labels
	ActionHold                 // hold the item for human review
	ActionReject               // do not publish the item
)

// A Verdict is the result of running a rule on an item. The zero value is the same as [None].
type Verdict struct {
	Action   Action
	Score    uint16 // 0…10000
	Severity uint8
	Code     uint32 // a reason code that the rule defines
	Labels   []string
	Detail   string // one sentence for the author and the moderators, up to 1 KiB

	status uint8
}

// The verdict statuses that the ABI defines.
const (
	statusOK = iota
	statusAbstain
	statusError
)

// None returns a verdict that has no objection to the item.
func None() Verdict { return Verdict{} }

// Allow returns a verdict that explicitly allows the item.
func Allow() Verdict { return Verdict{Action: ActionAllow} }

// Flag returns a verdict that labels the item without preventing its publication.
func Flag(labels ...string) Verdict { return Verdict{Action: ActionFlag, Labels: labels} }

// Hold returns a verdict that holds the item for human review. detail gives the reason.
func Hold(detail string) Verdict { return Verdict{Action: ActionHold, Detail: detail} }

// Reject returns a verdict that prevents the item's publication. detail gives the reason.
func Reject(detail string) Verdict { return Verdict{Action: ActionReject, Detail: detail} }

// Abstain returns a verdict that expresses no opinion about the item.
func Abstain() Verdict { return Verdict{status: statusAbstain} }

// Fail returns a verdict that reports a rule failure, with code as its cause. The operator's failure policy then
// decides on the item.
func Fail(code uint32) Verdict { return Verdict{status: statusError, Code: code} }

// Labelled returns the verdict with labels added. A verdict can have up to 32 labels of 1 to 64 bytes. Longer labels
// are truncated, and empty or excess labels are dropped, with a warning in the log.
func (v Verdict) Labelled(labels ...string) Verdict {
	v.Labels = append(v.Labels, labels...)
	return v
}

// Scored returns the verdict with a score of 0 to 10000.
func (v Verdict) Scored(score uint16) Verdict {
	v.Score = score
	return v
}

// Coded returns the verdict with a reason code.
func (v Verdict) Coded(code uint32) Verdict {
	v.Code = code
	return v
}

// The ABI's limits on a verdict. Exceeding one would fail the whole call.
const (
	maxScore  = 10_000
	maxLabels = 32
	maxLabel  = 64      // bytes
	maxDetail = 1 << 10 // bytes
)

// fitted clamps the verdict to the ABI's limits, and calls warn for each change that it makes.
func (v Verdict) fitted(warn func(line string)) Verdict {
	if v.Score > maxScore {
		warn("the score is over 10000 and was clamped to 10000")
		v.Score = maxScore
	}
	if len(v.Detail) > maxDetail {
		warn("the detail is over 1024 bytes and was truncated")
		v.Detail = cut(v.Detail, maxDetail)
	}
	labels := make([]string, 0, len(v.Labels))
	for _, l := range v.Labels {
		switch {
		case l == "":
			warn("an empty label was dropped")
			continue
		case len(labels) == maxLabels:
			warn("there are over 32 labels; the rest were dropped")
			v.Labels = labels
			return v
		case len(l) > maxLabel:
			warn("a label is over 64 bytes and was truncated: " + cut(l, maxLabel))
			l = cut(l, maxLabel)
		}
		labels = append(labels, l)
	}

	v.Labels = labels
	return v
}

// cut truncates s to at most n bytes, at a character boundary.
func cut(s string, n int) string {
	if len(s) <= n {
		return s
	}
	for n > 0 && !utf8.RuneStart(s[n]) {
		n--
	}
	return s[:n]
}

// pack encodes the verdict as the result of tk_eval. The action is included only if the status is ok.
func (v Verdict) pack() uint64 {
	bits := uint64(v.status)<<60 | uint64(v.Score)<<40 | uint64(v.Severity)<<32 | uint64(v.Code)
	if v.status == statusOK {
		bits |= uint64(v.Action&15) << 56
	}
	return bits
}

var (
	start func(config []byte) error // parses the configuration; nil if the rule has none
	judge func(Item) Verdict
)

// Register sets the function that evaluates items. Call it from an init function. The item, and every string and slice
// obtained from it, is valid only during the call, so clone any value that you retain.
//
// A verdict must not depend on variables that earlier items changed, or on map iteration order. Decisions are replayed
// on fresh instances, and golden tests fail a rule that breaks this requirement.
func Register(evaluate func(item Item) Verdict) { judge = evaluate }

// Start initializes the registered rule with a configuration, as the host does once per instance. Use it in unit tests.
func Start(config []byte) error {
	if start != nil {
		return start(config)
	}
	if judge == nil {
		return errors.New("no rule is registered: call rule.Register in an init function")
	}
	return nil
}

// Judge runs the registered rule on an item, as the host does. Use it in unit tests.
func Judge(item Item) Verdict { return judge(item) }
