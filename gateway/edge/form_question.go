package edge

// A handler can ask the user a question before it executes a form. The page with the question carries the form, as the
// prompt for a password does, and the answer replays the form to its own route.

// An Answer is the user's answer to a question about their form.
type Answer uint8

// The answers.
const (
	Unasked   Answer = iota
	Confirmed        // execute the form
	Declined         // show the form again, with everything that was typed
)

// answerValue is the user value that holds the Answer of a replayed form.
const answerValue = "answer"

// Answer returns the answer with which the request's form is replayed.
func (c *Call) Answer() Answer {
	answer, _ := c.UserValue(answerValue).(Answer)
	return answer
}

// PreserveForQuestion returns the request's form for the field "kept" of a page that asks about it.
func (g *Edge) PreserveForQuestion(c *Call) PreservedForm {
	return g.sealForm(&preservedForm{
		URL:         string(c.RequestURI()),
		Referer:     string(c.Request.Header.Referer()),
		ContentType: string(c.Request.Header.ContentType()),
		At:          c.At,
		Sender:      c.Caller.User,
		body:        c.PostBody(),
	})
}

// ReplayAnswered serves the caller's preserved form with an answer. A confirmation that comes late does not count, so
// that the handler asks again with current facts.
func (g *Edge) ReplayAnswered(c *Call, kept PreservedForm, answer Answer) error {
	p, ok := g.openForm(kept)
	if !ok || p.Sender != c.Caller.User {
		return errFormLost()
	}
	if answer == Confirmed && c.At.Sub(p.At).Abs() > keptLife {
		answer = Unasked
	}

	p.Draft = p.Draft || answer == Declined
	c.SetUserValue(answerValue, answer)
	g.replay(c, &p)
	return nil
}
