package spaces

import (
	"cmp"
	"errors"
	"slices"
	"strconv"
	"time"

	"ticketing"
	"ticketing/api"
	"ticketing/gateway/edge"
	"ticketing/internal/locale"
)

// MaxBatch is how many texts one request can have.
const MaxBatch = 1_000

// verdictSize is about how many bytes one has in JSON.
const verdictSize = 512

// actions are those that an answer has.
var actions = []string{"allow", "flag", "hold", "reject"}

// Judge answers with what the rules say about one text.
func (g *Handlers) Judge(c *edge.Call) error {
	var in api.Judged
	if err := c.JSON(&in); err != nil {
		return err
	}
	text, err := textOf(c.Slug(), &in)
	if err != nil {
		return err
	}
	meta, err := c.Meta()
	if err != nil {
		return err
	}
	out, err := g.judge(c, meta, []api.Judged{in}, []ticketing.JudgeText{text})
	if err != nil {
		return err
	}
	c.SendLine(200, edge.AppendVerdict(make([]byte, 0, verdictSize), &out[0]))
	return nil
}

// JudgeMany does the same for many texts, each of which has its own verdict. One that cannot be taken refuses all,
// before any is judged.
func (g *Handlers) JudgeMany(c *edge.Call) (err error) {
	var in struct {
		Items []api.Judged `json:"items"`
	}
	if err := c.JSON(&in); err != nil {
		return err
	}
	if n := len(in.Items); n == 0 || n > MaxBatch {
		return ticketing.InvalidField("items", "Send 1 to %d texts.", MaxBatch)
	}
	texts := make([]ticketing.JudgeText, len(in.Items))
	for i := range in.Items {
		if texts[i], err = textOf(c.Slug(), &in.Items[i]); err != nil {
			return numbered(err, i)
		}
	}
	out, err := g.judge(c, c.FreshMeta(), in.Items, texts)
	if err != nil {
		return err
	}
	for i := range out {
		out[i].ID = in.Items[i].ID
	}
	c.SendLine(200, edge.AppendVerdicts(make([]byte, 0, verdictSize*len(out)), out))
	return nil
}

// numbered says in which of many texts the faults are.
func numbered(err error, i int) error {
	e := (*ticketing.Error)(nil)
	if !errors.As(err, &e) {
		return err
	}
	var f ticketing.Fields
	for _, one := range e.Fields {
		f.Say(one.Code, "items."+strconv.Itoa(i)+"."+one.Field, "%s", one.Message)
	}
	return f.Err()
}

// textOf returns what moderation is asked, or what is wrong with a text, as Invalid.
func textOf(space string, in *api.Judged) (t ticketing.JudgeText, err error) {
	t = ticketing.JudgeText{Rev: max(in.Revision, 1), Since: in.Author.CreatedAt, Keep: in.Keep, Kind: in.Kind,
		Text: ticketing.OutsideText{Space: space, Key: in.ID, Title: in.Title, Text: in.Text, Link: in.Link,
			Writer: in.Author.ID, Name: in.Author.Name, ParentKey: in.Parent.ID, ParentText: in.Parent.Text}}
	for _, name := range in.Author.Roles {
		roles, _ := ticketing.ParseSpaceRole(name) // other systems have roles that mean nothing to rules
		t.Roles |= roles
	}
	var f ticketing.Fields
	if t.Locale, err = locale.Parse(in.Language); err != nil {
		f.Add("language", "Name the language by its tag, such as en or pt-BR.")
	}
	if in.Kind != 0 && !in.Kind.Judged() {
		f.Add("kind", "The kinds are post and comment.")
	}
	if in.TimeoutMs < 0 || in.TimeoutMs > int(longest/time.Millisecond) {
		f.Add("timeoutMs", "Wait up to %d milliseconds.", longest/time.Millisecond)
	}
	if in.OnTimeout != "" && !slices.Contains(actions, in.OnTimeout) {
		f.Add("onTimeout", "The actions are allow, flag, hold and reject.")
	}
	return t, cmp.Or(f.Err(), t.Text.Validate())
}

// judge asks for verdicts. Past the caller's time they are what the caller chose, if they did.
func (g *Handlers) judge(c *edge.Call, meta ticketing.Meta, in []api.Judged,
	texts []ticketing.JudgeText) ([]api.Verdict, error) {
	if err := c.ChargeSpace(len(texts)); err != nil {
		return nil, err
	}
	decisions, err := g.decide(c, meta, texts, patience(in, c.Route.Timeout))
	out := make([]api.Verdict, len(in))
	for i := range out {
		switch {
		case errors.Is(err, errTimeUp) && in[i].OnTimeout != "":
			out[i] = api.Verdict{Action: in[i].OnTimeout, Labels: []api.VerdictLabel{}, TimedOut: true}
		case err != nil:
			return nil, ticketing.Wrap("spaces.judge", err)
		default:
			out[i] = g.verdict(c.Context(), &decisions[i], &in[i])
		}
	}
	return out, nil
}
