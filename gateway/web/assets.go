package web

import (
	"bytes"
	"encoding/hex"
	"hash/fnv"
	"io/fs"
	"maps"
	"path"
	"slices"
	"strings"
	"sync"

	"github.com/valyala/fasthttp"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/translation"
	"ticketing/gateway/web/static"
)

// staticFiles lists the files that pages link to. static/vendor/README.md records the versions and checksums of the
// vendored ones.
func staticFiles() (names []string, err error) {
	err = fs.WalkDir(static.Files, ".", func(name string, _ fs.DirEntry, err error) error {
		if assetTypes[path.Ext(name)] != "" {
			names = append(names, name)
		}
		return err
	})
	return names, err
}

// assets serves the embedded files, with compression. Their names contain a content hash, so browsers can cache them
// indefinitely.
type assets struct {
	links  map[string]string // maps a file's original name to its URL path
	served map[string]asset  // by hashed name

	translated map[string]func() *assets // the scripts of each language tag, built on first use
}

func newAssets() *assets {
	return &assets{links: map[string]string{}, served: map[string]asset{}, translated: map[string]func() *assets{}}
}

type asset struct {
	body []byte
	gzip func() []byte // compresses on first use, so that large files do not delay startup
	typ  string
}

var assetTypes = map[string]string{
	".css": "text/css; charset=utf-8",
	".js":  "text/javascript; charset=utf-8",
}

// loadAssets builds the assets once, for all gateways in the process.
var loadAssets = sync.OnceValues(func() (*assets, error) {
	a := newAssets()
	languages, err := translation.Languages()
	if err != nil {
		return nil, domain.Wrap("gateway.loadAssets", err)
	}
	files, err := staticFiles()
	if err != nil {
		return nil, domain.Wrap("gateway.loadAssets", err)
	}
	for _, f := range files {
		body, err := assetBody(f, nil)
		if err != nil {
			return nil, domain.Wrap("gateway.loadAssets", err)
		}
		a.links[path.Base(f)] = a.add(path.Base(f), body)
	}

	for _, l := range languages {
		a.translated[l.Tag] = sync.OnceValue(func() *assets { return translatedAssets(files, l) })
	}
	return a, nil
})

func translatedAssets(files []string, l *translation.Language) *assets {
	a := newAssets()
	for _, f := range files {
		if l.Speaks(f) {
			body, _ := assetBody(f, l) // loadAssets has read the same files
			a.links[f] = a.add(f, body)
		}
	}
	return a
}

// bundles lists the scripts that are served as one, because a response's headers are as large as a small script.
var bundles = map[string][]string{
	"app.js":        {"times.js", "app.js", "menu.js", "code.js"},
	"drafts.js":     {"drafts.js", "confirm.js"},
	"forum.js":      forumModules,
	"topic_list.js": listModules,
}

// assetBody returns what is served for a file, in a language or in English if that is nil.
func assetBody(name string, l *translation.Language) (body []byte, err error) {
	parts := bundles[name]
	if parts == nil {
		parts = []string{name}
	}
	for _, f := range parts {
		part, err := static.Files.ReadFile(f)
		if err != nil {
			return nil, err
		}
		part = minify(f, part)
		if l != nil && l.Speaks(f) {
			part = []byte(translation.Script(string(part), l.ScriptSayer(f)))
		}
		body = append(body, part...)
	}
	if name == "forum.js" || name == "topic_list.js" {
		body = linkModules(body)
	}
	if name == "components.css" {
		body = appendAvatarStyles(appendIconStyles(body))
	}
	return body, nil
}

// add registers a file, and returns its URL path. The path does not include the language, so a node of another release
// falls back to the English file.
func (a *assets) add(name string, body []byte) string {
	ext := path.Ext(name)
	served := hashedName(strings.TrimSuffix(name, ext), ext, body)
	small := sync.OnceValue(func() []byte {
		return fasthttp.AppendGzipBytesLevel(nil, body, fasthttp.CompressBestCompression)
	})
	a.served[served] = asset{body, small, assetTypes[ext]}
	return "/assets/" + served
}

