package cluster

import (
	"context"
	"flag"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"

	"ticketing/client"
	"ticketing/domain"
	examples "ticketing/examples/plugins"
	"ticketing/internal/freeport"
	"ticketing/plugins/abi"
	"ticketing/plugins/javascript"
	"ticketing/test/testutil/testimage"
)

var (
	cgroupParent = flag.String("cgroup", "", "a memory cgroup in which the memory benchmarks may create groups")
	cgroupMiB    = flag.Int("cgroup-mib", 256, "the memory limit of BenchmarkSmallBlog")
	stepTimeout  = flag.Duration("step-timeout", 20*time.Minute, "the time limit for each step of a memory benchmark")
)

const (
	blogPosts    = 50
	blogComments = 5000
	blogReaders  = 8 // who sign up and sign in at the same time
)

// blog is a standalone server.
type blog struct {
	node     *Node
	group    memoryCgroup // empty without a limit
	operator *client.Client
	posts    []domain.ID
	photo    []byte
}

// BenchmarkSmallBlog does everything that a blog does under a real memory limit, first step by step and then all at
// once. It fails if a request fails or the kernel kills a process. TICKETING_MEMORY and other settings in the
// environment reach the server. Use -benchtime 1x.
func BenchmarkSmallBlog(b *testing.B) {
	group := newMemoryCgroup(b, *cgroupParent, *cgroupMiB<<20)
	s := &blog{node: newStandalone(b, group.wrap(b, Binary(b))), group: group,
		photo: testimage.PhonePhoto(testimage.Photo(1, 3024, 4032))}

	s.step(b, "start", s.start)
	s.step(b, "comments", s.comment)
	s.step(b, "sign-ins", s.signIn)
	s.step(b, "photos", s.upload)
	s.step(b, "search", s.search)
	s.step(b, "backup", s.backup)
	s.step(b, "rule", s.installer("shouting"))
	s.step(b, "together", s.together)
	s.step(b, "restart", s.restart)
}

// step runs one step of a scenario, and returns the server's CPU time for it in seconds. In a cgroup, it reports the
// peak of anonymous memory. It ends the benchmark if the step fails or times out, or if the kernel kills a process.
func (s *blog) step(b *testing.B, name string, do func(context.Context) error) (cpu float64) {
	ctx, cancel := context.WithTimeout(b.Context(), *stepTimeout)
	defer cancel()

	pid := s.node.Pid()
	before := processCPU(pid)
	peak := func() float64 { return 0 }
	if s.group != "" {
		peak = watchPeak(s.group.anonymousMiB)
	}

	err := do(ctx)
	cpu = processCPU(s.node.Pid())
	if s.node.Pid() == pid {
		cpu -= before
	}

	kills := 0
	summary := fmt.Sprintf("%s: %.2f CPU-seconds", name, cpu)
	if s.group != "" {
		kills = s.group.oomKills()
		summary += fmt.Sprintf(", %.0f MiB at the peak", peak())
		b.ReportMetric(peak(), name+"-MiB")
	}
	b.Log(summary)
	b.ReportMetric(0, "ns/op")

	if err != nil || kills > 0 {
		b.Fatalf("%s: %d OOM kills: %v\n%s", name, kills, err, tail(s.node.Log(), 10))
	}
	return cpu
}

// newStandalone prepares a development server. Each of more is a line of its configuration file.
func newStandalone(tb testing.TB, program string, more ...string) *Node {
	address, err := freeport.Address()
	if err != nil {
		tb.Fatal(err)
	}
	dir := tb.TempDir()
	n := &Node{Name: "blog", Dir: filepath.Join(dir, "data"), URL: "http://" + address, Program: program, tb: tb,
		config: filepath.Join(dir, "config.yaml")}
	settings := fmt.Appendf(nil, "dev: true\ndata: %q\nhttp: %q\n%s\n", n.Dir, address, strings.Join(more, "\n"))
	if err := os.WriteFile(n.config, settings, 0o600); err != nil {
		tb.Fatal(err)
	}
	tb.Cleanup(func() {
		if n.Running() {
			n.Kill()
		}
	})
	return n
}

// watchPeak samples a value until the returned function is called, which returns the largest sample.
func watchPeak(value func() float64) func() float64 {
	stop, result := make(chan struct{}), make(chan float64)
	go func() {
		for peak, tick := value(), time.Tick(20*time.Millisecond); ; {
			select {
			case <-tick:
				peak = max(peak, value())
			case <-stop:
				result <- peak
				return
			}
		}
	}()
	return sync.OnceValue(func() float64 {
		close(stop)
		return <-result
	})
}

// concurrently calls do with each number below n, from several goroutines.
func concurrently(n, goroutines int, do func(i int) error) error {
	var g errgroup.Group
	g.SetLimit(goroutines)
	for i := range n {
		g.Go(func() error { return do(i) })
	}
	return g.Wait()
}

