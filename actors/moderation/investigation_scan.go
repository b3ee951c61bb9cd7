package moderation

import (
	"bytes"
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/internal/text/words"
	"ticketing/runtime/shard"
)

// An investigation reads the evidence backward, one bucket of slots at a time. It skips the rows that the node's
// SearchIndex rules out, and rules out most others before it decodes them. The caller evaluates the conditions on the
// remaining candidates, and asks for the decisions of those that match (investigation_matches.go).

// Limits of a page. A remote page is read in the shard's actor, between its commands, so it examines few rows.
const (
	// MaxScanRows is how many rows a page examines at most.
	MaxScanRows    = 4_096
	remoteScanRows = 256
	scanCandidates = 256
	scanBytes      = 256 << 10
)

// ScanBuckets is the number of buckets. The slots of a bucket are in the same shard.
const ScanBuckets = domain.Slots / jobSlots

// ScanHeads is the position of a scan in one bucket: for each slot, the decision before which it continues. A slot that
// is finished has the zero ID.
type ScanHeads [jobSlots]domain.ID

// NewScanHeads returns the position before a decision, whose slot is ignored.
func NewScanHeads(bucket int, before domain.ID) (h ScanHeads) {
	for i := range h {
		slot := bucket*jobSlots + i
		h[i] = before
		h[i][0] = byte(slot >> 8)
		h[i][1] = byte(slot)
	}
	return h
}

// Newest returns the head from which on everything has been examined. It is zero if the bucket is finished.
func (h *ScanHeads) Newest() domain.ID { return slices.MinFunc(h[:], newestFirst) }

// NewestFirst orders decisions as a scan does.
func NewestFirst(a, b domain.ID) int { return newestFirst(a, b) }

// A ScanFilter selects candidates.
type ScanFilter struct {
	Search domain.Investigation `cbor:"1,keyasint"` // When, Status and Rule do not apply
	Text   words.Prefilter      `cbor:"2,keyasint,omitempty"`
	// Outcomes loads the results of rules and of external models, and Reports the number of reports. Both are slower.
	Outcomes bool `cbor:"3,keyasint,omitempty"`
	Reports  bool `cbor:"4,keyasint,omitempty"`
	// Rules limits the loaded results to those of these plugins, if it is not empty.
	Rules []string `cbor:"5,keyasint,omitempty"`
	// Quotes also selects comments by their verified quotes.
	Quotes bool `cbor:"491,keyasint,omitempty"`
}

func (f *ScanFilter) ignores(o domain.RuleOutcome) bool {
	return len(f.Rules) > 0 && !slices.Contains(f.Rules, o.Rule)
}

type scanQuery struct {
	Filter ScanFilter `cbor:"1,keyasint"`
	Heads  ScanHeads  `cbor:"2,keyasint"`
	Rows   int        `cbor:"3,keyasint"`

	// The other fields are only for a replica on this node.
	index   *SearchIndex
	authors *AuthorFilter
}

// A Candidate is a revision with its first decision. It may have been replaced since.
type Candidate struct {
	Decision domain.ID            `cbor:"1,keyasint"`
	Item     domain.Item          `cbor:"2,keyasint"`
	Outcomes []domain.RuleOutcome `cbor:"3,keyasint,omitempty"`
	// HasQuotes means that the revision has quotes that Item lacks, and NeedsQuotes that it cannot match without them.
	HasQuotes   bool `cbor:"491,keyasint,omitempty"`
	NeedsQuotes bool `cbor:"492,keyasint,omitempty"`
}

// A ScanPage is one step of a scan.
type ScanPage struct {
	Candidates []Candidate `cbor:"1,keyasint,omitempty"`
	Heads      ScanHeads   `cbor:"2,keyasint"`
	// Examined counts the revisions in the filter's spaces and time range. Oldest is the first of their times, in Unix
	// milliseconds.
	Examined uint64 `cbor:"3,keyasint,omitempty"`
	Oldest   int64  `cbor:"4,keyasint,omitempty"`
}

// A candidateReader makes one ScanPage.
type candidateReader struct {
	pageReader
	filter *ScanFilter
	out    ScanPage
	folder words.Folder
	folded words.Folded
	rules  []domain.RuleOutcome // reused for each decision

	words      *words.WordQuery
	wordFilter words.Prefilter
	index      *SearchIndex
	comments   CommentLookup
	signatures words.SignatureFilter
}

func (s *service) scanCandidatesOf(v *shard.View, q *scanQuery) (ScanPage, error) {
	r := candidateReader{
		filter: &q.Filter,
		out:    ScanPage{Heads: q.Heads},
		pageReader: pageReader{
			view:      v,
			evidence:  v.Scanner(nil),
			decisions: v.Scanner(nil),
			names:     map[domain.ID]storedNames{},
		},
	}
	r.words = words.NewWordQuery(q.Filter.Search.Words)
	r.wordFilter = r.words.Prefilter()
	r.index = q.index
	if q.Filter.Quotes {
		r.comments = s.comments
	}
	r.signatures = slices.Concat(r.wordFilter, q.Filter.Text).ForSignatures()
	defer r.evidence.Close()
	defer r.decisions.Close()
	if q.authors != nil {
		r.skipSlots(q.authors)
	}
	if len(r.signatures) == 0 && !r.out.Heads.Newest().IsZero() { // then nearly every row is a candidate
		r.out.Candidates = make([]Candidate, 0, min(q.Rows, scanCandidates))
	}
	var open []*domain.ID
	for i := range r.out.Heads {
		if head := &r.out.Heads[i]; !head.IsZero() {
			open = append(open, head)
		}
	}

	slices.SortFunc(open, func(a, b *domain.ID) int { return newestFirst(*a, *b) })
	for _, head := range open {
		if !r.full() {
			*head = r.scanSlot(*head, max(q.Rows/len(open), 1))
		}
	}

	if q.Filter.Outcomes {
		r.addOutcomes()
	}
	return r.out, r.err
}

