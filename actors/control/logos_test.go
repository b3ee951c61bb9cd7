package control_test

import (
	"testing"

	"ticketing/actors/control"
	"ticketing/domain"
)

func TestBrandingRequiresFormat6(t *testing.T) {
	c, _ := openSpec(t, newControl, func() int { return domain.Format6 - 1 })
	change := &domain.BrandingChange{Accent: new("#0f766e")}
	for _, cmd := range []domain.ChangeSite{{By: operator, Branding: change}, {By: operator, Description: new("Bikes.")}} {
		_, err := c.ChangeSite(t.Context(), cmd)
		refused(t, err, domain.Conflict, "ticketing cluster upgrade")
	}
	spaces := control.NewDirectory(c)
	_, err := spaces.CreateSpace(t.Context(), domain.CreateSpace{By: operator, Space: domain.Space{Slug: "go", Name: "Go"}})
	must(t, err)
	_, err = spaces.ChangeSpace(t.Context(), domain.ChangeSpace{By: operator, Slug: "go", Branding: change})
	refused(t, err, domain.Conflict, "ticketing cluster upgrade")
}
