package domain

import (
	"context"
	"slices"
	"time"
)

// The names of the health checks. They are part of the API, and label a metric.
const (
	CheckEmail       = "email"
	CheckBackup      = "backup"
	CheckDisk        = "disk"
	CheckAddress     = "address"
	CheckCertificate = "certificate"
	CheckClock       = "clock"
	CheckProxy       = "proxy"
	CheckWebhooks    = "webhooks"
	CheckCredentials = "credentials"
	CheckRules       = "rules"
	CheckModels      = "models"
	CheckLists       = "lists"
	CheckNotices     = "notices"
	CheckJobs        = "jobs"
	CheckUpgrade     = "upgrade"
	CheckCluster     = "cluster" // only on a node with cluster.listen
)

// HealthState is the result of a health check.
type HealthState string

// The results of a health check.
const (
	HealthOK      HealthState = "ok"
	HealthFailing HealthState = "failing"
	HealthOff     HealthState = "off"     // the feature is not configured
	HealthUnknown HealthState = "unknown" // the feature has not been used yet, or its state cannot be read
)

// A HealthCheck says whether one part of the server has worked.
type HealthCheck struct {
	Name  string      `json:"name"`
	State HealthState `json:"state"`
	// Summary and Remedy are fixed sentences, which can be translated and sent to a chat.
	Summary string `json:"summary"`
	Remedy  string `json:"remedy,omitempty"`
	// Detail has the causes, names and figures. It is only for operators.
	Detail string `json:"detail,omitempty"`
	// At is when the event in Summary happened, if it describes one.
	At time.Time `json:"at,omitzero"`
	// Link is the path of the page that helps with the remedy.
	Link string `json:"link,omitempty"`
}

// HealthChecks is the list of all checks.
type HealthChecks []HealthCheck

// Failing returns the checks that fail.
func (all HealthChecks) Failing() HealthChecks {
	return slices.DeleteFunc(slices.Clone(all), func(c HealthCheck) bool { return c.State != HealthFailing })
}

// HealthReport is the result of all health checks.
type HealthReport struct {
	Healthy bool         `json:"healthy"` // no check fails
	Checks  HealthChecks `json:"checks"`
}

// A HealthMessage tells the operators that a check fails, or that it no longer does.
type HealthMessage struct {
	Solved bool
	// Sentences are in English, and are translated one by one. They contain no details and no user content.
	Sentences []string
}

// HealthService runs the health checks.
type HealthService interface {
	// CheckHealth runs all checks. It returns within a few seconds, also during an outage.
	CheckHealth(ctx context.Context) HealthReport
	// EmailHealth runs only the check [CheckEmail], which waits for no other node.
	EmailHealth() HealthCheck
}
