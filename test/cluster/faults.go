package cluster

import (
	"context"
	"fmt"
	"math/rand/v2"
	"net/http"
	"os"
	"os/exec"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"time"

	"ticketing/domain"
)

// A fault is a temporary failure to inject. When do returns, the fault is over, but the cluster may still be
// recovering.
type fault struct {
	name string
	do   func(f *faults) string // returns a description for the log
}

// faults injects faults one at a time, using a seeded random source.
type faults struct {
	c   *Cluster
	rng *rand.Rand
	ctx context.Context
	did map[string]int
}

// all lists the faults that every run uses.
var all = []fault{
	{"kill the leader", func(f *faults) string { return f.kill(f.leader()) }},
	{"kill a node", func(f *faults) string { return f.kill(f.any()) }},
	{"stop a node for longer than an election", (*faults).suspend},
	{"isolate the leader", func(f *faults) string { return f.isolate(f.leader(), Hold) }},
	{"cut a node off", func(f *faults) string { return f.isolate(f.any(), Cut) }},
	{"hear nothing from the leader", func(f *faults) string { return f.oneWay(f.leader(), true) }},
	{"the leader hears nothing", func(f *faults) string { return f.oneWay(f.leader(), false) }},
	{"slow connections", (*faults).slow},
	{"drain the leader", (*faults).drain},
}

// long lists the slower faults, which only long runs use.
var long = []fault{
	{"kill a majority", (*faults).majority},
	{"lose a disk", (*faults).loseDisk},
	{"add a node, remove it", (*faults).addAndRemove},
	{"slow fsync", (*faults).slowSync},
	{"failing fsync", (*faults).failSync},
	{"full disk", (*faults).fullDisk},
}

// pick chooses randomly among the faults that have been injected least often.
func (f *faults) pick(from []fault) fault {
	least := slices.MinFunc(from, func(a, b fault) int { return f.did[a.name] - f.did[b.name] })
	var fresh []fault
	for _, one := range from {
		if f.did[one.name] == f.did[least.name] {
			fresh = append(fresh, one)
		}
	}
	return fresh[f.rng.IntN(len(fresh))]
}

// hold sleeps for a random duration in the given range, and returns that duration.
func (f *faults) hold(least, most time.Duration) time.Duration {
	d := least + time.Duration(f.rng.Int64N(int64(most-least)+1))
	sleepUntil(f.ctx, time.Now().Add(d))
	return d.Round(time.Millisecond)
}

func (f *faults) any() *Node {
	live := f.c.Live()
	return live[f.rng.IntN(len(live))]
}

// leader returns the leader of a random comments shard, or any live node if the leader is unknown.
func (f *faults) leader() *Node {
	if s, err := f.c.Status(); err == nil {
		if g := Group(s, "comments", f.rng.IntN(f.c.shards)); g.Leader != "" {
			return f.c.Node(g.Leader)
		}
	}
	return f.any()
}

func (f *faults) kill(n *Node) string {
	n.Kill()
	d := f.hold(200*time.Millisecond, 3*time.Second)
	n.Start()
	return fmt.Sprintf("%s for %v", n.Name, d)
}

func (f *faults) suspend() string {
	n := f.any()
	n.Suspend()
	d := f.hold(2500*time.Millisecond, 5*time.Second)
	n.Resume()
	return fmt.Sprintf("%s for %v", n.Name, d)
}

func (f *faults) isolate(n *Node, mode Mode) string {
	f.c.Net.Split(mode, []string{n.Name}, f.c.Names(n.Name))
	d := f.hold(2*time.Second, 5*time.Second)
	f.c.Net.Heal()
	return fmt.Sprintf("%s for %v", n.Name, d)
}

// oneWay stalls a node's outgoing traffic if sends is true, and its incoming traffic otherwise.
func (f *faults) oneWay(n *Node, sends bool) string {
	for _, other := range f.c.Names(n.Name) {
		if sends {
			f.c.Net.Set(n.Name, other, Hold)
		} else {
			f.c.Net.Set(other, n.Name, Hold)
		}
	}
	d := f.hold(2*time.Second, 5*time.Second)
	f.c.Net.Heal()
	return fmt.Sprintf("%s for %v", n.Name, d)
}

func (f *faults) slow() string {
	n := f.any()
	by := time.Duration(20+f.rng.IntN(180)) * time.Millisecond
	for _, other := range f.c.Names(n.Name) {
		f.c.Net.Delay(n.Name, other, by)
		f.c.Net.Delay(other, n.Name, by)
	}
	d := f.hold(2*time.Second, 5*time.Second)
	f.c.Net.Heal()
	return fmt.Sprintf("%s by %v for %v", n.Name, by, d)
}

// drain drains a leader's node, and undrains it after a while.
func (f *faults) drain() string {
	n := f.leader()
	drained := f.c.Member(http.MethodPost, n.Name, "/drain")
	d := f.hold(time.Second, 3*time.Second)
	undrained := f.c.Member(http.MethodPost, n.Name, "/undrain")
	return fmt.Sprintf("%s for %v (%v, %v)", n.Name, d, drained, undrained)
}

// Member sends a membership request, such as a drain or a removal, through any live node. It retries while the cluster
// is unavailable, as it is during an election.
func (c *Cluster) Member(method, node, what string) error {
	return c.memberThrough(c.anyLive, method, node, what)
}

