package moderation

import (
	"encoding/binary"
	"slices"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/wire"
)

// tableStopped indexes the revisions that rules have held or rejected. A query of the index has the same result as the
// scan in recall_scan.go. A revision has one row for each rule that stopped it, for as long as it has evidence:
//
//	slot, rule, 0, hash of the module and configuration(8), evidence id without its slot(14) → stoppedRow
const tableStopped = 'W'

// stoppedSuffix is the length of the evidence ID in a key of tableStopped.
const stoppedSuffix = len(domain.ID{}) - 2

type stoppedRow struct {
	Rejected bool   `cbor:"1,keyasint,omitempty"` // and not held
	Reviewed bool   `cbor:"2,keyasint,omitempty"`
	Edited   bool   `cbor:"3,keyasint,omitempty"`
	Named    bool   `cbor:"4,keyasint,omitempty"` // a named rule of the plugin decided
	Name     string `cbor:"5,keyasint,omitempty"`
	// Decision is set if the last automatic decision is a recall's, or has no evidence. The revision then has rows for
	// all its evidence, because a time range that covers an earlier decision finds it too.
	Decision domain.ID `cbor:"6,keyasint,omitzero"`
	Recalled bool      `cbor:"7,keyasint,omitempty"`
}

// describe sets the fields that depend on the status of a decision and on one of its outcomes.
func (r *stoppedRow) describe(status domain.Status, o *domain.RuleOutcome) {
	r.Rejected = status != domain.Held
	r.Named = len(o.Matches) > 0
	r.Name = ""
	if r.Named {
		r.Name = o.Matches[0].Name
	}
}

// read decodes a row without reflection. name points into val.
func (r *stoppedRow) read(val []byte) (name []byte, err error) {
	w := wire.NewReader(val)
	for n := w.Map(); n > 0; n-- {
		switch w.Uint() {
		case 1:
			r.Rejected = w.Bool()
		case 2:
			r.Reviewed = w.Bool()
		case 3:
			r.Edited = w.Bool()
		case 4:
			r.Named = w.Bool()
		case 5:
			name = w.Text()
		case 6:
			w.Fill(r.Decision[:])
		case 7:
			r.Recalled = w.Bool()
		default:
			w.Skip()
		}
	}
	return name, w.Err()
}

// evidenceHeader is the part of storedEvidence that the index depends on.
type evidenceHeader struct {
	Item struct {
		ID     domain.ID     `cbor:"2,keyasint"`
		Author domain.Author `cbor:"8,keyasint"`
		Space  string        `cbor:"14,keyasint"`
	} `cbor:"1,keyasint"`
	Gone bool `cbor:"3,keyasint"`
}

func stoppedIndex() shard.Index {
	return shard.Index{
		Table:        tableStopped,
		Sources:      string(tableDecision),
		Dependencies: string(tableEvidence),
		Group:        itemOfKey,
		Rows:         stoppedRowsOfItem,
	}
}

// itemOfKey returns the prefix of the decisions about the item that a decision or evidence belongs to. New evidence
// needs none, because it is written together with its decision.
func itemOfKey(v *shard.View, k shard.Key) shard.Key {
	if k.Table() == tableDecision {
		return k[:3+2*len(domain.ID{})]
	}
	var e evidenceHeader
	if !v.Get(k, &e) {
		return nil
	}
	return shard.KeyOf(tableDecision, e.Item.Author.ID, e.Item.ID[:])
}

func stoppedRowsOfItem(v *shard.View, item shard.Key) (rows []shard.Row) {
	var r revisionState
	v.Scan(item, func(k shard.Key, decode func(any)) bool {
		var d domain.Decision
		decode(&d)
		if len(r.decisions) > 0 && d.Rev != r.rev {
			r.edited = true
			rows = r.appendRows(rows, v)
			r = revisionState{}
		}
		r.add(k, &d)
		return true
	})
	return r.appendRows(rows, v)
}

// A revisionState sums up the decisions about one revision, as pageReader.decided and findStopped do.
type revisionState struct {
	rev        uint32
	decisions  []domain.ID
	automatic  domain.Decision // the last one
	reviewed   bool            // since then
	edited     bool
	released   bool // it is published, and not because a moderator has read it
	sanctioned bool // a sanction rejected it before the rules ran
}

func (r *revisionState) add(k shard.Key, d *domain.Decision) {
	r.rev = d.Rev
	r.decisions = append(r.decisions, d.ID)
	if r.reviewed = d.ByPerson(); !r.reviewed {
		r.automatic = *d
	}
	if !d.AboutAuthor() {
		r.released = d.Status == domain.Approved && !d.HumanLabel()
	}
	if completesFirst(k, d) {
		r.sanctioned = d.AboutAuthor()
	}
}

func (r *revisionState) appendRows(rows []shard.Row, v *shard.View) []shard.Row {
	d := &r.automatic
	caught := slices.ContainsFunc(d.Rules, func(o domain.RuleOutcome) bool { return o.Catches() })
	if !caught || r.released || r.sanctioned {
		return rows
	}

	row := stoppedRow{Reviewed: r.reviewed, Edited: r.edited, Recalled: d.Origin() == domain.OriginRecall}
	if e := new(evidenceHeader); !row.Recalled && v.Get(evidenceKey(d.ID), e) && !e.Gone {
		return appendStoppedRows(rows, d, d.ID, e.Item.Space, row)
	}

	row.Decision = d.ID
	for _, id := range r.decisions {
		if e := new(evidenceHeader); v.Get(evidenceKey(id), e) && !e.Gone {
			rows = appendStoppedRows(rows, d, id, e.Item.Space, row)
		}
	}
	return rows
}

// appendStoppedRows appends a row for each plugin that stopped an item, which is now in the given space.
func appendStoppedRows(rows []shard.Row, d *domain.Decision, evidence domain.ID, space string,
	row stoppedRow) []shard.Row {
	for i := range d.Rules {
		o := &d.Rules[i]
		if !o.Catches() || o.Digest.IsZero() || d.InTrial() {
			continue
		}
		if owner := ownerOf(o.Rule); owner != domain.FirstSpace && owner != space {
			continue
		}
		row.describe(d.Status, o)
		key := append(append(shard.KeyAt(tableStopped, evidence.Slot()), o.Rule...), 0)
		key = binary.BigEndian.AppendUint64(key, domain.Hash64(o.Digest[:], o.Config[:]))
		rows = append(rows, shard.Row{Key: append(key, evidence[2:]...), Value: row})
	}
	return rows
}

// writeNewItem calls write, which must store the decision d and its evidence, for an item that has no other decision.
// The item's rows in the recall index then follow from d alone, which saves the two scans of a normal index update.
func writeNewItem(tx *shard.Tx, d *domain.Decision, write func()) {
	var rows []shard.Row
	if d.Status != domain.Approved {
		rows = appendStoppedRows(nil, d, d.ID, d.Space, stoppedRow{})
	}
	tx.PutIndexed(tableStopped, rows, write)
}
