// Package rulefield declares the fields of an item that rules read on demand. Each declaration yields the field's
// number in the plugin ABI, its entry in the rule builder, its name in every SDK and its line in the reference.
//
// These fields are never in a frame, so they change nothing for a plugin that does not declare them. Package
// plugins/abi defines the fields with lower numbers.
package rulefield

import (
	"slices"
	"strconv"
	"strings"

	"ticketing/domain"
	"ticketing/internal/text/links"
)

// An ID is a field's number in the plugin ABI.
type ID uint16

// The fields. Numbers are never reused.
const (
	Source          ID = 32
	Body            ID = 33
	PreviousSource  ID = 34
	AddedLines      ID = 35
	Type            ID = 36
	Tags            ID = 37
	StaffTags       ID = 38
	ItemAttributes  ID = 39
	AuthorLabels    ID = 40
	Links           ID = 41
	Origin          ID = 42
	LinkedAuthors   ID = 43
	ChallengePassed ID = 44
	Category        ID = 45
	TopicByAuthor   ID = 46
	TopicTags       ID = 47
	TopicID         ID = 48
	TopicAgeHours   ID = 49
	NewDomains      ID = 50
)

// A Shape is the form of a field's value.
type Shape uint8

// The shapes. A plugin gets those from List on as JSON.
const (
	Text    Shape = iota + 1 // UTF-8 that plugins can search
	Word                     // UTF-8 that plugins can only read
	Boolean                  // the number 1 or 0
	List                     // an array of strings
	Map                      // an object of strings
	Counts                   // an object of numbers
	Objects                  // an array of objects
	Number                   // a number
)

// A Field describes one field. At most one of its functions is set, and returns false if the item does not have the
// field. Without a function, the plugin host computes the value.
type Field struct {
	ID    ID
	Name  string // in a manifest
	Shape Shape
	Doc   string // whole sentences
	// Optional says that the field can be absent.
	Optional bool

	// Condition is the field's name in the rule builder, where Label starts its sentences. The name of a Map ends with
	// a dot, which a key follows. Both are empty if the builder has conditions of its own for the value.
	Condition, Label string

	Text func(*domain.Item) (string, bool)
	Bool func(*domain.Item) (value, known bool)
	List func(*domain.Item) ([]string, bool)
	Map  func(*domain.Item) (map[string]string, bool)

	Number func(*domain.Item) (float64, bool)
}

