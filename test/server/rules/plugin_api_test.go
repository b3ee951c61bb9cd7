package rules_test

import (
	"crypto/ed25519"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"ticketing/domain"
	"ticketing/node"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/browser"
	"ticketing/test/testutil/testserver"
)

// recordLog returns an option that records the server's log, and a function that reads it.
func recordLog(t *testing.T) (option testserver.Option, read func() string) {
	file := must(os.Create(filepath.Join(t.TempDir(), "log")))
	t.Cleanup(func() { file.Close() })

	log := slog.New(slog.NewJSONHandler(file, &slog.HandlerOptions{Level: slog.LevelDebug}))
	option = testserver.WithNodeOptions(func(o *node.Options) { o.Log = log })
	return option, func() string { return string(must(os.ReadFile(file.Name()))) }
}

func TestPluginsAndRules(t *testing.T) {
	t.Parallel()
	withLog, readLog := recordLog(t)
	s := testserver.Start(t, withLog)
	op := s.Operator.Token()
	module := string(emptyPlugin("house", "1.0.0"))
	digest := domain.DigestOf([]byte(module)).String()
	upload := func(name, module string) browser.Response {
		return s.Do(op, "POST", "/api/plugins/"+name+"/versions", module, "Content-Type", "application/wasm")
	}

	first := upload("house", module).Want(201)
	assert.Equal(t, "the name", first.Field("name"), "house")
	assert.Equal(t, "the digest", first.Field("digest"), digest)
	assert.Equal(t, "the state", first.Field("state"), "probed")
	assert.Equal(t, "the same upload again", upload("house", module).Want(200).Body, first.Body)

	reason := upload("house", "<html>").Want(400, "WebAssembly").Field("detail")
	assert.Contains(t, "the log", readLog(), "module refused", domain.DigestOf([]byte("<html>")).String(), reason)
	upload("house", "").Want(400)
	s.Do(op, "POST", "/api/plugins/house/versions", module).Want(415)
	for _, name := range []string{"House", "a%20b", "%E2%82%AC", strings.Repeat("a", 41), "-a", "1a", "a_b", "a.b"} {
		upload(name, module).Want(400, `"field":"name"`, "start with a letter")
		s.Get(op, "/api/plugins/"+name+"/versions").Want(404)
	}
	upload("a%0d%0a", module).Want(400)
	upload("house", string(emptyPlugin("house", "2.0.0"))).Want(201)
	assert.Equal(t, "versions", len(must(s.Operator.Versions(s.Ctx, "house"))), 2)

	const path = "/api/rules/house"
	start := must(s.Operator.Rule(s.Ctx, "blocklist")).Generation
	etag := func(changes uint64) string { return fmt.Sprintf(`"%d"`, start+changes) }
	rule := `{"active":"` + digest + `","config":{"max":3},"onFailure":"allow","scope":["comment"]}`
	with := func(old, replacement string) string { return strings.Replace(rule, old, replacement, 1) }
	s.Get(op, path).Want(404)
	created := s.Do(op, "PUT", path, rule).Want(201, `"config":{"max":3}`, fmt.Sprintf(`"generation":%d`, start+1))
	assert.Equal(t, "the ETag", created.Header.Get("ETag"), etag(1))
	s.Do(op, "PUT", path, rule).Want(428)
	s.Do(op, "PUT", path, rule, "If-Match", etag(7)).Want(412)
	s.Do(op, "PUT", path, rule, "If-Match", "*").Want(200)
	for _, bad := range []string{
		`{"active":"sha256:00"}`,
		`{}`,
		with(`{"max":3}`, `[1]`),
		with("allow", "ignore"),
		with(`"comment"`, `"all"`),
		with(`"comment"`, `"comment","ticket"`),
		with(`{"max":3}`, strings.Repeat(`{"a":`, 40)+"1"+strings.Repeat("}", 40)),
	} {
		s.Do(op, "PUT", path, bad, "If-Match", "*").Want(400)
	}

	latestReason := func() string { return must(s.Operator.RuleRevisions(s.Ctx, "house"))[0].Why }
	s.Do(op, "DELETE", path, "").Want(428)
	for _, bad := range []string{`{"reason":"x"}`, `{"why":1}`, `{`} {
		s.Do(op, "DELETE", path, bad, "If-Match", etag(2)).Want(400)
		s.Do(op, "POST", path+"/rollback", bad).Want(400)
	}
	s.Do(op, "DELETE", path, `{"why":"Not needed."}`, "If-Match", etag(2)).Want(200, `"active":""`,
		`"previous":"`+digest)
	assert.Equal(t, "the reason for retiring", latestReason(), "Not needed.")
	s.Browser().Do("POST", path+"/rollback", "", "Authorization", "Bearer "+op).Want(200, `"active":"`+digest)
	assert.Equal(t, "the default reason", latestReason(), "rolled back")
	s.Get(op, "/api/rules").Want(200, fmt.Sprintf(`"generation":%d`, start+4), `"etag":`+testserver.JSON(etag(4)))

	// A change that omits "signed" keeps the requirement.
	key := ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))
	must(0, s.Operator.AddSigner(s.Ctx, "release", key.Public().(ed25519.PublicKey)))
	signer := must(s.Operator.Signers(s.Ctx))[0]
	hash := domain.DigestOf([]byte(module))
	signature := ed25519.Sign(key, domain.SignedMessage(hash, "house", "1.0.0"))
	must(s.Operator.Sign(s.Ctx, "house", hash, signer.ID, signature))
	s.Do(op, "PUT", path, with("{", `{"signed":true,`), "If-Match", etag(4)).Want(200)
	s.Do(op, "PUT", path, rule, "If-Match", etag(5)).Want(200, `"signed":true`)
	s.Do(op, "PUT", path, rule, "If-Match", "*").Want(200, `"signed":true`)
	s.Do(op, "PUT", path, with("{", `{"signed":false,`), "If-Match", "*").Want(200).Lacks(`"signed"`)

	s.Do(op, "PUT", path, with(`"max":3`, `"max":1`), "If-Match", "*").Want(200)
	s.Do(op, "POST", path+"/rollback", `{"why":"Too strict."}`).Want(200)
	assert.Equal(t, "the reason for the rollback", latestReason(), "Too strict.")
}
