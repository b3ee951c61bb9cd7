package host

import (
	"encoding/binary"
	"slices"

	"ticketing/domain"
	"ticketing/internal/text/words"
	"ticketing/plugins/abi"
)

// A view is one item as guests see it: built once, shown to every rule. Its memory is used again for the next item.
type view struct {
	item   *domain.Item
	seed   uint64
	fields []abi.Field                    // those that the item has
	index  [abi.FieldSlots]uint8          // place in fields plus one, 0 for absent
	shapes []frame                        // what the rules may see, each once
	some   []abi.Field                    // scratch for the fields of a shape
	folded [abi.FieldAuthorID + 1]folding // of texts

	extended bool   // a rule declares a field outside abi.AllFields
	language string // the detected one, if detected is set
	detected bool
	// The outcomes that the present rule can read: from outside the judge, and from the judge's earlier rules.
	supplied, earlier []domain.RuleOutcome

	version words.Version
	folder  words.Folder
	stable  words.Folder // for foldedText

	skeletons words.Skeletons

	joint    *sharedMatcher // of the judge's rules
	scanners []scanner
	unveiled [len(searched)]unveiled
	trail    words.Trail
	searches uint64 // that were made, of any item
}

// A shape is what a rule may see of an item.
type shape struct {
	fields abi.Fields
	time   bool
	room   int // bytes of the guest's buffer
}

// A frame is the frame of a shape.
type frame struct {
	shape
	built bool // for the present item
	bytes []byte
}

// shapeOf returns the place of a shape in shapes.
func (v *view) shapeOf(s shape) int {
	i := slices.IndexFunc(v.shapes, func(f frame) bool { return f.shape == s })
	if i < 0 {
		i = len(v.shapes)
		v.shapes = append(v.shapes, frame{shape: s})
	}
	return i
}

// A folding is the folded form of a text, made when a rule first asks for it.
type folding struct {
	state  foldState
	text   words.Folded // if state is foldDone; for ASCII, if somebody asked for it
	stable []byte       // see foldedText; only if it differs from text and somebody asked for it
	from   []int32      // where in the text each byte of the folded one comes from, if somebody asked for it
}

type foldState uint8

const (
	foldUnknown foldState = iota
	foldASCII             // the text itself does, but for its case
	foldDone
)

// setVersion selects the version of text matching. Call it before the first item.
func (v *view) setVersion(by words.Version) {
	v.version, v.folder, v.stable, v.skeletons.Version = by, words.NewFolder(by), words.NewFolder(words.V2), by
	for i := range v.unveiled {
		v.unveiled[i].disguise.Version = by
	}
}

// show makes the view one of another item.
func (v *view) show(item *domain.Item) {
	var rev [4]byte
	binary.LittleEndian.PutUint32(rev[:], item.Rev)
	v.item, v.fields, v.seed = item, v.fields[:0], domain.Hash64(item.ID[:], rev[:])
	clear(v.index[:])
	for i := range v.folded {
		f := &v.folded[i]
		f.state, f.text.Text, f.stable, f.from = foldUnknown, f.text.Text[:0], f.stable[:0], f.from[:0]
	}

	for i := range v.shapes {
		v.shapes[i].built = false
	}

	for i := range v.unveiled {
		v.unveiled[i].finder = nil
	}

	for i := range v.scanners {
		v.scanners[i].done = [len(searched)]bool{}
	}

	v.number(abi.FieldKind, uint64(item.Kind))
	v.id(abi.FieldItem, &item.ID)
	v.id(abi.FieldPost, &item.Post)
	v.id(abi.FieldParent, &item.Parent)
	v.text(abi.FieldTitle, item.Title)
	v.id(abi.FieldAuthor, &item.Author.ID)
	v.number(abi.FieldAuthorAge, uint64(max(item.AuthorAge, 0)))
	v.number(abi.FieldApproved, uint64(item.RuleCounts().Approved))
	v.number(abi.FieldRejected, uint64(item.Counts.Rejected))
	v.number(abi.FieldHeld, uint64(item.Counts.Held))
	v.number(abi.FieldReports, uint64(item.Counts.Reports))
	v.number(abi.FieldRevision, item.RuleRevision())
	v.text(abi.FieldLocale, item.Locale)
	v.text(abi.FieldAuthorName, item.Author.Name)
	if v.extended {
		v.showExtended(item)
	}
	v.text(abi.FieldText, item.Text)
}

