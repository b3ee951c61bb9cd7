package model

import (
	"cmp"
	"slices"
)

// The spaces. The default space and the blog are public, and the club is private.
const forum, blog, club = "", "blog", "club"

var spaces = []string{forum, blog, club}

// A key identifies something in the model. It is the seed of the step that created it, so it does not change when the
// sequence is shortened.
type key uint64

func (k key) sortKey() key { return k }

type personKind int

const (
	visitor personKind = iota
	account
	widgetUser // has a restricted token for the blog
	apiKey
)

type person struct {
	key
	name, id, email, token string
	refreshToken           string
	kind                   personKind
	roles                  map[string]string // by space
	serverRole             string
	deleted, disabled      bool
	inPrivateForum         bool
	excluded               bool // from a private forum
	sanctions              []*sanction
	advised                bool // has written something about which a rule tells its author
	displayName, bio       *marker
	picture                *upload
	pictureRemoved         bool // by a moderator, so the next one needs a review
}

func (p *person) operator() bool { return p.serverRole == "operator" }

func (p *person) moderates(space string) bool {
	return !p.deleted && !p.shutOut(space) && (p.serverRole != "" || p.roles[space] == "moderator")
}

// shutOut reports whether a private forum, or a ban from the private club, keeps the person from reading a space.
func (p *person) shutOut(space string) bool {
	banned := slices.ContainsFunc(p.sanctions, func(s *sanction) bool {
		return s.active && s.kind == "ban" && (s.serverWide || s.space == space)
	})
	return p.excluded || (banned && (space == club || p.inPrivateForum))
}

func (p *person) reads(space string) bool {
	if p.shutOut(space) {
		return false
	}
	return space != club || p.moderates(space) || p.active() && p.roles[space] != ""
}

func (p *person) is(other *person) bool { return p == other && !p.deleted }

// active reports whether the person can use all of a member's routes.
func (p *person) active() bool { return p.kind == account && !p.deleted && !p.disabled }

// A marker is a unique word in a free-text field.
type marker struct {
	word, what string
	may        func(*person) bool // who may see it now
	ever       map[*person]bool   // who was allowed to see it after any step
	erased     func() bool        // optional: no backup may have it, from the time that data-retention.md states
	immediate  bool               // the erasure reaches backups at once
}

// A revision is one version of a post's or comment's text.
type revision struct {
	markers []*marker
	verdict string // of the rules
	images  []*upload
	quoted  *quotation
	listed  string // the status that the block list gives its images, if any

	afterRejection bool // of an earlier revision, by a moderator; a successful appeal of this one does not lift that
	byModerator    bool // approving it again leaves the item amended
	takenDown      bool // a moderator removed it while readers saw it
}

// state is the part of an item that a decision changes and an undo restores.
type state struct {
	current, shown *revision // shown is nil if readers see nothing
	status         string    // of current
	reviewEdits    bool      // a moderator has rejected or removed the item
	amended        bool      // a moderator has edited it, and no edit by its author has been approved since
	stoppedByRule  bool      // a recall would release it
	heldInBulk     bool      // a bulk action holds it, or held the revision before it
	afterBulk      bool      // the revision before it was heldInBulk
	appealed       bool
	decidedBy      *person
	ban            *sanction // that removed it
}

// An item is a post or a comment.
type item struct {
	key
	state
	id, space string
	author    *person   // nil for a page's post
	post      *item     // of a comment
	involved  []*person // the author of the parent, and the reporters
	page      string    // the URL that a post stands for
	imported  *batch
	deleted   bool
	changes   int // an undo has no effect if this has grown since the decision
	likes     map[*person]bool
	locked    bool
	into      *item // the post that this one was merged into
	everRoot  bool  // another post has been merged into this one

	placeholder *placeholder // set if the item is one
	replacedBy  *item        // the placeholder of a deleted post
	lossChecked bool         // checkOthersContent has seen its deletion

	shownSoFar []*revision // oldest first
}

func (it *item) set(s state) {
	it.state = s
	it.changes++
}

func (it *item) published() bool { return it.shown != nil && !it.deleted }

// root returns the post under which the item appears.
func (it *item) root() *item {
	post := cmp.Or(it.post, it)
	if post.into != nil && post.into.root().published() {
		return post.into.root()
	}
	return post
}

