package rules

import (
	"bufio"
	"bytes"
	"cmp"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/internal/images/hashlist"
	"ticketing/internal/textfile"
)

func (g *Handlers) hashListRoutes() []edge.Route {
	const list, page, slow = "/api/hash-lists/{name}", hashListsPath + "/{name}", edge.ImportExpiry
	routes := []edge.Route{
		{Method: "GET", Pattern: "/api/hash-lists", Handler: g.ListHashLists},
		{Method: "GET", Pattern: list, Handler: g.GetHashList},
		{Method: "PUT", Pattern: list, Handler: g.PutHashList, Audit: "hash_list.save", Replay: g.replayHashList},
		{Method: "DELETE", Pattern: list, Handler: g.DeleteHashList, Audit: "hash_list.delete"},
		{Method: "GET", Pattern: list + "/hashes", Handler: g.ExportHashes, Timeout: slow},
		{Method: "POST", Pattern: list + "/hashes", Handler: g.ChangeHashes, Audit: "hash_list.change",
			Images: true, Limit: edge.ImageUploadLimit, Timeout: slow,
			TooLarge: "A list file or an image can be at most 10 MB. Send a longer list in several requests."},
		{Method: "POST", Pattern: list + "/restore", Handler: g.RestoreHashList, Audit: "hash_list.restore",
			Timeout: slow},

		{Method: "GET", Pattern: hashListsPath, Handler: g.AllListsPage, Page: true},
		{Method: "POST", Pattern: hashListsPath, Handler: g.CreateHashListForm, Page: true, Audit: "hash_list.save"},
		{Method: "GET", Pattern: page, Handler: g.HashListPage, Page: true},
		{Method: "POST", Pattern: page, Handler: g.HashListForm, Page: true, Audit: "hash_list.change",
			Images: true, Limit: edge.ImageUploadLimit, Timeout: slow},
		{Method: "GET", Pattern: page + "/file", Handler: g.ExportHashes, Page: true, Timeout: slow},
	}
	for i := range routes {
		r := &routes[i]
		r.Access, r.Where, r.RecentAuth = edge.Moderator, edge.InQuery, r.Method != "GET"
		if !r.Page {
			r.Scope = domain.ScopeRules
		}
	}
	return routes
}

func hashListOf(l *domain.HashList, called func(domain.ID) string) api.HashList {
	version := func(v domain.HashListVersion) api.HashListVersion {
		return api.HashListVersion{
			Added:       v.Added,
			Removed:     v.Removed,
			ListVersion: api.ListVersion{Version: v.Version, Count: v.Count, At: v.At, By: v.By, ByName: called(v.By)},
		}
	}
	out := api.HashList{
		Name:             l.Name,
		Space:            l.Space,
		ETag:             etagOf(l.Version),
		HashListSettings: api.HashListSettings(l.HashListSettings),
		HashListVersion:  version(l.HashListVersion),
	}
	for _, v := range l.Versions {
		out.Versions = append(out.Versions, version(v))
	}
	return out
}

func (g *Handlers) hashLists(c *edge.Call) ([]api.HashList, error) {
	all, err := g.Services.HashLists.HashLists(c.Context(), c.Slug())
	out := make([]api.HashList, len(all))
	called := g.NameLookup(c)
	for i := range all {
		out[i] = hashListOf(&all[i], called)
	}
	return out, domain.Wrap("gateway.hashLists", err)
}

// hashList returns the list in the path.
func (g *Handlers) hashList(c *edge.Call) (l domain.HashList, err error) {
	name, err := c.PathName()
	if err == nil {
		l, err = g.Services.HashLists.HashList(c.Context(), c.Slug(), name)
	}
	return l, domain.Wrap("gateway.hashList", err)
}

// ListHashLists returns the lists that apply to the request's space.
func (g *Handlers) ListHashLists(c *edge.Call) error {
	all, err := g.hashLists(c)
	return c.Respond(api.List[api.HashList]{Items: all}, err)
}

// GetHashList returns a list with its versions.
func (g *Handlers) GetHashList(c *edge.Call) error {
	l, err := g.hashList(c)
	if err != nil {
		return err
	}

	out := hashListOf(&l, g.NameLookup(c))
	out.Capacity = new(g.Services.HashLists.HashListCapacity(&l))
	c.SetETag(l.Version)
	return c.Reply(http.StatusOK, &out)
}

// PutHashList creates an empty list, or replaces the settings of one.
func (g *Handlers) PutHashList(c *edge.Call) error {
	var in api.HashListSettings
	if err := c.JSON(&in); err != nil {
		return err
	}
	name, _ := c.NewName() // the service reports a bad name
	old, err := g.hashList(c)
	if err != nil && domain.KindOf(err) != domain.NotFound {
		return err
	}
	if old.Space != c.Slug() { // the service refuses the name of a server-wide list
		old.Version = 0
	}
	match, err := requiredMatch(c, old.Version)
	if err != nil {
		return err
	}

	status := http.StatusOK
	if old.Version == 0 {
		status = http.StatusCreated
		c.SetRetryNote(status)
	}

	l, err := g.saveHashList(c, name, domain.HashListSettings(in), match)
	if err != nil {
		return err
	}
	return g.sendSavedHashList(c, status, &l)
}

