package forum_test

import (
	"compress/gzip"
	"io"
	"strings"
	"testing"

	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/browser"
	"ticketing/test/testutil/testserver"
)

func TestScriptIsCacheableAndCrossOrigin(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	get := func(etag string) browser.Response {
		return s.Get("", "/embed.js", "Origin", testserver.BlogOrigin, "If-None-Match", etag, "Accept-Encoding", "gzip")
	}

	resp := get(`"old"`).Want(200)
	assert.Equal(t, "the encoding", resp.Header.Get("Content-Encoding"), "gzip")
	script := must(io.ReadAll(must(gzip.NewReader(strings.NewReader(resp.Body)))))
	assert.Contains(t, "the script", string(script), "ticketing-comments")

	for name, want := range map[string]string{
		"Content-Type":                 "text/javascript",
		"Cache-Control":                "public",
		"Cross-Origin-Resource-Policy": "cross-origin",
		"Access-Control-Allow-Origin":  "*",
	} {
		if got := resp.Header.Get(name); !strings.HasPrefix(got, want) {
			t.Errorf("%s is %q, want %s", name, got, want)
		}
	}

	assert.Equal(t, "the body of a revalidation", get(resp.Header.Get("ETag")).Want(304).Body, "")
}