// add makes room for a field and returns it; only the member that its type names counts.
func (v *view) add(id abi.FieldID, typ abi.Type) *abi.Field {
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

func (v *view) number(id abi.FieldID, n uint64) { v.add(id, abi.TypeNumber).Number = n }

func (v *view) id(id abi.FieldID, of *domain.ID) {
	if !of.IsZero() {
		v.add(id, abi.TypeBytes).Bytes = of[:]
	}
}

func (v *view) text(id abi.FieldID, s string) {
	if s != "" {
		v.add(id, abi.TypeText).Text = s
	}
}

// field returns a field, nil if the item does not have it.
func (v *view) field(id uint32) *abi.Field {
	if id >= uint32(len(v.index)) || v.index[id] == 0 {
		return nil
	}
	return &v.fields[v.index[id]-1]
}

// frameOf returns the frame of a shape. It is valid until the next item.
func (v *view) frameOf(i int) []byte {
	f := &v.shapes[i]
	if f.built {
		return f.bytes
	}

	f.built = true
	fields := v.fields
	if f.fields != abi.AllFields || v.extended {
		v.some = v.some[:0]
		for j := range v.fields {
			if f.fields.Has(v.fields[j].ID) {
				v.some = append(v.some, v.fields[j])
			}
		}
		fields = v.some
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
	if s := v.item.Signals; s != nil && s.OnTopicLink {
		h.Flags |= abi.FlagOnTopicLink
	}
	f.bytes = abi.AppendFrame(f.bytes[:0], h, fields, f.room)
	return f.bytes
}

// fold folds a text that is not ASCII, and returns its folding.
func (v *view) fold(f *abi.Field) *folding {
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

// matchText returns the form of a text that lists are matched against.
func (v *view) matchText(f *abi.Field) *words.Folded {
	fold := v.fold(f)
	if fold.state == foldASCII && len(fold.text.Text) == 0 {
		v.folder.Fold(&fold.text, f.Text)
	}
	return &fold.text
}

// foldedText returns the folded form that rules get from the imports norm and hash. Rules store these values, so the
// form stays that of words.V2 in later versions.
func (v *view) foldedText(f *abi.Field) []byte {
	if text := v.matchText(f); !text.Changed {
		return text.Text
	}
	fold := &v.folded[f.ID]
	if len(fold.stable) == 0 {
		fold.stable = v.stable.Append(fold.stable, f.Text)
	}
	return fold.stable
}

// scan finds the first hit of every set in a text, and returns how many sets have one; offsets are those of the folded
// text. A text that nobody has looked at yet is searched as if it were ASCII, which shows whether it is.
func (v *view) scan(w *words.Finder, f *abi.Field, hits []words.Hit) (sets int) {
	if fold := &v.folded[f.ID]; fold.state == foldUnknown {
		if sets, plain := words.FirstPlain(w, f.Text, hits, &v.trail); plain {
			fold.state = foldASCII
			return sets
		}
	}
	if fold := v.fold(f); fold.state == foldDone {
		return fold.text.First(w, hits, &v.trail)
	}
	return words.First(w, f.Text, hits, &v.trail)
}

// scanAll finds all hits of one word set in a text; offsets are those of the folded text.
func (v *view) scanAll(w *words.Finder, f *abi.Field, set int32, each words.EachHit) {
	if fold := v.fold(f); fold.state == foldASCII {
		words.All(w, f.Text, set, &v.trail, each)
	} else {
		fold.text.All(w, set, &v.trail, each)
	}
}

// origin translates an offset in the folded text to one in the field.
func (v *view) origin(f *abi.Field, at int32) int32 {
	fold := &v.folded[f.ID]
	if fold.state != foldDone {
		return at
	}
	if len(fold.from) == 0 {
		fold.from = v.folder.Origins(fold.from, f.Text)
	}
	return fold.from[at]
}