func (g *Handlers) sendSavedHashList(c *edge.Call, status int, l *domain.HashList) error {
	c.SetETag(l.Version)
	return c.Reply(status, new(hashListOf(l, g.NameLookup(c))))
}

func (g *Handlers) saveHashList(c *edge.Call, name string, s domain.HashListSettings,
	match uint64) (l domain.HashList, err error) {
	cmd := domain.SaveHashList{
		By:               c.Caller.Principal(),
		Space:            c.Slug(),
		Name:             name,
		HashListSettings: s,
		IfMatch:          match,
	}
	if cmd.Meta, err = c.Meta(); err == nil {
		l, err = g.Services.HashLists.SaveHashList(c.Context(), cmd)
	}
	return l, domain.Wrap("gateway.saveHashList", err)
}

// DeleteHashList deletes a list with its versions.
func (g *Handlers) DeleteHashList(c *edge.Call) error {
	match, err := c.IfMatchOrAny()
	if err == nil {
		err = g.deleteHashList(c, match)
	}
	if err == nil {
		c.SetStatusCode(http.StatusNoContent)
	}
	return err
}

func (g *Handlers) deleteHashList(c *edge.Call, match uint64) (err error) {
	cmd := domain.DeleteHashList{By: c.Caller.Principal(), Space: c.Slug(), IfMatch: match}
	if cmd.Name, err = c.PathName(); err != nil {
		return err
	}
	if cmd.Meta, err = c.Meta(); err != nil {
		return err
	}
	return domain.Wrap("gateway.deleteHashList", g.Services.HashLists.DeleteHashList(c.Context(), cmd))
}

// ExportHashes streams a version of a list as a text file.
func (g *Handlers) ExportHashes(c *edge.Call) error {
	l, err := g.hashList(c)
	if err != nil {
		return err
	}
	asked, err := c.Query("version")
	if err != nil {
		return err
	}
	version, err := strconv.ParseUint(cmp.Or(asked, strconv.FormatUint(l.Version, 10)), 10, 64)
	if err != nil {
		return domain.InvalidField("version", "The version must be a positive number.")
	}
	hashes, err := g.Services.HashLists.Hashes(c.Context(), &l, version)
	if err != nil {
		return domain.Wrap("gateway.ExportHashes", err)
	}
	c.SetETag(version)
	c.SetContentType("text/plain; charset=utf-8")
	c.Response.Header.Set("Content-Disposition", fmt.Sprintf(`attachment; filename="%s-v%d.txt"`, l.Name, version))
	c.SetBodyStreamWriter(func(w *bufio.Writer) { _ = hashlist.Write(w, hashes) }) // fails only if the client has left
	return nil
}

// A hashChange is a request to change the hashes of the list in the path.
type hashChange struct {
	mode, bare        string // as the caller wrote them
	skip, unconfirmed bool
	field             string // that errors about the file name
	file              []byte // a list or an image
	match             uint64
	clears            bool // the caller has asked for no hashes, in a way that a failed download does not
}

// ChangeHashes adds, removes or replaces the hashes of a list.
func (g *Handlers) ChangeHashes(c *edge.Call) error {
	mode, errMode := c.Query("mode")
	bare, errType := c.Query("type")
	skip, errSkip := queryFlag(c, "skip")
	unconfirmed, errUnconfirmed := queryFlag(c, "unconfirmed")
	match, errMatch := c.IfMatchOrAny()
	file, clears, errBody := hashesBody(c)
	if err := cmp.Or(errMode, errType, errSkip, errUnconfirmed, errMatch, errBody); err != nil {
		return err
	}
	// Earlier Go clients clear a list with an empty body. They always send both parameters, even with their defaults.
	clears = clears || (len(file) == 0 && bare != "" && string(c.QueryArgs().Peek("skip")) != "" &&
		string(c.Request.Header.ContentType()) == "application/octet-stream")
	out, err := g.changeHashes(c, &hashChange{mode, bare, skip, unconfirmed, "hashes", file, match, clears})
	if err != nil {
		return err
	}
	c.SetETag(out.List.Version)
	return c.Reply(http.StatusOK, &out)
}

func queryFlag(c *edge.Call, name string) (bool, error) {
	value, err := c.Query(name)
	if value != "" && value != "true" && value != "false" {
		err = domain.InvalidField(name, "The value must be true or false.")
	}
	return value == "true", err
}

