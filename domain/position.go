package domain

import (
	"context"
	"slices"
	"strconv"
	"strings"
	"sync"
)

// MaxPositions is the length limit of a list of positions.
const MaxPositions = 64

// FormatPositions writes a list of positions, each in the form service/shard@epoch:seq, such as "comments/3@7:1042".
func FormatPositions(positions []Position, separator string) string {
	b := make([]byte, 0, 64)
	for i, p := range positions {
		if i > 0 {
			b = append(b, separator...)
		}
		b = strconv.AppendInt(append(append(b, p.Service...), '/'), int64(p.Shard), 10)
		b = strconv.AppendUint(append(b, '@'), p.Epoch, 10)
		b = strconv.AppendUint(append(b, ':'), p.Seq, 10)
	}
	return string(b)
}

// ParsePositions reads the output of [FormatPositions]. As in an HTTP header, white space around the elements and empty
// elements are ignored. Any other spelling is a BadRequest.
func ParsePositions(list, separator string) (positions []Position, err error) {
	for text := range strings.SplitSeq(list, separator) {
		if text = strings.Trim(text, " \t"); text == "" {
			continue
		}
		p, ok := parsePosition(text)
		if !ok || len(positions) == MaxPositions {
			return nil, Errorf(BadRequest, "Expected up to %d positions of the form service/shard@epoch:seq.",
				MaxPositions)
		}
		positions = append(positions, p)
	}
	return positions, nil
}

func parsePosition(text string) (p Position, ok bool) {
	service, rest, _ := strings.Cut(text, "/")
	shard, rest, _ := strings.Cut(rest, "@")
	epoch, seq, _ := strings.Cut(rest, ":")
	p.Service = service
	// A malformed number fails the comparison with the canonical form.
	p.Shard, _ = strconv.Atoi(shard)
	p.Epoch, _ = strconv.ParseUint(epoch, 10, 64)
	p.Seq, _ = strconv.ParseUint(seq, 10, 64)
	named := len(service) > 0 && len(service) <= 16 && strings.Trim(service, "abcdefghijklmnopqrstuvwxyz") == ""
	return p, named && p.Shard >= 0 && p.Shard < Slots && FormatPositions([]Position{p}, "") == text
}

// Positions holds the newest [Position] of each event log. The zero value is empty, and is safe for concurrent use.
type Positions struct {
	mu  sync.Mutex
	all []Position
}

// Add adds a position unless the set has a newer one of the same log. It ignores the position of an empty log.
func (s *Positions) Add(p Position) {
	if p.Seq == 0 {
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if i := slices.IndexFunc(s.all, p.sameLog); i >= 0 {
		if s.all[i].Includes(p) {
			return
		}
		s.all = slices.Delete(s.all, i, i+1)
	}
	s.all = append(s.all, p)
}

// Includes reports whether the set has a position that includes p.
func (s *Positions) Includes(p Position) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return p.Seq == 0 || slices.ContainsFunc(s.all, func(have Position) bool { return have.Includes(p) })
}

// List returns the positions, with the most recently added one last.
func (s *Positions) List() []Position {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Clone(s.all)
}

// Includes reports whether p is at or after q in the same log. A later epoch includes all earlier ones.
func (p Position) Includes(q Position) bool {
	return p.sameLog(q) && (p.Epoch > q.Epoch || (p.Epoch == q.Epoch && p.Seq >= q.Seq))
}

func (p Position) sameLog(q Position) bool { return p.Shard == q.Shard && p.Service == q.Service }

type positionsKey struct{}

// WithPositions returns a context whose successful commands add their positions to s.
func WithPositions(ctx context.Context, s *Positions) context.Context {
	return context.WithValue(ctx, positionsKey{}, s)
}

// RecordPosition adds p to the set of [WithPositions], if the context has one.
func RecordPosition(ctx context.Context, p Position) {
	if s, ok := ctx.Value(positionsKey{}).(*Positions); ok {
		s.Add(p)
	}
}
