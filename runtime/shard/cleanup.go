package shard

import "time"

// tidyEvery is the pause between two complete cleanup passes.
const tidyEvery = time.Hour

// tidyUp is the internal request for one step of [Spec.Tidy].
type tidyUp struct{}

// tidy enqueues a cleanup step if a pass is due. A pass takes one step per tick until it has covered the whole state.
func (a *Actor) tidy() {
	if a.leading && a.spec.Tidy != nil && a.cfg.Now().Sub(a.tidied) >= tidyEvery {
		a.enqueue(&Request{Cmd: &tidyUp{}})
	}
}

func (a *Actor) tidyUp(b *batch) {
	tx := a.begin(b)
	more := false
	_, err := a.guarded(tx, func() (any, error) {
		more = a.spec.Tidy(tx)
		tx.updateIndexes()
		return nil, nil
	})
	if err != nil {
		a.cfg.Logger.Error("failed to clean up expired records", "service", a.spec.Service, "shard", a.cfg.Index,
			"error", err)
	} else {
		b.join(tx)
	}
	if !more {
		a.tidied = a.cfg.Now()
	}
}
