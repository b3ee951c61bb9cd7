package authoring

import (
	"context"
	"time"

	"ticketing/domain"
	"ticketing/plugins/host"
)

// testWallMicros is a rule's time limit per item and per start in local tests. It is generous, because tests check
// verdicts and fuel, and the machine may be busy.
const testWallMicros = 10_000_000

// A bench runs one module on the real host, for testing.
type bench struct {
	host     *host.Host
	module   []byte
	digest   domain.Digest
	manifest domain.Manifest
}

// source is a module source that serves a single module.
type source []byte

func (s source) Module(_ context.Context, d domain.Digest) ([]byte, error) {
	if d != domain.DigestOf(s) {
		return nil, domain.Errorf(domain.NotFound, "The module %v does not exist.", d)
	}
	return s, nil
}

// open validates a module and creates a host for it. It returns an Invalid error if the host rejects the module.
func open(module []byte) (*bench, error) { return openWithLimits(module, domain.RuleLimits{}) }

// openWithLimits is like open, with the limits that an operator has granted, apart from those on time.
func openWithLimits(module []byte, granted domain.RuleLimits) (*bench, error) {
	b := &bench{module: module, digest: domain.DigestOf(module)}
	slow := domain.RuleLimits{WallMicros: testWallMicros, InitMicros: testWallMicros}
	granted.WallMicros = slow.WallMicros
	granted.InitMicros = slow.InitMicros
	b.host = host.New(source(module), host.Options{Usual: granted, Most: slow})
	var err error
	if b.manifest, err = b.host.Check(module); err != nil {
		b.host.Close()
		return nil, err
	}
	return b, nil
}

func (b *bench) close() { b.host.Close() }

// judge returns a judge with the module as its only rule.
func (b *bench) judge(ctx context.Context, config []byte) (domain.Judge, error) {
	name := b.manifest.Name
	if name == "" {
		name = "rule"
	}
	return b.host.Open(ctx, domain.RuleSet{Rules: []domain.Rule{
		{
			Name:    name,
			Version: b.manifest.Version,
			Active:  b.digest,
			Config:  config,
			Limits:  host.TestLimits(b.manifest),
		},
	}})
}

// Case is the result of a golden test.
type Case struct {
	Name    string             `json:"name"`
	Place   string             `json:"place,omitzero"` // the file and line of a failed test, if its source is known
	Passed  bool               `json:"passed"`
	Want    string             `json:"want,omitzero"` // the expected values that differ, if the test failed
	Got     string             `json:"got,omitzero"`
	Outcome domain.RuleOutcome `json:"outcome"` // for the last item on a fresh instance, including its fuel
	// Used is the fuel for the last item on an instance that has evaluated other items, or 0 if it did not run there.
	Used   uint64           `json:"usedFuel,omitzero"`
	Took   time.Duration    `json:"nanoseconds"`
	Log    []domain.RuleLog `json:"log,omitzero"`    // the first lines, up to 20
	Denied []string         `json:"denied,omitzero"` // fields that the rule read, but its manifest does not declare

	Remembers bool `json:"remembers,omitzero"` // the verdict differs on an instance that has evaluated other items
}

// run runs the golden tests as a server does.
func (b *bench) run(ctx context.Context) ([]Case, error) {
	trials, err := b.host.Golden(ctx, b.digest)
	if err != nil {
		return nil, err
	}
	cases := make([]Case, len(trials))
	for i, t := range trials {
		c := &cases[i]
		*c = Case{
			Name:      t.Case,
			Passed:    t.Fault == nil,
			Outcome:   t.Outcome,
			Used:      t.Used,
			Took:      t.Took,
			Log:       t.Log,
			Denied:    t.Denied,
			Remembers: t.Remembers,
		}
		if !c.Passed {
			c.Want = t.Fault.Want
			c.Got = t.Fault.Got
		}
	}
	return cases, nil
}

// message returns the user-facing message of an error.
func message(err error) string {
	if e, ok := err.(*domain.Error); ok && e.Msg != "" {
		return e.Msg
	}
	return err.Error()
}
