package moderation

import (
	"fmt"
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/wire"
)

// A page of evidence exceeds pageBytes by at most one case, and examines at most pageKeys decisions.
const (
	pageBytes = 256 << 10
	pageKeys  = 512

	fixedCaseBytes = 256 // without texts and outcomes
)

// Query selects the evidence of automatic decisions in one slot, in the order of their times.
type Query struct {
	Slot  domain.Slot       `cbor:"1,keyasint"`
	After domain.ID         `cbor:"2,keyasint,omitzero"` // the last decision of the previous page
	From  time.Time         `cbor:"3,keyasint,omitzero"` // of the decision, inclusive
	To    time.Time         `cbor:"4,keyasint,omitzero"` // exclusive
	Kinds []domain.ItemKind `cbor:"5,keyasint,omitempty"`
	Rule  string            `cbor:"6,keyasint,omitempty"` // omits the spaces in which this rule does not run
	// Outcomes asks for the complete outcomes of all rules in Case.Was, which are slower to read.
	Outcomes bool `cbor:"24,keyasint,omitempty"`
	// Repeats includes the decisions of recalls and reports, whose input is that of the revision's first decision.
	Repeats bool `cbor:"25,keyasint,omitempty"`
}

// matches reports whether the query selects a decision with a time and kind.
func (q *Query) matches(at time.Time, kind domain.ItemKind) bool {
	return !at.Before(q.From) && (q.To.IsZero() || at.Before(q.To)) && q.hasKind(kind)
}

func (q *Query) hasKind(kind domain.ItemKind) bool {
	return len(q.Kinds) == 0 || slices.Contains(q.Kinds, kind)
}

// Page is one page of the result of a [Query].
type Page struct {
	Cases   []Case    `cbor:"1,keyasint,omitempty"`
	Missing uint64    `cbor:"2,keyasint,omitempty"` // decisions whose item was deleted
	Next    domain.ID `cbor:"3,keyasint,omitzero"`  // the next Query.After, or zero on the last page
	Looked  uint64    `cbor:"4,keyasint,omitempty"` // decisions examined, whether selected or not
	// Unseen counts the slot's selected decisions for which evidence was never stored. Only the first page has it.
	Unseen uint64 `cbor:"5,keyasint,omitempty"`
}

// Case is a decision with its evidence and its current status. It omits the rules' reads, because a backtest runs other
// rules with their own state. By default, Was has only its identifiers, its status, its editor, its applied effects,
// and the names and actions of the rules that stopped the item or exempted it from other rules.
type Case struct {
	Evidence domain.Evidence `cbor:"1,keyasint"`
	Was      domain.Decision `cbor:"2,keyasint"`           // the rules' decision
	Status   domain.Status   `cbor:"3,keyasint"`           // the current status
	Human    bool            `cbor:"4,keyasint,omitempty"` // a moderator decided Status

	Judgments *domain.QualityJudgments `cbor:"30,keyasint,omitempty"` // see RecentFilter.Judgments
	History   []domain.Decision        `cbor:"31,keyasint,omitempty"` // see RecentFilter.History
}

// Reviewed reports whether a moderator on this server decided Status. Human also covers a status that an import has
// brought along, which is a first decision in the name of the importing user.
func (c *Case) Reviewed() bool {
	imported := !c.Was.By.IsZero() && c.Was.Editor == nil && c.Was.Status == c.Status
	return c.Human && !imported
}

// size estimates the size of the case in bytes.
func (c *Case) size() int {
	const outcome = 64 // without texts
	n := fixedCaseBytes + len(c.Evidence.Item.Text) + len(c.Evidence.Item.Title)
	for i := range c.Was.Rules {
		n += outcome + len(c.Was.Rules[i].Rule)
	}
	return n
}

// evidence returns one page of evidence.
func (s *service) evidence(v *shard.View, q *Query) (Page, error) {
	r := pageReader{
		Query:     q,
		view:      v,
		evidence:  v.Scanner(shard.KeyAt(tableEvidence, q.Slot)),
		decisions: v.Scanner(shard.KeyAt(tableDecision, q.Slot)),
		names:     map[domain.ID]storedNames{},
		rules:     map[string]string{},
	}
	defer r.evidence.Close()
	defer r.decisions.Close()
	if q.After.IsZero() {
		r.countWithoutEvidence()
	}
	r.readCases()
	return r.page, r.err
}

// pageReader builds one page. A backtest reads every decision ever made, so the reader decodes only the fields that it
// needs, without reflection.
type pageReader struct {
	*Query
	view                *shard.View
	evidence, decisions shard.Scanner
	page                Page
	size                int                        // of the page so far, in bytes
	names               map[domain.ID]storedNames  // a cache, by author
	rules               map[string]string          // interned rule names
	versions            map[[16]byte][]ruleVersion // a cache, by hash
	spaces              map[string]bool            // whether Rule runs in each of the spaces so far
	err                 error
}

