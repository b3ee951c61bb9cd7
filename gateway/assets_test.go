package gateway

import (
	"bytes"
	"compress/gzip"
	"io"
	"path"
	"regexp"
	"strings"
	"testing"
)

func TestAssetsAreCompressed(t *testing.T) {
	t.Parallel()
	s := newStatelessSite(t)
	path := regexp.MustCompile(`/assets/pico[^"]*`).FindString(string(s.browser().send("GET", "/", "").want(200).Body))
	plain := s.anonymous().do("GET", path, "", "Accept-Encoding", "identity, gzip;q=0").want(200)
	small := s.anonymous().do("GET", path, "", "Accept-Encoding", "br, gzip;q=0.5").want(200)
	if small.Header.Get("Content-Encoding") != "gzip" || plain.Header.Get("Content-Encoding") != "" || plain.Header.Get("Vary") != "Accept-Encoding" {
		t.Errorf("%v %v", small.Header, plain.Header)
	}
	r, err := gzip.NewReader(bytes.NewReader(small.Body))
	if err != nil {
		t.Fatal(err)
	}
	if all, err := io.ReadAll(r); err != nil || !bytes.Equal(all, plain.Body) || len(small.Body) > len(plain.Body)/4 {
		t.Errorf("%d bytes of %d: %v", len(small.Body), len(plain.Body), err)
	}
}

// While a cluster is upgraded, a page of one version asks a node of another for its files.
func TestAssetsOfAnotherVersion(t *testing.T) {
	t.Parallel()
	s := newStatelessSite(t)
	for _, file := range []string{"app.css", "app.js", "pico.min.css"} {
		ext := path.Ext(file)
		a := s.anonymous().do("GET", "/assets/"+strings.TrimSuffix(file, ext)+".0123456789abcdef"+ext, "").want(200)
		if len(a.Body) == 0 || a.Header.Get("Cache-Control") != "no-store" {
			t.Errorf("%s: %d bytes, %v", file, len(a.Body), a.Header)
		}
	}
	for _, file := range []string{"other.0123456789abcdef.css", "app", "..css"} {
		s.anonymous().do("GET", "/assets/"+file, "").want(404)
	}
}
