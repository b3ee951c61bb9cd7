package shard

import "time"

// tidyEvery is how long a service rests after it has looked at everything that it keeps.
const tidyEvery = time.Hour

// tidyUp asks the service to drop what has ended.
type tidyUp struct{}

// tidy has the service look for what has ended: the next part of its state at every tick, until it has seen all.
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