// hashesBody returns the file that a request sends as its body, or as lines in JSON.
func hashesBody(c *edge.Call) (file []byte, emptyArray bool, err error) {
	if file, err := c.Body("text/plain", "text/csv", "application/octet-stream", "image/jpeg", "image/png", "image/gif",
		"image/webp"); domain.KindOf(err) != domain.Unsupported {
		return file, false, err
	}
	var in api.Hashes
	if err := c.JSON(&in); err != nil {
		return nil, false, err
	}
	if in.Hashes == nil {
		return nil, false, domain.InvalidField("hashes", "The hashes are required. Send [] for none.")
	}
	return []byte(strings.Join(in.Hashes, "\n")), len(in.Hashes) == 0, nil
}

func (g *Handlers) changeHashes(c *edge.Call, in *hashChange) (out api.ChangedHashes, err error) {
	cmd := domain.ChangeHashes{Mode: domain.HashMode(cmp.Or(in.mode, string(domain.AddHashes))), IfMatch: in.match}
	if !slices.Contains([]domain.HashMode{domain.AddHashes, domain.RemoveHashes, domain.ReplaceHashes}, cmd.Mode) {
		return out, domain.InvalidField("mode", "The mode must be add, remove or replace.")
	}
	file, err := g.readHashes(c, in)
	cmd.Hashes = file.Hashes
	switch {
	case err != nil:
		return out, err
	case !in.skip && file.Invalid > 0:
		return out, file.Check(in.field)
	case cmd.Mode == domain.ReplaceHashes && len(file.Hashes) == 0 && !in.clears:
		return out, errNoHashes(c, in.field)
	}
	out, err = g.applyHashes(c, cmd)
	out.Ignored = file.Ignored
	out.Unconfirmed = file.Unconfirmed
	out.Invalid = file.Invalid
	for _, p := range file.Problems {
		out.Refused = append(out.Refused, api.ListNote(p))
	}
	return out, err
}

func errNoHashes(c *edge.Call, field string) error {
	if c.Route.Page {
		return domain.InvalidField(field, "Nothing was saved, because no line contains an image hash.")
	}
	return domain.InvalidField(field,
		`Nothing was saved, because no line contains an image hash. To clear the list, send {"hashes": []} as JSON.`)
}

// maxHashText limits a list that was sent compressed.
const maxHashText = 32 << 20

// readHashes parses a list, or hashes an image without storing it.
func (g *Handlers) readHashes(c *edge.Call, in *hashChange) (f hashlist.File, err error) {
	bare, err := hashlist.ParseType(in.bare)
	if err != nil {
		return f, err
	}
	if hashlist.IsImage(in.file) {
		img, err := g.Services.ImageDecoder.InspectImage(c.Context(), in.file)
		return hashlist.File{Hashes: img.Hashes()}, err
	}
	text, err := textfile.Open(bytes.NewReader(in.file), "")
	limited := &io.LimitedReader{R: text, N: maxHashText + 1}
	if err == nil {
		unconfirmed := in.unconfirmed || in.mode == string(domain.RemoveHashes)
		f, err = hashlist.Parse(limited, hashlist.Options{Bare: bare, Unconfirmed: unconfirmed})
	}
	if limited.N == 0 {
		err = fmt.Errorf("it has more than %d MiB of text", maxHashText>>20)
	}
	if err != nil {
		return f, domain.InvalidField(in.field, "The list could not be read: %v.", err)
	}
	return f, nil
}

func (g *Handlers) applyHashes(c *edge.Call, cmd domain.ChangeHashes) (out api.ChangedHashes, err error) {
	if cmd.Name, err = c.PathName(); err != nil {
		return out, err
	}
	cmd.Meta, cmd.By, cmd.Space = c.FreshMeta(), c.Caller.Principal(), c.Slug()
	changed, err := g.Services.HashLists.ChangeHashes(c.Context(), cmd)
	changed.List.Versions = nil
	return api.ChangedHashes{
		List:    hashListOf(&changed.List, g.NameLookup(c)),
		Added:   changed.Added,
		Removed: changed.Removed,
	}, domain.Wrap("gateway.applyHashes", err)
}

// RestoreHashList makes the hashes of an earlier version the next version.
func (g *Handlers) RestoreHashList(c *edge.Call) error {
	var in api.HashListRestore
	match, err := c.IfMatchOrAny()
	if err = cmp.Or(c.JSON(&in), err); err != nil {
		return err
	}
	out, err := g.restoreHashList(c, in.Version, match)
	if err != nil {
		return err
	}
	c.SetETag(out.List.Version)
	return c.Reply(http.StatusOK, &out)
}

func (g *Handlers) restoreHashList(c *edge.Call, version, match uint64) (api.ChangedHashes, error) {
	if version == 0 {
		return api.ChangedHashes{}, domain.InvalidField("version", "The version must be a positive number.")
	}
	c.AuditAction("hash_list.restore")
	c.AuditDetail("restored", strconv.FormatUint(version, 10))
	return g.applyHashes(c, domain.ChangeHashes{Restore: version, IfMatch: match})
}