// memberThrough is Member for a cluster in which only some nodes can serve the request. pick chooses one of them.
func (c *Cluster) memberThrough(pick func() *Node, method, node, what string) error {
	op := c.Operator().with(patience)
	err := errNobody
	for began := time.Now(); time.Since(began) < patience; {
		n := pick()
		if n == nil {
			return errNobody
		}
		var r Reply
		if r, err = op.Do(context.Background(), n, method, "/api/cluster/nodes/"+node+what, nil); err == nil && r.Status == http.StatusOK {
			return nil
		}
		if err == nil {
			err = fmt.Errorf("status %d: %s", r.Status, r.Str("detail"))
			if r.Status != http.StatusServiceUnavailable {
				return err
			}
		}
		time.Sleep(500 * time.Millisecond)
	}
	return err
}

func (f *faults) majority() string {
	live := f.c.Live()
	f.rng.Shuffle(len(live), func(i, j int) { live[i], live[j] = live[j], live[i] })
	down := live[:len(live)/2+1]
	for _, n := range down {
		n.Kill()
	}
	d := f.hold(time.Second, 3*time.Second)
	names := ""
	for _, n := range down {
		n.Start()
		names += n.Name + " "
	}
	return fmt.Sprintf("%sfor %v", names, d)
}

// loseDisk erases a node's data. The cluster must settle first, because the other nodes then have the only copies.
func (f *faults) loseDisk() string {
	f.c.WaitSettled()
	n := f.any()
	before := n.Record()
	n.Kill()
	n.Erase()
	n.Start()
	n.WaitReady()
	f.c.WaitSettled()
	return fmt.Sprintf("%s, incarnation %d and then %d", n.Name, before.Incarnation, n.Record().Incarnation)
}

// addAndRemove adds a node, waits until it has its replicas, and removes it.
func (f *faults) addAndRemove() string {
	n := f.c.Add()
	n.Start()
	n.WaitReady()
	f.c.WaitSettled()
	f.c.Leave(n)
	return n.Name
}

// Leave removes a live node from the cluster, and kills it once its replicas have moved.
func (c *Cluster) Leave(n *Node) {
	c.tb.Helper()
	if err := c.Member(http.MethodDelete, n.Name, ""); err != nil {
		c.tb.Fatalf("%s cannot leave: %v", n.Name, err)
	}
	c.WaitStatus(3*time.Minute, func(s domain.ClusterStatus) string {
		for _, m := range s.Nodes {
			if m.Node == n.Name {
				return fmt.Sprintf("%s is %v with %d replicas", n.Name, m.State, m.Replicas)
			}
		}
		return ""
	})
	n.Kill()
	c.forget(n)
	c.WaitSettled()
}

// trouble uses strace to inject errors or delays into a node's sync calls, until stop is called. The test's cleanup
// also calls stop, because tracing can keep the process from exiting.
func (n *Node) trouble(inject ...string) (stop func()) {
	n.tb.Helper()
	args := []string{"-f", "-qq", "-o", "/dev/null", "-p", strconv.Itoa(n.Pid()), "-e", "trace=fsync,fdatasync,sync_file_range"}
	for _, i := range inject {
		args = append(args, "-e", "inject="+i)
	}
	cmd := exec.Command("strace", args...)
	var out strings.Builder
	cmd.Stderr = &out
	cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	started := make(chan error, 1)
	ended := make(chan struct{})
	go func() {
		runtime.LockOSThread() // Pdeathsig fires when the parent thread exits
		started <- cmd.Start()
		_ = cmd.Wait()
		close(ended)
	}()
	if err := <-started; err != nil {
		n.tb.Fatal(err)
	}
	stop = sync.OnceFunc(func() {
		_ = cmd.Process.Signal(os.Interrupt)
		select {
		case <-ended:
		case <-time.After(5 * time.Second): // strace is waiting out a delay; killing it resumes the calls
			_ = cmd.Process.Kill()
			<-ended
		}
		if out.Len() > 0 {
			n.tb.Log(strings.TrimSpace(out.String()))
		}
	})
	n.tb.Cleanup(stop)
	return stop
}

func (f *faults) slowSync() string {
	n := f.any()
	stop := n.trouble("fsync,fdatasync:delay_enter=200ms")
	d := f.hold(3*time.Second, 6*time.Second)
	stop()
	return fmt.Sprintf("%s for %v", n.Name, d)
}

// failSync crashes a random node with an fsync error, and restarts it.
func (f *faults) failSync() string {
	n := f.any()
	f.c.FailSync(n)
	n.Start()
	return n.Name
}

// FailSync makes a node's fsync fail, and checks that the node logs the error and exits with code 1.
func (c *Cluster) FailSync(n *Node) {
	c.tb.Helper()
	stop := n.trouble("fsync,fdatasync:error=EIO")
	code := n.Ended(30 * time.Second)
	stop()
	last := tail(n.Log(), 1)
	if code != 1 || !strings.Contains(n.Log(), "input/output error") {
		c.tb.Errorf("%s: after a failed fsync: exit code %d, %s", n.Name, code, last)
	}
}

// fullDisk fills a leader's disk, leaving less than 2 MiB, and frees the space after a while.
func (f *faults) fullDisk() string {
	n := f.leader()
	spare := f.rng.Int64N(2 << 20)
	f.c.FillDisk(n, spare)
	d := f.hold(0, 2*time.Second)
	giveRoom(f.c.tb, n.Dir)
	return fmt.Sprintf("%s with %d KiB to spare, and without for %v", n.Name, spare>>10, d)
}

// recover waits up to 20 seconds for the cluster to settle. One time in four it pauses only briefly, so that some
// faults hit a cluster that is still recovering.
func (f *faults) recover() {
	if f.rng.IntN(4) == 0 {
		f.hold(0, time.Second)
		return
	}
	for end := time.Now().Add(20 * time.Second); time.Now().Before(end) && f.ctx.Err() == nil; time.Sleep(100 * time.Millisecond) {
		if s, err := f.c.Status(); err == nil && settled(s) == "" {
			return
		}
	}
}