// readCases reads evidence until the page is full.
func (r *pageReader) readCases() {
	from := domain.NewID(r.Slot, r.From, 0)
	last := r.After
	if !last.IsZero() {
		from = last
	}
	r.evidence.Scan(shard.KeyAt(tableEvidence, r.Slot), evidenceKey(from), func(k shard.Key, val []byte) bool {
		id := domain.ID(k[3:])
		if id == r.After {
			return true
		}
		if !r.To.IsZero() && !id.Time().Before(r.To) {
			return false
		}
		if r.size >= pageBytes || r.page.Looked >= pageKeys {
			r.page.Next = last
			return false
		}
		r.page.Looked++
		last = id
		r.addCase(k, val)
		return r.err == nil
	})
}

// addCase adds one evidence row to the page, if the query selects it.
func (r *pageReader) addCase(k shard.Key, val []byte) {
	var e storedEvidence
	if !r.readEvidence(&e, k, val) {
		return
	}

	last := len(r.page.Cases)
	r.page.Cases = append(r.page.Cases, Case{})
	if !r.fillCase(&r.page.Cases[last], &e, domain.ID(k[3:])) {
		r.page.Cases = r.page.Cases[:last]
		return
	}
	r.size += r.page.Cases[last].size()
}

// readEvidence decodes a row, and reports whether it has content of a kind and a space that the query selects.
func (r *pageReader) readEvidence(e *storedEvidence, k shard.Key, val []byte) bool {
	if r.failed(k, e.read(val)) || !r.hasKind(e.Item.Kind) || !r.runsIn(e.Item.Space) {
		return false
	}
	if e.Gone {
		r.page.Missing++
	}
	return !e.Gone
}

// fillCase makes a case from evidence and its decisions, and reports whether the query selects it.
func (r *pageReader) fillCase(c *Case, e *storedEvidence, id domain.ID) bool {
	names := r.namesOf(e.Item.Author.ID)
	names.restoreName(e)
	names.addReports(r.view, &e.Item)
	c.Evidence.Item = e.Item

	repeat := r.addDecisions(c, id)
	return (!repeat || r.Repeats) && c.Was.Sanction.IsZero() && !isSelfApprovedTopic(&c.Was)
}

func (r *pageReader) namesOf(author domain.ID) storedNames {
	names, known := r.names[author]
	if !known {
		r.view.Get(namesKey(author), &names)
		r.names[author] = names
	}
	return names
}

// isSelfApprovedTopic reports whether a first decision published a topic in its own author's name. That is how the
// server creates and names the topic of an embedded page, which neither the rules nor a moderator have evaluated.
func isSelfApprovedTopic(first *domain.Decision) bool {
	return first.Kind == domain.KindPost && !first.By.IsZero() && first.By == first.Author
}

// runsIn is [ruleRunsIn] with a cache.
func (r *pageReader) runsIn(space string) bool {
	runs, known := r.spaces[space]
	if !known {
		if r.spaces == nil {
			r.spaces = map[string]bool{}
		}
		runs = ruleRunsIn(r.view, space, r.Rule)
		r.spaces[space] = runs
	}
	return runs
}

// addDecisions fills in a case's first decision and current status. An external model's answer counts as a part of the
// first decision. It reports whether a recall, a report or an answer caused the decision with the given ID.
func (r *pageReader) addDecisions(c *Case, id domain.ID) (repeat bool) {
	item := &c.Evidence.Item
	return r.addDecisionsAt(c, revisionPrefix(item.Author.ID, item.ID, item.Rev), id)
}

// addDecisionsAt is addDecisions for the revision with a revisionPrefix.
func (r *pageReader) addDecisionsAt(c *Case, revision shard.Key, id domain.ID) (repeat bool) {
	item := &c.Evidence.Item
	r.decisions.Scan(revision, revision, func(k shard.Key, val []byte) bool {
		var d domain.Decision
		if r.failed(k, r.read(&d, val)) {
			return false
		}
		if d.Model != nil && d.Model.Failure == "" {
			item.EnsureSignals().Model = d.Model
		}
		if completesFirst(k, &d) {
			c.Was = d
			if r.Outcomes {
				c.Was = domain.Decision{}
				r.failed(k, r.readComplete(&c.Was, val))
			}
		}
		if !d.AboutAuthor() { // a ban removes content that nobody has reviewed
			c.Status = d.Status
			c.Human = d.HumanLabel()
		}
		origin := d.Origin()
		if d.ID == id {
			repeat = origin == domain.OriginRecall || d.Reports > 0 || (origin == domain.OriginModel && !isFirstDecision(k))
		}
		return true
	})
	return repeat
}