// find returns the file with a hashed name. The name does not tell its language, so likelyTag is searched first, which
// usually avoids loading the other languages.
func (a *assets) find(name, likelyTag string) (asset, bool) {
	if found, ok := a.served[name]; ok || path.Ext(name) != ".js" || a.links[withoutHash(name)] == "" {
		return found, ok
	}

	for _, tag := range slices.AppendSeq([]string{likelyTag}, maps.Keys(a.translated)) {
		if load := a.translated[tag]; load != nil {
			if found, ok := load().served[name]; ok {
				return found, true
			}
		}
	}
	return asset{}, false
}

// link returns the URL path of a file, or of its translation into l if there is one.
func (a *assets) link(name string, l *translation.Language) string {
	if l != nil {
		if own, ok := a.translated[l.Tag]().links[name]; ok {
			return own
		}
	}
	return a.links[name]
}

// hashedName returns a file name that includes a hash of the content.
func hashedName(name, ext string, content []byte) string {
	h := fnv.New64a()
	h.Write(content)
	return name + "." + hex.EncodeToString(h.Sum(nil)) + ext
}

// withoutHash removes the hash that hashedName added.
func withoutHash(served string) string {
	ext := path.Ext(served)
	name := strings.TrimSuffix(served, ext)
	return strings.TrimSuffix(name, path.Ext(name)) + ext
}

// pageAssets selects the style sheets and scripts of a page. It is a cache key.
type pageAssets struct {
	Admin, SignedIn, Staff bool
	Topic                  bool   // a topic's page has a loader of its own, and needs no htmx
	extra                  string // View.Assets, separated by spaces
}

// Extra is for the template.
func (p pageAssets) Extra() []string { return strings.Fields(p.extra) }

// AssetTags returns the tags that load a page's style sheets and scripts.
func (v *View) AssetTags() []Fragment {
	withoutImages := v.Tab == "feed" && !slices.Contains(v.Assets, "attachments.css")
	p := pageAssets{
		Admin:    v.Admin != nil,
		SignedIn: v.Visitor != nil,
		Staff:    v.staff && !withoutImages,
		Topic:    v.Post != nil,
		extra:    strings.Join(v.Assets, " "),
	}
	return []Fragment{{Template: "assets", Data: p, Key: p}}
}

// Asset serves an embedded file.
func (g *Web) Asset(c *edge.Call) error {
	name, _ := c.UserValue("file").(string)
	a, ok := g.assets.find(name, g.LanguageOf(c))
	if ok {
		c.Response.Header.SetCanonical(edge.HdrCache, valImmutable)
	} else if a, ok = g.assets.served[path.Base(g.assets.links[withoutHash(name)])]; !ok {
		return edge.NotFound()
	} // else the hash is another release's, as in a rolling upgrade: serve this release's file without caching
	c.SetContentType(a.typ)
	sendNegotiated(c, a.body, a.gzip())
	return nil
}

var (
	valImmutable = []byte("public, max-age=31536000, immutable")
	hdrVary      = []byte("Vary")
	hdrEncoding  = []byte("Content-Encoding")
	valAccept    = []byte("Accept-Encoding")
	valGzip      = []byte("gzip")
	valPageVary  = []byte("Accept-Encoding, Accept-Language, Cookie")
)

// sendNegotiated sends the gzip body if the client accepts it, and otherwise the plain one.
func sendNegotiated(c *edge.Call, plain, gzip []byte) {
	c.Response.Header.SetCanonical(hdrVary, valAccept)
	if !acceptsGzip(c) {
		c.Response.SetBodyRaw(plain)
		return
	}
	c.Response.Header.SetCanonical(hdrEncoding, valGzip)
	c.Response.SetBodyRaw(gzip)
}

// acceptsGzip reports whether Accept-Encoding lists gzip with a nonzero weight.
func acceptsGzip(c *edge.Call) bool {
	for part := range bytes.SplitSeq(c.Request.Header.Peek(fasthttp.HeaderAcceptEncoding), []byte{','}) {
		coding, q, _ := bytes.Cut(part, []byte{';'})
		if string(bytes.TrimSpace(coding)) == "gzip" {
			q = bytes.TrimLeft(bytes.TrimSpace(q), "q= ")
			return len(q) == 0 || len(bytes.Trim(q, "0.")) > 0
		}
	}
	return false
}
