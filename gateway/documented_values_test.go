package gateway

import (
	"time"
)

// Clients rely on these names and limits. They are repeated here, so that a change in the code fails a test.
const (
	csrfField  = "csrf_token"
	csrfHeader = "X-CSRF-Token"
	keyField   = "idempotency_key"

	bodyLimit       = 1 << 20 // bytes
	headerLimit     = 16 << 10
	maxToken        = 4 << 10
	maxStreams      = 4 // per session
	readsPerMinute  = 600
	writesPerMinute = 120
	proofsPerMinute = 30
	freeFailures    = 5 // wrong passwords before the first delay

	lastDelay  = 15 * time.Minute // the longest wait after a wrong password
	provenLife = 15 * time.Minute // how long a sign-in counts as recent for sensitive routes
	staleLife  = time.Hour        // how long an expired token still allows stale reads
)

// securityHeaders are set on every response.
var securityHeaders = []string{
	"Content-Security-Policy", "Cache-Control", "X-Content-Type-Options", "X-Frame-Options", "Referrer-Policy",
	"Cross-Origin-Opener-Policy", "Cross-Origin-Resource-Policy", "Permissions-Policy",
}
