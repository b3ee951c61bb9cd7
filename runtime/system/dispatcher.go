package system

// A dispatcher empties mailboxes in goroutines that stay. proto.actor's own starts one whenever a mailbox was empty,
// which under a light load is for every message, and its stack has to grow again each time, down to the store.
type dispatcher struct {
	idle chan func() // has no room: whoever takes from it has nothing to do
	done <-chan struct{}
}

// Schedule implements actor.Dispatcher. It never waits: there are as many goroutines as were ever busy at once.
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

// Throughput implements actor.Dispatcher: after so many messages others get the processor, as with proto.actor's own.
func (dispatcher) Throughput() int { return 300 }
