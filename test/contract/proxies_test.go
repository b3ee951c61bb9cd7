package contract

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"
)

// proxyFiles are what the examples name, relative to the directory of a test.
var proxyFiles = []string{"/etc/nginx/forum.pem", "cert.pem", "/etc/nginx/forum.key", "key.pem",
	"/etc/nginx/ticketing-ca.pem", "ca.pem", "/etc/haproxy/forum.pem", "both.pem",
	"/etc/haproxy/ticketing-ca.pem", "ca.pem", "/etc/caddy/ticketing-ca.pem", "ca.pem"}

// The proxies' configs in deploy/proxy work as they are: pages, edits by the API, live
// events, and clients' own limits.
func TestBehindAProxy(t *testing.T) {
	t.Parallel()
	s, _ := serveTLS(t, "--proxies", "127.0.0.1/32")
	for name := range proxyCommands(t) {
		t.Run(name, func(t *testing.T) {
			_, port, _ := net.SplitHostPort(strings.TrimPrefix(s.url, "https://"))
			config := strings.ReplaceAll(text(t, "../../deploy/proxy/"+name), "127.0.0.1:8443", "127.0.0.1:"+port)
			address := startProxy(t, s, name, config)
			serves(t, s, address)
			if name == "nginx.conf" { // the others drop the header of a client that they do not trust
				linksAuthors(t, s, address)
			}
			s = restarts(t, s, address)
		})
	}
}

// proxyCommands has a function for each example, which writes its config and returns the proxy's command line.
func proxyCommands(t *testing.T) map[string]func(dir, config string) []string {
	return map[string]func(dir, config string) []string{
		"nginx.conf": func(dir, config string) []string {
			paths := ""
			for _, kind := range []string{"client_body", "proxy", "fastcgi", "uwsgi", "scgi"} {
				paths += kind + "_temp_path " + filepath.Join(dir, kind) + "; "
			}
			whole := "error_log stderr; pid " + filepath.Join(dir, "pid") + "; events {} http { access_log off; " +
				paths + config + "}"
			write(t, filepath.Join(dir, "nginx.conf"), whole)
			return []string{"nginx", "-e", "stderr", "-g", "daemon off;", "-c", filepath.Join(dir, "nginx.conf")}
		},
		"haproxy.cfg": func(dir, config string) []string {
			write(t, filepath.Join(dir, "haproxy.cfg"), config)
			return []string{"haproxy", "-f", filepath.Join(dir, "haproxy.cfg")}
		},
		"Caddyfile": func(dir, config string) []string { // it asks no authority, and listens nowhere else
			const alone = "{\nadmin off\nauto_https off\nservers {\nprotocols h1\n}\n}\n"
			own := fmt.Sprintf("bind 127.0.0.1\ntls %[1]s/cert.pem %[1]s/key.pem\nreverse_proxy ", dir)
			file := filepath.Join(dir, "Caddyfile")
			write(t, file, alone+strings.Replace(config, "reverse_proxy ", own, 1))
			return []string{"env", "XDG_DATA_HOME=" + dir, "XDG_CONFIG_HOME=" + dir, "caddy", "run", "--config", file}
		},
	}
}

// startProxy runs an example's config on loopback with a server's certificates, and returns the proxy's address.
func startProxy(t *testing.T, s *server, name, config string) string {
	t.Helper()
	dir, front := t.TempDir(), freePort(t)
	address := "127.0.0.1:" + front
	for _, file := range []string{"ca.pem", "cert.pem", "key.pem"} {
		write(t, filepath.Join(dir, file), text(t, filepath.Join(s.dir, "tls", file)))
	}
	write(t, filepath.Join(dir, "both.pem"),
		text(t, filepath.Join(dir, "cert.pem"))+text(t, filepath.Join(dir, "key.pem")))
	change := []string{"listen 443 ", "listen " + address + " ", "bind :443 ", "bind " + address + " ",
		"forum.example.org {", "https://localhost:" + front + " {"}
	for i := 0; i < len(proxyFiles); i += 2 {
		change = append(change, proxyFiles[i], filepath.Join(dir, proxyFiles[i+1]))
	}
	proxy(t, proxyCommands(t)[name](dir, strings.NewReplacer(change...).Replace(config))...)
	return address
}

func text(t *testing.T, path string) string {
	t.Helper()
	b, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return string(b)
}

func write(t *testing.T, path, text string) {
	t.Helper()
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
}