// public reports whether the readers of its space see the item.
func (it *item) public() bool { return it.publicFor(&person{}) }

// publicFor is public for one reader, whose unpublished comment can show them a placeholder.
func (it *item) publicFor(p *person) bool {
	return it.published() && it.root().published() && !it.root().hiddenFrom(p)
}

// listedFor reports whether the lists and searches of a reader of the item's space include it.
func (it *item) listedFor(p *person) bool { return it.root().page == "" || p.moderates(it.space) }

// orphaned reports whether a comment's thread was deleted.
func (it *item) orphaned() bool { return it.root().deleted }

// withdrawn reports whether an orphaned item needs no decision. The comments of a merged post stay in the queue until
// all its targets are deleted, because restoring a removed target brings them back.
func (it *item) withdrawn() bool {
	target := it.root().into
	for target != nil && target.deleted {
		target = target.into
	}
	return it.orphaned() && (target == nil || it.root().page != "")
}

// decidable reports whether a moderator's decision can still publish the item.
func (it *item) decidable() bool {
	return it.author != nil && !it.deleted && !it.withdrawn() && !it.author.deleted && it.ban == nil
}

func (it *item) path() string {
	if it.post == nil {
		return "/posts/" + it.id
	}
	return "/posts/" + it.post.id + "/comments/" + it.id
}

// query names the item to the pages that report and appeal.
func (it *item) query() string {
	if it.post == nil {
		return "post=" + it.id
	}
	return "post=" + it.post.id + "&comment=" + it.id
}

func (it *item) String() string {
	switch {
	case it.page != "":
		return "the thread of " + it.page
	case it.placeholder != nil:
		return "the placeholder " + it.id
	case it.post == nil:
		return "post " + it.current.markers[0].word
	}
	return "comment " + it.current.markers[0].word
}

// maySee reports whether a person may read a revision of the item.
func (it *item) maySee(p *person, r *revision) bool {
	switch {
	case it.deleted:
		return false
	case p.is(it.author) || p.moderates(it.space):
		return true
	}
	// A thread that is not published still shows its comments to its author, and a comment to its recipient and reporters.
	inThread := it.post != nil && (p.is(it.root().author) || slices.ContainsFunc(it.involved, p.is))
	return r == it.shown && (it.publicFor(p) || inThread) && p.reads(it.space)
}

// A ticket is a report, an appeal or a support request. The tickets of held content follow from its status.
type ticket struct {
	key
	id, kind, space string
	item            *item     // nil for a support request or the appeal of a sanction
	reported        *revision // what the first reporter saw
	lastReported    *revision // what the latest reporter or sender saw
	sanction        *sanction // that is appealed
	texts           map[*person]*marker
	open            bool
}

// handledBy reports whether a person reads the ticket as staff. Nobody reads a report about themselves.
func (t *ticket) handledBy(p *person) bool {
	return p.moderates(t.space) && (t.kind != "report" || t.item.author != p)
}

type sanction struct {
	key
	id, kind, space string
	serverWide      bool
	target, by      *person
	active          bool
	appealed        bool
	undo            *undoable          // restores the content that a ban removed
	covers          map[*revision]bool // what its target had written by then
}

// An undoable is a decision, recall, bulk action or ban, with the state of the items before it.
type undoable struct {
	key
	id      string
	by      *person
	before  map[*item]state
	after   map[*item]int // item.changes
	tickets []*ticket     // that it closed
	done    bool
	ban     *sanction // that a bulk action imposed
}

func newUndoable(k key, id string, by *person) *undoable {
	return &undoable{key: k, id: id, by: by, before: map[*item]state{}, after: map[*item]int{}}
}

func (u *undoable) change(it *item, s state) {
	u.before[it] = it.state
	it.set(s)
	u.after[it] = it.changes
}

// unchanged reports whether an item is as the action left it.
func (u *undoable) unchanged(it *item) bool {
	return it.changes == u.after[it] && !it.deleted && !it.orphaned()
}

func (u *undoable) revert() {
	u.done = true
	for it, s := range u.before {
		if u.unchanged(it) {
			it.state = s
			it.changes-- // so that the action before this one can be undone next
		}
	}
	for _, t := range u.tickets {
		t.open = t.item == nil || !t.item.deleted && !t.item.orphaned()
	}
}

