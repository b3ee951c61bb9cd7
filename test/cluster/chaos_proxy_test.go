//go:build netns

package cluster

import (
	"context"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"ticketing/test/testutil/chromium"
)

// People read, write and edit through nginx, with the config of the examples, while the disk of a node hangs, and until
// the node has ended and is back. Whatever fails succeeds when it is sent once more, and an open page stays live.
// make chaos runs it: how long people wait depends on the machine.
func TestChaosBehindNginx(t *testing.T) {
	needsStrace(t)
	address := freeAddress(t)
	c := Start(t, Options{Config: diskTimeout + fmt.Sprintf("proxies: 127.0.0.0/8\nhosts: %q\n", address)})
	front := c.nginx(t, address)
	p := c.people(t, front)
	page := open(t, front, p.writer, p.post)
	victim := c.Leader("posts", c.shardOf(p.post))

	ctx, stop := context.WithCancel(t.Context())
	var all sync.WaitGroup
	for range 4 {
		all.Go(func() { p.live(ctx) })
	}
	some := func(what string) {
		t.Helper()
		for at := p.done.Load(); p.done.Load() < at+100; pause() {
			if p.failed() {
				t.FailNow()
			}
		}
		page.hears(what)
	}
	some("All is well.")
	heal := victim.trouble("fsync,fdatasync,sync_file_range:delay_enter=600s")
	c.leadsNothing(victim, "The disk of node "+victim.Name+" is stalled")
	some("A disk hangs.")
	c.until("the node gives up", func() bool { return len(fatalLines(victim)) > 0 })
	some("A node is away.")
	heal()
	victim.Ended(2 * time.Minute)
	victim.Start()
	victim.WaitReady()
	c.WaitSettled()
	some("All is well again.")
	stop()
	all.Wait()
	p.failed()
	t.Logf("%d requests, of which %d were sent twice", p.done.Load(), p.twice.Load())
}

// nginx runs the proxy of the examples at an address, in front of all nodes. They speak plain HTTP here.
func (c *Cluster) nginx(t *testing.T, address string) *Node {
	t.Helper()
	example, err := os.ReadFile("../../deploy/proxy/nginx.conf")
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	var config strings.Builder
	fmt.Fprintf(&config, "error_log stderr; pid %s/pid; events {} http { access_log off;\n", dir)
	for _, kind := range []string{"client_body", "proxy", "fastcgi", "uwsgi", "scgi"} {
		fmt.Fprintf(&config, "%s_temp_path %s/%s;\n", kind, dir, kind)
	}
	for line := range strings.Lines(string(example)) {
		switch {
		case strings.Contains(line, "server 127.0.0.1:8443 "):
			for _, n := range c.Nodes() {
				config.WriteString(strings.Replace(line, "127.0.0.1:8443", strings.TrimPrefix(n.URL, "http://"), 1))
			}
		case !strings.Contains(line, "ssl_"):
			config.WriteString(strings.NewReplacer("443 ssl", address, "https://", "http://", "$host;", "$http_host;").Replace(line))
		}
	}
	config.WriteString("}")
	file := filepath.Join(dir, "nginx.conf")
	if err := os.WriteFile(file, []byte(config.String()), 0o600); err != nil {
		t.Fatal(err)
	}
	cmd := exec.Command("nginx", "-e", "stderr", "-g", "daemon off;", "-c", file)
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	cmd.Stderr = t.Output()
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_ = syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL)
		_ = cmd.Wait()
	})
	front := &Node{Name: "nginx", URL: "http://" + address, tb: t}
	c.until("nginx answers", front.Ready)
	return front
}

// people read, write and edit by a proxy, and send once more what fails.
type people struct {
	t      *testing.T
	front  *Node
	writer *Client
	post   string // that is open in a browser
	talk   string // with the comments

	done, twice atomic.Int64
	mu          sync.Mutex
	faults      []string // what failed twice; held: mu
}

func (c *Cluster) people(t *testing.T, front *Node) *people {
	t.Helper()
	p := &people{t: t, front: front, writer: c.SignUp(front, "ada")}
	for _, post := range []*string{&p.post, &p.talk} {
		*post = p.writer.must(t, front, http.StatusCreated, "POST", "/api/posts",
			map[string]string{"title": "A thread", "body": "What do you think?"}).Str("id")
		c.stands(p.writer, "/api/posts/"+*post, "approved")
	}
	return p
}

