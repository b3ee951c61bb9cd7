package api

import "ticketing/domain"

// AppliedObjects is the body of PATCH /api/deployment.
type AppliedObjects struct {
	Applied []domain.AppliedObject `json:"applied"`
}
