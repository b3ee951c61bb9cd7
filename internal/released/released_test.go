//go:build !race

// Under the race detector the modules would take minutes to compile.

package released_test

import (
	"context"
	"encoding/json"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"

	"ticketing"
	"ticketing/config"
	"ticketing/internal/node"
	"ticketing/internal/released"
	"ticketing/plugins/host/hosttest"
	"ticketing/plugins/rules"
	"ticketing/runtime/wire"
)

// TestReleasedData opens what released programs left, and asks today's program everything that they were asked. People go on with the sessions that they
// had. Then the format is raised, the answers stay, and the operator pushes a rule.
func TestReleasedData(t *testing.T) {
	files, err := filepath.Glob("testdata/*.tar.zst")
	if err != nil || len(files) == 0 {
		t.Fatalf("%v, %v", files, err)
	}
	for _, file := range files {
		name := strings.TrimSuffix(filepath.Base(file), ".tar.zst")
		t.Run(name, func(t *testing.T) { stays(t, file, unlisted[name]) })
	}
}

// unlisted are questions that a program was asked which today's may answer otherwise. Before the release what people had decided was listed by the event
// logs, which forget; it is beside its items.
var unlisted = map[string]string{"468e38d-alone": "/api/decisions?limit=100"}

// unpack returns a directory that a released program left, and what that answered.
func unpack(t *testing.T, file string) (dir string, r released.Record) {
	t.Helper()
	dir = t.TempDir()
	if err := released.Unpack(file, dir); err != nil {
		t.Fatal(err)
	}
	text, err := os.ReadFile(filepath.Join(dir, released.RecordFile))
	if err == nil {
		err = json.Unmarshal(text, &r)
	}
	if err != nil {
		t.Fatal(err)
	}
	return dir, r
}

func stays(t *testing.T, file, but string) {
	dir, r := unpack(t, file)
	r.Answers = slices.DeleteFunc(r.Answers, func(a released.Answer) bool { return a.Path == but })
	base := open(t, dir, r.At)
	operator := signedIn(t, base, &r)
	compare(t, base, &r)
	renewed(t, base, operator)
	upgrade(t, base, operator)
	compare(t, base, &r)
	replay(t, base, operator, &r)
}

// replay recomputes the recorded decisions. Each that has its evidence must give the same outcomes with the same fuel.
func replay(t *testing.T, base string, operator *released.Person, r *released.Record) {
	t.Helper()
	ids, replayed := map[string]bool{}, 0
	for _, a := range r.Answers {
		var list struct{ Items []struct{ ID string } }
		if strings.HasPrefix(a.Path, "/api/decisions?") && json.Unmarshal(a.Body, &list) == nil {
			for _, d := range list.Items {
				ids[d.ID] = true
			}
		}
	}
	for id := range ids {
		status, body, err := operator.Ask(base, http.MethodGet, "/api/decisions/"+id+"/replay", nil)
		var got struct {
			Same, SameFuel bool
			Note           string
		}
		if err != nil || status != http.StatusOK || json.Unmarshal(body, &got) != nil {
			t.Fatalf("replay of %s: %d %s %v", id, status, body, err)
		}
		if got.Note != "" { // a moderator's decision, or a deleted item
			continue
		}
		if replayed++; !got.Same || !got.SameFuel {
			t.Errorf("the replay of %s differs: %s", id, body)
		}
	}
	if replayed < 10 {
		t.Errorf("only %d of %d decisions were replayed", replayed, len(ids))
	}
}

// open starts the nodes of a directory, and returns where one of them answers. They go on at the time at which the directory was left: no session or
// certificate in it ever expires, and no event is too old.
func open(t *testing.T, dir string, at time.Time) (base string) {
	t.Helper()
	began := time.Now()
	now := func() time.Time { return at.Add(time.Since(began)) }
	configs, err := filepath.Glob(filepath.Join(dir, "*.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	alone(t)
	nodes := make([]*node.Node, len(configs))
	var all errgroup.Group // at once: a node of a cluster waits for the others
	for i, path := range configs {
		all.Go(func() error {
			cfg, err := config.Load(path, nil, nil)
			if err != nil {
				return err
			}
			cfg.Data = filepath.Join(dir, filepath.Base(cfg.Data))
			nodes[i], err = node.Open(t.Context(), cfg, node.Options{Log: slog.New(slog.DiscardHandler), Fatal: func(err error) { t.Error(err) }, Now: now})
			return err
		})
	}
	err = all.Wait()
	for _, n := range slices.DeleteFunc(slices.Clone(nodes), func(n *node.Node) bool { return n == nil }) {
		t.Cleanup(func() {
			if err := n.Close(context.Background()); err != nil {
				t.Error(err)
			}
		})
	}
	if err != nil {
		t.Fatal(err)
	}
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	go func() { _ = nodes[0].Serve(ln) }() // ends with the node
	return "http://" + ln.Addr().String()
}

// alone keeps other runs of this test waiting: the nodes of a cluster find each other at the addresses that are in their data.
func alone(t *testing.T) {
	t.Helper()
	f, err := os.OpenFile(filepath.Join(os.TempDir(), "ticketing-released.lock"), os.O_CREATE|os.O_RDWR, 0o600)
	if err == nil {
		err = syscall.Flock(int(f.Fd()), syscall.LOCK_EX)
	}
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = f.Close() }) // which gives it back
}