// live lets one of them go on until ctx ends.
func (p *people) live(ctx context.Context) {
	user := p.writer.with(30 * time.Second)
	for ctx.Err() == nil {
		n := p.done.Load()
		p.ask(user, http.StatusOK, "GET", "/posts/"+p.post, nil)
		own := p.ask(user, http.StatusCreated, "POST", "/api/posts",
			map[string]string{"title": fmt.Sprint("Number ", n), "body": "Something else."})
		path := "/api/posts/" + own.Str("id")
		read := p.ask(user, http.StatusOK, "GET", path, nil)
		p.ask(user, http.StatusOK, "PATCH", path, map[string]string{"title": fmt.Sprint("Edited ", n)}, "If-Match",
			read.Header.Get("ETag"))
		p.ask(user, http.StatusCreated, "POST", "/api/posts/"+p.talk+"/comments",
			map[string]string{"text": fmt.Sprintf("I have read %d texts.", n)})
	}
}

// ask sends a request, and if it fails once more, under the same key.
func (p *people) ask(user *Client, want int, method, path string, body any, header ...string) (r Reply) {
	if method != "GET" {
		header = append(header, "Idempotency-Key", fmt.Sprintf("people-%08d", p.done.Add(1)))
	} else {
		p.done.Add(1)
	}
	first, err := user.Do(context.Background(), p.front, method, path, body, header...)
	if err == nil && first.Status == want {
		return first
	}
	p.twice.Add(1)
	// A person does not retry at once. nginx could still reuse another idle connection to the process that is exiting.
	time.Sleep(time.Second)
	r, again := user.Do(context.Background(), p.front, method, path, body, header...)
	if again != nil || r.Status != want {
		p.mu.Lock()
		defer p.mu.Unlock()
		p.faults = append(p.faults, fmt.Sprintf("%s %s: status %d %.300s (%v), and then %d %.300s (%v)", method, path,
			first.Status, first.Raw, err, r.Status, r.Raw, again))
	}
	return r
}

// failed reports what has failed twice.
func (p *people) failed() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, f := range p.faults {
		p.t.Error(f)
	}
	p.faults = nil
	return p.t.Failed()
}

// openPage is a thread in a browser.
type openPage struct {
	t      *testing.T
	tab    context.Context
	front  *Node
	writer *Client
	post   string
}

// open signs somebody in and opens a thread, which is not loaded again.
func open(t *testing.T, front *Node, who *Client, post string) *openPage {
	t.Helper()
	tab, _ := chromium.Start(t)
	p := &openPage{t, tab, front, who, post}
	if err := chromedp.Do(tab, chromedp.Navigate(front.URL+"/login?next=/posts/"+post)); err != nil {
		t.Fatal(err)
	}
	p.until(`document.querySelector("main [name=password]") !== null`)
	p.until(fmt.Sprintf(`document.querySelector("main [name=email]").value = %q;
		document.querySelector("main [name=password]").value = %q;
		document.querySelector("main form button").click();
		true`, who.user.email, who.user.password))
	p.until(`document.body.dataset.live === "leads" && location.pathname === "/posts/` + post + `"`)
	return p
}

// until waits until the page is as a script says.
func (p *openPage) until(script string) {
	p.t.Helper()
	for end := time.Now().Add(2 * time.Minute); ; pause() {
		if yes, err := chromedp.Run(p.tab, chromedp.Evaluate[bool](script)); err == nil && yes {
			return
		}
		if time.Now().After(end) {
			text, _ := chromedp.Run(p.tab, chromedp.Evaluate[string](`location.href + " " + document.body.dataset.live + "\n" + document.body.innerText`))
			p.t.Fatalf("never: %s\n%.3000s", script, text)
		}
	}
}

// hears writes a comment, and waits until the page shows it.
func (p *openPage) hears(text string) {
	p.t.Helper()
	p.writer.must(p.t, p.front, http.StatusCreated, "POST", "/api/posts/"+p.post+"/comments", map[string]string{"text": text},
		"Idempotency-Key", strings.ReplaceAll(text, " ", "-"))
	p.until(fmt.Sprintf(`document.querySelector("main").textContent.includes(%q)`, text))
}