var fields = []Field{
	{
		ID: Source, Name: "source", Shape: Text, Optional: true, Condition: "source", Label: "Text as typed",
		Doc:  "The body as it was typed, with its Markdown or HTML and its quotes.",
		Text: (*domain.Item).TypedSource,
	},
	{
		ID: Body, Name: "body", Shape: Text,
		Doc:  "The text without what is appended to it: link targets, tags, alt texts and the author's website.",
		Text: func(it *domain.Item) (string, bool) { return it.Body(), true },
	},
	{
		ID: PreviousSource, Name: "previous_source", Shape: Text, Optional: true, Condition: "previousSource",
		Label: "Text as typed before the edit",
		Doc:   "The source of the last published revision, or empty if none was published. Absent for a new item.",
		Text:  previousSource,
	},
	{
		ID: AddedLines, Name: "added_lines", Shape: Text, Optional: true,
		Condition: "addedLines", Label: "Added text",
		Doc:  "The lines of the source that the last published revision lacks. For a new item, the whole source.",
		Text: addedLines,
	},
	{
		ID: Type, Name: "type", Shape: Text, Condition: "type", Label: "Item type",
		Doc: "The type from the Moderation API, or name, handle or bio for a profile. Empty for other content. " +
			"A plugin that declares this field also gets events.",
		Text: func(it *domain.Item) (string, bool) { return it.Type, true },
	},
	{
		ID: Tags, Name: "tags", Shape: List, Optional: true,
		Doc: "A post's tags at this evaluation. Absent for a comment.",
		List: func(it *domain.Item) ([]string, bool) {
			return it.CurrentTags().All.List(), it.Kind == domain.KindPost
		},
	},
	{
		ID: StaffTags, Name: "staff_tags", Shape: List, Optional: true,
		Condition: "staffTags", Label: "Tags from moderators",
		Doc: "The tags that moderators have added to a post. Absent for a comment.",
		List: func(it *domain.Item) ([]string, bool) {
			return it.CurrentTags().ByStaff.List(), it.Kind == domain.KindPost && it.BodyRecorded()
		},
	},
	{
		ID: ItemAttributes, Name: "item_attributes", Shape: Map, Condition: "attributes.", Label: "Item's attribute",
		Doc: "The item's attributes from the Moderation API. Numbers and booleans are in their JSON spelling.",
		Map: func(it *domain.Item) (map[string]string, bool) { return signalsOf(it).ItemAttributes, true },
	},
	{
		ID: AuthorLabels, Name: "author_labels", Shape: List, Optional: true,
		Condition: "author.labels", Label: "Author's labels",
		Doc:  "The names of the author's labels on this site.",
		List: func(it *domain.Item) ([]string, bool) { return signalsOf(it).AuthorLabels, it.BodyRecorded() },
	},
	{
		ID: Links, Name: "links", Shape: Objects,
		Doc: "The links in the title and the text, in lowercase. Each has a host, and a path that includes the query.",
	},
	{
		ID: Origin, Name: "origin", Shape: Word,
		Doc: "Where the item was written: forum, site (any other site) or api.",
	},
	{
		ID: LinkedAuthors, Name: "linked_authors", Shape: Counts,
		Doc: "The known counts of a newcomer's linked authors: mailboxBanned, networkBanned, keyBanned, " +
			"networkNewcomers and networkEstablished.",
	},
	{
		ID: ChallengePassed, Name: "challenge_passed", Shape: Boolean, Optional: true,
		Doc: "Whether a newcomer solved the sign-up challenge. Absent for other authors.",
	},
	{
		ID: Category, Name: "category", Shape: Word, Optional: true, Condition: "category", Label: "Category",
		Doc: "The slug of the topic's category, or empty if it has none. Absent for external content.",
		Text: func(it *domain.Item) (string, bool) {
			topic, known := it.Topic()
			return topic.Category, known
		},
	},
	{
		ID: TopicByAuthor, Name: "topic_by_author", Shape: Boolean, Optional: true,
		Condition: "topic.byAuthor", Label: "Author started the topic",
		Doc: "Whether the item's author started the topic. Absent for external content.",
		Bool: func(it *domain.Item) (bool, bool) {
			topic, known := it.Topic()
			return topic.ByAuthor, known
		},
	},
	{
		ID: TopicTags, Name: "topic_tags", Shape: List, Optional: true, Condition: "topic.tags", Label: "Topic's tags",
		Doc: "The published tags of the topic. For the opening post, its own tags. Absent for external content.",
		List: func(it *domain.Item) ([]string, bool) {
			topic, known := it.Topic()
			return topic.Tags.List(), known
		},
	},
	{
		ID: TopicID, Name: "topic_id", Shape: Word, Optional: true, Condition: "topic.id", Label: "Topic's ID",
		Doc: "The ID of the post that opens the thread, as in its address. Absent for external content.",
		Text: func(it *domain.Item) (string, bool) {
			topic, known := it.Topic()
			return topic.ID.String(), known
		},
	},
	{
		ID: TopicAgeHours, Name: "topic_age_hours", Shape: Number, Optional: true,
		Condition: "topic.ageHours", Label: "Topic's age",
		Doc: "The hours between the start of the topic and the item. Absent for external content.",
		Number: func(it *domain.Item) (float64, bool) {
			age, known := it.TopicAge()
			return age.Hours(), known
		},
	},
	{
		ID: NewDomains, Name: "new_domains", Shape: Number, Optional: true,
		Condition: "links.newDomains", Label: "Number of linked domains that are new on this site",
		Doc:    "The number of linked domains that are not yet familiar on the site.",
		Number: newDomains,
	},
}

// All returns the fields in the order of their numbers. Callers must not modify them.
func All() []Field { return fields }

