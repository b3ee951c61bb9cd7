package oci

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"oras.land/oras-go/v2/errdef"
	"oras.land/oras-go/v2/registry/remote"
	"oras.land/oras-go/v2/registry/remote/auth"

	"ticketing/domain"
)

// Published describes an artifact in a registry.
type Published struct {
	Reference Reference `json:"reference"` // pinned
	Tags      []string  `json:"tags"`
	Keys      []string  `json:"signedBy,omitzero"` // the IDs of the keys whose signatures it carries
}

// PublishOptions configure Publish.
type PublishOptions struct {
	Force bool // replace whatever the tag points to
}

// Publish uploads an artifact. If the reference has no tag, the tags are the artifact's version and latest.
//
// Only the tag latest may move to other content, unless Force is set. If the tag already has the same module under the
// same name, its signatures are kept, so that several people can sign one release. Tags are set last, after the module
// has arrived.
func (c *Client) Publish(ctx context.Context, ref Reference, a Artifact, o PublishOptions) (p Published, err error) {
	if ref.Digest != "" {
		return p, fmt.Errorf("%v: cannot publish to a digest; use a tag", ref)
	}
	p.Tags = tagsFor(ref, a.Version)
	p.Reference = Reference{Registry: ref.Registry, Repository: ref.Repository, Tag: p.Tags[0]}
	err = c.with(ctx, p.Reference, func(ctx context.Context, repo *remote.Repository) (err error) {
		ctx = auth.AppendRepositoryScope(ctx, repo.Reference, auth.ActionPull, auth.ActionPush) // one token for all
		if !o.Force {
			earlier, err := earlierSignatures(ctx, repo, p.Tags[0], &a)
			if err != nil {
				return err
			}
			a.Signatures = slices.Concat(a.Signatures, earlier)
		}
		p.Reference.Digest, err = push(ctx, repo, &a, p.Tags)
		return err
	})
	for _, s := range a.Signatures {
		p.Keys = append(p.Keys, s.Key)
	}
	slices.Sort(p.Keys)
	p.Keys = slices.Compact(p.Keys)
	return p, err
}

func tagsFor(ref Reference, version string) []string {
	if ref.Tag != "" {
		return []string{ref.Tag}
	}
	version = strings.ReplaceAll(version, "+", "_") // a tag cannot contain the plus sign of semantic versions
	if validTag(version) && version != latestTag {
		return []string{version, latestTag}
	}
	return []string{latestTag}
}

// earlierSignatures returns the signatures of the artifact that the tag points to, if that is the same plugin. It
// fails if the tag points to anything else and may not move.
func earlierSignatures(ctx context.Context, repo *remote.Repository, tag string,
	a *Artifact) ([]domain.Signature, error) {
	manifest, err := fetchManifest(ctx, repo, tag)
	if errors.Is(err, errdef.ErrNotFound) {
		return nil, nil
	} else if err != nil {
		return nil, err
	}
	old, layer, err := decodeManifest(manifest.content)
	switch {
	case err != nil:
		return nil, fmt.Errorf("the tag is already in use (%w); choose another tag, or pass --force to replace it", err)
	case old.Name == a.Name && layer.Digest.String() == domain.DigestOf(a.Module).String():
		return old.Signatures, nil
	case tag != latestTag:
		return nil, errors.New("the tag already points to a different module or plugin name; " +
			"publish a new version, or pass --force to replace it")
	}
	return nil, nil
}

// push uploads the blobs that the registry lacks, then sets the tags. It returns the manifest's digest.
func push(ctx context.Context, repo *remote.Repository, a *Artifact, tags []string) (string, error) {
	manifest, config, layer, err := a.encode()
	if err != nil {
		return "", err
	}
	for _, b := range []blob{layer, config} {
		exists, err := repo.Exists(ctx, b.Descriptor)
		if err == nil && !exists {
			err = repo.Push(ctx, b.Descriptor, bytes.NewReader(b.content))
		}
		if err != nil {
			return "", err
		}
	}
	for _, tag := range tags {
		if err := repo.PushReference(ctx, manifest.Descriptor, bytes.NewReader(manifest.content), tag); err != nil {
			return "", err
		}
	}
	return manifest.Digest.String(), nil
}
