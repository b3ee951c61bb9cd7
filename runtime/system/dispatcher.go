package system

// A dispatcher runs mailboxes on a pool of long-lived goroutines. proto.actor's default starts a goroutine whenever a
// mailbox becomes non-empty. Under light load that happens for every message, and each new stack has to grow to the
// depth of a store call.
type dispatcher struct {
	idle chan func() // unbuffered, so a send succeeds only if a worker is idle
	done <-chan struct{}
}

// Schedule implements actor.Dispatcher. It never blocks: the pool grows to the peak concurrency.
func (d dispatcher) Schedule(run func()) {
	select {
	case d.idle <- run:
	default:
		go d.work(run)
	}
}

func (d dispatcher) work(run func()) {
	for {
		run()
		select {
		case run = <-d.idle:
		case <-d.done:
			return
		}
	}
}

// Throughput implements actor.Dispatcher. A mailbox yields the CPU after this many messages, as it does by default.
func (dispatcher) Throughput() int { return 300 }
