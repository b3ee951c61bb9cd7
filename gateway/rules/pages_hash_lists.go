package rules

import (
	"net/http"
	"strconv"
	"strings"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

const hashListsPath = "/moderation/hash-lists"

// hashListsPage shows one list.
type hashListsPage struct {
	List     api.HashList
	Form     hashListForm
	ReadOnly bool
	Changed  *api.ChangedHashes // by the form that was just sent
}

// Skipped returns the number of lines that the last change has left out.
func (p *hashListsPage) Skipped() int { return p.Changed.Ignored + p.Changed.Invalid }

// hashListForm holds the fields of the forms, to show them again after an error.
type hashListForm struct {
	Name, Description, Action              string
	Hashes, Mode, Type                     string
	Restricted, Skip, Unconfirmed, HadFile bool
}

func readHashListForm(f *edge.Form) hashListForm {
	return hashListForm{
		Name:        strings.TrimSpace(f.Get("name")),
		Description: strings.TrimSpace(f.Get("description")),
		Action:      f.Get("action"),
		Hashes:      f.Get("hashes"),
		Mode:        f.Get("mode"),
		Type:        f.Get("type"),
		Restricted:  f.Get("restricted") != "",
		Skip:        f.Get("skip") != "",
		Unconfirmed: f.Get("unconfirmed") != "",
		HadFile:     f.FileName != "",
	}
}

func (g *Handlers) saveHashListForm(c *edge.Call, in *hashListForm, match uint64) error {
	s := domain.HashListSettings{Description: in.Description, Restricted: in.Restricted}
	err := s.Action.UnmarshalText([]byte(in.Action))
	if err == nil {
		_, err = g.saveHashList(c, in.Name, s, match)
	}
	return err
}

// CreateHashListForm creates an empty list.
func (g *Handlers) CreateHashListForm(c *edge.Call) error {
	f, err := c.Form()
	if err != nil {
		return err
	}
	in := readHashListForm(f)
	if err := g.saveHashListForm(c, &in, 0); err != nil {
		return g.RedisplayForm(c, err, func(status int,
			fs *web.FormErrors) error {
			return g.showAllLists(c, status, f, fs)
		})
	}
	return web.RedirectWithFlash(c, hashListsPath+"/"+in.Name+web.InSpace(c.Slug()), "list-saved")
}

// HashListPage shows a list with its settings and versions.
func (g *Handlers) HashListPage(c *edge.Call) error {
	return g.showHashList(c, http.StatusOK, &hashListsPage{}, nil)
}

func (g *Handlers) showHashList(c *edge.Call, status int, p *hashListsPage, f *web.FormErrors) error {
	l, err := g.hashList(c)
	if err != nil {
		return err
	}
	p.List, p.ReadOnly = hashListOf(&l, g.NameLookup(c)), l.CheckChange(c.Caller.Principal(), c.Slug()) != nil
	if p.Form.Action == "" {
		p.Form.Description, p.Form.Action = l.Description, l.Action.String()
	}
	return g.Render(c, status, "hash_list.html", web.View{Title: l.Name, Quoted: true, Errors: f, Data: p})
}

// HashListForm changes the hashes or the settings of a list, restores one of its versions, or deletes it.
func (g *Handlers) HashListForm(c *edge.Call) error {
	name, f, err := c.NamedForm()
	if err != nil {
		return err
	}
	p := &hashListsPage{Form: readHashListForm(f)}
	p.Form.Name = name
	next := hashListsPath + "/" + name
	notice := "list-saved"
	match, err := edge.FormVersion(f)
	switch {
	case err != nil:
	case f.Get("delete") != "":
		next, notice, err = hashListsPath, "deleted", g.deleteHashList(c, match)
	case f.Get("restore") != "":
		version, _ := strconv.ParseUint(f.Get("restore"), 10, 64) // 0 is refused
		_, err = g.restoreHashList(c, version, match)
	case p.Form.Action != "":
		err = g.saveHashListForm(c, &p.Form, match)
	default:
		var changed api.ChangedHashes
		if changed, err = g.changeHashesForm(c, f, &p.Form, match); err == nil { // the result has counts to show
			return g.showHashList(c, http.StatusOK, &hashListsPage{Changed: &changed}, nil)
		}
	}
	if err != nil {
		return g.RedisplayForm(c, err, func(status int,
			fs *web.FormErrors) error {
			return g.showHashList(c, status, p, fs)
		})
	}
	return web.RedirectWithFlash(c, next+web.InSpace(c.Slug()), notice)
}

func (g *Handlers) changeHashesForm(c *edge.Call, f *edge.Form, in *hashListForm,
	match uint64) (api.ChangedHashes, error) {
	change := &hashChange{
		mode:        in.Mode,
		bare:        in.Type,
		skip:        in.Skip,
		unconfirmed: in.Unconfirmed,
		field:       "hashes",
		file:        []byte(in.Hashes),
		match:       domain.AnyMatch,
	}
	typed := strings.TrimSpace(in.Hashes) != ""
	switch {
	case typed == in.HadFile:
		return api.ChangedHashes{}, domain.InvalidField("hashes", "Either enter hashes or choose a file.")
	case in.HadFile && len(f.File) == 0:
		return api.ChangedHashes{}, domain.InvalidField("file", "The file contains no entries.")
	case in.HadFile:
		change.field = "file"
		change.file = f.File
	}
	if in.Mode == string(domain.ReplaceHashes) { // only a replacement can undo what someone else has just done
		change.match = match
	}
	return g.changeHashes(c, change)
}
