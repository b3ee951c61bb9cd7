package host

import (
	"encoding/binary"
	"slices"

	"ticketing/domain"
	"ticketing/internal/text/words"
	"ticketing/plugins/abi"
)

// An itemView presents the current item to guests. It caches frames, folded texts and word searches, so that all rules
// of a judge share that work. Its buffers are reused for the next item.
type itemView struct {
	item    *domain.Item
	seed    uint64
	fields  []abi.Field                // the fields that the item has
	index   [abi.FieldSlots]uint8      // by field ID: the index in fields plus one, or 0 if absent
	frames  []frame                    // one for each distinct shape among the rules
	visible []abi.Field                // scratch space for encodeFrame
	folded  [lastTextField + 1]folding // by field ID, for text fields

	extended bool   // a rule declares a field outside abi.AllFields
	language string // the detected one, if detected is set
	detected bool
	// The outcomes that the current rule can read: from outside the judge, and from the judge's earlier rules.
	supplied, earlier []domain.RuleOutcome

	version words.Version
	folder  words.Folder
	stable  words.Folder // for foldedText

	skeletons words.Skeletons

	plain          *itemView  // the result of inPlainLetters; nil until a rule asks for it
	plainBuffer    *plainView // allocated for the first disguised item
	original       *itemView  // set only in a plainView
	mixedAlphabets bool       // see abi.FlagMixedAlphabets

	matcher   *sharedMatcher // shared by the judge's rules; may be nil
	scanners  []scanner
	disguised [len(wordFields)]disguisedScan
	trail     words.Trail
	searches  uint64 // counts word searches, over all items
}

// A frameShape determines how an item is encoded for a guest. Rules with the same shape share a frame.
type frameShape struct {
	fields     abi.Fields
	time       bool
	bufferSize int // the size of the guest's input buffer, in bytes
}

// A frame is the encoded item, which is the input of tk_eval.
type frame struct {
	frameShape
	built bool // bytes holds the current item
	bytes []byte
}

// registerShape returns the index of the frame with the given shape, and adds one if necessary.
func (v *itemView) registerShape(s frameShape) int {
	i := slices.IndexFunc(v.frames, func(f frame) bool { return f.frameShape == s })
	if i < 0 {
		i = len(v.frames)
		v.frames = append(v.frames, frame{frameShape: s})
	}
	return i
}

// A folding caches the folded (normalized for matching) forms of a text field. Each is computed on first use.
type folding struct {
	state   foldState
	text    words.Folded // set if state is foldDone, and on demand for ASCII
	stable  []byte       // see foldedText; set only if it differs from text
	origins []int32      // for each folded byte, its offset in the original text

	letterOrigins []int32 // see the method of that name
}

type foldState uint8

const (
	foldUnknown foldState = iota
	foldASCII             // the text can be searched without folding, ignoring case
	foldDone
)

// setVersion selects the version of text matching. Call it before the first item.
func (v *itemView) setVersion(version words.Version) {
	v.version = version
	v.folder = words.NewFolder(version)
	v.stable = words.NewFolder(words.V2)
	v.skeletons.Version = version
	for i := range v.disguised {
		v.disguised[i].disguise.Version = version
	}
}

// setItem switches the view to another item. It invalidates the caches and collects the item's fields.
func (v *itemView) setItem(item *domain.Item) {
	var rev [4]byte
	binary.LittleEndian.PutUint32(rev[:], item.Rev)
	v.item = item
	v.plain = nil
	v.fields = v.fields[:0]
	v.seed = domain.Hash64(item.ID[:], rev[:])
	clear(v.index[:])
	for i := range v.folded {
		f := &v.folded[i]
		f.state = foldUnknown
		f.text.Text = f.text.Text[:0]
		f.stable = f.stable[:0]
		f.origins = f.origins[:0]
		f.letterOrigins = nil
	}

	for i := range v.frames {
		v.frames[i].built = false
	}

	for i := range v.disguised {
		v.disguised[i].finder = nil
	}

	for i := range v.scanners {
		v.scanners[i].done = [len(wordFields)]bool{}
	}

	v.addNumber(abi.FieldKind, uint64(item.Kind))
	v.addID(abi.FieldItem, &item.ID)
	v.addID(abi.FieldPost, &item.Post)
	v.addID(abi.FieldParent, &item.Parent)
	v.addText(abi.FieldTitle, item.Title)
	v.addID(abi.FieldAuthor, &item.Author.ID)
	v.addNumber(abi.FieldAuthorAge, uint64(max(item.AuthorAge, 0)))
	v.addNumber(abi.FieldApproved, uint64(item.RuleCounts().Approved))
	v.addNumber(abi.FieldRejected, uint64(item.Counts.Rejected))
	v.addNumber(abi.FieldHeld, uint64(item.Counts.Held))
	v.addNumber(abi.FieldReports, uint64(item.Counts.Reports))
	v.addNumber(abi.FieldRevision, item.RuleRevision())
	v.addText(abi.FieldLocale, item.Locale)
	v.addText(abi.FieldAuthorName, item.Author.Name)
	if v.extended {
		v.addExtendedFields(item)
	}
	v.addText(abi.FieldText, item.Text)
}

// addField appends a field, and returns it for the caller to set the value. The slot is reused, so the members for
// other types may hold stale data.
func (v *itemView) addField(id abi.FieldID, typ abi.Type) *abi.Field {
	n := len(v.fields)
	if n == cap(v.fields) {
		v.fields = slices.Grow(v.fields, abi.FieldSlots)
	}
	v.fields = v.fields[:n+1]
	v.index[id] = uint8(n + 1)
	f := &v.fields[n]
	f.ID = id
	f.Type = typ
	return f
}

