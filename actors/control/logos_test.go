package control_test

import (
	"testing"
	"time"

	"ticketing/actors/control"
	"ticketing/domain"
)

func TestDeletingSpaceDeletesItsLogos(t *testing.T) {
	c, _ := open(t)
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
