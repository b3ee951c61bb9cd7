package content_test

import (
	"io"
	"net/http"
	"strings"
	"testing"

	"ticketing/test/testutil/testserver"
)

func TestScriptIsCacheableAndCrossOrigin(t *testing.T) {
	site := testserver.Start(t)
	get := func(etag string) (*http.Response, string) {
		req, err := http.NewRequestWithContext(t.Context(), "GET", site.URL+"/embed.js", nil)
		if err != nil {
			t.Fatal(err)
		}
		req.Header = http.Header{"Origin": {"https://blog.example"}, "If-None-Match": {etag}}
		req.Close = true
		resp, err := http.DefaultClient.Do(req)
		if err != nil {
			t.Fatal(err)
		}
		defer resp.Body.Close()
		body, err := io.ReadAll(resp.Body)
		if err != nil {
			t.Fatal(err)
		}
		return resp, string(body)
	}
	resp, body := get(`"old"`)
	if resp.StatusCode != 200 || !resp.Uncompressed || !strings.Contains(body, "ticketing-comments") {
		t.Fatalf("status %d, gzip %t: %.200s", resp.StatusCode, resp.Uncompressed, body)
	}
	for name, want := range map[string]string{"Content-Type": "text/javascript", "Cache-Control": "public",
		"Cross-Origin-Resource-Policy": "cross-origin", "Access-Control-Allow-Origin": "*"} {
		if got := resp.Header.Get(name); !strings.HasPrefix(got, want) {
			t.Errorf("%s is %q, want %s", name, got, want)
		}
	}
	if resp, body = get(resp.Header.Get("ETag")); resp.StatusCode != http.StatusNotModified || body != "" {
		t.Errorf("revalidation: status %d, %d bytes", resp.StatusCode, len(body))
	}
}
