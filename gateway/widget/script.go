// Package widget serves /embed.js, the script that shows comment threads on other sites, and provides its texts.
//
// The sources are in src. build.mjs bundles them into embed.min.js, which is committed so that building the server
// needs only Go.
package widget

import (
	"crypto/sha256"
	_ "embed"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"

	"github.com/valyala/fasthttp"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/translation"
)

//go:embed embed.min.js
var bundle string

// builtinNames are the texts that the script needs in every language before, or without, a thread response.
var builtinNames = []string{"comments", "unavailable", "retry", "private", "signIn", "cannotSignIn", "rateLimited"}

type script struct{ body, gzip, etag []byte }

// loadScript wraps the bundle in a function that passes it the built-in texts.
var loadScript = sync.OnceValues(func() (script, error) {
	languages, err := translation.NewLanguages()
	if err != nil {
		return script{}, err
	}
	builtin := map[string]map[string]string{"en": english}
	for _, language := range languages {
		builtin[language.Tag] = Strings(language)
		maps.DeleteFunc(builtin[language.Tag], func(key, _ string) bool {
			name, _, _ := strings.Cut(key, ".")
			return !slices.Contains(builtinNames, name)
		})
	}
	texts, err := json.Marshal(builtin)
	body := fmt.Appendf(nil, "(BUILTIN_STRINGS=>{%s})(%s);\n", bundle, texts)
	sum := sha256.Sum256(body)
	return script{
		body: body,
		gzip: fasthttp.AppendGzipBytesLevel(nil, body, fasthttp.CompressBestCompression),
		etag: fmt.Appendf(nil, `W/"%x"`, sum[:8]),
	}, err
})

// Script serves /embed.js to any origin. The URL has no version, so browsers revalidate it in the background.
func Script(c *edge.Call) error {
	s, err := loadScript()
	if err != nil {
		return domain.Wrap("widget.Script", err)
	}
	header := &c.Response.Header
	header.Set("Cache-Control", "public, max-age=600, stale-while-revalidate=86400")
	header.Set("Cross-Origin-Resource-Policy", "cross-origin")
	header.Set("Access-Control-Allow-Origin", "*") // for type="module" and crossorigin
	header.Set("Vary", "Accept-Encoding")
	if c.CheckNotModified(s.etag) {
		return nil
	}
	c.SetContentType("text/javascript; charset=utf-8")
	if c.AcceptsGzip() {
		header.SetContentEncoding("gzip")
		c.Response.SetBodyRaw(s.gzip)
	} else {
		c.Response.SetBodyRaw(s.body)
	}
	return nil
}
