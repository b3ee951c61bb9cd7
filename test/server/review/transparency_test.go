package review_test

import (
	"fmt"
	"testing"

	"ticketing/client"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestTransparencyReport(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	ann := s.Member("Ann")
	moe := s.Moderator("sid")

	s.SetRules("", testserver.WordRule("casino", "reject"))
	must(s.Operator.SetQualityRates(s.Ctx, sampleEverything))
	p := s.Post(ann, "", "A fine day")
	for i := range 12 {
		s.Post(s.Member(fmt.Sprint("spammer", i)), "", fmt.Sprint("casino ", i))
	}

	sendNotice(s, "Kim", postURL(s, p))
	s.Ban("", ann)
	assert.Equal(t, "sanctions", transparencyTotals(s, "sanctions"), map[string]uint64{"ban": 1})
	assert.Equal(t, "automated decisions", transparencyTotals(s, "automated"), map[string]uint64{"rejected": 12})
	s.Get(s.Operator.Token(), "/statistics/transparency").Want(200, "Too few samples", "Counting began")
	for _, x := range must(moe.QualitySamples(s.Ctx, client.Page{Limit: 100})).Items {
		legitimate := x.Text == "casino 0" || x.Text == "A fine day"
		must(moe.ReviewQualitySample(s.Ctx, x.ID, map[bool]string{true: "approve", false: "reject"}[legitimate]))
	}

	must(0, ann.RemoveMe(s.Ctx, testserver.Password))
	r := must(s.Operator.TransparencyReport(s.Ctx, "", ""))
	rate := r.ErrorRates.WronglyStopped
	assert.Equal(t, "reviews", r.ErrorRates.Reviews, 13)
	assert.Equal(t, "the error rate", rate.Value, 0.0833)
	assert.Equal(t, "the rate is inside its interval", rate.Low < rate.Value && rate.Value < rate.High, true)

	s.Get("", "/transparency").Want(404)
	s.Get(moe.Token(), "/api/transparency").Want(403)
	s.Get(s.Operator.Token(), "/api/transparency?from=2026-13").Want(400, "such as 2026-01")
	must(s.Operator.PublishTransparencyReport(s.Ctx, client.PublishReport{
		From: r.From,
		To:   r.To,
		Note: "No <b>orders</b>.",
	}))
	s.Get("", "/transparency").Want(200, "No &lt;b&gt;orders", "1–4", "8.3%")
	csv := s.Get("", "/transparency?format=csv").Want(200).Body
	assert.Contains(t, "the file", csv, "notices,received,<5\n", "automated,rejected,10\n",
		"errorRates,wronglyStopped,0.0833\n")
	s.Post(s.Member("late"), "", "casino again")
	assert.Equal(t, "the file after a further event", s.Get("", "/transparency?format=csv").Want(200).Body, csv)
	must(0, s.Operator.WithdrawTransparencyReport(s.Ctx, r.From, r.To))
	s.Get("", "/transparency").Want(404)
}
