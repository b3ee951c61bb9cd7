package adapters

import (
	"cmp"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"slices"
	"strings"
	"time"
	"unicode"

	"ticketing/internal/text/hypertext"
)

// optional is a member that the sender of an event controls. A value of another type counts as missing: an error would
// make the module fail open, and deliver the message unchecked.
type optional[T any] struct{ value T }

// UnmarshalJSONFrom implements [json.UnmarshalerFrom].
func (o *optional[T]) UnmarshalJSONFrom(d *jsontext.Decoder) error {
	raw, err := d.ReadValue()
	if err == nil && json.Unmarshal(raw, &o.value, d.Options()) != nil {
		*o = optional[T]{}
	}
	return err
}

// list is an array whose elements are optional, so that one of the wrong type does not hide the others.
type list[T any] = optional[[]optional[T]]

type matrixEvent struct {
	ID       string          `json:"event_id"`
	Type     string          `json:"type"`
	Sender   string          `json:"sender"`
	Room     string          `json:"room_id"`
	StateKey *string         `json:"state_key"`
	SentAt   optional[int64] `json:"origin_server_ts"` // in milliseconds
	Content  struct {
		matrixMessage
		Edit     optional[*matrixMessage] `json:"m.new_content"`
		Relation optional[matrixRelation] `json:"m.relates_to"`
		Mentions optional[*struct {
			Users list[string] `json:"user_ids"`
		}] `json:"m.mentions"`
		// The name of a custom emoji in a reaction (MSC4027).
		Shortcode         optional[string] `json:"shortcode"`
		UnstableShortcode optional[string] `json:"com.beeper.reaction.shortcode"`
	} `json:"content"`
}

type matrixRelation struct {
	Type      optional[string] `json:"rel_type"`
	Event     optional[string] `json:"event_id"`
	Reaction  optional[string] `json:"key"`
	InReplyTo optional[struct {
		Event optional[string] `json:"event_id"`
	}] `json:"m.in_reply_to"`
	// FallingBack marks a message in a thread that is a reply only for clients without threads.
	FallingBack optional[bool] `json:"is_falling_back"`
}

type matrixMessage struct {
	matrixText
	Type     optional[string] `json:"msgtype"`
	Gallery  list[matrixText] `json:"itemtypes"` // MSC4274
	Location optional[struct {
		Description optional[string] `json:"description"`
	}] `json:"org.matrix.msc3488.location"`
	// Polls (MSC3381) have one of these members, depending on the version of the proposal.
	Poll         optional[matrixPoll] `json:"m.poll"`
	DraftPoll    optional[matrixPoll] `json:"m.poll.start"`
	UnstablePoll optional[matrixPoll] `json:"org.matrix.msc3381.poll.start"`
}

type matrixPoll struct {
	Question optional[matrixText] `json:"question"`
	Answers  list[matrixText]     `json:"answers"`
}

// matrixText has the renderings of one text, including those of extensible events (MSC1767).
type matrixText struct {
	Plain    optional[string] `json:"body"`
	HTML     optional[string] `json:"formatted_body"`
	FileName optional[string] `json:"filename"`

	Text            representations  `json:"m.text"`
	Message         representations  `json:"m.message"`
	DraftHTML       optional[string] `json:"m.html"`
	UnstableText    representations  `json:"org.matrix.msc1767.text"`
	UnstableMessage representations  `json:"org.matrix.msc1767.message"`
	UnstableHTML    optional[string] `json:"org.matrix.msc1767.html"`
}

// representations are a string, or a list of texts with their media types.
type representations struct{ plain, html []string }

// UnmarshalJSONFrom implements [json.UnmarshalerFrom].
func (r *representations) UnmarshalJSONFrom(d *jsontext.Decoder) error {
	if d.PeekKind() == '"' {
		var text optional[string]
		err := text.UnmarshalJSONFrom(d)
		r.plain = []string{text.value}
		return err
	}
	var all list[struct {
		Body optional[string] `json:"body"`
		Type optional[string] `json:"mimetype"`
	}]
	err := all.UnmarshalJSONFrom(d)
	for _, one := range all.value {
		if one.value.Type.value == "text/html" {
			r.html = append(r.html, one.value.Body.value)
		} else {
			r.plain = append(r.plain, one.value.Body.value)
		}
	}
	return err
}

func (t *matrixText) renderings() (plain, html []string) {
	plain = []string{t.Plain.value}
	html = []string{t.HTML.value, t.DraftHTML.value, t.UnstableHTML.value}
	for _, r := range [...]*representations{&t.Text, &t.Message, &t.UnstableText, &t.UnstableMessage} {
		plain, html = append(plain, r.plain...), append(html, r.html...)
	}
	return plain, html
}

// alwaysAllowed is true for the events that a sanctioned sender still needs, such as leaving a room.
func (e *matrixEvent) alwaysAllowed() bool { return e.StateKey != nil || e.Type == "m.room.redaction" }

// isEdit reports whether clients take the event for an edit, and so do not show it as another message.
func (e *matrixEvent) isEdit() bool {
	r := &e.Content.Relation.value
	return r.Type.value == "m.replace" && r.Event.value != "" && e.Content.Edit.value != nil
}