// A batch is an import.
type batch struct {
	key
	id                   string
	undone, authorErased bool
}

// An externalItem was stored through the club's Moderation API.
type externalItem struct {
	key
	id, author            string
	photo                 *photo
	deleted, authorErased bool
	// partner wrote the message in the item's context, whose ID is the item's.
	partner       string
	partnerErased bool
}

// model is what the test expects the server to hold.
type model struct {
	people    []*person
	markers   map[string]*marker
	items     []*item
	tickets   []*ticket
	notices   []*notice
	sanctions []*sanction
	decisions []*undoable
	recalls   []*undoable
	bulks     []*undoable
	uploads   []*upload
	blocks    []block
	imports   []*batch
	external  []*externalItem
	labels    []*authorLabel
	claims    map[string]*person // by ticket ID; an undo claims the ticket
	pages     map[string]*item   // the post that stores a page's new comments

	ruleLabel, advice *marker // the label and the message of the rules

	otherReports    int // about profiles, external content and removed content
	removedExternal []*removedItem
}

func filter[T any](all []T, keep func(T) bool) []T {
	return slices.DeleteFunc(slices.Clone(all), func(v T) bool { return !keep(v) })
}

func (m *model) posts() []*item {
	return filter(m.items, func(it *item) bool { return it.post == nil })
}

func (m *model) commentsIn(root *item) []*item {
	return filter(m.items, func(it *item) bool { return it.post != nil && it.root() == root })
}

// locked reports whether an item's thread is locked. A merged topic gives up its lock, but a page keeps it.
func (m *model) locked(it *item) bool {
	root := it.root()
	return root.locked || slices.ContainsFunc(m.posts(), func(post *item) bool {
		return post.locked && post.root() == root && (post.page != "" || root.page != "")
	})
}

// mergedComment reports whether an item is a published comment of a post that was merged into another.
func (it *item) mergedComment() bool { return it.post != nil && it.post != it.root() && it.published() }

// sanctioned reports whether a person has an active sanction of one of the kinds in a space.
func (m *model) sanctioned(p *person, space string, kinds ...string) bool {
	return slices.ContainsFunc(m.sanctions, func(s *sanction) bool {
		return s.active && s.target == p && (s.serverWide || s.space == space) && slices.Contains(kinds, s.kind)
	})
}

// mayWrite reports whether a person may post in a space.
func (m *model) mayWrite(p *person, space string) bool {
	return (p.active() || p.kind == widgetUser && space == blog) && p.reads(space) &&
		!m.sanctioned(p, space, "mute", "ban")
}

// mayComment reports whether a person may comment or edit in an item's thread.
func (m *model) mayComment(p *person, it *item) bool {
	return m.mayWrite(p, it.space) && (!m.locked(it) || p.moderates(it.space))
}

// openTicket returns the item's open ticket of a kind, or nil.
func (m *model) openTicket(it *item, kind string) *ticket {
	for _, t := range m.tickets {
		if t.open && t.item == it && t.kind == kind {
			return t
		}
	}
	return nil
}

// closeTickets closes the open tickets that match, and returns them.
func (m *model) closeTickets(match func(*ticket) bool) []*ticket {
	closed := filter(m.tickets, func(t *ticket) bool { return t.open && match(t) })
	for _, t := range closed {
		t.open = false
	}
	return closed
}

// submitted returns an item's state once the rules have evaluated a new revision by its author.
func (m *model) submitted(it *item, r *revision) state {
	verdict := r.result()
	s := state{current: r, shown: it.shown, status: verdict, reviewEdits: it.reviewEdits,
		amended: it.amended, stoppedByRule: r.verdict != "approved", afterBulk: it.heldInBulk}
	switch {
	case it.heldInBulk && verdict == "approved":
		s.status, s.heldInBulk = "held", true
	case (it.reviewEdits || it.amended) && verdict != "rejected":
		s.status = "held"
	case verdict == "approved" && m.sanctioned(it.author, it.space, "premoderate"):
		s.status = "held"
	case verdict == "approved":
		s.shown = r
	}
	return s
}

// noteReaders records who may see each marker now.
func (m *model) noteReaders() {
	for _, mark := range m.markers {
		for _, p := range m.people {
			mark.ever[p] = mark.ever[p] || mark.may(p)
		}
	}
}
