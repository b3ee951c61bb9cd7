//go:build peers

// Package openai_test runs OpenAI's own libraries against /v1/moderations.
package openai_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/testserver"
)

const want = `false false 1 0
true true 1 0
false false 0 0
1 hold
BadRequestError invalid_request_error invalid_request input
AuthenticationError invalid_request_error invalid_api_key -
RateLimitError rate_limit_error rate_limit_exceeded -
`

// Each library works after a change of only its URL and key.
func TestLibraries(t *testing.T) {
	installed := testserver.Must(filepath.Abs("../../../.ci/peers/openai"))
	s := testserver.Start(t)
	for space, command := range map[string][]string{
		"python": {filepath.Join(installed, "env/bin/python"), "-B", "testdata/moderate.py"},
		"nodejs": {"node", "testdata/moderate.cjs"},
	} {
		t.Run(space, func(t *testing.T) {
			ctx := t.Context()
			testserver.Must(s.Operator.CreateSpaceWith(ctx, client.NewSpace{Slug: space, Name: space, Preset: "prompts"}))
			// The programs send three texts, and then four that exceed the quota.
			testserver.Must(s.Operator.ChangeSpace(ctx, space, domain.SpaceChange{TextsPerMinute: new(4)}))
			key := testserver.Must(s.Operator.CreateKey(ctx, client.NewKey{Name: space, Space: space, Scopes: []string{"judge"}}))
			cmd := exec.CommandContext(ctx, command[0], command[1:]...)
			cmd.Env = append(os.Environ(), "OPENAI_BASE_URL="+s.URL+"/v1", "OPENAI_API_KEY="+key.Key,
				"NODE_PATH="+filepath.Join(installed, "node_modules"))
			if out, err := cmd.CombinedOutput(); err != nil || string(out) != want {
				t.Errorf("%v (did you run make test-peers?)\n%swant:\n%s", err, out, want)
			}
		})
	}
}
