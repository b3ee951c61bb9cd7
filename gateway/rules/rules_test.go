package rules

import (
	"reflect"
	"slices"
	"testing"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/test/testutil/fields"
)

// What clients can ask for is what is read here, into the domain's types, which check it.
func TestBodiesAreTheClients(t *testing.T) {
	for _, tc := range []struct {
		read, sent any
		servers    []string // members that only answers have
	}{
		{ruleInput{}, api.RuleChange{}, nil},
		{candidateInput{}, api.Candidate{}, []string{"version", "since", "by"}},
		{tryInput{}, api.Trial{}, nil},
		{backtestInput{}, api.NewBacktest{}, nil},
	} {
		read, sent := append(fields.Members(reflect.TypeOf(tc.read)), tc.servers...), fields.Members(reflect.TypeOf(tc.sent))
		slices.Sort(read)
		slices.Sort(sent)
		if !slices.Equal(read, sent) {
			t.Errorf("%T has %v, %T has %v", tc.read, read, tc.sent, sent)
		}
	}
}

// Whatever a rule's JSON says, what is wrong with it is its sender's fault.
func FuzzRule(f *testing.F) {
	for _, s := range []string{`{"active":"sha256:00","config":{"a":[1]},"scope":["post"]}`, `{"onFailure":7}`, `{"limits":{"fuel":-1}}`, `{}`} {
		f.Add([]byte(s))
	}
	f.Fuzz(func(t *testing.T, b []byte) {
		var rule ruleInput
		err := edge.DecodeJSON(b, &rule)
		if err == nil {
			err = rule.check()
		}
		if status := edge.StatusFor(domain.KindOf(err)); status >= 500 {
			t.Errorf("status %d for %v", status, err)
		}
	})
}
