package edge

import (
	"sync"
	"time"
)

// cpuSampleEvery limits how often a cpuMeter makes a system call.
const cpuSampleEvery = time.Millisecond

// A cpuMeter estimates the CPU time of requests, which Go does not count by goroutine. It divides the process's CPU
// time equally among the requests that are running, and gives none more than its duration. The duration alone would
// also count the wait for a disk, for another node, or for a CPU that other requests or programs use.
type cpuMeter struct {
	processCPU func() time.Duration

	mu        sync.Mutex
	running   int
	sampledAt time.Time
	sampled   time.Duration // the result of processCPU at that time
	share     time.Duration // what a request would have used that had always been running
}

// A meterReading is the state of a cpuMeter at the start of a request.
type meterReading struct {
	at    time.Time
	share time.Duration
}

func (m *cpuMeter) begin(now time.Time) meterReading {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.sample(now)
	m.running++
	return meterReading{now, m.share}
}

// end returns the CPU time of a request.
func (m *cpuMeter) end(began meterReading, now time.Time) time.Duration {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.sample(now)
	m.running--
	return min(m.share-began.share, now.Sub(began.at))
}

// held: mu
func (m *cpuMeter) sample(now time.Time) {
	if now.Sub(m.sampledAt).Abs() < cpuSampleEvery {
		return
	}

	used := m.processCPU()
	if m.running > 0 {
		m.share += (used - m.sampled) / time.Duration(m.running)
	}
	m.sampledAt = now
	m.sampled = used
}
