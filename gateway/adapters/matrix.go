package adapters

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"net/http"
	"net/url"
	"strings"
	"time"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/moderation"
)

// matrixOptions are in the path, because the module's base URL is the only setting that reaches us.
type matrixOptions struct {
	keep     bool // store messages, so that tickets, strikes and raid detection apply
	passHeld bool // deliver the messages that the rules hold
}

func readMatrixOptions(c *edge.Call) (o matrixOptions, err error) {
	list, _ := c.UserValue("options").(string)
	for name := range strings.FieldsFuncSeq(list, func(r rune) bool { return r == ',' }) {
		switch name {
		case "keep":
			o.keep = true
		case "pass-held":
			o.passHeld = true
		default:
			return o, domain.Errorf(domain.Invalid, "The base URL has an unknown option. Use keep, pass-held or both.")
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
	text, err := e.text()
	if err != nil { // an error response would deliver the message unchecked
		return refuse(c, &api.Verdict{Reason: "Its formatting is too complex to check."})
	}
	verdicts, err := g.evaluate(c, []api.Judged{e.item(c, text, options)}, moderation.AgeUnknown)
	if err != nil {
		return err
	}
	if v := &verdicts[0]; stops(v) && !(options.passHeld && v.Action == domain.ActionHold.String()) {
		return refuse(c, v)
	}
	return allow(c)
}

func (e *matrixEvent) item(c *edge.Call, text string, options matrixOptions) api.Judged {
	item := api.Judged{ID: shortID(e.ID), Text: text, Author: api.Writer{ID: shortID(e.Sender)}, Keep: options.keep}
	if item.ID == "" {
		item.ID = domain.NewID(0, c.At, edge.Entropy()).String()
	}
	// After an outage, other homeservers send their backlog at once, which must not count as a flood.
	if ms := e.SentAt.value; ms > 0 && ms < c.At.UnixMilli() {
		item.CreatedAt = time.UnixMilli(ms)
	}
	if link := "https://matrix.to/#/"; options.keep {
		if link += url.PathEscape(e.Room) + "/" + url.PathEscape(e.ID); len(link) <= domain.MaxOutsideURL {
			item.Link = link
		}
	}
	return item
}

// refuse stops a message, and tells its sender why.
func refuse(c *edge.Call, v *api.Verdict) error {
	message := "Your message was not sent. " + cmp.Or(v.Reason, "It breaks this server's rules.")
	if v.Appeal != "" {
		message += " You can appeal at " + v.Appeal
	}
	return c.Reply(http.StatusForbidden, struct {
		Code    string `json:"errcode"`
		Message string `json:"error"`
	}{"M_FORBIDDEN", message})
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
