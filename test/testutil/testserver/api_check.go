package testserver

import (
	"sync"

	"ticketing/gateway"
	"ticketing/test/testutil/apicheck"
	"ticketing/test/testutil/cleanup"
)

// Checker returns the validator of API traffic that all servers of the process share.
var Checker = sync.OnceValue(func() *apicheck.Checker { return Must(apicheck.New(Must(gateway.OpenAPI()))) })

// validateTraffic fails the test at its end if the traffic differs from the OpenAPI description.
func (s *Site) validateTraffic(p *plan) {
	if p.checker == nil {
		return
	}

	s.traffic = p.checker().NewTraffic()
	cleanup.Add(s.T, func() {
		if err := s.traffic.Finish(); err != nil {
			s.T.Error(err)
		}
	})
}

// AllowInvalidRequests is for a test that deliberately sends what an operation's description refuses, and expects a
// success, as for a batch that reports an error for each item. Responses are still validated.
func (s *Site) AllowInvalidRequests(operationID string) { s.traffic.AllowInvalidRequests(operationID) }
