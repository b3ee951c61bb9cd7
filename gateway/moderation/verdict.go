package moderation

import (
	"context"
	"slices"
	"strings"
	"unicode/utf8"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/internal/text/words"
)

// verdict converts a decision to its API representation, with the reason in the item's language.
func (g *Handlers) verdict(d *domain.Verdict, in *domain.JudgeText) api.Verdict {
	if d.Conflict {
		return failed(revisionReused(d))
	}
	v := api.Verdict{
		Action:      d.Action.String(),
		Reason:      g.translate(d.Reason, in.Locale),
		Decision:    d.Decision,
		Labels:      make([]api.VerdictLabel, 0, len(d.Labels)),
		Superseded:  d.Superseded,
		Sanction:    d.Sanction,
		ModelResult: d.ModelResult,
		Trial:       d.Trial,
		Messages:    d.Messages,
	}
	for _, l := range d.Labels {
		v.Labels = append(v.Labels, api.VerdictLabel{Name: l.Name, Score: float64(l.Score) / domain.FullScore})
	}
	if d.Crisis() || (d.Action >= domain.ActionHold && d.MentionsSelfHarm()) {
		v.Helpline = g.Site().HelplineURL()
	}
	if d.Human {
		v.By = "moderator"
	}
	stored := in.Keep && in.Text.HasContent() && !d.Decision.IsZero()
	if stored && d.Action == domain.ActionReject && !d.Superseded && !d.Trial {
		v.Appeal = g.Home() + domain.AppealPath(g.Keys.Secret(), d.Decision)
	}
	return v
}

func revisionReused(d *domain.Verdict) error {
	return domain.CodeRevisionReused.Errorf("%s", d.Reason)
}

// failed stands for an item of a batch that has no verdict. Clients that do not know the error field hold the item.
func failed(err error) api.Verdict {
	kind := domain.KindOf(err)
	code := domain.CodeInvalidRequest
	if kind == domain.Reused {
		code = domain.CodeRevisionReused
	}
	return api.Verdict{
		Action: domain.ActionHold.String(),
		Error:  &api.ItemError{Status: edge.StatusFor(kind), Code: code, Detail: edge.Sentence(err)},
	}
}

// translate returns a reason in the language of a BCP 47 tag, or unchanged if there is no translation.
func (g *Handlers) translate(reason, tag string) string {
	base, _, _ := strings.Cut(tag, "-")
	if l := g.Language(base); l.Code() == base {
		return l.Reason(reason)
	}
	return reason
}

// withHits adds hits and places to the verdicts. That can mean loading a word list, so the verdicts are returned
// without them if the request's deadline comes first. The list is then ready for a later request.
func (g *Handlers) withHits(c *edge.Call, r *request, decided []domain.Verdict, out []api.Verdict) []api.Verdict {
	mark := func(ctx context.Context, out []api.Verdict) []api.Verdict {
		for i := range out {
			if listed, _ := g.RuleMarkers(ctx, decided[i].Objectors); len(listed) > 0 { // better no places than no verdict
				addItemHits(&out[i], r.valid[i], &r.texts[i].Text, listed)
			}
		}
		return out
	}
	objected := slices.ContainsFunc(decided, func(d domain.Verdict) bool { return len(d.Objectors) > 0 })
	if r.deadline.IsZero() || !objected {
		return mark(c.Context(), out)
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(c.Context()), c.Route.Timeout)
	marked := make(chan []api.Verdict, 1)
	unmarked := slices.Clone(out)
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

// addItemHits adds the hits of all fields. Positions in alt texts and in the text of HTML mean nothing to the caller,
// so those hits have no places.
func addItemHits(v *api.Verdict, sent *item, read *domain.OutsideText, listed []*words.Marker) {
	v.Places = append(v.Places, addHits(v, "title", sent.Title, read.Title, listed)...)
	if sent.Format == formatHTML {
		addHits(v, "text", read.Text, read.Text, listed)
	} else {
		v.Places = append(v.Places, addHits(v, "text", sent.Text, read.Text, listed)...)
	}
	alt := read.Images.AltText()
	addHits(v, "", alt, alt, listed)
}

// addHits adds the words of a field that rules look for, and returns their places. It searches the text that the rules
// read, which has as many code points as the text that was sent. Hits quote the latter.
func addHits(v *api.Verdict, field, sent, read string, listed []*words.Marker) (places []api.Place) {
	if read == "" {
		return nil
	}
	var original []rune
	if sent != read {
		original = []rune(sent)
	}
	done := 0
	end := 0
	for _, p := range words.Places(read, listed...) {
		hit := read[p.From:p.To]
		start := end + utf8.RuneCountInString(read[done:p.From])
		done = p.To
		end = start + utf8.RuneCountInString(hit)
		places = append(places, api.Place{Field: field, Start: start, End: end})
		if original != nil {
			hit = string(original[start:end])
		}
		if !slices.Contains(v.Hits, hit) {
			v.Hits = append(v.Hits, hit)
		}
	}
	return places
}
