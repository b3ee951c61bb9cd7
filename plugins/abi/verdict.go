package abi

import (
	"errors"

	"ticketing/domain"
)

// Status says how a call of tk_eval ended.
type Status uint8

// The statuses.
const (
	StatusOK      Status = iota // the rule reached a verdict
	StatusAbstain               // the rule has no opinion about this item
	StatusError                 // the rule failed; Code gives the cause
)

// MaxScore is the highest score.
const MaxScore = 10_000

// A Verdict is the result of running a rule on an item.
type Verdict struct {
	Status   Status
	Action   domain.Action
	Score    uint16 // 0…MaxScore
	Severity uint8
	Code     uint32 // a reason code that the plugin defines
}

// Pack encodes the verdict as the result of tk_eval. The verdict must be valid.
func (v Verdict) Pack() uint64 {
	return uint64(v.Status)<<60 | uint64(v.Action&15)<<56 | uint64(v.Score)<<40 | uint64(v.Severity)<<32 | uint64(v.Code)
}

// Errors for invalid verdicts.
var (
	errStatus = errors.New("unknown status")
	errAction = errors.New("unknown action")
	errScore  = errors.New("score over 10000")
	errSilent = errors.New("an action although the status is not ok")
)

// UnpackVerdict decodes the result of tk_eval. An error counts as a rule failure.
func UnpackVerdict(bits uint64) (Verdict, error) {
	v := Verdict{
		Status:   Status(bits >> 60),
		Action:   domain.Action(bits >> 56 & 15),
		Score:    uint16(bits >> 40),
		Severity: uint8(bits >> 32),
		Code:     uint32(bits),
	}
	switch {
	case v.Status > StatusError:
		return Verdict{}, errStatus
	case v.Action > domain.ActionReject:
		return Verdict{}, errAction
	case v.Score > MaxScore:
		return Verdict{}, errScore
	case v.Status != StatusOK && v.Action != domain.ActionNone:
		return Verdict{}, errSilent
	}
	return v, nil
}
