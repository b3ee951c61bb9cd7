package integrations_test

import (
	"ticketing/client"
	"ticketing/test/testutil/testserver"
)

const harmlessText = "The second chapter is the best one."

// An adapterClient uses the OpenAI and Matrix adapters of the space "app".
type adapterClient struct {
	site *testserver.Site
	key  string // has the judge scope
}

// newAdapterClient creates the space from a preset, which may be empty.
func newAdapterClient(s *testserver.Site, preset string) adapterClient {
	must(s.Operator.CreateSpaceWith(s.Ctx, client.NewSpace{Slug: "app", Name: "App", Preset: preset}))
	return adapterClient{site: s, key: s.Key("app", "judge").Key}
}
