package node

import (
	"fmt"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/node/rollout"
)

func TestTrialSurvivesFailover(t *testing.T) {
	t.Parallel()
	nodes, ctx := three(t), t.Context()
	space := domain.Space{Slug: "shop", Name: "Shop"}
	space.SetTrial(true, time.Now())
	var texts []domain.JudgeText
	for i := range 8 {
		id := fmt.Sprint(i)
		texts = append(texts, domain.JudgeText{Rev: 1, Keep: true,
			Text:  domain.OutsideText{Space: space.Slug, Key: id, Writer: id, Text: "It arrived on time."},
			Trial: domain.TrialEntry{Trial: space.TrialID(), Incumbent: domain.ActionReject}})
	}
	eventually(t, "the items are stored", func() bool {
		_, err := nodes[0].moderation.Judge(ctx, domain.Meta{At: time.Now()}, texts)
		return err == nil
	})

	closeNode(t, nodes[0])
	eventually(t, "another node has the counts", func() bool {
		r, _ := nodes[1].moderation.TrialResults(ctx, &space, time.Now())
		return r.Counts.Groups[domain.StoppedByIncumbent].Items == len(texts) && r.Open == len(texts)
	})
	eventually(t, "another node finds an item by its ID", func() bool {
		v, _ := nodes[2].moderation.RecordCallerDecision(ctx, domain.RecordCallerDecision{By: rollout.System,
			Meta: domain.Meta{At: time.Now()}, IDs: domain.OutsideText{Space: space.Slug, Key: "3"},
			Status: domain.Approved})
		return v.Action == domain.ActionAllow
	})
}
