package tickets

import (
	"strings"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// quarantined tells of a version's quarantine.
func (d *harness) quarantined(rule, version string) {
	d.t.Helper()
	d.stepped(domain.VersionChange{Name: rule, Version: version, From: domain.VersionActive, To: domain.VersionQuarantined,
		Why: "trap", At: d.at, Until: d.at.Add(30 * time.Second)})
}

func (d *harness) stepped(c domain.VersionChange) {
	d.t.Helper()
	if _, err := d.ask(domain.ServiceControl, opEmit, &emit{Meta: d.meta(), Plugin: &domain.PluginChanged{Change: c}}); err != nil {
		d.t.Fatal(err)
	}
}

// aboutRule finds the open ticket about a rule.
func (d *harness) aboutRule(rule string) (id domain.ID) {
	d.t.Helper()
	err := d.actors[Name].Read(func(v *shard.View) error {
		v.Get(openKey(domain.ID{}, domain.TicketRule, ruleSubject(rule)), &id)
		return nil
	})
	if err != nil {
		d.t.Fatal(err)
	}
	return id
}

// A quarantine opens a ticket that operators alone see, claim and close; the same rule's next one joins it while it is
// open.
func TestRuleTicket(t *testing.T) {
	d := newHarness(t)
	d.stepped(domain.VersionChange{Name: "links", Version: "v1", From: domain.VersionProbed, To: domain.VersionActive})
	d.quarantined("links", "v2")
	eventually(t, "the ticket is open", func() bool { return !d.aboutRule("links").IsZero() })
	id := d.aboutRule("links")
	tk, lines := d.read(id)
	if tk.Kind != domain.TicketRule || tk.Rule != "links" || tk.ID.Slot() != 0 || tk.Item != 0 || !strings.Contains(tk.Text, "v2") || !strings.Contains(tk.Text, "trap") {
		t.Errorf("%+v", tk)
	}
	if len(lines) != 1 {
		t.Errorf("%q", lines)
	}
	for _, p := range []domain.Principal{ada, mia} {
		if tk.VisibleTo(p) {
			t.Errorf("%s sees it", p.Name)
		}
		d.do(domain.NotFound, opNote, d.note(p, id, false))
	}
	d.do(domain.NotFound, opClaim, d.claim(mia, id))
	d.do(domain.NotFound, opDecide, d.decide(mia, id, domain.OutcomeAnswered))
	d.quarantined("links", "v3")
	d.quarantined("spam", "v1")
	eventually(t, "the second quarantine joined", func() bool { tk, _ := d.read(id); return tk.Notes == 1 })
	eventually(t, "another rule has its own ticket", func() bool { other := d.aboutRule("spam"); return !other.IsZero() && other != id })
	d.stepped(domain.VersionChange{Name: "links", Version: "v1", From: domain.VersionActive, To: domain.VersionActive, Why: "another configuration"})
	d.stepped(domain.VersionChange{Name: "links", Version: "v1", From: domain.VersionActive, To: domain.VersionActive,
		Why: "without the configuration that it had as canary: trap", GivenUp: domain.VersionCanary})
	eventually(t, "a configuration that was given up joined", func() bool { tk, _ := d.read(id); return tk.Notes == 2 })
	if _, lines := d.read(id); !strings.Contains(lines[2], "v1 of the rule links goes on without the configuration that it had as canary: trap.") {
		t.Errorf("%q", lines)
	}
	d.do(domain.OK, opClaim, d.claim(op, id))
	for _, outcome := range []string{domain.OutcomeApprove, domain.OutcomeReject} {
		d.do(domain.Invalid, opDecide, d.decide(op, id, outcome)) // there is no item to decide about
	}
	if tk = d.do(domain.OK, opDecide, d.decide(op, id, domain.OutcomeAnswered)); tk.State != domain.TicketClosed || tk.Note != "So." {
		t.Errorf("%+v", tk)
	}
	d.quarantined("links", "v4")
	eventually(t, "a new ticket after the first was closed", func() bool { next := d.aboutRule("links"); return !next.IsZero() && next != id })
}
