package adapters

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/moderation"
)

// matrixOptions are in the path, because the module's base URL is the only setting that reaches us.
type matrixOptions struct {
	keep     bool // store messages, so that tickets, strikes and raid detection apply
	passHeld bool // deliver the messages that the rules hold

	maxMentions int      // users that one message may mention
	established []string // homeservers whose users are not newcomers
}

const defaultMaxMentions = 20

func readMatrixOptions(c *edge.Call) (matrixOptions, error) {
	o := matrixOptions{maxMentions: defaultMaxMentions}
	list, _ := c.UserValue("options").(string)
	for option := range strings.FieldsFuncSeq(list, func(r rune) bool { return r == ',' }) {
		switch name, value, _ := strings.Cut(option, "="); {
		case option == "keep":
			o.keep = true
		case option == "pass-held":
			o.passHeld = true
		case name == "max-mentions":
			var err error
			if o.maxMentions, err = strconv.Atoi(value); err != nil || o.maxMentions < 1 {
				return o, domain.Errorf(domain.Invalid, "In the base URL, max-mentions must be a positive number.")
			}
		case name == "established" && value != "":
			o.established = append(o.established, value)
		default:
			return o, domain.Errorf(domain.Invalid,
				"The base URL has an unknown option. Use keep, pass-held, max-mentions=N or established=HOMESERVER.")
		}
	}
	return o, nil
}

// Matrix serves the callbacks of synapse-http-antispam. It allows the actions of callbacks that carry no message.
func (g *Handlers) Matrix(c *edge.Call) error {
	options, err := readMatrixOptions(c)
	if err != nil {
		return err
	}
	switch c.UserValue("callback") {
	case "ping":
		return ping(c)
	case "check_event_for_spam":
		return g.checkEvent(c, options)
	}
	return allow(c)
}

func allow(c *edge.Call) error {
	c.Send(http.StatusOK, []byte("{}\n"))
	return nil
}

func ping(c *edge.Call) error {
	var body struct {
		ID     string `json:"id"`
		Status string `json:"status"`
	}
	if err := c.ExternalJSON(&body); err != nil {
		return err
	}
	body.Status = "ok"
	return c.Reply(http.StatusOK, &body)
}

func (g *Handlers) checkEvent(c *edge.Call, options matrixOptions) error {
	var body struct {
		Event matrixEvent `json:"event"`
	}
	if err := c.ExternalJSON(&body); err != nil {
		return err
	}
	e := &body.Event
	if e.Type == "" || e.Sender == "" {
		return domain.CodeRequired.Field("event", "Send an event with a type and a sender.")
	}
	if e.alwaysAllowed() {
		return allow(c)
	}
	v, err := g.verdictOn(c, e, options)
	if err != nil {
		return err
	}
	if stops(&v) && !(options.passHeld && v.Action == domain.ActionHold.String()) {
		return refuse(c, &v)
	}
	return allow(c)
}

func (g *Handlers) verdictOn(c *edge.Call, e *matrixEvent, options matrixOptions) (api.Verdict, error) {
	if e.ID == "" {
		e.ID = domain.NewID(0, c.At, edge.Entropy()).String()
	}
	r, err := e.read()
	if err != nil { // an error response would deliver the message unchecked
		return api.Verdict{Action: domain.ActionReject.String(), Reason: "Its formatting is too complex to check."}, nil
	}
	item := e.item(c, r, options)
	hold := item.Chat.Hold
	verdicts, err := g.evaluate(c, metaFor(c, &item), []moderation.Item{item}, moderation.AgeUnknown)
	if err == nil && verdicts[0].Error != nil { // the event is stored, but its text has expired or differs
		item.Keep = false
		verdicts, err = g.evaluate(c, metaFor(c, &item), []moderation.Item{item}, moderation.AgeUnknown)
	}
	if err != nil {
		return api.Verdict{}, err
	}

	// The hold is still missing if the event has no text.
	if v := &verdicts[0]; hold != "" && !stops(v) && !v.Trial {
		v.Action = domain.ActionHold.String()
		v.Reason = hold
	}
	return verdicts[0], nil
}

func (e *matrixEvent) item(c *edge.Call, r *reading, options matrixOptions) moderation.Item {
	item := moderation.Item{
		Edit: e.isEdit(),
		Chat: &domain.ChatEvent{Names: r.names.lines(), Addresses: r.addresses.lines()},
		// With its own time, the backlog that a homeserver sends after an outage does not count as a flood.
		Judged: api.Judged{
			ID:        shortID(e.ID),
			Text:      r.text,
			Author:    api.Writer{ID: shortID(e.Sender)},
			Keep:      options.keep,
			CreatedAt: e.createdAt(c.At),
		},
	}
	_, homeserver, _ := strings.Cut(e.Sender, ":")
	item.Author.Established = slices.Contains(options.established, homeserver)
	if len(r.users) > 0 {
		item.Author.Attributes = map[string]any{"mentions": len(r.users)}
	}
	if len(r.users) > options.maxMentions {
		item.Chat.Hold = fmt.Sprintf("It mentions too many users. The limit is %d.", options.maxMentions)
	}
	link := "https://matrix.to/#/"
	if options.keep {
		link += url.PathEscape(e.Room) + "/" + url.PathEscape(e.ID)
		if len(link) <= domain.MaxOutsideURL {
			item.Link = link
		}
	}
	return item
}

// metaFor makes a stateless check idempotent, because Synapse can ask about one event several times, and rules would
// count it as a repetition. A stored item is recognized by its ID, and an event without text is not counted.
func metaFor(c *edge.Call, item *moderation.Item) domain.Meta {
	if item.Keep || item.Text == "" || c.Space == nil {
		return c.FreshMeta()
	}
	check := fmt.Appendf(nil, "%d %q %q %v %+v", c.Space.TrialID(), item.Author.ID, item.ID, item.Author.Attributes,
		item.Chat)
	if item.Author.Established {
		check = append(check, " established"...)
	}
	return domain.Meta{At: c.At, ID: domain.DerivedCommandID("matrix", c.Space.ID[:], check, []byte(item.Text))}
}

// shortID shortens a Matrix ID, which can have 255 bytes, to what the Moderation API takes. It leaves room for the
// number of a part.
func shortID(id string) string {
	const limit, digestLength = domain.MaxOutsideKey - 8, 32
	if len(id) <= limit {
		return id
	}
	digest := sha256.Sum256([]byte(id))
	return strings.ToValidUTF8(id[:limit-digestLength], "") + hex.EncodeToString(digest[:digestLength/2])
}
