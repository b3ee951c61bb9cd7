package modelclient

import (
	"net/url"
	"strings"
)

// paths are the version prefix and the operation of each format.
var paths = map[string]struct{ version, operation string }{
	Chat:        {"/v1", "/chat/completions"},
	Moderations: {"/v1", "/moderations"},
	Perspective: {"/v1alpha1", "/comments:analyze"},
}

// RequestURL returns the URL that requests are sent to. entered may be an origin ("http://localhost:8080"), an SDK's
// base URL ("https://api.openai.com/v1") or the full URL. The host and the query are kept.
func RequestURL(format, entered string) string {
	u, err := url.Parse(strings.TrimSpace(entered))
	if err != nil {
		return entered
	}
	base := strings.TrimRight(u.Path, "/")
	if base == "" {
		base = paths[format].version
	}
	for _, p := range paths {
		if prefix, ok := strings.CutSuffix(base, p.operation); ok {
			base = prefix
			break
		}
	}
	u.Path = base + paths[format].operation
	u.RawPath = ""
	u.Fragment = ""
	return u.String()
}
