package oci

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"

	"oras.land/oras-go/v2/content"
	"oras.land/oras-go/v2/errdef"
	"oras.land/oras-go/v2/registry/remote"
)

// Pull downloads an artifact, and verifies the manifest and the module against their digests. A reference with neither
// a tag nor a digest means the tag latest. The returned reference is pinned: it has the manifest's digest.
func (c *Client) Pull(ctx context.Context, ref Reference) (a Artifact, pinned Reference, err error) {
	if ref.Digest == "" {
		ref.Tag = cmp.Or(ref.Tag, latestTag)
	}
	pinned = ref
	err = c.with(ctx, ref, func(ctx context.Context, repo *remote.Repository) error {
		manifest, err := fetchManifest(ctx, repo, cmp.Or(ref.Digest, ref.Tag))
		if errors.Is(err, errdef.ErrNotFound) {
			return notFound(ctx, repo, ref)
		} else if err != nil {
			return err
		}
		pinned.Digest = manifest.Digest.String()
		a, err = fetchModule(ctx, repo, manifest.content)
		return err
	})
	if err != nil {
		return Artifact{}, Reference{}, err
	}
	return a, pinned, nil
}

// fetchManifest returns the verified manifest that a tag or digest names.
func fetchManifest(ctx context.Context, repo *remote.Repository, name string) (blob, error) {
	desc, body, err := repo.FetchReference(ctx, name)
	if err != nil {
		return blob{}, err
	}
	defer body.Close()
	if desc.Size > maxManifest {
		return blob{}, fmt.Errorf("the manifest is too large: %d bytes, and the limit is %d", desc.Size, maxManifest)
	}
	text, err := content.ReadAll(body, desc)
	return blob{desc, text}, err
}

func fetchModule(ctx context.Context, repo *remote.Repository, manifest []byte) (Artifact, error) {
	a, layer, err := decodeManifest(manifest)
	if err != nil {
		return a, err
	}
	a.Module, err = content.FetchAll(ctx, repo.Blobs(), layer)
	if errors.Is(err, errdef.ErrNotFound) {
		err = errors.New("the registry has the manifest but not the module; publish the plugin again")
	}
	return a, err
}

// notFound returns the error for a missing artifact. If a tag is missing, it suggests others.
func notFound(ctx context.Context, repo *remote.Repository, ref Reference) error {
	if ref.Digest != "" {
		return errors.New("not found in the registry; a reference takes the artifact's digest, not the module's")
	}
	const maxSuggestions = 10
	var tags []string
	_ = repo.Tags(ctx, "", func(page []string) error { // the suggestions are optional
		tags = page[max(0, len(page)-maxSuggestions):]
		return errors.New("the first page is enough")
	})
	if len(tags) == 0 {
		return errors.New("not found in the registry")
	}
	return fmt.Errorf("not found in the registry; its tags include %.500s", strings.Join(tags, ", "))
}
