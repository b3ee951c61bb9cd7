package moderation

import (
	"bytes"
	"context"
	"encoding/binary"
	"fmt"
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// summaryPageRows is the number of index rows after which a summary ends with its current slot.
const summaryPageRows = 16_384

// A stoppedReader answers one query from tableStopped.
type stoppedReader struct {
	service *service
	view    *shard.View
	filter  *domain.RecallFilter
	rows    shard.Scanner
	rule    []byte // the prefix that the filter's rules have in keys
	// versions maps the rule and hash in a key to the outcome that identifies them, or to nil if the filter excludes it.
	versions map[string]*domain.RuleOutcome
	err      error
}

// A stoppedEntry is a row of the index that matches the filter.
type stoppedEntry struct {
	stoppedRow // with Decision always set
	evidence   domain.ID
	version    *domain.RuleOutcome
	repeats    bool // the revision may have more rows for this version
}

// queryStoppedIndex returns a page of the slots before end, as far as their index is ready.
func (s *service) queryStoppedIndex(v *shard.View, q *stoppedQuery, end domain.Slot) (p stoppedPage, err error) {
	r := stoppedReader{
		service:  s,
		view:     v,
		filter:   &q.Filter,
		rows:     v.Scanner(nil),
		rule:     []byte(domain.SpaceRuleName(q.Filter.Space, q.Filter.Rule)),
		versions: map[string]*domain.RuleOutcome{},
	}
	defer r.rows.Close()
	if q.Filter.Rule != "" {
		r.rule = append(r.rule, 0)
	}
	p.Next = q.From
	if q.Summarize {
		p.Summary = &stoppedSummary{}
	}

	read := 0
	full := false
	for !full && r.err == nil && p.Next.Slot < end {
		if p.Next.Slot%shard.BucketSlots == 0 && !v.IndexReady(tableStopped, p.Next.Slot) {
			break
		}
		if q.Summarize {
			read += r.summarize(p.Summary, p.Next.Slot)
			p.Next.Slot++
			full = read >= summaryPageRows
		} else {
			full = r.list(&p)
		}
	}
	return p, r.err
}

// summarize adds a slot's revisions to a summary, and returns the number of rows.
func (r *stoppedReader) summarize(sum *stoppedSummary, slot domain.Slot) (rows int) {
	type repeat struct {
		decision domain.ID
		version  *domain.RuleOutcome
	}
	var version *domain.RuleOutcome
	var counts *domain.RecallCandidate
	seen := map[repeat]bool{}
	r.each(scanCursor{Slot: slot}, func(e *stoppedEntry) bool {
		rows++
		if e.repeats {
			if seen[repeat{e.Decision, e.version}] {
				return true
			}
			seen[repeat{e.Decision, e.version}] = true
		}
		if sum.countRevision(e.Reviewed, e.Edited) {
			if e.version != version {
				version = e.version
				counts = sum.candidate(e.version)
			}
			countCandidate(counts, &e.stoppedRow)
			if r.filter.Rule != "" {
				sum.Sample.offer(e.Decision)
			}
		}
		return true
	})
	return rows
}

// list appends the next revisions of one slot to a page, advances its cursor, and reports whether the page is full. The
// cursor means the same as in the scan, so a recall can switch to the index while it runs.
func (r *stoppedReader) list(p *stoppedPage) (full bool) {
	var found []stoppedEntry
	var version *domain.RuleOutcome
	var last domain.ID // if a version has more rows than fit, the evidence up to which all versions were read
	rows := 0
	open := 0
	r.each(p.Next, func(e *stoppedEntry) bool {
		if e.version != version {
			version = e.version
			rows = 0
			open = 0
		}
		if !last.IsZero() && compareIDs(e.evidence, last) > 0 {
			return false
		}
		found = append(found, *e)
		rows++
		if !e.Reviewed && !e.Edited {
			open++
		}
		if rows == scanPageDecisions || open == scanPageMatches {
			last = e.evidence
		}
		return true
	})
	for i := range found {
		if e := &found[i]; last.IsZero() || compareIDs(e.evidence, last) <= 0 {
			p.Items = append(p.Items, stoppedItem{Decision: e.Decision, Reviewed: e.Reviewed, Edited: e.Edited})
		}
	}

	p.Next.After = last
	if last.IsZero() {
		p.Next.Slot++
	}
	return !last.IsZero() ||
		(len(found) > 0 && (len(p.Items) >= scanPageDecisions || len(p.recallable()) >= scanPageMatches))
}

func compareIDs(a, b domain.ID) int { return bytes.Compare(a[:], b[:]) }

// each calls fn with the entries of a slot that match the filter, by version and then by time. If fn returns false, it
// continues with the next version. It seeks past other versions and times instead of reading them.
func (r *stoppedReader) each(at scanCursor, fn func(*stoppedEntry) bool) {
	f := r.filter
	first := domain.NewID(at.Slot, r.filter.From, 0)
	if !at.After.IsZero() {
		first = successor(at.After)
	}
	var e stoppedEntry
	binary.BigEndian.PutUint16(e.evidence[:], uint16(at.Slot))
	prefix := shard.KeyAt(tableStopped, at.Slot, r.rule)
	for next := prefix; next != nil && r.err == nil; {
		from := next
		next = nil
		e.version = nil
		var current []byte // the key up to the evidence ID, of e.version
		r.rows.Scan(prefix, from, func(k shard.Key, val []byte) bool {
			version := k[:len(k)-stoppedSuffix]
			copy(e.evidence[2:], k[len(version):])
			if r.err = e.decode(val); r.err == nil && !bytes.Equal(version, current) {
				current = slices.Clone(version)
				e.version = r.identify(version[3:], e.Decision)
			}
			switch {
			case r.err != nil:
			case e.version != nil && compareIDs(e.evidence, first) < 0:
				next = slices.Concat(current, first[2:])
			case e.version == nil, !f.To.IsZero() && !e.evidence.Time().Before(f.To), r.matches(&e) && !fn(&e):
				next = slices.Concat(current, bytes.Repeat([]byte{0xff}, stoppedSuffix+1))
			default:
				return true
			}
			return false
		})
	}
}

// decode reads the value of the row for e.evidence. It reuses the previous entry's name if that is the same.
func (e *stoppedEntry) decode(val []byte) error {
	e.stoppedRow = stoppedRow{Name: e.Name}
	name, err := e.read(val)
	if string(name) != e.Name {
		e.Name = string(name)
	}
	if e.repeats = !e.Decision.IsZero(); !e.repeats {
		e.Decision = e.evidence
	}
	return err
}

func (r *stoppedReader) matches(e *stoppedEntry) bool {
	return anyOr(r.filter.Name, e.Name) && (e.Recalled || inTimeRange(r.filter, e.Decision))
}

// identify returns the outcome that stands for the rule and hash in a key, or nil if the filter excludes them. Keys
// have only a hash of the version, so the first row of each version costs a lookup of its decision.
func (r *stoppedReader) identify(version []byte, decision domain.ID) *domain.RuleOutcome {
	found, known := r.versions[string(version)]
	if known {
		return found
	}

	record, err := r.service.decision(r.view, &byID{decision})
	if err != nil {
		r.err = fmt.Errorf("index row of decision %s: %v", decision, err)
		return nil
	}

	rule, _, _ := bytes.Cut(version, []byte{0})
	anyName := *r.filter
	anyName.Name = ""
	outcomes := slices.DeleteFunc(record.Decision.Rules, func(o domain.RuleOutcome) bool { return o.Rule != string(rule) })
	if matching := matchingOutcomes(&anyName, outcomes); len(matching) > 0 {
		found = &matching[0]
	}
	r.versions[string(version)] = found
	return found
}

// RecallIndexReady reports whether recalls can use the index in all shards.
func (c Client) RecallIndexReady(ctx context.Context) (bool, error) {
	totals, err := c.indexedTotals(ctx, &domain.RecallFilter{To: time.UnixMilli(0)})
	return totals != nil, domain.Wrap("moderation.RecallIndexReady", err)
}