// completesFirst reports whether a decision is a revision's first, or adds a model's answer to it.
func completesFirst(k shard.Key, d *domain.Decision) bool {
	return isFirstDecision(k) || (d.Origin() == domain.OriginModel && d.Reports == 0)
}

// countWithoutEvidence counts the selected first decisions in the slot for which evidence was never stored. A decision
// and its evidence are written together, so it decodes nothing if the slot has equally many of both.
func (r *pageReader) countWithoutEvidence() {
	decisions := shard.KeyAt(tableDecision, r.Slot)
	evidence := shard.KeyAt(tableEvidence, r.Slot)
	without := 0
	r.decisions.Scan(decisions, decisions, func(k shard.Key, _ []byte) bool {
		if isFirstDecision(k) {
			without++
		}
		return true
	})
	r.evidence.Scan(evidence, evidence, func(shard.Key, []byte) bool {
		without--
		return true
	})
	if without == 0 {
		return
	}

	r.decisions.Scan(decisions, decisions, func(k shard.Key, val []byte) bool {
		if !isFirstDecision(k) {
			return true
		}
		var d domain.Decision
		if r.failed(k, r.read(&d, val)) {
			return false
		}
		if r.matches(d.ID.Time(), d.Kind) && !r.view.Has(evidenceKey(d.ID)) {
			r.page.Unseen++
		}
		return true
	})
}

// failed records the first decoding error, and reports whether there has been one.
func (r *pageReader) failed(k shard.Key, err error) bool {
	if err != nil && r.err == nil {
		r.err = fmt.Errorf("key %x: %w", []byte(k), err)
	}
	return r.err != nil
}

// read decodes the part of a stored decision that a [Case] needs. Its origin is [domain.OriginModerator] also for a
// caller's or a raid's decision, which are labels of the same kind.
func (r *pageReader) read(d *domain.Decision, val []byte) error {
	w := wire.NewReader(val)
	var versions [16]byte
	outcomes := 0
	positions := make([]int, 0, 8) // of d.Rules among all outcomes
	for n := w.Map(); n > 0; n-- {
		switch w.Uint() {
		case 1:
			w.Fill(d.ID[:])
		case 2:
			d.Kind = domain.ItemKind(w.Uint())
		case 3:
			w.Fill(d.Subject[:])
		case 4:
			d.Rev = uint32(w.Uint())
		case 5:
			w.Fill(d.Author[:])
		case 6:
			d.Status = domain.Status(w.Uint())
		case 9:
			outcomes = w.Array()
			for i := range outcomes {
				if o := r.readOutcome(&w); o.Catches() || len(o.Exempts) > 0 {
					d.Rules = append(d.Rules, o)
					positions = append(positions, i)
				}
			}
		case 10:
			w.Fill(d.By[:])
		case 15:
			w.Decode(&d.Editor)
		case 710:
			w.Decode(&d.Applied)
		case 22:
			w.Fill(d.Recall[:])
		case 150:
			w.Fill(d.Sanction[:])
		case 161:
			d.Basis.Bulk = readBulk(&w)
		case 23:
			d.Reports = uint32(w.Uint())
		case 31:
			d.Model = readModelAnswer(&w)
		case 210: // backtests compare with the rules' verdict, not the incumbent's
			d.Status = readTrialStatus(&w)
		case 17:
			w.Fill(versions[:])
		default:
			w.Skip()
		}
	}

	if err := w.Err(); err != nil || versions == [16]byte{} || len(positions) == 0 {
		return err
	}

	all, err := r.versionsOf(versions, outcomes)
	for i := 0; err == nil && i < len(positions); i++ {
		d.Rules[i].Rule = all[positions[i]].Rule
	}
	return err
}

// versionsOf is loadVersions with a cache.
func (r *pageReader) versionsOf(hash [16]byte, outcomes int) (all []ruleVersion, err error) {
	if all = r.versions[hash]; len(all) == outcomes {
		return all, nil
	}
	if r.versions == nil {
		r.versions = map[[16]byte][]ruleVersion{}
	}
	r.versions[hash], err = loadVersions(r.view, hash, outcomes)
	return r.versions[hash], err
}

// readOutcome decodes an outcome's rule name, action and exemptions.
func (r *pageReader) readOutcome(w *wire.Reader) (o domain.RuleOutcome) {
	for n := w.Map(); n > 0; n-- {
		switch w.Uint() {
		case 1:
			name := w.Text()
			known, ok := r.rules[string(name)]
			if !ok {
				known = string(name)
				r.rules[known] = known
			}
			o.Rule = known
		case 4:
			o.Abstain = w.Bool()
		case 5:
			o.Action = domain.Action(w.Uint())
		case 23:
			for n := w.Array(); n > 0; n-- {
				o.Exempts = append(o.Exempts, string(w.Text()))
			}
		case 24:
			o.Exempt = w.Bool()
		default:
			w.Skip()
		}
	}
	return o
}
