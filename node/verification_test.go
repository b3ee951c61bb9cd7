package node

import (
	"strings"
	"testing"

	"ticketing/domain"
)

func TestCompareHashes(t *testing.T) {
	special := map[rune]domain.ReplicaHash{'.': {}, '!': {Error: "down"}}
	for _, tc := range []struct {
		replicas string // a letter is a hash
		state    domain.VerificationState
		diverged string
	}{
		{"aaa", domain.VerificationConsistent, ""},
		{"aa", domain.VerificationConsistent, ""},
		{"a!a", domain.VerificationIncomplete, ""},
		{"!a.", domain.VerificationRunning, ""},
		{"baa", domain.VerificationDiverged, "1"},
		{"abaca", domain.VerificationDiverged, "24"},
		{"abc", domain.VerificationDiverged, ""},
		{"ab", domain.VerificationDiverged, ""},
		{"aab!!", domain.VerificationDiverged, ""},
	} {
		var v domain.ShardVerification
		for i, symbol := range tc.replicas {
			r, found := special[symbol]
			if !found {
				r.Hash = string(symbol)
			}
			r.Node = string(rune('1' + i))
			v.Replicas = append(v.Replicas, r)
		}

		compareHashes(&v)
		if v.State != tc.state || strings.Join(v.Diverged, "") != tc.diverged {
			t.Errorf("%s: %s with %v, want %s with %q", tc.replicas, v.State, v.Diverged, tc.state, tc.diverged)
		}
	}
}
