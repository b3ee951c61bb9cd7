package edge

import (
	"errors"
	"math/rand/v2"
	"time"

	"ticketing/domain"
	"ticketing/internal/altcha"
)

// The purposes of challenges. A solution works only for its own.
const (
	ChallengeSignUp = "signup"
	ChallengeGuest  = "guest"
	ChallengeNotice = "notice"
)

const (
	challengeLife = time.Hour
	// A solution takes from minCounter to twice as many key derivations.
	minCounter = 250
)

func (g *Edge) challengeSigner() altcha.Signer {
	secret := g.Keys.Secret()
	return altcha.Signer{
		Secret:    Derive(secret, "ticketing challenge 1"),
		KeySecret: Derive(secret, "ticketing challenge key 1"),
	}
}

// SendChallenge responds with a new challenge.
func (c *Call) SendChallenge(purpose string) error {
	challenge, err := c.Edge.challengeSigner().New(purpose, minCounter+rand.Uint32N(minCounter), c.At.Add(challengeLife))
	if err != nil {
		return domain.Wrap("gateway.SendChallenge", err)
	}
	err = c.Reply(200, &challenge)
	c.Response.Header.Set("Cache-Control", "no-store")
	return err
}

// Spending collects what a request has used up, so that it can be given back if the request is refused.
type Spending struct {
	Call *Call
	// Meta identifies the request. A retry with the same idempotency key uses nothing again.
	Meta  domain.Meta
	spent []domain.Spend
}

// Take reports whether the request may have one use.
func (s *Spending) Take(what domain.Spend) (bool, error) {
	g := s.Call.Edge
	what.Holder = domain.Hash64(s.Meta.ID[:])
	result, err := g.Services.SignUps.Spend(domain.WithoutAudit(s.Call.Context()), what)
	if result == domain.SpentNow {
		s.spent = append(s.spent, what)
	}
	return result != domain.SpendRefused, domain.Wrap("gateway.Take", err)
}

// RefundAfter gives the uses back if err proves that the request had no effect.
func (s *Spending) RefundAfter(err error) {
	if kind := domain.KindOf(err); err == nil || kind == domain.Unavailable || kind == domain.Internal {
		return
	}
	for _, what := range s.spent {
		what.Refund = true
		_, _ = s.Call.Edge.Services.SignUps.Spend(s.Call.Context(), what) // at worst, one use is lost
	}
}

// Solve checks the solution of a challenge, and uses it up. A missing solution is not an error, and for a page neither
// is a bad one, because a person could do nothing about it.
func (s *Spending) Solve(purpose, solution string) (solved bool, err error) {
	c := s.Call
	if solution == "" {
		return false, nil
	}

	problem := "The solution is not valid. Solve a challenge with the purpose " + purpose + "."
	switch p, err := c.Edge.challengeSigner().Verify(solution, purpose, c.At); {
	case errors.Is(err, altcha.ErrExpired),
		err == nil && !domain.WithinLifetime(c.At, time.Unix(p.ExpiresAt, 0), challengeLife):
		problem = "The challenge has expired. Solve a new one."
	case err == nil:
		problem = "This solution was already used. Solve a new challenge."
		solved, err := s.Take(domain.Spend{
			Key:   "challenge " + p.Nonce,
			Limit: 1,
			Until: time.Unix(p.ExpiresAt, 0).Add(time.Minute).UTC(),
		})
		if solved || err != nil {
			return solved, err
		}
	}

	if c.Route.Page || purpose == ChallengeGuest {
		return false, nil
	}
	return false, domain.InvalidField("altcha", "%s", problem)
}

// LimitNotice charges a legal notice to the client's network, which may send more if it solves challenges.
func (c *Call) LimitNotice(challenge domain.Answer) error {
	g := c.Edge
	q := quota{"legal-notices", 10, time.Hour}
	kind := byte('l')
	if challenge == domain.Yes {
		kind = 'L'
		q.burst = 60
	}
	q.burst *= g.limits.scale
	err := c.chargeNetwork(q, func(network [16]byte) limitKey { return limitKey{keyed, kind, network} })
	if e, ok := errors.AsType[*domain.Error](err); ok {
		e.Msg = "This notice was not sent, because too many came from your network. Try again in a few minutes, or " +
			"contact the site's operator directly."
	}
	return err
}

// LimitMailbox reports whether an address and its aliases have had fewer than perDay emails of a kind, in the whole
// cluster. It counts one more.
func (c *Call) LimitMailbox(kind, address string, perDay int) bool {
	s := Spending{Call: c, Meta: c.FreshMeta()}
	if id := c.RetryID(); !id.IsZero() { // retries share one email, and so one use
		s.Meta.ID = id
	}

	allowed, err := s.Take(domain.Spend{
		Key:   kind + " " + domain.Mailbox(address),
		Limit: perDay,
		Until: c.At.Add(24 * time.Hour),
	})
	return allowed || err != nil // an outage must not cost a member their email
}
