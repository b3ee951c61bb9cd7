package moderation

import (
	"errors"
	"slices"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// verdictSize is the approximate size of a verdict in JSON, in bytes.
const verdictSize = 512

// AroundJudge parses the request for [Handlers.Judge], and serves it within its timeout.
func (g *Handlers) AroundJudge(c *edge.Call, serve func(*edge.Call) error) error {
	return g.admitInTime(c, readOne(c), serve)
}

// AroundJudgeMany does the same for [Handlers.JudgeMany].
func (g *Handlers) AroundJudgeMany(c *edge.Call, serve func(*edge.Call) error) error {
	return g.admitInTime(c, readBatch(c), serve)
}

// Judge evaluates one item and returns the verdict.
func (g *Handlers) Judge(c *edge.Call) error {
	meta, err := c.Meta()
	if err != nil {
		return err
	}
	return g.judge(c, meta)
}

// JudgeMany does the same for many texts, each of which has its own verdict.
func (g *Handlers) JudgeMany(c *edge.Call) error { return g.judge(c, c.FreshMeta()) }

// judge responds with the verdicts, or with the caller's fallback if there are none in time.
func (g *Handlers) judge(c *edge.Call, meta domain.Meta) error {
	r := c.UserValue(requestKey{}).(*request)
	r.authorized = true
	r.admitted = true
	if r.err != nil {
		return r.err
	}
	r.enterTrial(c.Space)
	if len(r.texts) == 0 {
		g.respond(c, r, nil)
		return nil
	}
	out, err := g.verdicts(c, meta, r)
	if errors.Is(err, errTimedOut) || r.fallsBackAfter(err) {
		return g.fallBack(c, r, err)
	}
	r.admitted = !errors.Is(err, errImagesLate) // nothing is evaluated yet, as after a late authentication
	if err == nil {
		g.respond(c, r, out)
	}
	return err
}

// verdicts evaluates the valid items of a request, of which there is at least one.
func (g *Handlers) verdicts(c *edge.Call, meta domain.Meta, r *request) ([]api.Verdict, error) {
	if n := r.charged(); n > 0 {
		if err := c.ChargeSpace(n); err != nil {
			return nil, err
		}
	}
	if err := g.checkImages(c, r); err != nil || len(r.texts) == 0 {
		return nil, err
	}
	r.leaveTrial()
	defer r.linkAuthors(c)()
	decided, err := g.decide(c, meta, r)
	if err == nil {
		r.rejectRestricted(decided)
		r.repeatIncumbents(decided)
	}
	switch {
	case errors.Is(err, errTimedOut):
		return nil, err
	case err != nil:
		return nil, domain.Wrap("moderation.judge", err)
	case !r.batch && decided[0].Conflict:
		return nil, revisionReused(&decided[0])
	}
	g.Services.Models.CompleteChecks(c.Context(), r.texts, decided)
	out := make([]api.Verdict, len(decided))
	for i := range out {
		out[i] = g.verdict(&decided[i], &r.texts[i])
		if check := r.valid[i].check; check != nil && !decided[i].Conflict {
			out[i].Images = g.describeImages(c.Context(), check)
		}
	}
	return g.withHits(c, r, decided, out), nil
}

// repeatIncumbents gives every item of a trial the action that this request sent, even if the item was stored with
// another one or reuses a revision. Only the verdict of an item that was enforced or reviewed before stays.
func (r *request) repeatIncumbents(decided []domain.Verdict) {
	for i, v := range decided {
		if r.texts[i].Trial.Trial != 0 && (v.Trial || v.Conflict) {
			decided[i] = domain.Verdict{
				Decision:   v.Decision,
				Action:     r.texts[i].Trial.Action(),
				Trial:      true,
				Superseded: v.Superseded,
			}
		}
	}
}

// respond sends the verdicts of the valid items, and in a batch the errors of the others in their places.
func (g *Handlers) respond(c *edge.Call, r *request, verdicts []api.Verdict) {
	body := make([]byte, 0, verdictSize*len(r.items))
	if !r.batch {
		c.SendLine(200, edge.AppendVerdict(body, &verdicts[0]))
		return
	}
	all := make([]api.Verdict, len(r.items))
	for i := range all {
		if in := &r.items[i]; in.err != nil {
			all[i] = failed(in.err)
			if sent := in.Incumbent.Action; r.trial && slices.Contains(actions, sent) {
				all[i].Action = sent
				all[i].Trial = true
			}
			raise(&all[i], g.leastAction(r, in))
		} else {
			all[i] = verdicts[0]
			verdicts = verdicts[1:]
		}
		all[i].ID = r.items[i].ID
	}
	c.SendLine(200, edge.AppendVerdicts(body, all))
}