func (v *itemView) addNumber(id abi.FieldID, n uint64) { v.addField(id, abi.TypeNumber).Number = n }

// addID adds a field that holds an ID, unless the ID is zero.
func (v *itemView) addID(id abi.FieldID, of *domain.ID) {
	if !of.IsZero() {
		v.addField(id, abi.TypeBytes).Bytes = of[:]
	}
}

// addText adds a text field, unless the text is empty.
func (v *itemView) addText(id abi.FieldID, s string) {
	if s != "" {
		v.addField(id, abi.TypeText).Text = s
	}
}

// field returns a field, or nil if the item does not have it.
func (v *itemView) field(id uint32) *abi.Field {
	if id >= uint32(len(v.index)) || v.index[id] == 0 {
		return nil
	}
	return &v.fields[v.index[id]-1]
}

// encodeFrame returns the current item in the shape with index i. The result is cached, and valid until the next item.
func (v *itemView) encodeFrame(i int) []byte {
	f := &v.frames[i]
	if f.built {
		return f.bytes
	}

	f.built = true
	fields := v.fields
	if f.fields != abi.AllFields || v.extended {
		v.visible = v.visible[:0]
		for j := range v.fields {
			if f.fields.Has(v.fields[j].ID) {
				v.visible = append(v.visible, v.fields[j])
			}
		}
		fields = v.visible
	}

	h := abi.Header{Seed: v.seed}
	if f.time {
		h.Time = v.item.At.UnixMilli()
	}
	if v.item.RuleRevision() > 1 {
		h.Flags = abi.FlagEdit
	}
	if v.item.Roles.Has(domain.RoleModerator) {
		h.Flags |= abi.FlagModerator
	}
	if v.item.Roles.Has(domain.RoleOperator) {
		h.Flags |= abi.FlagOperator
	}
	if s := v.item.Signals; s != nil {
		h.Flags |= signalFlags(s)
	}
	if v.mixedAlphabets {
		h.Flags |= abi.FlagMixedAlphabets
	}
	f.bytes = abi.AppendFrame(f.bytes[:0], h, fields, f.bufferSize)
	return f.bytes
}

// signalFlags returns the frame's flags that come from an item's signals.
func signalFlags(s *domain.Signals) (flags uint32) {
	if s.OnTopicLink {
		flags |= abi.FlagOnTopicLink
	}
	if s.HasWebsite {
		flags |= abi.FlagWebsite
	}
	if s.UnfamiliarScript {
		flags |= abi.FlagUnfamiliarScript
	}
	if s.OnProbation {
		flags |= abi.FlagOnProbation
	}
	if s.Vouched {
		flags |= abi.FlagVouched
	}
	if s.UnfamiliarTopic {
		flags |= abi.FlagUnfamiliarTopic
	}
	return flags
}

// fold returns the cache entry of a text field. On first use it folds the text, unless it is ASCII.
func (v *itemView) fold(f *abi.Field) *folding {
	fold := &v.folded[f.ID]
	if fold.state == foldUnknown {
		fold.state = foldASCII
		if !words.IsASCII(f.Text) {
			fold.state = foldDone
			v.folder.Fold(&fold.text, f.Text)
		}
	}
	return fold
}

// matchText returns the folded form of a text field, against which lists are matched. Unlike fold, it also folds ASCII
// text. The result is cached, and valid until the next item.
func (v *itemView) matchText(f *abi.Field) *words.Folded {
	fold := v.fold(f)
	if fold.state == foldASCII && len(fold.text.Text) == 0 {
		v.folder.Fold(&fold.text, f.Text)
	}
	return &fold.text
}

// foldedText returns the folded form that rules get from the imports norm and hash. Rules store these values, so the
// form stays that of words.V2 in later versions.
func (v *itemView) foldedText(f *abi.Field) []byte {
	if text := v.matchText(f); !text.Changed {
		return text.Text
	}
	fold := &v.folded[f.ID]
	if len(fold.stable) == 0 {
		fold.stable = v.stable.Append(fold.stable, f.Text)
	}
	return fold.stable
}

// scan stores the first hit of every word set in hits, and returns how many sets matched. Offsets refer to the folded
// text.
func (v *itemView) scan(w *words.Finder, f *abi.Field, hits []words.Hit) (sets int) {
	if fold := v.fold(f); fold.state == foldDone {
		return fold.text.First(w, hits, &v.trail)
	}
	return words.First(w, f.Text, hits, &v.trail)
}

// scanAll calls each for every hit of one word set. Offsets refer to the folded text.
func (v *itemView) scanAll(w *words.Finder, f *abi.Field, set int32, each words.EachHit) {
	if fold := v.fold(f); fold.state == foldASCII {
		words.All(w, f.Text, set, &v.trail, each)
	} else {
		fold.text.All(w, set, &v.trail, each)
	}
}

// originalOffset translates an offset in the folded text into an offset in the field's original text. The field must
// already have been searched or folded for the current item.
func (v *itemView) originalOffset(f *abi.Field, at int32) int32 {
	fold := &v.folded[f.ID]
	if fold.state != foldDone {
		return at
	}
	if len(fold.origins) == 0 {
		fold.origins = v.folder.Origins(fold.origins, f.Text)
	}
	return fold.origins[at]
}
