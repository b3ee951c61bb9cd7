package edge

import "ticketing/domain"

// RetryID returns an ID that a request shares only with its retries: requests with the same idempotency key, caller,
// URL and body. It is zero without a valid key. The body may hold a password, so the ID is a keyed hash.
func (c *Call) RetryID() domain.CommandID {
	key, err := c.IdempotencyKey()
	if err != nil || key == "" {
		return domain.CommandID{}
	}

	var user domain.ID
	if c.Caller != nil && c.Route.Access > Anyone { // on other routes, the first attempt may have signed the caller in
		user = c.Caller.User
	}
	secret := Derive(c.Edge.Keys.Secret(), "ticketing retries 1")
	return domain.DerivedCommandID("request", secret, user[:], c.Method(), c.RequestURI(), []byte(key),
		c.IdempotentBody())
}
