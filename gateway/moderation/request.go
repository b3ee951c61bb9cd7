package moderation

import (
	"cmp"
	"encoding/json/jsontext"
	"errors"
	"slices"
	"strconv"
	"strings"
	"time"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/internal/rules/ruleitem"
	"ticketing/internal/text/locale"
	"ticketing/internal/text/topic"
)

// MaxBatch is the maximum number of items in a request.
const MaxBatch = 1_000

// actions are the possible actions of a verdict.
var actions = []string{"allow", "flag", "hold", "reject"}

// item is api.Judged with a revision that tells 0 from a missing field.
type item struct {
	api.Judged
	Revision *uint32 `json:"revision"`
	Author   writer  `json:"author"`

	Images     []sentImage               `json:"images"`
	Attributes map[string]jsontext.Value `json:"attributes"` // as in [writer]
	Context    sentContext               `json:"context"`

	err   error       // why the item is invalid
	check *imageCheck // nil until the check of its images starts

	sighting *edge.Sighting // nil if the author has no links

	chat *domain.ChatEvent // only from an adapter
}

// A request is the body of a Moderation API call. It is parsed before authentication, because it holds the timeout.
type request struct {
	space   string
	batch   bool
	partial bool // an invalid item does not fail the batch
	items   []item
	valid   []*item
	texts   []domain.JudgeText // one for each valid item
	err     error              // why the whole request is invalid

	deadline   time.Time // zero: the caller set none
	trial      bool      // the space is in a trial, which is known only once the caller is authorized
	authorized bool      // the handler has started
	admitted   bool      // the handler has run to its end
}

// requestKey is the key of the request among the user values of a call.
type requestKey struct{}

func readOne(c *edge.Call) *request {
	r := &request{items: make([]item, 1)}
	err := c.LenientJSON(&r.items[0])
	if r.err = CheckTextSize(c, err, attachedBytes(r.items), edge.TextLimit); r.err == nil {
		r.validate(c)
		r.err = r.items[0].err
	}
	return r
}

// readBatch parses a batch. One invalid item makes the request invalid, unless the caller accepts a partial result.
func readBatch(c *edge.Call) *request {
	var in struct {
		Items   []item `json:"items"`
		Partial bool   `json:"partial"`
	}
	err := c.LenientJSON(&in)
	if err := CheckTextSize(c, err, attachedBytes(in.Items), edge.ImportLimit); err != nil {
		return &request{err: err}
	}
	if n := len(in.Items); n == 0 || n > MaxBatch {
		return &request{err: domain.InvalidField("items", "Send 1 to %d items.", MaxBatch)}
	}
	r := &request{batch: true, partial: in.Partial, items: in.Items}
	r.validate(c)
	if i := slices.IndexFunc(r.items, func(it item) bool { return it.err != nil }); i >= 0 && !in.Partial {
		r.err = withItemIndex(r.items[i].err, i)
	}
	return r
}

func (r *request) validate(c *edge.Call) {
	space, _ := c.UserValue("space").(string)
	r.space = strings.Clone(space) // the path's text is reused after the request
	r.valid = make([]*item, 0, len(r.items))
	r.texts = make([]domain.JudgeText, 0, len(r.items))
	for i := range r.items {
		text, err := readItem(r.space, &r.items[i])
		r.items[i].err = err
		if !text.Keep { // a stateless check opens no ticket
			text.Context = nil
		}
		if err == nil {
			r.valid = append(r.valid, &r.items[i])
			r.texts = append(r.texts, text)
		}
	}
}

// readItem is [textOf] with the signals that follow from the parent text.
func readItem(space string, in *item) (domain.JudgeText, error) {

	text, err := textOf(space, in)
	if err == nil {
		markOnTopic(&text)
	}
	dropRepeatedParent(&text)
	return text, err
}

// dropRepeatedParent removes the parent's text if the context has the parent. Unlike the context, that copy names no
// author, and so could not be erased with them.
func dropRepeatedParent(t *domain.JudgeText) {
	isParent := func(m domain.ContextMessage) bool { return m.Key == t.Text.ParentKey }
	if t.Context != nil && slices.ContainsFunc(t.Context.Messages, isParent) {
		t.Text.ParentText = ""
	}
}

