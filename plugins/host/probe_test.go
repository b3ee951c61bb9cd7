package host

import (
	"context"
	"errors"
	"strings"
	"testing"

	"ticketing/domain"
	"ticketing/internal/text/words"
	"ticketing/test/testutil/hosttest"
)

// A shortContext ends after it was asked so often whether it has.
type shortContext struct {
	context.Context
	asked, ends int
}

func (c *shortContext) Err() error {
	if c.asked++; c.asked > c.ends {
		return context.DeadlineExceeded
	}
	return nil
}

// A golden test of a thousand items ends with its context, with its first failure, and when the fuel
// for all tests is used up.
func TestGoldenTestsEnd(t *testing.T) {
	h := NewUntimed(hosttest.NewSource(), Options{})
	t.Cleanup(h.Close)
	run := func(module []byte, ends int, left uint64) (f *domain.GoldenFault, ctx *shortContext, err error) {
		v, err := h.buildVersion(t.Context(), versionKey{digest: domain.DigestOf(module)}, module)
		if err != nil {
			t.Fatal(err)
		}
		defer v.close()
		v.golden = []domain.GoldenTest{{Name: "often", Item: domain.TestItem{Text: "x", Repeat: 1_000}}}
		ctx = &shortContext{t.Context(), 0, ends}
		trials, err := h.runTrials(ctx, v, words.Newest, left)
		if len(trials) > 0 {
			f = trials[0].Fault
		}
		return f, ctx, err
	}
	if _, ctx, err := run(hosttest.Empty, 10, goldenFuel); domain.KindOf(err) != domain.Unavailable ||
		!errors.Is(err, context.DeadlineExceeded) || ctx.asked != 11 {
		t.Errorf("out of time: asked %d times, %v", ctx.asked, err)
	}
	if f, ctx, err := run(hosttest.Trap, 1_000, goldenFuel); err != nil || f == nil || ctx.asked != 1 {
		t.Errorf("a failure: asked %d times, %+v, %v", ctx.asked, f, err)
	}
	if _, ctx, err := run(hosttest.Empty, 1_000, 500); domain.KindOf(err) != domain.Invalid ||
		!strings.Contains(err.Error(), "units of fuel in total") || ctx.asked > 500 {
		t.Errorf("out of fuel: asked %d times, %v", ctx.asked, err)
	}
	if f, ctx, err := run(hosttest.Empty, 3_000, goldenFuel); f != nil || err != nil || ctx.asked != 3_000 {
		t.Errorf("all is well: asked %d times, %+v, %v", ctx.asked, f, err)
	}
}
