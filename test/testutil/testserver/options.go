package testserver

import (
	"net"
	"runtime/debug"
	"time"

	"ticketing/config"
	"ticketing/node"
	"ticketing/test/testutil/apicheck"
	"ticketing/test/testutil/fakeidp"
	"ticketing/test/testutil/mailtest"
)

// An Option changes the server that [Start] starts. Options apply in order.
type Option func(*plan)

// A plan is what [Start] will do.
type plan struct {
	site     *Site
	config   config.Config
	node     node.Options
	listener net.Listener
	spaces   []string
	checker  func() *apicheck.Checker
}

// WithConfig changes the settings. By default, a server has one shard, small caches and no rate limits.
func WithConfig(change func(*config.Config)) Option {
	return func(p *plan) { change(&p.config) }
}

// WithNodeOptions changes the options that the node is opened with.
func WithNodeOptions(change func(*node.Options)) Option {
	return func(p *plan) { change(&p.node) }
}

// WithSpaces calls [Site.CreateSpace] for each slug.
func WithSpaces(slugs ...string) Option {
	return func(p *plan) { p.spaces = append(p.spaces, slugs...) }
}

// WithShards sets the number of shards of each service.
func WithShards(n int) Option {
	return func(p *plan) { p.config.Shards = n }
}

// WithData uses a data directory as it is, for a first start or a restart.
func WithData(dir string) Option {
	return func(p *plan) { p.config.Data = dir }
}

// WithRateLimits applies the rate limits of a production server.
func WithRateLimits() Option {
	return func(p *plan) { p.config.Limits = 1 }
}

// WithProxy trusts X-Forwarded-For, so that a test can choose the addresses of its clients.
func WithProxy() Option {
	return func(p *plan) { p.config.Proxies = []string{"127.0.0.1/32"} }
}

// WithProductionMemory uses the cache sizes and the garbage collection of "ticketing serve", for benchmarks.
func WithProductionMemory() Option {
	return func(p *plan) {
		before := debug.SetGCPercent(220)
		p.site.T.Cleanup(func() { debug.SetGCPercent(before) })

		p.config.Cache = config.Default().Cache
		p.config.MemTable = config.Default().MemTable
	}
}

// WithClock replaces the real time. A test that only skips time needs no option; see [Site.Advance].
func WithClock(now func() time.Time) Option {
	return func(p *plan) { p.site.clock.base = now }
}

// WithEmail starts a mail server, [Site.SMTP], that receives the site's emails.
func WithEmail() Option {
	return func(p *plan) { WithSMTP(mailtest.New(p.site.T, mailtest.Plain))(p) }
}

// WithSMTP is [WithEmail] with a mail server that is already running.
func WithSMTP(smtp *mailtest.Server) Option {
	return func(p *plan) {
		p.site.SMTP = smtp
		p.config.SMTPURL = "smtp://" + smtp.Addr
		p.config.SMTPFrom = "noreply@example.org"
	}
}

// WithIdentityProvider starts an OpenID Connect provider, [Site.IdP]. The test registers it with the site.
func WithIdentityProvider() Option {
	return func(p *plan) { p.site.IdP = fakeidp.Start(p.site.T) }
}

// WithListener accepts connections from ln.
func WithListener(ln net.Listener) Option {
	return func(p *plan) { p.listener = ln }
}

// WithoutAPICheck turns the validation of API traffic off, for tests that count allocations.
func WithoutAPICheck() Option {
	return func(p *plan) { p.checker = nil }
}

// WithDescription validates the API traffic against another OpenAPI description, for tests of the validation itself.
func WithDescription(description []byte) Option {
	return func(p *plan) {
		p.checker = func() *apicheck.Checker { return Must(apicheck.New(description)) }
	}
}
