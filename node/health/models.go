package health

import (
	"context"

	"ticketing/domain"
)

// checkModels needs no list of errors: whatever makes the probes fail, such as an empty balance, a revoked key or a
// retired model, opens the circuit.
func (m *Monitor) checkModels(ctx context.Context) result {
	all, err := m.Models(ctx)
	if err != nil {
		return unreadable(domain.CheckModels)
	}

	r := passed(domain.CheckModels, "No model is failing.")
	for i := range all {
		if e := &all[i]; e.Enabled && e.Status.CircuitOpen {
			r.add(e.Name, "%s: %s", e.Name, e.Status.LastError)
		}
	}

	if len(r.subjects) > 0 {
		r.fail("A model is not checking content.", "Check the credit, the API key and the model's name at the "+
			"provider. Then send a test, and save the model.", "/moderation/models/edit?name="+r.subjects[0])
	}
	return r
}
