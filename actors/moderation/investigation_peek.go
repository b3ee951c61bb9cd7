package moderation

import (
	"bytes"
	"time"

	"ticketing/domain"
	"ticketing/runtime/wire"
)

// An evidencePeek is the part of stored evidence that a scan filters by. Its slices point into the stored value.
type evidencePeek struct {
	id, post           domain.ID
	rev                uint32
	at                 time.Time
	space, title, text []byte
	gone, hasImages    bool
	source             []byte // see [domain.Item.Source]
	bodyRecorded       bool
}

// searchable reports whether the row belongs to the first decision about a revision that still has its content.
func (p *evidencePeek) searchable(decision domain.ID) bool {
	return !p.gone && decisionID(decision.Slot(), p.id, p.rev, 0, decision.Time()) == decision
}

// content returns the text to which a prefilter applies.
func (p *evidencePeek) content() string { return string(p.title) + "\n" + string(p.text) }

// mayQuote reports false only if the evidence shows that the revision has no block quote.
func (p *evidencePeek) mayQuote() bool {
	return !p.bodyRecorded || bytes.ContainsRune(p.source, '>') || bytes.ContainsRune(p.text, '>')
}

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
		case 4:
			w.Fill(p.post[:])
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
		case 21:
			p.bodyRecorded = w.Uint() != 0
		case 22:
			p.source = w.Text()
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

// A decisionPeek is the part of a stored decision that conditions can ask about.
type decisionPeek struct {
	rules    []domain.RuleOutcome
	versions [16]byte
	reports  uint64
	model    *domain.ModelAnswer
}

func (p *decisionPeek) read(val []byte) error {
	w := wire.NewReader(val)
	for n := w.Map(); n > 0; n-- {
		switch w.Uint() {
		case 9:
			p.rules = append(p.rules[:0], make([]domain.RuleOutcome, w.Array())...)
			for i := range p.rules {
				start := w
				if !readPlainOutcome(&w, &p.rules[i]) {
					w = start
					p.rules[i] = domain.RuleOutcome{}
					w.Decode(&p.rules[i])
				}
			}
		case 17:
			w.Fill(p.versions[:])
		case 23:
			p.reports = w.Uint()
		case 31:
			p.model = readModelAnswer(&w)
		default:
			w.Skip()
		}
	}
	return w.Err()
}

// readPlainOutcome decodes an outcome without reflection. It gives up at a field that few outcomes have.
func readPlainOutcome(w *wire.Reader, o *domain.RuleOutcome) (ok bool) {
	for n := w.Map(); n > 0; n-- {
		switch w.Uint() {
		case 4:
			o.Abstain = w.Bool()
		case 5:
			o.Action = domain.Action(w.Uint())
		case 6:
			o.Score = uint16(w.Uint())
		case 9:
			for n := w.Array(); n > 0; n-- {
				o.Labels = append(o.Labels, string(w.Text()))
			}
		case 13:
			o.Fuel = w.Uint()
		case 14:
			o.Micros = uint32(w.Uint())
		case 16:
			o.Meter = uint8(w.Uint())
		case 19:
			for n := w.Array(); n > 0; n-- {
				o.LabelScores = append(o.LabelScores, uint16(w.Uint()))
			}
		case 20:
			o.Words = uint8(w.Uint())
		default:
			return false
		}
	}
	return true
}
