package control_test

import (
	"testing"
	"time"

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

func TestAppearanceRequiresFormat11(t *testing.T) {
	c, _ := openSpec(t, newControl, func() int { return domain.Format10 })
	spaces := control.NewDirectory(c)
	space := domain.Space{Slug: "go", Name: "Go"}
	_, err := spaces.CreateSpace(t.Context(), domain.CreateSpace{By: operator, Space: space})
	must(t, err)

	logo := &domain.Logo{File: "a.png", Width: 1, Height: 1}
	changes := []*domain.BrandingChange{
		{DarkLogo: logo},
		{Icon: logo},
		{HideName: new(true)},
		{Links: &domain.FooterLinks{}},
	}
	for _, change := range changes {
		_, err = c.ChangeSite(t.Context(), domain.ChangeSite{By: operator, IfMatch: domain.AnyMatch, Branding: change})
		refused(t, err, domain.Conflict, "ticketing cluster upgrade")
		_, err = spaces.ChangeSpace(t.Context(), domain.ChangeSpace{By: operator, Slug: "go", Branding: change})
		refused(t, err, domain.Conflict, "ticketing cluster upgrade")
	}

	released := &domain.BrandingChange{Accent: new("#0f766e"), Logo: logo, Image: []byte("pixels")}
	_, err = c.ChangeSite(t.Context(), domain.ChangeSite{By: operator, IfMatch: domain.AnyMatch, Branding: released})
	must(t, err)
}

func TestDeletingSpaceDeletesItsLogos(t *testing.T) {
	c, _ := openSpec(t, newControl, func() int { return domain.Format11 })
	spaces := control.NewDirectory(c)
	space := domain.Space{Slug: "go", Name: "Go"}
	_, err := spaces.CreateSpace(t.Context(), domain.CreateSpace{By: operator, Space: space})
	must(t, err)
	change := &domain.BrandingChange{Logo: &domain.Logo{File: "a.png"}, DarkLogo: &domain.Logo{File: "b.png"}}
	_, err = spaces.ChangeSpace(t.Context(), domain.ChangeSpace{By: operator, Slug: "go", Branding: change})
	must(t, err)
	_, err = spaces.LogoImage(t.Context(), "go", "b.png")
	must(t, err)

	must(t, spaces.MarkExported(t.Context(), "go", time.Now()))
	must(t, spaces.DeleteSpace(t.Context(), domain.DeleteSpace{By: operator, Slug: "go"}))
	for _, file := range []string{"a.png", "b.png"} {
		_, err = spaces.LogoImage(t.Context(), "go", file)
		refused(t, err, domain.NotFound, "Logo not found")
	}
}
