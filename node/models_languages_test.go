package node

import (
	"context"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/domain"
	"ticketing/internal/models/localmodel"
	"ticketing/test/testutil/cleanup"
)

// undecidedModel gives every text a toxicity just below the threshold.
type undecidedModel struct{ scriptedModel }

func (undecidedModel) Score(context.Context, localmodel.Request) (localmodel.Result, error) {
	return localmodel.Result{Scores: localmodel.Outputs{0.6}}, nil
}

func TestLocalModelCombinesWithNgrams(t *testing.T) {
	t.Parallel()
	opts := quietOptions(t, vfs.NewMem())
	opts.localModel = undecidedModel{}
	n, err := Open(t.Context(), smallConfig(1), opts)
	if err != nil {
		t.Fatal(err)
	}
	cleanup.Add(t, func() { closeNode(t, n) })
	eventually(t, "the local model is registered", func() bool {
		queues, err := n.moderation.PollModelQueues(t.Context(), 0)
		return err == nil && queues.Routes.Version > 0
	})

	// The last text has a low score and an established author, so only its language sends it to the model.
	for _, text := range []string{"Good morning", "Good day", "Good evening", "Muchas gracias por la ayuda."} {
		v := statelessCheck(t.Context(), t, n, "a", text)
		if v.Action != domain.ActionAllow || v.ModelResult != domain.ModelClean {
			t.Errorf("%q: %+v", text, v)
		}
	}

	const mild = "Eres tonto y muy feo" // neither the rule nor the model holds it alone
	v := statelessCheck(t.Context(), t, n, "a", mild)
	if v.Action != domain.ActionHold || v.ModelResult != domain.ModelViolation {
		t.Errorf("a stateless check: %+v", v)
	}

	f := &modelForum{forum: newForum(t, n)}
	ids := f.submit(1, mild)
	f.finished(ids, domain.Held)
	if held := f.decisions(ids[0])[1]; held.Model.Verdict != domain.ModelViolation {
		t.Errorf("a stored comment: %+v", held.Model)
	}
}
