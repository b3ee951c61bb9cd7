package bench

import (
	"fmt"
	"reflect"
	"slices"
	"sync"
	"time"

	"github.com/HdrHistogram/hdrhistogram-go"
)

// Figures holds the measurements of one phase of a run. Unless noted otherwise, times are in milliseconds and memory is
// in MiB. A figure that could not be measured is 0.
type Figures struct {
	Seconds   float64 `json:"seconds"`  // duration of the load
	Accepted  float64 `json:"accepted"` // successful requests
	PerSecond float64 `json:"perSecond"`
	// VisiblePerSecond is the number of accepted comments divided by the time until the last decision.
	VisiblePerSecond float64 `json:"visiblePerSecond,omitempty"`
	DrainMs          float64 `json:"drainMs,omitempty"` // from the last response to the last decision
	// The number of accepted comments without a decision in the read model, at its peak and at the end of the load.
	MaxBacklog       float64 `json:"maxBacklog,omitempty"`
	FinalBacklog     float64 `json:"finalBacklog,omitempty"`
	Approved         float64 `json:"approved,omitempty"`
	Rejected         float64 `json:"rejected,omitempty"`
	Held             float64 `json:"held,omitempty"`
	P50              float64 `json:"p50"`
	P99              float64 `json:"p99"`
	P999             float64 `json:"p999"`
	Max              float64 `json:"max"`
	VisibleP50       float64 `json:"visibleP50,omitempty"` // from the response until the feed shows a decision
	VisibleP99       float64 `json:"visibleP99,omitempty"`
	VisibleP999      float64 `json:"visibleP999,omitempty"`
	VisibleMax       float64 `json:"visibleMax,omitempty"`
	VisibleSamples   float64 `json:"visibleSamples,omitempty"`
	Failed           float64 `json:"failed"`      // error responses and connection errors
	ServerCores      float64 `json:"serverCores"` // CPU time per second of load and drain
	ClientCores      float64 `json:"clientCores"`
	PerCPUSecond     float64 `json:"perCPUSecond,omitempty"` // accepted requests per CPU-second of all servers
	ServerRSS        float64 `json:"serverRSS"`              // of all servers
	ServerPeakRSS    float64 `json:"serverPeakRSS"`          // within the phase
	Fsyncs           float64 `json:"fsyncs,omitempty"`
	Entries          float64 `json:"entries,omitempty"` // of all Raft logs
	CommandsPerEntry float64 `json:"commandsPerEntry,omitempty"`
	LogBytes         float64 `json:"logBytes,omitempty"`       // appended to the Raft logs of all replicas
	CompactionDebt   float64 `json:"compactionDebt,omitempty"` // of all servers, at the end

	// Totals of all servers. CountingServers is how many count database operations.
	Allocations     float64 `json:"allocations,omitempty"`
	AllocatedBytes  float64 `json:"allocatedBytes,omitempty"`
	Reads           float64 `json:"reads,omitempty"`
	Seeks           float64 `json:"seeks,omitempty"`
	Steps           float64 `json:"steps,omitempty"`
	Writes          float64 `json:"writes,omitempty"`
	CountingServers float64 `json:"countingServers,omitempty"`

	// These apply to the Moderation API, where a request can have many items.
	Items          float64 `json:"items,omitempty"`
	ItemsPerSecond float64 `json:"itemsPerSecond,omitempty"`
	CPUPerItem     float64 `json:"cpuPerItem,omitempty"`  // of all servers, in microseconds
	StoredItems    float64 `json:"storedItems,omitempty"` // before the phase
	Coverage       float64 `json:"coverage,omitempty"`    // the percentage of the data that a recall request examined

	// Bytes per comment after a full compaction: the permanent state, and the events and replies that expire.
	DiskBytes      float64 `json:"diskBytes,omitempty"`
	TemporaryBytes float64 `json:"temporaryBytes,omitempty"`
}

// The values of [Phase.Group]. The text report has a table for each.
const (
	groupAPI    = "Moderation API"
	groupStored = "stored items"
	groupCrawl  = "crawl"
	groupDisk   = "disk"
)

