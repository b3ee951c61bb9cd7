package adapters

import (
	"cmp"
	"strings"
	"unicode"

	"github.com/go-json-experiment/json"
	"github.com/go-json-experiment/json/jsontext"

	"ticketing/internal/text/hypertext"
)

// optional is a member that the sender of an event controls. A value of another type counts as missing: an error would
// make the module fail open, and deliver the message unchecked.
type optional[T any] struct{ value T }

// UnmarshalJSONFrom implements [json.UnmarshalerFrom].
func (o *optional[T]) UnmarshalJSONFrom(d *jsontext.Decoder) error {
	raw, err := d.ReadValue()
	if err == nil {
		_ = json.Unmarshal(raw, &o.value, d.Options())
	}
	return err
}

type matrixEvent struct {
	ID       string          `json:"event_id"`
	Type     string          `json:"type"`
	Sender   string          `json:"sender"`
	Room     string          `json:"room_id"`
	StateKey *string         `json:"state_key"`
	SentAt   optional[int64] `json:"origin_server_ts"` // in milliseconds
	Content  struct {
		matrixMessage
		Edit     optional[matrixMessage] `json:"m.new_content"`
		Relation optional[struct {
			Reaction  optional[string] `json:"key"`
			InReplyTo jsontext.Value   `json:"m.in_reply_to"`
		}] `json:"m.relates_to"`
	} `json:"content"`
}

type matrixMessage struct {
	Plain optional[string] `json:"body"`
	HTML  optional[string] `json:"formatted_body"`
}

// text returns what the readers of an event can see, or "" for state events and encrypted events. It fails only if
// the HTML is too complex to read.
//
// A message has up to four renderings, of which each client shows one. They usually say the same, and rules count links
// and phrases, so a rendering is added only if it has a word that the others lack.
func (e *matrixEvent) text() (text string, err error) {
	if e.StateKey != nil || e.Type == "m.room.encrypted" {
		return "", nil
	}
	edit, relation := &e.Content.Edit.value, &e.Content.Relation.value
	plain, html := e.Content.Plain.value, e.Content.HTML.value
	if len(relation.InReplyTo) > 0 {
		plain, html = withoutReplyFallback(plain, html)
	}
	rendered, err := render(html)
	renderedEdit, editErr := render(edit.HTML.value)
	if err = cmp.Or(err, editErr); err != nil {
		return "", err
	}
	for _, next := range [...]string{renderedEdit, edit.Plain.value, rendered, plain} {
		switch {
		case text == "":
			text = next
		case next != "" && next != text && addsWords(text, next):
			text += "\n\n" + next
		}
	}
	if reaction := relation.Reaction.value; text == "" && strings.ContainsFunc(reaction, unicode.IsLetter) {
		return reaction, nil // emoji do not count toward the sender's rate
	}
	return text, nil
}

// withoutReplyFallback removes the quote that older clients put before a reply. It is another sender's text, and clients
// hide it.
func withoutReplyFallback(plain, html string) (string, string) {
	if strings.HasPrefix(plain, "> <@") || strings.HasPrefix(plain, "> * <@") {
		for strings.HasPrefix(plain, "> ") {
			_, plain, _ = strings.Cut(plain, "\n")
		}
	}
	if _, reply, found := strings.Cut(html, "</mx-reply>"); found && strings.HasPrefix(html, "<mx-reply>") {
		html = reply
	}
	return plain, html
}

// render returns the text and the link targets of a formatted body. Mentions are links in Matrix, but not for the rules.
func render(html string) (string, error) {
	if html == "" {
		return "", nil
	}
	for _, mention := range [...]string{`href="https://matrix.to/#/@`, `href="https://matrix.to/#/%40`} {
		html = strings.ReplaceAll(html, mention, `data-mention="`)
	}
	return hypertext.ForRules(html)
}

// addsWords reports whether a text has a word that is not in the known text. Markdown syntax does not count.
func addsWords(known, text string) bool {
	words := make(map[string]bool, len(known)/4)
	for word := range strings.FieldsFuncSeq(known, separatesWords) {
		words[strings.TrimFunc(word, isNoLetter)] = true
	}
	for word := range strings.FieldsFuncSeq(text, separatesWords) {
		if word = strings.TrimFunc(word, isNoLetter); word != "" && !words[word] {
			return true
		}
	}
	return false
}

func separatesWords(r rune) bool {
	return unicode.IsSpace(r) || r == '(' || r == ')' || r == '[' || r == ']'
}

func isNoLetter(r rune) bool { return !unicode.IsLetter(r) }
