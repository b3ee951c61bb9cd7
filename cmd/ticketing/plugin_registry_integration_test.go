package main

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"ticketing/test/testutil/registrytest"
	"ticketing/test/testutil/tool"
)

func TestRealRegistryWithCredentialHelper(t *testing.T) {
	tool.Need(t, "docker-registry")
	l, host := server(t), registrytest.StartWithPassword(t, "ann", "secret")
	repo, key, module := "oci://"+host+"/acme/shared", newKey(t), sharedModule(t, `"version":"1.0.0"`)
	dir := t.TempDir()
	t.Setenv("DOCKER_CONFIG", dir)
	t.Setenv("PATH", dir+string(os.PathListSeparator)+os.Getenv("PATH"))
	save := func(name, text string) {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o700); err != nil {
			t.Fatal(err)
		}
	}
	wantAll(t, fail(t, "", "plugin", "publish", module, repo), "run docker login "+host)
	save("config.json", fmt.Sprintf(`{"credHelpers":{%q:"test"}}`, host))
	wantAll(t, fail(t, "", "plugin", "publish", module, repo), "docker-credential-test")
	save("docker-credential-test", "#!/bin/sh\n"+`printf '{"Username":"ann","Secret":"%s"}' "$HELPER_SECRET"`)
	t.Setenv("HELPER_SECRET", "wrong")
	wantAll(t, fail(t, "", "plugin", "publish", module, repo), "denied access")

	t.Setenv("HELPER_SECRET", "secret")
	published := decode[struct{ Reference string }](t,
		succeed(t, "", "plugin", "publish", module, repo, "--key", key, "--json"))
	wantAll(t, fail(t, "", "plugin", "install", repo+":2.0.0", "--yes"), "not found", "1.0.0")
	wantVersions(t, l, 0)
	succeed(t, "", "plugin", "signing-key", "add", "release", key+".pub")
	wantAll(t, succeed(t, "", "plugin", "install", published.Reference, "--yes"), "uploaded shared v1")
	succeed(t, "", "plugin", "activate", "shared", "v1", "--signed")
}
