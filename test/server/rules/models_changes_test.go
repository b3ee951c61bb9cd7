package rules_test

import (
	"testing"

	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/fakemodel"
	"ticketing/test/testutil/testserver"
)

func TestModelChangesKeepOmittedFields(t *testing.T) {
	t.Parallel()
	withLog, readLog := recordLog(t)
	s := testserver.Start(t, withLog)
	op := s.Operator.Token()
	address := fakemodel.Start(t).URL

	var before, after domain.ModelEndpoint
	created := s.Do(op, "POST", "/api/models", `{"name":"guard","format":"chat","url":" `+address+` ","secret":"sk-1"}`)
	created.Want(201).Lacks("sk-1").Decode(&before)
	assert.Lacks(t, "the log", readLog(), "sk-1")
	assert.Equal(t, "enabled, secret, hold", []bool{before.Enabled, before.HasSecret, before.Hold},
		[]bool{false, true, true})
	assert.Equal(t, "the URL", before.URL, address)
	assert.Contains(t, "the default policy", before.Policy, "harassment")
	assert.Equal(t, "score bands", len(before.ScoreBands), 1)

	const path = "/api/models/guard"
	s.Do(op, "PATCH", path, `{"hold":false,"scoreBands":[],"policy":"No."}`).Want(200).Decode(&after)
	assert.Equal(t, "hold, release, secret", []bool{after.Hold, after.Release, after.HasSecret},
		[]bool{false, true, true})
	assert.Equal(t, "the policy", after.Policy, "No.")
	assert.Equal(t, "score bands", after.ScoreBands, nil)
	assert.Equal(t, "the format", after.Format, "chat")

	s.Do(op, "PATCH", path, `{"hold":true}`, "If-Match", created.Header.Get("ETag")).Want(412)
	s.Do(op, "PATCH", path, `{"name":"other"}`).Want(400)
	s.Do(op, "PATCH", path, `{"policy":""}`).Want(400)
	s.Do(op, "POST", "/api/model-tests", `{"endpoint":{"name":"missing"},"text":"Hi"}`).Want(404)
}
