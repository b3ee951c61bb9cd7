package oci

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/opencontainers/image-spec/specs-go"
	ocispec "github.com/opencontainers/image-spec/specs-go/v1"
	"oras.land/oras-go/v2/content"

	"ticketing/domain"
)

const (
	configType           = "application/vnd.wasm.config.v0+json"
	layerType            = "application/wasm"
	signaturesAnnotation = "ticketing.plugin.signatures"

	dockerImageConfigType = "application/vnd.docker.container.image.v1+json"

	maxManifest   = 1 << 20 // bytes of an OCI manifest
	maxSignatures = 32
)

// An Artifact is a plugin as a registry stores it. After a pull, only Module has been verified, against its digest.
// The other fields are the publisher's claims, and may be empty.
type Artifact struct {
	Module                     []byte
	Name, Version, Description string
	Signatures                 []domain.Signature
}

// A blob is content together with its descriptor.
type blob struct {
	ocispec.Descriptor
	content []byte
}

func newBlob(mediaType string, data []byte) blob {
	return blob{content.NewDescriptorFromBytes(mediaType, data), data}
}

// encode returns the artifact's parts. They contain no current time, so the same plugin always has the same digest.
func (a *Artifact) encode() (manifest, config, layer blob, err error) {
	layer = newBlob(layerType, a.Module)
	if domain.ValidPluginName(a.Name) { // oras pull uses the title as a file name
		layer.Annotations = map[string]string{ocispec.AnnotationTitle: a.Name + ".wasm"}
	}
	config = newBlob(configType, fmt.Appendf(nil,
		`{"created":"1970-01-01T00:00:00Z","architecture":"wasm","os":"wasip1","layerDigests":[%q]}`, layer.Digest))
	annotations := map[string]string{
		ocispec.AnnotationTitle:       a.Name,
		ocispec.AnnotationVersion:     a.Version,
		ocispec.AnnotationDescription: a.Description,
	}
	if annotations[signaturesAnnotation], err = encodeSignatures(a.Signatures); err != nil {
		return manifest, config, layer, err
	}
	maps.DeleteFunc(annotations, func(_, value string) bool { return value == "" })
	text, err := json.Marshal(ocispec.Manifest{
		Versioned:   specs.Versioned{SchemaVersion: 2},
		MediaType:   ocispec.MediaTypeImageManifest,
		Config:      config.Descriptor,
		Layers:      []ocispec.Descriptor{layer.Descriptor},
		Annotations: annotations,
	})
	return newBlob(ocispec.MediaTypeImageManifest, text), config, layer, err
}

// encodeSignatures keeps the first signature of each key, and sorts them by key.
func encodeSignatures(all []domain.Signature) (string, error) {
	var unique []domain.Signature
	for _, s := range all {
		if !slices.ContainsFunc(unique, func(u domain.Signature) bool { return u.Key == s.Key }) {
			unique = append(unique, domain.Signature{Key: s.Key, Sig: s.Sig})
		}
	}
	if len(unique) == 0 {
		return "", nil
	}
	if len(unique) > maxSignatures {
		return "", fmt.Errorf("an artifact can have at most %d signatures", maxSignatures)
	}
	slices.SortFunc(unique, func(a, b domain.Signature) int { return strings.Compare(a.Key, b.Key) })
	text, err := json.Marshal(unique)
	return string(text), err
}

// decodeManifest returns an artifact without its module, and the descriptor of the module.
func decodeManifest(text []byte) (a Artifact, layer ocispec.Descriptor, err error) {
	var m struct {
		ocispec.Manifest
		Manifests []json.RawMessage `json:"manifests"` // only in an index
	}
	if json.Unmarshal(text, &m) != nil || m.SchemaVersion == 0 {
		return a, layer, errors.New("the response is not an OCI manifest; check that this address is a registry")
	}
	if m.Manifests != nil {
		return a, layer, errors.New("this is a multi-platform container image or an index, not a WebAssembly plugin")
	}
	if layer, err = moduleLayer(&m.Manifest); err != nil {
		return a, layer, err
	}
	a = Artifact{
		Name:        m.Annotations[ocispec.AnnotationTitle],
		Version:     m.Annotations[ocispec.AnnotationVersion],
		Description: m.Annotations[ocispec.AnnotationDescription],
	}
	if text := m.Annotations[signaturesAnnotation]; text != "" {
		if json.Unmarshal([]byte(text), &a.Signatures) != nil || len(a.Signatures) > maxSignatures {
			return a, layer, fmt.Errorf("the annotation %s is not a list of at most %d signatures",
				signaturesAnnotation, maxSignatures)
		}
	}
	return a, layer, nil
}

// moduleLayer checks the layout. It does not insist on the config's type, because oras push leaves the config empty.
func moduleLayer(m *ocispec.Manifest) (layer ocispec.Descriptor, err error) {
	if m.SchemaVersion == 1 || m.Config.MediaType == ocispec.MediaTypeImageConfig ||
		m.Config.MediaType == dockerImageConfigType {
		return layer, errors.New("this is a container image, not a WebAssembly plugin")
	}
	if len(m.Layers) != 1 {
		return layer, fmt.Errorf("the artifact has %d layers, but a plugin has exactly one", len(m.Layers))
	}
	layer = m.Layers[0]
	switch {
	case layer.MediaType != layerType:
		err = fmt.Errorf("the artifact contains %.100q, but a plugin is %s", layer.MediaType, layerType)
	case layer.Digest.Validate() != nil || layer.Size <= 0:
		err = errors.New("the manifest has an invalid digest or size for the module")
	case layer.Size > domain.MaxModule:
		err = fmt.Errorf("the module is too large: %d bytes, and no server accepts more than %d",
			layer.Size, domain.MaxModule)
	}
	return layer, err
}
