package edge

import (
	"fmt"
	"sync"
)

// maxSideBySide is how much of one request happens at once.
const maxSideBySide = 64

// SideBySide does the n parts of a request and returns what went wrong with each. One that panics has failed; the others go ahead.
func (g *Edge) SideBySide(n int, do func(i int) error) []error {
	errs := make([]error, n)
	var wg sync.WaitGroup
	slots := make(chan struct{}, maxSideBySide)
	for i := range n {
		slots <- struct{}{}
		wg.Go(func() {
			defer func() {
				if p := recover(); p != nil {
					g.Log.Error("panic in a request subtask", "panic", fmt.Sprint(p))
					g.Metrics.Panics.Inc()
					errs[i] = fmt.Errorf("panic: %v", p)
				}
				<-slots
			}()
			errs[i] = do(i)
		})
	}
	wg.Wait()
	return errs
}