// signedIn lets everybody go on with the session that the released program gave them, and returns the operator.
func signedIn(t *testing.T, base string, r *released.Record) (operator *released.Person) {
	t.Helper()
	for i := range r.People {
		p := &r.People[i]
		if p.Email == "" {
			continue
		}
		for _, proof := range []map[string]string{p.ByPassword(), {"refreshToken": p.Refresh}} {
			if err := p.SignIn(base, proof); err != nil {
				t.Error(err)
			}
		}
		if p.Name == "operator" {
			operator = p
		}
	}
	return operator
}

// compare asks everything again.
func compare(t *testing.T, base string, r *released.Record) {
	t.Helper()
	people := map[string]*released.Person{}
	for i := range r.People {
		people[r.People[i].Name] = &r.People[i]
	}
	for _, a := range r.Answers {
		status, body, err := people[a.Who].Ask(base, http.MethodGet, a.Path, nil)
		if err != nil {
			t.Fatal(err)
		}
		if status != a.Status {
			t.Errorf("%s asks for %s: %d, and was answered %d\n%s", a.Who, a.Path, status, a.Status, body)
			continue
		}
		var want, got any
		if err := json.Unmarshal(a.Body, &want); err != nil {
			t.Fatal(err)
		}
		if err := json.Unmarshal(body, &got); err != nil {
			t.Errorf("%s: %v", a.Path, err)
		}
		if strings.HasPrefix(a.Path, "/api/rules/") {
			delete(want.(map[string]any), "generation") // it goes on: newer built-in rules take over
		}
		if a.Path == "/api/webhooks" { // its backlog grows: each upgrade of a built-in rule is an event
			for _, hook := range want.(map[string]any)["items"].([]any) {
				delete(hook.(map[string]any), "waiting")
			}
		}
		if lost := lacks(got, want, ""); lost != "" {
			t.Errorf("%s asks for %s: %s", a.Who, a.Path, lost)
		}
	}
}

// lacks says what an answer does not have of an earlier one; empty: nothing. There may be more fields, and more items in between.
func lacks(got, want any, at string) string {
	switch want := want.(type) {
	case map[string]any:
		got, _ := got.(map[string]any)
		for field, value := range want {
			if volatile[field] {
				continue
			}
			if lost := lacks(got[field], value, at+"."+field); lost != "" {
				return lost
			}
		}
		return ""
	case []any:
		got, _ := got.([]any)
		for i, value := range want {
			lost := fmt.Sprintf("%s[%d] is missing: %v", at, i, value)
			for lost != "" && len(got) > 0 {
				if why := lacks(got[0], value, fmt.Sprintf("%s[%d]", at, i)); why == "" {
					lost = ""
				} else if len(got) == len(want)-i {
					lost = why
				}
				got = got[1:]
			}
			if lost != "" {
				return lost
			}
		}
		return ""
	}
	if !reflect.DeepEqual(got, want) {
		return fmt.Sprintf("%s is %v, and was %v", at, got, want)
	}
	return ""
}

// volatile are fields that say something about the request and whoever sent it.
var volatile = map[string]bool{"requestId": true, "seenAt": true, "current": true}

// renewed waits until the rules that the released program came with judge by today's modules.
func renewed(t *testing.T, base string, operator *released.Person) {
	t.Helper()
	tick := time.NewTicker(100 * time.Millisecond)
	defer tick.Stop()
	for _, b := range rules.Builtin() {
		for end := time.Now().Add(5 * time.Minute); b.Active; <-tick.C {
			status, body, err := operator.Ask(base, http.MethodGet, "/api/rules/"+b.Name, nil)
			if status == http.StatusNotFound || strings.Contains(string(body), `"active":"`+ticketing.DigestOf(b.Module).String()) {
				break // old data keep their rule set, without rules that came later
			}
			if time.Now().After(end) {
				t.Fatalf("%s judges by an old module: %d %s %v", b.Name, status, body, err)
			}
		}
	}
}

// upgrade raises the format, after which the operator pushes a rule, as ticketing plugin push does.
func upgrade(t *testing.T, base string, operator *released.Person) {
	t.Helper()
	for _, step := range []struct {
		method, path string
		in           any
		want         string
	}{
		{http.MethodPost, "/api/cluster/format", nil, fmt.Sprintf(`"format":%d`, wire.Formats().Newest)},
		{http.MethodPost, "/api/plugins/fresh/versions", hosttest.ApproveAll, `"probed"`},
	} {
		status, body, err := operator.Ask(base, step.method, step.path, step.in)
		if err != nil || status >= http.StatusMultipleChoices || !strings.Contains(string(body), step.want) {
			t.Errorf("%s %s: %d %s %v", step.method, step.path, status, body, err)
		}
	}
}
