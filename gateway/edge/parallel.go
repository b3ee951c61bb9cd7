package edge

import (
	"fmt"
	"sync"
)

// maxSideBySide limits the concurrency within one request.
const maxSideBySide = 64

// RunConcurrently runs do(0) to do(n-1) concurrently and returns their errors by index. A panic becomes that call's
// error, and does not affect the other calls.
func (g *Edge) RunConcurrently(n int, do func(i int) error) []error {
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
