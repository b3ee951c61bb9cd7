package node

import (
	"path/filepath"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/domain"
	"ticketing/node/rollout"
)

func TestLogoIsReplicatedAndRestored(t *testing.T) {
	t.Parallel()
	nodes := three(t)
	change := func(n *Node, to domain.BrandingChange) {
		t.Helper()
		cmd := domain.ChangeSite{By: rollout.System, IfMatch: domain.AnyMatch, Branding: &to}
		if _, err := n.site.ChangeSite(t.Context(), cmd); err != nil {
			t.Fatal(err)
		}
	}
	branding := domain.Branding{Accent: "#0f766e", Logo: domain.Logo{File: "a.png", Width: 2, Height: 1}}
	serves := func(n *Node) {
		t.Helper()
		if image, err := n.spaces.LogoImage(t.Context(), "", "a.png"); err != nil || string(image) != "pixels" {
			t.Errorf("%s: %q, %v", n.name, image, err)
		}
		eventually(t, n.name+" has the branding", func() bool { return n.site.Site().Branding == branding })
	}
	change(nodes[1], domain.BrandingChange{Accent: &branding.Accent, Logo: &branding.Logo, Image: []byte("pixels")})
	for _, n := range nodes {
		serves(n)
	}

	path, fs := filepath.Join(t.TempDir(), "b.tar.zst"), vfs.NewMem()
	newVisitor(t, nodes[2], nil).backup(path, "")
	if _, err := Restore(t.Context(), smallConfig(0), path, Restoration{}, quietOptions(t, fs)); err != nil {
		t.Fatal(err)
	}
	serves(openShards(t, fs, 0))

	for _, n := range nodes { // a removal is a pointer to a zero value, which must survive the way to the leader
		change(n, domain.BrandingChange{Accent: &branding.Accent, Logo: &branding.Logo, Image: []byte("pixels")})
		change(n, domain.BrandingChange{Accent: new(""), Logo: &domain.Logo{}})
		eventually(t, "the logo is deleted", func() bool {
			_, err := n.spaces.LogoImage(t.Context(), "", "a.png")
			return domain.KindOf(err) == domain.NotFound && n.site.Site().Branding == domain.Branding{}
		})
	}
}
