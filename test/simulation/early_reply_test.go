package simulation

import (
	"fmt"
	"time"

	"ticketing/runtime/shard"
)

const commitDelay = 50 * time.Millisecond

// A peek is like a stateless check. It reads an item's count, which is durable like a sanction, and leaves a mark that
// a crash may lose. It has the fields of an [add].
func doPeek(tx *shard.Tx, c *add) (uint64, error) {
	more(tx, key(tabPeeked, c.Item, c.Num))
	tx.AllowEarlyReply(func(k shard.Key) bool { return k.Table() == tabPeeked })
	return doCount(&tx.View, &count{c.Item})
}

func doPeeked(v *shard.View, c *add) (bool, error) { return v.Has(key(tabPeeked, c.Item, c.Num)), nil }

// peekOutcome is what a client knows about a peek.
type peekOutcome struct {
	cmd            *add
	answered, seen bool // seen: a query has found its mark
}

// peek checks the reply as that of a query: it has everything that was acknowledged, and nothing that is lost later.
func (c *client) peek() {
	h, p := c.w.history, peekOutcome{cmd: c.w.newAdd()}
	floor := h.low(p.cmd.Item)
	reply, ok := c.ask(p.cmd.Item, opPeek, p.cmd)
	if p.answered = ok && reply.Err == nil; p.answered {
		h.read(p.cmd.Item, reply.Value.(uint64), floor)
	} else if ok {
		c.w.oracle.fail("peek %d: %w", p.cmd.Num, reply.Err)
	}
	if c.w.chance.permille(200) {
		reply, _ = c.ask(p.cmd.Item, opPeeked, p.cmd)
		p.seen = reply.Value == true
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	h.peeks = append(h.peeks, p)
}

// peeks checks that no peek took effect twice, and that none was lost after a query had seen it or if it had a key.
func (w *world) peeks() error {
	for _, p := range w.history.peeks {
		n, err := value(w.leader(shardOf(p.cmd.Item)), key(tabPeeked, p.cmd.Item, p.cmd.Num))
		switch {
		case err != nil:
			return err
		case n > 1 || n == 0 && (p.seen || p.answered && p.cmd.ID.Derived()):
			return fmt.Errorf("peek %d is there %d times: %+v", p.cmd.Num, n, p)
		case n == 0 && p.answered:
			w.sum.add("peeks lost after their reply", 1)
		}
	}
	w.sum.add("peeks", len(w.history.peeks))
	return nil
}
