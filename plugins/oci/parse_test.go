package oci

import (
	"fmt"
	"strings"
	"testing"

	"ticketing/domain"
)

func TestInvalidReferences(t *testing.T) {
	for text, want := range map[string]string{
		"host/rule": "expected oci://", "oci://rule": "expected oci://", "oci://host/Rule": "lowercase",
		"oci://host/rule:": "a tag is", "oci://host/rule@sha256:12": "a digest is", "oci://a b/rule": "host name",
		"oci://ann:secret@host/rule": "without credentials",
	} {
		_, err := ParseReference(text)
		if got := fmt.Sprint(err); !strings.Contains(got, want) || strings.Contains(got, "secret") {
			t.Errorf("%s: got %s, want %q", text, got, want)
		}
	}
}

func FuzzParseReference(f *testing.F) {
	f.Add("oci://[::1]:5000/a/b:1.0@" + domain.Digest{}.String())
	f.Add("oci://localhost/a")
	f.Fuzz(func(t *testing.T, text string) {
		if ref, err := ParseReference(text); err == nil && ref.String() != text {
			t.Errorf("%q became %q", text, ref)
		}
	})
}

func TestWasmArtifactLayout(t *testing.T) {
	a := Artifact{Module: []byte("wasm")}
	manifest, config, _, err := a.encode()
	wantConfig := fmt.Sprintf(`{"created":"1970-01-01T00:00:00Z","architecture":"wasm","os":"wasip1",`+
		`"layerDigests":["%v"]}`, domain.DigestOf(a.Module))
	want := fmt.Sprintf(`{"schemaVersion":2,"mediaType":"application/vnd.oci.image.manifest.v1+json",`+
		`"config":{"mediaType":"application/vnd.wasm.config.v0+json","digest":"%v","size":%d},`+
		`"layers":[{"mediaType":"application/wasm","digest":"%v","size":4}]}`,
		domain.DigestOf([]byte(wantConfig)), len(wantConfig), domain.DigestOf(a.Module))
	if err != nil || string(manifest.content) != want {
		t.Errorf("%v\n%s\n%s", err, manifest.content, config.content)
	}
}

func FuzzDecodeManifest(f *testing.F) {
	a := example()
	manifest, _, _, _ := a.encode()
	f.Add(manifest.content)
	f.Fuzz(func(t *testing.T, text []byte) {
		a, layer, err := decodeManifest(text)
		if err == nil && (layer.Size <= 0 || layer.Size > domain.MaxModule || len(a.Signatures) > maxSignatures) {
			t.Errorf("accepted %s", text)
		}
	})
}