// Phase describes one workload and its results.
type Phase struct {
	Name        string         `json:"name"`
	Group       string         `json:"group,omitempty"` // empty for the phases of the forum
	Connections int            `json:"connections"`
	Rate        float64        `json:"rate,omitempty"` // requests per second; 0 for a closed loop
	Figures     Figures        `json:"figures"`
	Errors      map[string]int `json:"errors,omitempty"`  // counts by HTTP status or kind of failure
	Nodes       []NodeFigures  `json:"nodes,omitempty"`   // only for a cluster
	Seconds     []Second       `json:"seconds,omitempty"` // only for phases that write comments
	Load        float64        `json:"load"`              // one-minute load average at the end of the phase
}

// NodeFigures holds the resource usage of one cluster node during a phase.
type NodeFigures struct {
	Node    string  `json:"node"`
	Cores   float64 `json:"cores"`
	RSS     float64 `json:"rss"`     // MiB
	PeakRSS float64 `json:"peakRSS"` // MiB
	Entries float64 `json:"entries"` // Raft entries that the node proposed
}

// median combines several runs of a phase. It takes the median of each figure and sums the error counts.
func median(runs []Phase) Phase {
	m := runs[0]
	m.Errors, m.Seconds = map[string]int{}, nil // time series are reported only per run
	v := reflect.ValueOf(&m.Figures).Elem()
	for i := range v.NumField() {
		var xs []float64
		for _, r := range runs {
			xs = append(xs, reflect.ValueOf(r.Figures).Field(i).Float())
		}
		v.Field(i).SetFloat(medianOf(xs))
	}
	m.Nodes = medianNodes(runs)
	var rates, loads []float64
	for _, r := range runs {
		rates, loads = append(rates, r.Rate), append(loads, r.Load)
		for k, n := range r.Errors {
			m.Errors[k] += n
		}
	}
	m.Rate, m.Load = medianOf(rates), medianOf(loads)
	return m
}

// medianNodes returns the median of each figure for each node.
func medianNodes(runs []Phase) []NodeFigures {
	out := slices.Clone(runs[0].Nodes)
	for i := range out {
		for _, field := range []func(*NodeFigures) *float64{
			func(n *NodeFigures) *float64 { return &n.Cores },
			func(n *NodeFigures) *float64 { return &n.RSS },
			func(n *NodeFigures) *float64 { return &n.PeakRSS },
			func(n *NodeFigures) *float64 { return &n.Entries },
		} {
			var xs []float64
			for _, r := range runs {
				if i < len(r.Nodes) {
					xs = append(xs, *field(&r.Nodes[i]))
				}
			}
			*field(&out[i]) = medianOf(xs)
		}
	}
	return out
}

func medianOf(xs []float64) float64 {
	slices.Sort(xs)
	n := len(xs)
	return (xs[(n-1)/2] + xs[n/2]) / 2
}

// recorder collects latencies and failures from many goroutines.
type recorder struct {
	parts [16]struct {
		mu   sync.Mutex
		hist *hdrhistogram.Histogram
	}
	mu     sync.Mutex
	errors map[string]int
}

// maxLatencyMicros is the histograms' upper bound, in microseconds. Higher latencies are clamped to it.
const maxLatencyMicros = int64(2 * time.Minute / time.Microsecond)

func newRecorder() *recorder {
	r := &recorder{errors: map[string]int{}}
	for i := range r.parts {
		r.parts[i].hist = hdrhistogram.New(1, maxLatencyMicros, 3)
	}
	return r
}

// record adds the latency of a successful request. worker selects a histogram, to reduce lock contention.
func (r *recorder) record(worker int, took time.Duration) {
	p := &r.parts[worker%len(r.parts)]
	p.mu.Lock()
	_ = p.hist.RecordValue(min(max(took.Microseconds(), 1), maxLatencyMicros))
	p.mu.Unlock()
}

// fail counts a failed request under its HTTP status, or under "connection" if there was no response.
func (r *recorder) fail(status int, err error) {
	key := fmt.Sprint(status)
	if err != nil {
		key = "connection"
	}
	r.mu.Lock()
	r.errors[key]++
	r.mu.Unlock()
}

// merged returns one histogram of all latencies. Call it only after recording has stopped.
func (r *recorder) merged() *hdrhistogram.Histogram {
	all := hdrhistogram.New(1, maxLatencyMicros, 3)
	for i := range r.parts {
		all.Merge(r.parts[i].hist)
	}
	return all
}

func (r *recorder) failed() (n int) {
	for _, k := range r.errors {
		n += k
	}
	return n
}

func ms(h *hdrhistogram.Histogram, percentile float64) float64 {
	if h.TotalCount() == 0 {
		return 0
	}
	return float64(h.ValueAtPercentile(percentile)) / 1000
}
