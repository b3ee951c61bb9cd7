package rules

import (
	"bytes"
	"log/slog"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

func (g *Handlers) ListPlugins(c *edge.Call) error {
	all, err := c.Rules().Plugins(c.Context())
	if err != nil {
		return domain.Wrap("gateway.listPlugins", err)
	}
	return c.Reply(200, api.List[domain.PluginVersion]{Items: edge.OrEmpty(all)})
}

func (g *Handlers) ListVersions(c *edge.Call) error {
	name, err := c.PathName()
	if err != nil {
		return err
	}
	all, err := c.Rules().Plugins(c.Context())
	if err != nil {
		return domain.Wrap("gateway.listVersions", err)
	}
	var versions []domain.PluginVersion
	for _, v := range all {
		if v.Name == name {
			versions = append(versions, v)
		}
	}
	if len(versions) == 0 {
		return edge.NotFound()
	}
	return c.Reply(200, api.List[domain.PluginVersion]{Items: versions})
}

// versionInPath returns a version of the plugin in the request's path.
func (g *Handlers) versionInPath(c *edge.Call, d domain.Digest) (*domain.PluginVersion, error) {
	name, err := c.PathName()
	if err != nil {
		return nil, err
	}
	versions, err := g.Services.Plugins.Plugins(c.Context())
	if err != nil {
		return nil, domain.Wrap("gateway.versionInPath", err)
	}

	v := findVersion(versions, name, d)
	if v == nil {
		return nil, edge.NotFound()
	}
	return v, nil
}

// DownloadModule returns the Wasm module of the version whose digest is in the query.
func (g *Handlers) DownloadModule(c *edge.Call) error {
	text, err := c.Query("digest")
	if err != nil {
		return err
	}
	var d domain.Digest
	if d.UnmarshalText([]byte(text)) != nil {
		return domain.InvalidField("digest", "The digest of a version is required.")
	}
	if _, err := g.versionInPath(c, d); err != nil {
		return err
	}

	module, err := g.Services.Plugins.List(c.Context(), d) // modules and lists share one store
	if err != nil {
		return domain.Wrap("gateway.DownloadModule", err)
	}
	c.SetContentType("application/wasm")
	c.Response.SetBodyRaw(module)
	return nil
}

// isKnownModule reports whether an operator uploads a module that has already passed its checks. Such a request stores
// and compiles nothing, so it does not count as an upload.
func (g *Handlers) isKnownModule(c *edge.Call) bool {
	if c.Caller == nil || !c.Caller.Principal().Operates(domain.FirstSpace) {
		return false
	}
	v, err := g.versionInPath(c, domain.DigestOf(c.PostBody()))
	return err == nil && v.State.Runnable()
}

// UploadPlugin registers a Wasm module. It returns 201, or 200 if the same module is already registered.
func (g *Handlers) UploadPlugin(c *edge.Call) error {
	name, err := c.NewName()
	if err != nil {
		return err
	}
	module, err := c.Body("application/wasm")
	if err != nil {
		return err
	}
	if len(module) == 0 {
		return domain.Errorf(domain.BadRequest, "The request body is empty. Send the Wasm module as the body.")
	}
	v, existed, err := g.upload(c, name, bytes.Clone(module))
	if err != nil {
		return err
	}
	if existed {
		return c.Reply(200, &v)
	}
	c.Response.Header.Set("Location", "/api/plugins/"+name+"/versions")
	return c.Reply(201, &v)
}

// upload registers a module. A refused module is not stored, so only the log records who uploaded it.
func (g *Handlers) upload(c *edge.Call, name string, module []byte) (v domain.PluginVersion, existed bool, err error) {
	meta, err := c.Meta()
	if err != nil {
		return v, false, err
	}
	return g.register(c, meta, name, module)
}

func (g *Handlers) register(c *edge.Call, meta domain.Meta, name string, module []byte) (
	domain.PluginVersion, bool, error) {
	c.AuditTarget("plugin", name)
	c.AuditDetail("digest", domain.DigestOf(module).String())
	v, existed, err := g.Services.Plugins.Upload(c.Context(), domain.UploadPlugin{
		Meta:   meta,
		By:     c.Caller.Principal(),
		Name:   name,
		Module: module,
	})
	if kind := domain.KindOf(err); kind == domain.Invalid || kind == domain.TooLarge {
		g.Audit(c, slog.LevelWarn, "module refused", c.Caller.User, slog.String("plugin", name),
			slog.String("digest", domain.DigestOf(module).String()),
			slog.Int("bytes", len(module)), slog.String("reason", err.Error()))
	}
	return v, existed, domain.Wrap("gateway.upload", err)
}