// earliestEvent is 2014-01-01 in milliseconds. Matrix did not exist before.
const earliestEvent = 1_388_534_400_000

// createdAt returns the time that the sender's homeserver states, or the zero time if that cannot be true.
func (e *matrixEvent) createdAt(now time.Time) time.Time {
	if ms := e.SentAt.value; ms >= earliestEvent && ms < now.UnixMilli() {
		return time.UnixMilli(ms)
	}
	return time.Time{}
}

// read returns what the readers of an event can see. It fails only if the HTML is too complex to read.
func (e *matrixEvent) read() (*reading, error) {
	r := &reading{}
	if e.Type == "m.room.encrypted" {
		return r, nil
	}
	if edit := e.Content.Edit.value; edit != nil {
		r.message(e, edit)
	}
	r.message(e, e.withoutFallbacks())
	r.reaction(e)
	if r.text == "" && r.kind != "" {
		r.text = placeholder(r.kind, e.ID)
	}
	if m := e.Content.Mentions.value; m != nil { // clients then notify only these users
		r.users = nil
		for _, id := range m.Users.value {
			r.users.add(id.value)
		}
	}
	return r, r.err
}

// withoutFallbacks returns the outer message without the mark of an edit, and without the quote that older clients put
// before a reply. The quote is another sender's text, and is removed only where clients hide it.
func (e *matrixEvent) withoutFallbacks() *matrixMessage {
	m := e.Content.matrixMessage
	relation := &e.Content.Relation.value
	plain := &m.Plain.value
	html := &m.HTML.value
	isReply := relation.InReplyTo.value.Event.value != "" && !relation.FallingBack.value
	if (isReply || e.isEdit()) && e.Type == "m.room.message" && attachmentKind(e, &m) == "" {
		quotes := strings.HasPrefix(*plain, "> <@") || strings.HasPrefix(*plain, "> * <@")
		if quotes && strings.Contains(*plain, "\n") {
			for strings.HasPrefix(*plain, "> ") {
				_, *plain, _ = strings.Cut(*plain, "\n")
			}
		}
		*html = hypertext.WithoutLeadingElement(*html, "mx-reply")
	}
	if e.isEdit() {
		*plain = strings.TrimPrefix(strings.TrimSpace(*plain), "* ")
	}
	return &m
}

// attachmentKind returns what a message shows if its body only names or describes that, and otherwise "".
func attachmentKind(e *matrixEvent, m *matrixMessage) string {
	switch t := m.Type.value; {
	case e.Type == "m.sticker":
		return "sticker"
	case e.Type == "m.poll.end" || e.Type == "org.matrix.msc3381.poll.end":
		return "poll"
	case e.Type == "m.room.message" && (isFile(t) || t == "m.location"):
		return strings.TrimPrefix(t, "m.")
	}
	return ""
}

func isFile(msgtype string) bool {
	return slices.Contains([]string{"m.image", "m.video", "m.audio", "m.file"}, msgtype)
}

func (r *reading) message(e *matrixEvent, m *matrixMessage) {
	for _, poll := range [...]*matrixPoll{&m.Poll.value, &m.DraftPoll.value, &m.UnstablePoll.value} {
		lines := []string{r.merged(poll.Question.value.renderings())}
		for _, answer := range poll.Answers.value {
			lines = append(lines, r.merged(answer.value.renderings()))
		}
		r.add(strings.Join(lines, "\n"))
	}
	kind := attachmentKind(e, m)
	if kind == "" {
		r.add(r.merged(m.renderings()))
	} else {
		r.attachment(&m.matrixText, kind)
	}
	for _, file := range m.Gallery.value {
		r.attachment(&file.value, "file")
	}
	r.add(r.withoutReferences(m.Location.value.Description.value))
}

// attachment reads a message whose body is a caption only if there is also a file name, and the two differ.
func (r *reading) attachment(t *matrixText, kind string) {
	r.kind = cmp.Or(r.kind, kind)
	plain, html := t.renderings()
	name := cmp.Or(t.FileName.value, t.Plain.value, t.UnstableText.first(), t.Text.first())
	if isName(name, kind) {
		r.name(name)
		plain = slices.DeleteFunc(plain, func(s string) bool { return s == name })
	} else {
		plain = append(plain, name)
	}
	r.add(r.merged(plain, html))
}

func (r *representations) first() string { return cmp.Or(r.plain...) }

// reaction reads a reaction as text only if it has letters, so that emoji do not count toward the sender's rate.
func (r *reading) reaction(e *matrixEvent) {
	key := e.Content.Relation.value.Reaction.value
	isLetter := func(c rune) bool { return unicode.IsLetter(c) && c != 'ℹ' } // the only emoji that is a letter
	if ref, ok := parseURI(key); ok && ref.kind == "file" {
		r.note(ref)
	} else if strings.ContainsFunc(key, isLetter) {
		r.add(r.withoutReferences(key))
	}
	r.name(e.Content.Shortcode.value)
	r.name(e.Content.UnstableShortcode.value)
}
