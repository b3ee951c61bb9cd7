package main

import (
	"context"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"ticketing/cmd/ticketing/display"
	"ticketing/domain"
	"ticketing/plugins/authoring"
	"ticketing/plugins/oci"
)

// publishCommand is ticketing plugin publish.
type publishCommand struct {
	*app
	registry                        registryFlags
	server                          remote
	name                            string
	keys                            []string
	serverSignatures, force, asJSON bool
}

func (a *app) pluginPublish() *cobra.Command {
	p := &publishCommand{app: a}
	c := &cobra.Command{
		Use:   "publish DIR|FILE oci://REGISTRY/REPOSITORY[:TAG]",
		Args:  between(2, 2),
		Short: "Publish a plugin to an OCI registry",
		Long: `Publish a plugin to an OCI registry. A directory is built first, and the golden tests must pass.
Without a tag, the artifact is tagged with the manifest's version and with latest.

` + registryHelp,
		Example: "  ticketing plugin publish my-rule oci://ghcr.io/acme/my-rule --key release.pem",
		RunE:    func(c *cobra.Command, args []string) error { return p.run(c.Context(), args[0], args[1]) },
	}
	p.registry.add(c)
	p.server.flags(c)
	f := c.Flags()
	f.StringVar(&p.name, "name", "", "plugin name, which signatures cover (default: the manifest's name)")
	f.StringArrayVar(&p.keys, "key", nil, "sign with the Ed25519 private key in this file; may be repeated")
	f.BoolVar(&p.serverSignatures, "server-signatures", false,
		"include the signatures that the server at --url has for this module")
	f.BoolVar(&p.force, "force", false, "replace the artifact that the tag points to, and its signatures")
	f.BoolVar(&p.asJSON, "json", false, "print JSON")
	return c
}

func (p *publishCommand) run(ctx context.Context, path, target string) error {
	ref, err := oci.ParseReference(target)
	if err != nil {
		return err
	}
	registry, err := p.registryClient(&p.registry, "uploading")
	if err != nil {
		return err
	}
	defer registry.Close()
	artifact, err := p.testedArtifact(ctx, path, ref)
	if err != nil {
		return err
	}
	if err := p.sign(ctx, &artifact); err != nil {
		return err
	}
	published, err := registry.Publish(ctx, ref, artifact, oci.PublishOptions{Force: p.force})
	if err != nil {
		return err
	}
	if p.asJSON {
		return p.json(published)
	}
	signed := "unsigned"
	if len(published.Keys) > 0 {
		signed = "signed with key " + display.Printable(strings.Join(published.Keys, ", "))
	}
	_, err = fmt.Fprintf(p.out, "published %s as %s, %d bytes, %s\n%v\n", artifact.Name,
		strings.Join(published.Tags, " and "), len(artifact.Module), signed, published.Reference)
	return err
}

// testedArtifact builds and tests a plugin, so that nothing is published that a server would reject.
func (p *publishCommand) testedArtifact(ctx context.Context, path string, ref oci.Reference) (oci.Artifact, error) {
	if err := authoring.CheckName(p.name); p.name != "" && err != nil {
		return oci.Artifact{}, err
	}
	r, err := authoring.Test(ctx, path, nil)
	p.printBuildWarnings(r.Warnings)
	if err != nil {
		return oci.Artifact{}, p.toolError(err)
	}
	if r.Failed > 0 {
		return oci.Artifact{}, fmt.Errorf("not published: %s failed; see ticketing plugin test %s",
			plural(r.Failed, "golden test"), path)
	}
	a := oci.Artifact{Version: r.Manifest.Version, Description: r.Manifest.Description}
	if a.Name, err = pluginName(ref, p.name, r.Manifest.Name); err != nil {
		return a, err
	}
	if a.Module, err = authoring.ReadModule(r.Path); err == nil && domain.DigestOf(a.Module) != r.Digest {
		err = fmt.Errorf("not published: %s changed while it was being tested", r.Path)
	}
	if len(a.Module) > domain.DefaultModuleSize {
		fmt.Fprintln(p.err, "warning: "+authoring.TooLarge(len(a.Module)))
	}
	return a, err
}

// sign adds the signatures that the flags ask for.
func (p *publishCommand) sign(ctx context.Context, a *oci.Artifact) error {
	digest := domain.DigestOf(a.Module)
	for _, file := range p.keys {
		key, err := readPrivate(file)
		if err != nil {
			return err
		}
		a.Signatures = append(a.Signatures, signVersion(key, digest, a.Name, a.Version))
	}
	if !p.serverSignatures {
		return nil
	}
	api, err := p.server.connect(ctx)
	if err != nil {
		return err
	}
	v, err := versionNamed(ctx, api, a.Name, digest.String())
	if err != nil {
		return err
	}
	if len(v.Signatures) == 0 {
		return fmt.Errorf("%s %s has no signatures on the server; see ticketing plugin sign", v.Name, v.Version)
	}
	a.Signatures = append(a.Signatures, v.Signatures...)
	return nil
}
