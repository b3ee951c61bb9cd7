package main

import (
	"io"
	"net/http"
	"path/filepath"
	"strings"
	"testing"

	"ticketing/domain"
	"ticketing/plugins/abi"
	"ticketing/plugins/oci"
	"ticketing/test/testutil/hosttest"
	"ticketing/test/testutil/registrytest"
)

// sharedModule writes a plugin named shared that holds everything, with more properties for its manifest.
func sharedModule(t *testing.T, properties string) string {
	t.Helper()
	module, err := abi.AppendManifest(hosttest.HoldAll, []byte(`{"name":"shared","abi":"ticketing/1",`+properties+`}`))
	if err != nil {
		t.Fatal(err)
	}
	return write(t, "shared.wasm", string(module))
}

func wantAll(t *testing.T, text string, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if !strings.Contains(text, part) {
			t.Errorf("missing %q in:\n%s", part, text)
		}
	}
}

func wantVersions(t *testing.T, l *local, want int) []domain.PluginVersion {
	t.Helper()
	versions, err := l.api.Versions(t.Context(), "shared")
	if len(versions) != want || want > 0 && err != nil {
		t.Fatalf("the server has %d versions, want %d (%v)", len(versions), want, err)
	}
	return versions
}

// newKey creates a key pair, and returns the private key's file.
func newKey(t *testing.T) string {
	t.Helper()
	key := filepath.Join(t.TempDir(), "key.pem")
	succeed(t, "", "plugin", "signing-key", "new", key)
	return key
}

func TestPublishAndInstall(t *testing.T) {
	l, registry := server(t), registrytest.NewFake(t)
	repo, key, unknownKey := "oci://"+registry.Host()+"/acme/rules", newKey(t), newKey(t)
	succeed(t, "", "plugin", "signing-key", "add", "release", key+".pub")
	first := sharedModule(t, `"version":"1.0.0","fields":["text","title"],"capabilities":["log"],`+
		`"limits":{"fuel":900},"description":"Holds \u001b[2J\nall."`)
	published := decode[struct{ Reference string }](t,
		succeed(t, "", "plugin", "publish", first, repo, "--key", key, "--key", unknownKey, "--json"))

	wantAll(t, fail(t, "y\n", "plugin", "install", repo), "pass --yes")
	wantAll(t, succeed(t, "", "plugin", "install", published.Reference, "--dry-run"), published.Reference,
		"Holds  [2J all.", "this is a new plugin", "text, title\n", "fuel=900\n", "(release): valid", "does not trust")
	wantAll(t, fail(t, "", "plugin", "install", repo, "-y", "--signed", "--name", "renamed"), "--signed requires")
	wantVersions(t, l, 0)

	wantAll(t, succeed(t, "", "plugin", "install", repo, "--yes", "--signed"), "uploaded shared v1", "ready to activate")
	succeed(t, "", "plugin", "activate", "shared", "v1", "--signed")
	wantAll(t, succeed(t, "", "plugin", "install", repo+":1.0.0"), "the server already has shared v1")
	wantAll(t, succeed(t, "", "plugin", "publish", first, repo+"-copy", "--server-signatures"), "signed with key")

	second := sharedModule(t, `"version":"2.0.0","fields":["text","author"],"capabilities":["log","kv"]`)
	wantAll(t, succeed(t, "", "plugin", "publish", second, repo), "as 2.0.0 and latest", "unsigned")
	code, out, errs := command(t, "", "plugin", "install", repo, "--yes", "--json")
	wantAll(t, errs, "shared 1.0.0 (v1, active)", "text, author (NEW); no longer title", "log, kv (NEW)",
		"fuel=default (was 900)")
	if got := decode[struct{ Installed domain.PluginVersion }](t, out); code != 0 || got.Installed.Version != "v2" {
		t.Errorf("exit code %d: %s", code, out)
	}
	if v := wantVersions(t, l, 2); len(v[0].Signatures) != 1 || v[0].State != domain.VersionActive {
		t.Errorf("the first version is %+v", v[0])
	}
}

func TestRefusedInstallChangesNothing(t *testing.T) {
	l, registry := server(t), registrytest.NewFake(t)
	repo, key := "oci://"+registry.Host()+"/shared", newKey(t)
	succeed(t, "", "plugin", "signing-key", "add", "release", key+".pub")
	private, err := readPrivate(key)
	if err != nil {
		t.Fatal(err)
	}
	publisher, _ := oci.NewClient(oci.Options{})
	defer publisher.Close()
	for want, artifact := range map[string]oci.Artifact{
		"is not a valid plugin": {Module: []byte("not WebAssembly")},
		"may have been altered": {Module: hosttest.HoldAll,
			Signatures: []domain.Signature{signVersion(private, domain.DigestOf(hosttest.ApproveAll), "shared", "")}},
	} {
		ref, _ := oci.ParseReference(repo)
		if _, err := publisher.Publish(t.Context(), ref, artifact, oci.PublishOptions{}); err != nil {
			t.Fatal(err)
		}
		wantAll(t, fail(t, "", "plugin", "install", repo, "--yes"), want)
	}
	failing := sharedModule(t, `"golden":[{"name":"x","item":{"text":"x"},"want":{"action":"none"}}]`)
	wantAll(t, fail(t, "", "plugin", "publish", failing, repo), "1 golden test failed")

	succeed(t, "", "plugin", "publish", sharedModule(t, `"version":"1"`), repo)
	registry.Inject(func(w http.ResponseWriter, r *http.Request, stored []byte) bool {
		if !strings.Contains(r.URL.Path, "/blobs/") {
			return false
		}
		_, _ = w.Write(make([]byte, len(stored)))
		return true
	})
	wantAll(t, fail(t, "", "plugin", "install", repo, "--yes"), "does not match its digest")
	wantVersions(t, l, 0)
}

func TestPushBuildsADirectory(t *testing.T) {
	server(t)
	t.Chdir(t.TempDir())
	succeed(t, "", "plugin", "new", "p", "--lang", "javascript")
	wantAll(t, succeed(t, "", "plugin", "push", "p", "p"), "uploaded p v1", "ready to activate")
}

func TestConfirmDefaultsToNo(t *testing.T) {
	for answer, want := range map[string]bool{"y\n": true, " Yes\r\n": true, "\n": false, "n\n": false, "": false} {
		if got := confirm(strings.NewReader(answer), io.Discard, "Install?"); got != want {
			t.Errorf("%q: got %v", answer, got)
		}
	}
}
