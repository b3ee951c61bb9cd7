package integrations_test

import (
	"strings"
	"testing"
	"time"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/test/testutil/testserver"
)

// A file can come from a customer, who can write anything into it.
func TestFileHasNoPowerOverLocalAccounts(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	s.AllowInvalidRequests("importRecords") // each forged record gets its own error
	c := newCommunity(s, "Member", "Maud")
	at := time.Date(2020, 1, 2, 3, 4, 5, 0, time.UTC)
	must(s.Operator.SetRoles(s.Ctx, c.id("Maud"), "moderator"))
	c.verify(c.id("Member"))
	forged := domain.NewID(7, at, 1)
	store := func(r api.Record) api.RecordResult {
		r.Origin = &api.RecordOrigin{Version: api.ExportVersion, ExportedAt: time.Now(), User: forged}
		return must(s.Operator.ImportRecords(s.Ctx, domain.ID{}, []api.Record{r}))[0]
	}
	ban := func(user domain.ID, change func(*api.SanctionTerms)) api.Record {
		r := api.Record{
			Type:      api.RecordSanction,
			ID:        forged,
			User:      user,
			Space:     "club",
			Reason:    "Forged",
			CreatedAt: at,
			Sanction:  &api.SanctionTerms{Kind: domain.SanctionBan},
		}
		change(r.Sanction)
		return r
	}
	inSpace := func(*api.SanctionTerms) {}
	everywhere := func(t *api.SanctionTerms) { t.ServerWide = true }
	member := c.person("Member")

	for i, r := range []api.Record{
		{Type: api.RecordUser, ID: forged, Name: "Renamed", Email: member.Email, Verified: true,
			CreatedAt: member.CreatedAt, Restrictions: &domain.AccountRestrictions{Disabled: true}},
		{Type: api.RecordDeletedUser, ID: forged},
		ban(member.ID, everywhere),
		ban(c.id("Maud"), inSpace),
		ban(must(s.Operator.Me(s.Ctx)).ID, inSpace),
	} {
		if got := store(r); got.Warning == "" || got.Created || got.Changed {
			t.Errorf("record %d: %+v", i, got)
		}
	}

	store(api.Record{
		Type:        api.RecordPreferences,
		User:        member.ID,
		Preferences: &api.Preferences{Mutes: []domain.ID{c.id("Maud")}},
	})
	owner := c.people["Member"]
	if now := c.person("Member"); now.Name != "Member" || now.Disabled || now.Removed ||
		c.sanctionHistory("Member") != "" ||
		must(owner.EmailSettings(s.Ctx)).Replies != api.EmailImmediate {
		t.Errorf("%+v has the sanctions %s", now, c.sanctionHistory("Member"))
	}

	heavy := new(domain.Site).Policies("").Policies[0].PolicyRef
	heavy.Weight = domain.MaxPolicyWeight + 1
	for want, r := range map[string]api.Record{
		"ID of an account": ban(domain.ID{}, func(t *api.SanctionTerms) { t.ExternalHash = member.ID }),
		"":                 ban(domain.ID{}, inSpace),
		"must end":         ban(member.ID, func(t *api.SanctionTerms) { t.Until = at.Add(-time.Hour) }),
		"weight":           ban(member.ID, func(t *api.SanctionTerms) { t.Grounds.Policy = heavy }),
		"its terms":        {Type: api.RecordSanction, ID: forged, CreatedAt: at},
		"one rejection":    {Type: api.RecordStrike, Author: member.ID, Post: forged},
		"preferences are":  {Type: api.RecordPreferences, User: member.ID},
		"one policy":       {Type: api.RecordPolicies, Space: "club", PolicySet: &api.RecordPolicySet{}},
	} {
		if got := store(r); got.Error == "" || !strings.Contains(got.Error, want) {
			t.Errorf("got %+v, want an error with %q", got, want)
		}
	}

	store(ban(member.ID, inSpace))
	if !strings.HasPrefix(c.sanctionHistory("Member"), "ban active club") {
		t.Errorf("after a ban in the imported space: %s", c.sanctionHistory("Member"))
	}
}