func (r *candidateReader) full() bool {
	return len(r.out.Candidates) >= scanCandidates || r.size >= scanBytes || r.err != nil
}

// scanSlot examines up to a number of rows before a head, and returns the new head.
func (r *candidateReader) scanSlot(head domain.ID, rows int) domain.ID {
	index := r.indexCursor(head.Slot())
	prefix := shard.KeyAt(tableEvidence, head.Slot())
	for head = index.skip(head); !head.IsZero() && rows > 0 && !r.full(); {
		from := head
		head = domain.ID{}
		r.evidence.Back(prefix, evidenceKey(from), func(k shard.Key) bool {
			id := domain.ID(k[3:])
			if id.Time().Before(r.filter.Search.From) { // content is never written after its decision
				return false
			}
			r.examine(k, id, r.evidence.Value())
			rows--
			if next := index.skip(id); next != id || rows == 0 || r.full() {
				head = next
				return false
			}
			return true
		})
	}
	return head
}

// inRange reports whether a time in Unix milliseconds is in the search's range.
func (r *candidateReader) inRange(at int64) bool {
	q := &r.filter.Search
	return (q.From.IsZero() || !time.UnixMilli(at).Before(q.From)) && (q.To.IsZero() || time.UnixMilli(at).Before(q.To))
}

// selects reports whether a search that is limited to some decisions has this one.
func (r *candidateReader) selects(decision domain.ID) bool {
	return len(r.filter.Search.Only) == 0 || slices.Contains(r.filter.Search.Only, decision)
}

func (r *candidateReader) count(at int64) {
	r.out.Examined++
	if r.out.Examined == 1 || at < r.out.Oldest {
		r.out.Oldest = at
	}
}

func (r *candidateReader) examine(k shard.Key, id domain.ID, val []byte) {
	var p evidencePeek
	q := &r.filter.Search
	if r.failed(k, p.read(val)) || !q.Covers(string(p.space)) || !r.inRange(p.at.UnixMilli()) || !p.searchable(id) {
		return
	}

	r.count(p.at.UnixMilli())
	if (q.Image != nil && !p.hasImages) || !r.selects(id) {
		return
	}

	whole, _ := r.comments.withQuotes(&p)
	hasQuotes := whole != "" && whole != string(p.text)
	needsQuotes := len(r.signatures) > 0 && !r.textPasses(p.content())
	if needsQuotes && (!hasQuotes || !r.textPasses(whole)) {
		return
	}

	var e storedEvidence
	if r.failed(k, e.read(val)) || (q.ExceptStaff && e.Item.Roles.Moderates()) ||
		(q.Image != nil && !q.Image.Selects(e.Item.Images())) {
		return
	}
	if e.Item.ExternalAuthor == "" || r.filter.Reports { // external content keeps its author's name itself
		names := r.namesOf(e.Item.Author.ID)
		names.restoreName(&e)
		if r.filter.Reports {
			names.addReports(r.view, &e.Item)
		}
	}

	r.out.Candidates = append(r.out.Candidates,
		Candidate{Decision: id, Item: e.Item, HasQuotes: hasQuotes, NeedsQuotes: needsQuotes})
	r.size += len(p.title) + len(p.text)
}

// textPasses reports whether a text has the search's words, and may meet its conditions.
func (r *candidateReader) textPasses(text string) bool {
	r.folder.Fold(&r.folded, text)
	if !r.filter.Text.Passes(r.folded.Text) {
		return false
	}
	return len(r.wordFilter) == 0 || (r.wordFilter.Passes(words.WithoutAccents(r.folded.Text)) && r.words.In(text))
}

// addOutcomes adds the results of rules and of external models to the candidates, as a preview does. It visits their
// decisions in the order of the keys, which makes the seeks much cheaper.
func (r *candidateReader) addOutcomes() {
	keys := make([]shard.Key, len(r.out.Candidates))
	order := make([]int, len(r.out.Candidates))
	for i := range keys {
		item := &r.out.Candidates[i].Item
		first := firstDecisionKey(item)
		keys[i] = first[:len(first)-2]
		order[i] = i
	}
	slices.SortFunc(order, func(a, b int) int { return bytes.Compare(keys[a], keys[b]) })
	for _, i := range order {
		r.readOutcomes(&r.out.Candidates[i], keys[i])
	}
}

func (r *candidateReader) readOutcomes(c *Candidate, revision shard.Key) {
	r.decisions.Scan(revision, revision, func(k shard.Key, val []byte) bool {
		d := decisionPeek{rules: r.rules[:0]}
		if r.failed(k, d.read(val)) || r.failed(k, r.restoreVersions(d.versions, d.rules)) {
			return false
		}
		r.rules = d.rules
		if d.model != nil && d.model.Failure == "" {
			c.Item.EnsureSignals().Model = d.model
		}
		if isFirstDecision(k) || (d.model != nil && d.reports == 0) {
			c.Outcomes = slices.Clone(slices.DeleteFunc(d.rules, r.filter.ignores))
		}
		return true
	})
}

// restoreVersions does what [decisionCodec.Expand] does, with the reader's cache.
func (r *pageReader) restoreVersions(hash [16]byte, outcomes []domain.RuleOutcome) error {
	if hash == [16]byte{} {
		return nil
	}
	versions, err := r.versionsOf(hash, len(outcomes))
	for i := range versions {
		versions[i].restore(&outcomes[i])
	}
	return err
}
