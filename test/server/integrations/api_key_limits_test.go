package integrations_test

import (
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestEachSpaceHasItsOwnLimitOfKeys(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	s.DisableBarrier() // a new key works at once
	create := func(space string) (client.Key, error) {
		return s.Operator.CreateKey(s.Ctx, client.NewKey{Name: "Bot", Space: space, Scopes: []string{"read"}})
	}

	for range domain.MaxSpaceKeys {
		must(create("chess"))
		must(create(""))
	}
	assert.Equal(t, "one more key of the full space", testserver.StatusOf(create("chess")), 409)
	must(create(""))
	s.Get(must(create("golf")).Key, "/api/feed?space=golf").Want(200)
}
