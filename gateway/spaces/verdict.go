package spaces

import (
	"context"
	"slices"
	"unicode/utf8"

	"ticketing"
	"ticketing/api"
	"ticketing/gateway/web"
)

// verdict tells a decision in the words of the caller.
func (g *Handlers) verdict(ctx context.Context, d *ticketing.Verdict, in *api.Judged) api.Verdict {
	v := api.Verdict{Action: d.Action.String(), Reason: d.Reason, Decision: d.Decision,
		Labels: make([]api.VerdictLabel, 0, len(d.Labels))}
	for _, l := range d.Labels {
		v.Labels = append(v.Labels, api.VerdictLabel{Name: l.Name, Score: float64(l.Score) / ticketing.FullScore})
	}
	if in.Keep && d.Action == ticketing.ActionReject {
		v.Appeal = g.Home() + ticketing.AppealPath(g.Keys.Secret(), d.Decision)
	}
	if listed, _ := g.Looked(ctx, d.Objectors); len(listed) > 0 { // a verdict without its places is better than none
		addHits(&v, "title", web.Marked(in.Title, listed...))
		addHits(&v, "text", web.Marked(in.Text, listed...))
	}
	return v
}

// addHits adds the words of a field that rules look for, and where they stand.
func addHits(v *api.Verdict, field string, pieces []web.Piece) {
	end := 0
	for _, p := range pieces {
		start := end
		if end += utf8.RuneCountInString(p.Text); !p.Mark {
			continue
		}
		v.Places = append(v.Places, api.Place{Field: field, Start: start, End: end})
		if !slices.Contains(v.Hits, p.Text) {
			v.Hits = append(v.Hits, p.Text)
		}
	}
}