// ByID returns the field with a number, or nil.
func ByID(id ID) *Field {
	if id < Source || int(id-Source) >= len(fields) {
		return nil
	}
	return &fields[id-Source]
}

// ByCondition returns the field that has a name in the rule builder, without a key, or nil.
func ByCondition(name string) *Field {
	i := slices.IndexFunc(fields, func(f Field) bool { return f.Condition == name })
	if i < 0 || name == "" {
		return nil
	}
	return &fields[i]
}

// Property returns the field's name in camel case, as scripts spell it.
func (f *Field) Property() string {
	words := strings.Split(f.Name, "_")
	for i := 1; i < len(words); i++ {
		words[i] = strings.ToUpper(words[i][:1]) + words[i][1:]
	}
	return strings.Join(words, "")
}

// recordedWithBody reports whether the field is unknown for content that was stored without its body.
func (f *Field) recordedWithBody() bool {
	return slices.Contains([]ID{Source, PreviousSource, AddedLines, StaffTags, AuthorLabels}, f.ID)
}

// A Set is the fields that a rule reads.
type Set []*Field

// Select returns the fields for which reads returns true.
func Select(reads func(*Field) bool) (set Set) {
	for i := range fields {
		if reads(&fields[i]) {
			set = append(set, &fields[i])
		}
	}
	return set
}

// Unrecorded reports whether an item lacks one of the fields only because it was stored before they were recorded.
func (s Set) Unrecorded(it *domain.Item) bool {
	lacksTopic := signalsOf(it).Topic == nil && it.ExternalAuthor == ""
	return slices.ContainsFunc(s, func(f *Field) bool {
		if f.ID >= TopicAgeHours {
			_, known := f.Number(it)
			return !known && (f.ID == NewDomains || it.ExternalAuthor == "")
		}
		return (f.recordedWithBody() && !it.BodyRecorded()) || (f.ID >= Category && lacksTopic)
	})
}

// Strings appends the strings of a field that has a function, and reports whether the item has it. For a Map, it
// appends the value of key, and for a Boolean "true" or "false".
func (f *Field) Strings(to []string, it *domain.Item, key string) (_ []string, known bool) {
	switch {
	case f.Text != nil:
		text, known := f.Text(it)
		return append(to, text), known
	case f.Bool != nil:
		value, known := f.Bool(it)
		return append(to, strconv.FormatBool(value)), known
	case f.Number != nil:
		value, known := f.Number(it)
		return append(to, strconv.FormatFloat(value, 'f', -1, 64)), known
	case f.List != nil:
		list, known := f.List(it)
		return append(to, list...), known
	}

	all, _ := f.Map(it)
	value, known := all[key]
	return append(to, value), known
}

func signalsOf(it *domain.Item) *domain.Signals {
	if it.Signals == nil {
		return &domain.Signals{}
	}
	return it.Signals
}

// newDomains needs no record for an item without links.
func newDomains(it *domain.Item) (float64, bool) {
	if count := signalsOf(it).NewDomains; count != nil {
		return float64(*count), true
	}
	return 0, !links.Possible(it.Title) && !links.Possible(it.Text)
}

func previousSource(it *domain.Item) (string, bool) {
	if previous := signalsOf(it).PreviousSource; previous != nil {
		return *previous, true
	}
	return "", false
}

// addedLines compares lines without their surrounding white space. A line that has only moved is not added, but a
// further copy of it is. The result is unknown for an edit whose published revision is not stored.
func addedLines(it *domain.Item) (string, bool) {
	source, known := it.TypedSource()
	if !known || it.RuleRevision() <= 1 {
		return source, known
	}

	previous, known := previousSource(it)
	if !known {
		return "", false
	}

	copies := map[string]int{}
	for line := range strings.Lines(previous) {
		copies[strings.TrimSpace(line)]++
	}

	var added []string
	for line := range strings.Lines(source) {
		key := strings.TrimSpace(line)
		if copies[key] == 0 && key != "" {
			added = append(added, strings.TrimRight(line, "\r\n"))
		}
		copies[key] = max(copies[key]-1, 0)
	}
	return strings.Join(added, "\n"), true
}