// markOnTopic sets [domain.Signals.OnTopicLink]. The parent stands for the thread.
func markOnTopic(t *domain.JudgeText) {
	parent := t.Text.ParentText
	text := t.Text.Text
	if parent != "" && topic.HasLink(text) && topic.Related(parent, text) {
		t.Signals = cmp.Or(t.Signals, new(domain.Signals))
		t.Signals.OnTopicLink = true
	}
}

// charged returns how many items count toward the space's quota. A chat event that no rule reads does not.
func (r *request) charged() (n int) {
	for i := range r.texts {
		if t := &r.texts[i]; t.Chat == nil || t.Text.HasContent() || t.Chat.Names != "" {
			n++
		}
	}
	return n
}

// keeps reports whether an item is to be stored.
func (r *request) keeps() bool {
	return slices.ContainsFunc(r.texts, func(t domain.JudgeText) bool { return t.Keep })
}

// enterTrial enters the items into the space's trial, if it has one. An item with the incumbent's verdict is stored,
// because it may need a review.
func (r *request) enterTrial(space *domain.Space) {
	if r.trial = space != nil && space.Trial; !r.trial {
		return
	}
	for i, in := range r.valid {
		t := &r.texts[i]
		t.Trial.Trial = space.TrialID()
		if t.Trial.Incumbent.UnmarshalText([]byte(in.Incumbent.Action)) == nil {
			t.Keep = true
		}
	}
}

// withItemIndex prefixes the fields of a validation error with the item's position in its batch.
func withItemIndex(err error, i int) error {
	e := (*domain.Error)(nil)
	if !errors.As(err, &e) {
		return err
	}
	var f domain.Fields
	for _, one := range e.Fields {
		f.Say(one.Code, "items."+strconv.Itoa(i)+"."+one.Field, "%s", one.Message)
	}
	return f.Err()
}

// textOf converts an item into the input of the moderation service. Validation errors are Invalid.
func textOf(space string, in *item) (t domain.JudgeText, err error) {
	t = domain.JudgeText{
		Rev:       1,
		Since:     in.Author.CreatedAt,
		Keep:      in.Keep,
		Kind:      in.Kind,
		CreatedAt: in.CreatedAt,
		Text: domain.OutsideText{
			Space:      space,
			Key:        in.ID,
			Link:       in.Link,
			Writer:     in.Author.ID,
			ParentKey:  in.Parent.ID,
			Title:      withoutControls(in.Title),
			Text:       withoutControls(in.Text),
			Name:       withoutControls(in.Author.Name),
			ParentText: withoutControls(in.Parent.Text),
			WriterURL:  authorURL(in.Author.URL),
		},
	}
	if in.Revision != nil {
		t.Rev = *in.Revision
	}
	for _, name := range in.Author.Roles {
		roles, _ := domain.ParseSpaceRole(name) // other systems have roles that mean nothing to rules
		t.Roles |= roles
	}
	var f domain.Fields
	if t.Locale, err = locale.Parse(in.Language); err != nil {
		f.Add("language", "The language must be a language tag, such as en or pt-BR.")
	}
	t.Signals = in.Author.signals(&f)
	t.Text.Images = readImages(&f, in.Images)
	in.sighting = in.Author.sighting(&f)
	readFormat(&f, in.Format, &t)
	in.readType(&f, &t)
	t.Context = in.readContext(&f, space)
	if !in.CreatedAt.IsZero() && in.CreatedAt.Unix() < 0 {
		f.Add("createdAt", "The time must not be before 1970.")
	}
	if a := in.Incumbent.Action; a != "" && !slices.Contains(actions, a) {
		f.Add("incumbent.action", "The action must be allow, flag, hold or reject.")
	}
	if in.Kind != 0 && !in.Kind.Judged() {
		f.Add("kind", "The kind must be post or comment.")
	}
	if in.TimeoutMs < 0 || in.TimeoutMs > int(maxTimeout/time.Millisecond) {
		f.Add("timeoutMs", "The timeout must be between 0 and %d milliseconds.", maxTimeout/time.Millisecond)
	}
	if in.OnTimeout != "" && !slices.Contains(actions, in.OnTimeout) {
		f.Add("onTimeout", "The action must be allow, flag, hold or reject.")
	}
	if t.Chat = in.chat; t.Chat != nil && !t.Text.HasContent() {
		return t, f.Err()
	}
	return t, cmp.Or(f.Err(), t.Text.Validate())
}

func withoutControls(s string) string { return ruleitem.WithoutControls(s) }
