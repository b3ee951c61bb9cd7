package moderation

import (
	"time"

	"ticketing/domain"
	"ticketing/runtime/wire"
)

// An evidencePeek is the part of stored evidence that a scan filters by. Its slices point into the stored value.
type evidencePeek struct {
	id                 domain.ID
	rev                uint32
	at                 time.Time
	space, title, text []byte
	gone, hasImages    bool
}

// searchable reports whether the row belongs to the first decision about a revision that still has its content.
func (p *evidencePeek) searchable(decision domain.ID) bool {
	return !p.gone && decisionID(decision.Slot(), p.id, p.rev, 0, decision.Time()) == decision
}

// content returns the text to which a prefilter applies.
func (p *evidencePeek) content() string { return string(p.title) + "\n" + string(p.text) }

func (p *evidencePeek) read(val []byte) error {
	w := wire.NewReader(val)
	for n := w.Map(); n > 0; n-- {
		switch w.Uint() {
		case 1:
			p.readItem(&w)
		case 3:
			p.gone = w.Bool()
		default:
			w.Skip()
		}
	}
	return w.Err()
}

func (p *evidencePeek) readItem(w *wire.Reader) {
	for n := w.Map(); n > 0; n-- {
		switch w.Uint() {
		case 2:
			w.Fill(p.id[:])
		case 3:
			p.rev = uint32(w.Uint())
		case 6:
			p.title = w.Text()
		case 7:
			p.text = w.Text()
		case 11:
			p.at = w.Time()
		case 14:
			p.space = w.Text()
		case 20:
			p.readSignals(w)
		default:
			w.Skip()
		}
	}
}

func (p *evidencePeek) readSignals(w *wire.Reader) {
	for n := w.Map(); n > 0; n-- {
		p.hasImages = w.Uint() == 220 || p.hasImages
		w.Skip()
	}
}

// readBulk reads [domain.DecisionBasis.Bulk] from a stored basis.
func readBulk(w *wire.Reader) (bulk bool) {
	for n := w.Map(); n > 0; n-- {
		if w.Uint() == 9 {
			bulk = w.Bool()
		} else {
			w.Skip()
		}
	}
	return bulk
}
