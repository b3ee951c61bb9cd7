package edge

// waitIdly runs wait, in which a handler waits for memory or for its client's other requests. Meanwhile the request
// takes no turn in the read gate, and its connection can be evicted, which closes the channel. It returns errOverloaded
// if wait reports false, or if the request cannot continue. It ends the earlier [Call.Context].
func (c *Call) waitIdly(wait func(evicted <-chan struct{}) bool) error {
	hadTurn := c.leaveTurn()
	if c.cancel != nil {
		c.cancel()
		c.ctx = nil
	}

	var ready bool
	if nc := unwrapConn(c.Conn()); nc == nil {
		ready = wait(nil)
	} else {
		nc.endWork()
		ready = wait(nc.evicted)
		if !nc.beginWork() {
			nc.farewell.Store(true)
			c.SetConnectionClose()
			return errOverloaded
		}
	}

	switch {
	case !ready:
		return errOverloaded
	case hadTurn:
		return c.Edge.awaitTurn(c)
	}
	return nil
}

// leaveTurn ends the request's turn in the read gate early, and reports whether it had one.
func (c *Call) leaveTurn() bool {
	turn := c.turn
	c.turn = readTurn{}
	c.Edge.reads.leave(turn)
	return turn != readTurn{}
}
