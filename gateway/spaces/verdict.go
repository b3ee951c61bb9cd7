package spaces

import (
	"context"
	"slices"
	"strings"
	"unicode/utf8"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// verdict tells a decision in the words of the caller.
func (g *Handlers) verdict(d *domain.Verdict, in *domain.JudgeText) api.Verdict {
	if d.Conflict {
		return failed(revisionReused(d))
	}
	v := api.Verdict{Action: d.Action.String(), Reason: g.translate(d.Reason, in.Locale), Decision: d.Decision,
		Labels: make([]api.VerdictLabel, 0, len(d.Labels)), Superseded: d.Superseded, Sanction: d.Sanction,
		ModelResult: d.ModelResult, Trial: d.Trial}
	for _, l := range d.Labels {
		v.Labels = append(v.Labels, api.VerdictLabel{Name: l.Name, Score: float64(l.Score) / domain.FullScore})
	}
	if d.Human {
		v.By = "moderator"
	}
	if in.Keep && d.Action == domain.ActionReject && !d.Superseded && !d.Trial {
		v.Appeal = g.Home() + domain.AppealPath(g.Keys.Secret(), d.Decision)
	}
	return v
}

func revisionReused(d *domain.Verdict) error {
	return domain.CodeRevisionReused.Errorf("%s", d.Reason)
}

// failed stands for an item of a batch that has no verdict. Clients that do not know the error field hold the item.
func failed(err error) api.Verdict {
	kind, code := domain.KindOf(err), domain.CodeInvalidRequest
	if kind == domain.Reused {
		code = domain.CodeRevisionReused
	}
	return api.Verdict{Action: domain.ActionHold.String(),
		Error: &api.ItemError{Status: edge.StatusFor(kind), Code: code, Detail: edge.Sentence(err)}}
}

// translate returns a reason in the language of a BCP 47 tag, or unchanged if there is no translation.
func (g *Handlers) translate(reason, tag string) string {
	base, _, _ := strings.Cut(tag, "-")
	if l := g.Speech(base); l.Code() == base {
		return l.Reason(reason)
	}
	return reason
}

// withHits adds hits and places to the verdicts. That can mean loading a word list, so the verdicts are returned
// without them if the request's deadline comes first. The list is then ready for a later request.
func (g *Handlers) withHits(c *edge.Call, r *request, decided []domain.Verdict, out []api.Verdict) []api.Verdict {
	mark := func(ctx context.Context, out []api.Verdict) []api.Verdict {
		for i := range out {
			if listed, _ := g.Looked(ctx, decided[i].Objectors); len(listed) > 0 { // better no places than no verdict
				addHits(&out[i], "title", r.valid[i].Title, web.Marked(r.texts[i].Text.Title, listed...))
				addTextHits(&out[i], r.valid[i], r.texts[i].Text.Text, web.Marked(r.texts[i].Text.Text, listed...))
				alt, places := r.texts[i].Text.Images.AltText(), out[i].Places
				addHits(&out[i], "", alt, web.Marked(alt, listed...))
				out[i].Places = places
			}
		}
		return out
	}
	objected := slices.ContainsFunc(decided, func(d domain.Verdict) bool { return len(d.Objectors) > 0 })
	if r.deadline.IsZero() || !objected {
		return mark(c.Context(), out)
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(c.Context()), c.Route.Timeout)
	marked, unmarked := make(chan []api.Verdict, 1), slices.Clone(out)
	go func() {
		defer cancel()
		marked <- mark(ctx, out)
	}()
	select {
	case all := <-marked:
		return all
	case <-c.Context().Done():
		return unmarked
	}
}

// addTextHits is addHits for an item's text. Positions in the text of HTML mean nothing to the caller, so its hits have
// no places.
func addTextHits(v *api.Verdict, in *item, read string, pieces []web.Piece) {
	if in.Format != formatHTML {
		addHits(v, "text", in.Text, pieces)
		return
	}
	places := v.Places
	addHits(v, "text", read, pieces)
	v.Places = places
}

// addHits adds the words of a field that rules look for, and where they stand. The pieces are those of the text that
// rules saw, which has as many code points as the text that was sent. Hits quote the latter.
func addHits(v *api.Verdict, field, sent string, pieces []web.Piece) {
	original, end := []rune(sent), 0
	for _, p := range pieces {
		start := end
		if end += utf8.RuneCountInString(p.Text); !p.Mark {
			continue
		}
		v.Places = append(v.Places, api.Place{Field: field, Start: start, End: end})
		if hit := string(original[start:end]); !slices.Contains(v.Hits, hit) {
			v.Hits = append(v.Hits, hit)
		}
	}
}
