package bench

import (
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"ticketing/client"
)

// Options configures a benchmark.
type Options struct {
	URL         string         // an external server; if empty, Binary is started
	Operator    *client.Client // signed in; needed with URL
	Binary      string
	ServerArgs  []string // additional arguments for Binary's serve command
	Connections int
	Rate        float64 // open-loop comments per second; 0 uses half of the closed loop's throughput
	Duration    time.Duration
	Warmup      time.Duration
	Users       int
	Posts       int
	Prefill     int // comments that are stored before anything is measured
	Rules       int // number of word-list rules that replace the built-in rules; 0 keeps the built-in rules
	Runs        int
	Nodes       int  // cluster size; 1 for a standalone server
	Compare     bool // measure a standalone server before the cluster
	Join        bool // add a node under load
	Generations int  // how many times to measure each kind of rule change
	// Profiles is a directory for CPU profiles, one per server and profiled load. Empty disables profiling.
	Profiles string
	// Data is a directory that keeps the prefilled data between runs. Each run measures a copy. Empty: none is kept.
	Data string
	// Phases selects from [PhaseNames]; empty selects the defaults.
	Phases []string
	// Items is the number of Moderation API items that are stored before anything is measured.
	Items int
	// Threads is the number of threads, and of profiles, that the crawl phase reads.
	Threads int
	// Upgrade makes [Compare] fill Data with the baseline only, and give the candidate an upgraded copy.
	Upgrade bool
	// Model is the folder of a local model, which the servers then use. It makes "model" the default phase.
	Model string
	Texts []string
	Log   io.Writer // receives progress lines
}

// Validate returns an error for the first invalid option or combination of options.
func (o Options) Validate() error {
	switch {
	case o.Connections < 1 || o.Connections > 20_000:
		return errors.New("--connections must be between 1 and 20000")
	case o.Rate < 0 || o.Rate > 1e6:
		return errors.New("--rate must be between 0 and 1000000")
	case o.Duration < 100*time.Millisecond || o.Warmup < 0:
		return errors.New("--duration must be at least 100ms, and --warmup must not be negative")
	case o.Users < 1 || o.Users > 10_000 || o.Posts < 1 || o.Posts > 100_000:
		return errors.New("--users must be between 1 and 10000, and --posts between 1 and 100000")
	case o.Prefill < 0 || o.Runs < 1:
		return errors.New("--prefill must not be negative, and --runs must be at least 1")
	case o.Items < 0:
		return errors.New("--items must not be negative")
	case o.Rules < 0 || o.Rules > maxRules:
		return fmt.Errorf("--rules must be between 0 and %d", maxRules)
	case o.Rules > 0 && (o.URL != "" || o.Generations > 0):
		return errors.New("--rules cannot be used with --url, or with --generations, which changes the built-in rules")
	case o.Nodes < 1 || o.Nodes > 9:
		return errors.New("--nodes must be between 1 and 9")
	case o.URL != "" && (o.Nodes > 1 || o.Profiles != ""):
		return errors.New("--nodes and --profiles cannot be used with --url")
	case o.Nodes == 1 && (o.Join || o.Generations > 0):
		return errors.New("--join and --generations require a cluster: set --nodes to 2 or more")
	case o.Generations < 0:
		return errors.New("--generations must not be negative")
	case o.URL != "" && !strings.HasPrefix(o.URL, "http://"):
		return errors.New("--url: the load generator supports only plain HTTP")
	case o.Data != "" && (o.URL != "" || o.Nodes > 1):
		return errors.New("--data cannot be used with --url or --nodes")
	case o.Upgrade && o.Data == "":
		return errors.New("--upgrade requires --baseline and --data")
	}
	return o.validatePhases()
}