// proxy runs a program until the test ends.
func proxy(t *testing.T, args ...string) {
	t.Helper()
	cmd := exec.Command(args[0], args[1:]...)
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	log := &lines{}
	cmd.Stderr = lineWriter{log}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_ = syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL)
		_ = cmd.Wait()
		if t.Failed() {
			t.Logf("%s: %s", args[0], log)
		}
	})
}

type lineWriter struct{ to *lines }

func (w lineWriter) Write(p []byte) (int, error) {
	w.to.add(strings.TrimSpace(string(p)))
	return len(p), nil
}

// serves asks the server through a proxy at an address, as browsers and programs do.
func serves(t *testing.T, s *server, address string) {
	t.Helper()
	c := s.client()
	c.url, c.http = "https://localhost", secureClient(s.pool(), address)
	wait(t, "the proxy answers", func() bool {
		r, err := c.do(t.Context(), "GET", "/", nil)
		return err == nil && r.status == http.StatusOK
	})
	c.token = c.must(t, 200, "POST", "/api/token", signsUp(t, s, address)).str("accessToken")
	live := c.events(t)
	post := c.must(t, 201, "POST", "/api/posts",
		map[string]string{"title": "Behind a proxy", "body": strings.Repeat("A lovely morning. ", 100)})
	path := "/api/posts/" + post.str("id")
	read := c.must(t, 200, "GET", path, nil, "Accept-Encoding", "gzip")
	c.must(t, 200, "PATCH", path, map[string]string{"title": "Edited behind a proxy"}, "If-Match", read.header.Get("ETag"))
	if line, err := live.ReadString('\n'); err != nil || !strings.Contains(line, ":") {
		t.Errorf("no live event: %q, %v", line, err)
	}
}

// signsUp checks that each visitor has limits of their own, whatever they claim, and returns somebody's credentials.
func signsUp(t *testing.T, s *server, address string) map[string]string {
	t.Helper()
	_, port, _ := net.SplitHostPort(address)
	number, _ := strconv.Atoi(port) // visitors of another proxy have other addresses
	account := func(i int) map[string]string {
		return map[string]string{"email": fmt.Sprintf("ann%d@%s.example", i, port), "password": "a long passphrase"}
	}
	for i, want := range []int{201, 201, 201, 201, 201, 429, 201} { // the last is another visitor
		from := &net.Dialer{LocalAddr: &net.TCPAddr{IP: net.IPv4(127, byte(number>>8), byte(number), byte(2+i/6))}}
		c := &client{url: "https://localhost", http: secureClient(s.pool(), address)}
		c.http.Transport.(*http.Transport).DialContext = func(ctx context.Context, _, _ string) (net.Conn, error) {
			return from.DialContext(ctx, "tcp", address)
		}
		ann := account(i)
		ann["name"] = "ann"
		c.must(t, want, "POST", "/api/users/signup", ann, "X-Forwarded-For", fmt.Sprint("203.0.113.", i))
	}
	return account(0)
}

// restarts starts the server anew behind the proxy: streams end, and begin again.
func restarts(t *testing.T, s *server, address string) *server {
	t.Helper()
	c := s.client()
	c.url, c.http = "https://localhost", secureClient(s.pool(), address)
	c.token = c.must(t, 200, "POST", "/api/token",
		map[string]string{"email": operatorEmail, "password": operatorPassword}).str("accessToken")
	live := c.events(t)
	s.stop()
	if _, err := io.Copy(io.Discard, live); err != nil {
		t.Errorf("the stream breaks off: %v", err)
	}
	s = start(s.t, s.dir, s.checker, operatorEnv(), s.cmd.Args...)
	wait(t, "the proxy has found the server again", func() bool {
		r, err := c.do(t.Context(), "GET", "/api/users/me", nil)
		return err == nil && r.status == http.StatusOK
	})
	if line, err := c.events(t).ReadString('\n'); err != nil || line == "" {
		t.Errorf("no live event after the restart: %q, %v", line, err)
	}
	return s
}

// events opens the stream of live events.
func (c *client) events(t *testing.T) *bufio.Reader {
	t.Helper()
	req, err := http.NewRequestWithContext(t.Context(), http.MethodGet, c.url+"/api/events", nil)
	if err != nil {
		t.Fatal(err)
	}
	req.Header.Set("Authorization", "Bearer "+c.token)
	resp, err := c.http.Do(req)
	if err != nil || resp.StatusCode != http.StatusOK {
		t.Fatalf("the stream of events: %v, %v", resp, err)
	}
	t.Cleanup(func() { resp.Body.Close() })
	return bufio.NewReader(resp.Body)
}
