package gateway

import (
	"bufio"
	"cmp"
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"testing"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/rules"
)

const wasm = "\x00asm\x01\x00\x00\x00"

// uploadHead takes a path, a host, a cookie, further header lines and a length.
const uploadHead = "POST %s HTTP/1.1\r\nHost: %s\r\nCookie: session=%s\r\n%sContent-Length: %d\r\n\r\n"

// anyModule accepts every upload.
type anyModule struct{ domain.PluginService }

func (anyModule) Upload(_ context.Context, c domain.UploadPlugin) (domain.PluginVersion, bool, error) {
	return pluginVersion("v1", string(c.Module), c.By.ID), false, nil
}

func TestUploadLimitIsForOperators(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	for _, c := range []*client{s.anonymous(), s.signedIn("ann", 0), s.signedIn("mod", domain.RoleModerator)} {
		for _, path := range []string{"/api/plugins/links/versions", "/api/import"} {
			cookie := ""
			if c.cookie != "" {
				cookie = "Cookie: session=" + c.cookie + "\r\n"
			}
			got := s.raw(t, "POST "+path+" HTTP/1.1\r\nHost: HOST\r\n"+cookie+fmt.Sprintf("Content-Length: %d\r\n\r\n",
				bodyLimit+1))
			if len(got) != 1 || got[0] != 413 {
				t.Errorf("%s: %v", path, got)
			}
		}
	}
	op := s.signedIn("op", domain.RoleOperator)
	got := s.raw(t, "POST /api/plugins/links/versions HTTP/1.1\r\nHost: HOST\r\nCookie: session="+op.cookie+
		fmt.Sprintf("\r\nContent-Length: %d\r\n\r\n", domain.DefaultModuleSize+edge.ModuleExcess+1))
	if len(got) != 1 || got[0] != 413 {
		t.Errorf("%v", got)
	}
}

// The server accepts modules up to the configured size, and refuses a larger one before its body is sent.
func TestModuleSize(t *testing.T) {
	t.Parallel()
	for _, setting := range []int{0, 64 << 10, domain.MaxModule} {
		size := cmp.Or(setting, domain.DefaultModuleSize)
		n := newNode(t)
		n.Plugins = anyModule{n.Plugins}
		s := newSiteOf(t, n, func(c *edge.Config) { c.ModuleSize = setting })
		op := s.signedIn("op", domain.RoleOperator)
		path := "/api/plugins/links/versions"
		op.do("POST", path, wasm+strings.Repeat("x", size-len(wasm)), "Content-Type", "application/wasm").want(201)
		for _, expects := range []string{"", "Expect: 100-continue\r\n"} {
			status, text := s.announce(t, fmt.Sprintf(uploadHead, path, s.addr, op.cookie, expects, 20<<20))
			if want := fmt.Sprintf("at most %d KiB. To allow more, raise the setting rules.module_size.",
				size>>10); status != 413 || !strings.Contains(text, want) {
				t.Errorf("%q: %d %s, want %s", expects, status, text, want)
			}
		}
	}
}

// The module size does not limit the other plugin forms.
func TestModuleSizeBoundsNoOtherForm(t *testing.T) {
	t.Parallel()
	s := newSite(t, func(c *edge.Config) { c.ModuleSize = 64 << 10 })
	op := s.signedIn("op", domain.RoleOperator)
	for _, tc := range []struct {
		path   string
		length int
		want   int
	}{
		{"/plugins", 64<<10 + edge.ModuleExcess + edge.FormOverhead, 100},
		{"/plugins", 64<<10 + edge.ModuleExcess + edge.FormOverhead + 1, 413},
		{"/plugins/links/rule", edge.RuleLimit, 100},
		{"/plugins/links/backtest", 2 * rules.MaxLabelsFile, 100},
		{"/plugins/links/backtest", 2*rules.MaxLabelsFile + 1, 413},
	} {
		head := fmt.Sprintf(uploadHead, tc.path, s.addr, op.cookie, "Expect: 100-continue\r\n", tc.length)
		status, text := s.announce(t, head)
		if status != tc.want {
			t.Errorf("%s with %d bytes: %d %s", tc.path, tc.length, status, text)
		}
	}
}

func TestMemoryLimitBoundsUploads(t *testing.T) {
	for _, tc := range []struct {
		memory       int64
		length, want int
	}{{128 << 20, 16 << 20, 100}, {128 << 20, 16<<20 + 1, 413}, {512 << 20, edge.ImageFormLimit, 100}} {
		s := newSite(t, func(c *edge.Config) { c.MemoryLimit = tc.memory })
		status, text := s.announce(t, fmt.Sprintf("POST /new HTTP/1.1\r\nHost: %s\r\nOrigin: http://%[1]s\r\n"+
			"Cookie: session=%s\r\nExpect: 100-continue\r\nContent-Length: %d\r\n\r\n",
			s.addr, s.signedIn("ada", domain.Roles(0)).cookie, tc.length))
		if status != tc.want {
			t.Errorf("%d bytes within %d MiB: %d %.300s", tc.length, tc.memory>>20, status, text)
		}
	}
}

// announce sends only the head of a request, and returns the response.
func (s *site) announce(t *testing.T, head string) (status int, text string) {
	t.Helper()
	nc, err := net.Dial("tcp", s.addr)
	if err != nil {
		t.Fatal(err)
	}
	defer nc.Close()
	if _, err := io.WriteString(nc, head); err != nil {
		t.Fatal(err)
	}
	r, err := http.ReadResponse(bufio.NewReader(nc), nil)
	if err != nil {
		t.Fatal(err)
	}
	defer r.Body.Close()
	body, err := io.ReadAll(r.Body)
	if err != nil {
		t.Fatal(err)
	}
	return r.StatusCode, string(body)
}
