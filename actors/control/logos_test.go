package control_test

import (
	"testing"

	"ticketing/actors/control"
	"ticketing/domain"
)

func TestBrandingRequiresFormat6(t *testing.T) {
	c, _ := openSpec(t, newControl, func() int { return domain.Format6 - 1 })
	change := &domain.BrandingChange{Accent: new("#0f766e")}
	for _, cmd := range []domain.ChangeSite{{Branding: change}, {Description: new("Bikes.")}} {
		cmd.By = operator
		_, err := c.ChangeSite(t.Context(), cmd)
		refused(t, err, domain.Conflict, "ticketing cluster upgrade")
	}
	spaces, space := control.NewDirectory(c), domain.Space{Slug: "go", Name: "Go"}
	_, err := spaces.CreateSpace(t.Context(), domain.CreateSpace{By: operator, Space: space})
	must(t, err)
	_, err = spaces.ChangeSpace(t.Context(), domain.ChangeSpace{By: operator, Slug: "go", Branding: change})
	refused(t, err, domain.Conflict, "ticketing cluster upgrade")
}