func (s *blog) start(ctx context.Context) (err error) {
	s.node.Start()
	s.node.WaitReady()
	if s.operator, err = client.New(s.node.URL, client.Options{}); err != nil {
		return err
	}
	if err := s.operator.SignIn(ctx, operatorEmail, operatorPassword); err != nil {
		return err
	}
	site, err := s.operator.Site(ctx)
	if err == nil {
		_, err = s.operator.ChangeSite(ctx, site.Version, client.SiteChange{ImageUploads: new(true)})
	}
	return err
}

func (s *blog) comment(ctx context.Context) error {
	for i := range blogPosts {
		post, err := s.operator.CreatePost(ctx, "", fmt.Sprint("Walk ", i), "Today we went along the river.")
		if err != nil {
			return err
		}
		s.posts = append(s.posts, post.ID)
	}
	return concurrently(blogComments, 16, func(i int) error {
		text := strings.Repeat(fmt.Sprintf("We saw %d herons near milestone %x. ", i, i*i), 1+i%8)
		_, err := s.operator.CreateComment(ctx, "", s.posts[i%blogPosts], domain.ID{}, text)
		return err
	})
}

func (s *blog) signIn(ctx context.Context) error {
	round := time.Now().UnixNano()
	return concurrently(blogReaders, blogReaders, func(i int) error {
		reader, err := client.New(s.node.URL, client.Options{})
		if err != nil {
			return err
		}
		email := fmt.Sprintf("reader-%d-%d@example.org", round, i)
		if _, err := reader.SignUp(ctx, email, operatorPassword, fmt.Sprint("Reader ", i)); err != nil {
			return err
		}
		return reader.SignIn(ctx, email, operatorPassword)
	})
}

// upload posts four photos at once. A progressive JPEG that needs 375 MB must be accepted or refused, without harm.
func (s *blog) upload(ctx context.Context) error {
	_, err := s.operator.UploadImage(ctx, testimage.Progressive(5000, 5000))
	if err != nil && !strings.Contains(err.Error(), "does not have enough memory") {
		return err
	}
	return concurrently(domain.MaxImages, domain.MaxImages, func(int) error {
		image, err := s.operator.UploadImage(ctx, s.photo)
		if err == nil {
			_, err = s.operator.CreatePost(ctx, "", "A photo", "", client.WithImages(client.AttachmentRef{ID: image.ID}))
		}
		return err
	})
}

// search reads every thread, and searches as a reader and as a moderator.
func (s *blog) search(ctx context.Context) error {
	for _, post := range s.posts {
		if _, err := s.operator.Thread(ctx, post, client.Page{}); err != nil {
			return err
		}
	}
	if _, err := s.operator.Search(ctx, "herons", client.Page{}); err != nil {
		return err
	}
	found, err := s.operator.Investigate(ctx,
		client.InvestigationSearch{InvestigationFilter: client.InvestigationFilter{Words: "herons"}})
	if err == nil && found.Matched == 0 {
		return fmt.Errorf("the investigation found nothing: %+v", found.Coverage)
	}
	return err
}

func (s *blog) backup(ctx context.Context) error {
	archive, err := s.operator.Backup(ctx, "")
	if err != nil {
		return err
	}
	defer archive.Close()
	_, err = io.Copy(io.Discard, archive)
	return err
}

// installer returns a step that uploads and activates an example script. The first script compiles the JavaScript
// engine in a second process.
func (s *blog) installer(name string) func(context.Context) error {
	return func(ctx context.Context) error {
		module, config, err := buildExample(name)
		if err != nil {
			return err
		}
		version, _, err := s.operator.Upload(ctx, name, module)
		if err == nil {
			_, err = s.operator.SetRule(ctx, name, "", client.RuleChange{Active: version.Digest.String(), Config: config})
		}
		return err
	}
}

func buildExample(name string) (module, config []byte, err error) {
	dir, _ := fs.Sub(examples.FS, name)
	script, _ := fs.ReadFile(dir, "rule.js")
	config, _ = fs.ReadFile(dir, "config.json")
	manifest, err := abi.ReadManifest(dir)
	if err != nil {
		return nil, nil, err
	}
	module, err = javascript.Build(javascript.Source{Project: domain.ScriptProject{Script: string(script)},
		Manifest: manifest})
	return module, config, err
}

func (s *blog) together(ctx context.Context) error {
	steps := []func(context.Context) error{s.signIn, s.upload, s.search, s.backup, s.installer("personal-data")}
	return concurrently(len(steps), len(steps), func(i int) error { return steps[i](ctx) })
}

// restart recovers from a crash, which replays the log.
func (s *blog) restart(ctx context.Context) error {
	s.node.Kill()
	s.node.Start()
	s.node.WaitReady()
	return s.search(ctx)
}
