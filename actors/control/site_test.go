package control_test

import (
	"testing"
	"time"

	"ticketing/actors/control"
	"ticketing/domain"
	"ticketing/runtime/shard"
)

func name(s string) *string { return &s }

// What operators say stays as long as nobody changes it, and of two who change the same version only the first does.
func TestSite(t *testing.T) {
	c, a := open(t)
	ctx := t.Context()
	news := &domain.Announcement{Text: "Closed on Sunday."}
	first, err := c.ChangeSite(ctx, domain.ChangeSite{By: operator, Name: name("Elbe"), Announcement: news})
	must(t, err)
	if first.Moved != 1 || first.Announcement.Since.IsZero() {
		t.Errorf("%+v", first)
	}
	second, err := c.ChangeSite(ctx, domain.ChangeSite{By: operator, Rules: name("Be kind."), IfMatch: 1})
	must(t, err)
	_, err = c.ChangeSite(ctx, domain.ChangeSite{By: operator, Rules: name("Be quick."), IfMatch: 1})
	refused(t, err, domain.Precondition, "Someone else")
	_, err = c.ChangeSite(ctx, domain.ChangeSite{By: domain.Principal{Roles: domain.RoleModerator}, IfMatch: 2})
	refused(t, err, domain.Forbidden, "operator")

	must(t, a.Read(func(v *shard.View) error {
		if s := control.ReadSite(v); s.Name != "Elbe" || s.Rules != "Be kind." || s.Announcement != first.Announcement ||
			s.Moved != second.Moved {
			t.Errorf("%+v", s)
		}
		return nil
	}))
	evs, _, err := a.Feed().Poll(ctx, shard.Consumer{Service: "node"}, shard.Cursor{Epoch: 1}, 0, time.Second)
	must(t, err)
	if len(evs) != 2 || evs[1].Type != domain.EvSiteChanged {
		t.Errorf("the nodes hear %+v", evs)
	}
}
