package accounts_test

import (
	"fmt"
	"testing"

	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestRateLimitsFollowNetworks(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithProxy(), testserver.WithRateLimits())
	for format, want := range map[string]int{
		"2001:db8:1:1::%x":    10,
		"2001:db8:2:%x::1":    40,
		"2001:db8:3:%x00::1":  45,
		"64:ff9b::192.0.2.%d": 45,
	} {
		allowed := 0
		for i := range 45 {
			r := s.Do("", "POST", "/api/users/reset", "{}", "X-Forwarded-For", fmt.Sprintf(format, i+1))
			if r.Status != 429 {
				allowed++
			}
		}
		assert.Equal(t, "password resets from "+format, allowed, want)
	}
}
