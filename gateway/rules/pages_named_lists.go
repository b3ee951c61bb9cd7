package rules

import (
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
	"ticketing/internal/rules/ruleconfig"
	"ticketing/internal/text/lists"
)

const namedListsPath = "/moderation/lists"

const staleList = "Someone else changed this list after you opened it, so nothing was saved. " +
	"Download the newest version to compare, or save again to replace it."

// namedListForm holds the fields of the form that creates or edits a list.
type namedListForm struct {
	Name, Kind, Description, Text string
	Long                          bool // the entries are too many for a text area, so Text holds only additions
	Replace, Skip                 bool
	HadFile                       bool // the form was refused, and browsers forget the chosen file
	CanSkip                       bool // the form was refused because of its entries
}

func readListForm(f *edge.Form, faults *web.FormErrors) namedListForm {
	return namedListForm{
		Name:        strings.TrimSpace(f.Get("name")),
		Kind:        f.Get("kind"),
		Description: strings.TrimSpace(f.Get("description")),
		Text:        f.Get("entries"),
		Long:        f.Get("long") != "",
		Replace:     f.Get("replace") != "",
		Skip:        f.Get("skip") != "",
		HadFile:     f.FileName != "",
		CanSkip:     f.Get("skip") != "" || faults.Of("entries") != "" || faults.Of("file") != "",
	}
}

// namedListsPage shows one list.
type namedListsPage struct {
	List     api.NamedList
	Form     namedListForm
	ReadOnly bool // a server-wide list, seen from a space
	Warnings []lists.Note
}

// allListsPage is the index of word, domain and image lists.
type allListsPage struct {
	Words     []api.NamedList
	Images    []api.HashList
	Plugins   []pluginCard // with lists of their own, for an operator
	ForImages bool         // Form is a hashListForm, and not a namedListForm
	Form      any
	List      api.HashList // always empty; the forms share their fields with the pages of a list
	Operator  bool         // may create a restricted list
}

// AllListsPage shows the lists that apply in the space, and a form for a new one of the kind that the path selects.
func (g *Handlers) AllListsPage(c *edge.Call) error {
	return g.showAllLists(c, http.StatusOK, &edge.Form{}, nil)
}

func (g *Handlers) showAllLists(c *edge.Call, status int, sent *edge.Form, f *web.FormErrors) error {
	words, err := g.namedLists(c)
	if err != nil {
		return err
	}
	images, err := g.hashLists(c)
	if err != nil {
		return err
	}
	p := allListsPage{Words: words, Images: images, Form: readListForm(sent, f), Operator: c.IsOperator()}
	if p.ForImages = c.Route.Pattern == hashListsPath; p.ForImages {
		p.Form = readHashListForm(sent)
	}
	if c.MayOpen("/plugins/{name}/lists", c.Slug()) {
		if p.Plugins, _, err = g.pluginCards(c); err != nil {
			return err
		}
		p.Plugins = slices.DeleteFunc(p.Plugins, func(card pluginCard) bool { return !card.HasLists() })
	}
	return g.Render(c, status, "named_lists.html", web.View{Title: "Lists", Errors: f, Data: &p})
}

// CreateListForm creates a list.
func (g *Handlers) CreateListForm(c *edge.Call, f *edge.Form) error {
	in := readListForm(f, nil)
	entries, err := in.entries(c, f, nil)
	if err == nil {
		cmd := domain.SaveNamedList{Name: in.Name, Kind: in.Kind, Description: in.Description}
		_, err = g.saveNamedList(c, cmd, entries)
	}
	if err != nil {
		return g.RedisplayForm(c, err, func(status int,
			fs *web.FormErrors) error {
			return g.showAllLists(c, status, f, fs)
		})
	}
	return web.RedirectWithFlash(c, namedListsPath+"/"+in.Name+web.InSpace(c.Slug()), "list-created")
}

// entries returns the entries that a form asks for: those of the text area, followed by those of the file.
func (in *namedListForm) entries(c *edge.Call, f *edge.Form, stored []string) (entries []string, _ error) {
	p := listParser{in.Kind, listLimit(c, domain.MaxNamedList), in.Skip, stored}
	if !in.HadFile || !in.Replace {
		typed, err := p.parse("entries", in.Text)
		if err != nil {
			return nil, err
		}
		web.CountSkipped(c, typed.Skipped)
		entries = typed.Entries
		if in.Long {
			entries = union(lists.AsTyped(stored), entries)
		}
	}
	if !in.HadFile {
		return storedEntries(in.Kind, entries, stored), nil
	}
	text, err := uploadedList(f)
	if err != nil {
		return nil, err
	}
	file, err := p.parse("file", text)
	if err != nil {
		return nil, err
	}
	if len(file.Entries) == 0 {
		return nil, noEntriesIn(file)
	}
	web.CountSkipped(c, file.Skipped)
	return storedEntries(in.Kind, union(entries, file.Entries), stored), nil
}

func noEntriesIn(file *lists.List) error {
	if file.Skipped == (lists.Skipped{}) {
		return domain.InvalidField("file", "The file contains no entries.")
	}
	return domain.InvalidField("file", "The file contains no entries, because none of its rules blocks a whole domain.")
}

// NamedListPage shows a list for editing, with the rules that use it and its versions.
func (g *Handlers) NamedListPage(c *edge.Call) error {
	return g.showNamedList(c, http.StatusOK, nil, nil)
}

func (g *Handlers) showNamedList(c *edge.Call, status int, sent *edge.Form, f *web.FormErrors) error {
	l, err := g.namedList(c)
	if err != nil {
		return err
	}
	_, entries, err := g.listEntries(c, &l, "")
	if err != nil {
		return err
	}
	p := namedListsPage{
		List:     namedListOf(&l, g.NameLookup(c)),
		ReadOnly: l.Space != c.Slug(),
		Form:     namedListForm{Description: l.Description, Text: lists.Text(entries)},
	}
	if len(p.Form.Text) > maxEditableList {
		p.Form.Text = ""
		p.Form.Long = true
	} else if l.Kind == domain.ListWords {
		p.Warnings = lists.WordWarnings(entries)
	}
	if sent != nil && sent.Values.Has("entries") {
		p.Form = readListForm(sent, f)
	}
	p.Form.Kind = l.Kind
	view := web.View{Title: l.Name, Quoted: true, Errors: f, Data: &p}
	offerUndo(c, &view, namedListsPath+"/"+l.Name, map[string]string{"version": strconv.FormatUint(l.Version, 10)})
	return g.Render(c, status, "named_list.html", view)
}

// NamedListForm saves a list, restores one of its versions, or deletes it.
func (g *Handlers) NamedListForm(c *edge.Call) error {
	name, f, err := c.NamedForm()
	if err != nil {
		return err
	}
	match, err := edge.FormVersion(f)
	if err == nil && f.Get("delete") != "" {
		err = g.deleteNamedList(c, match)
	} else if err == nil {
		_, err = g.editNamedList(c, f, match)
	}
	if domain.KindOf(err) == domain.Precondition {
		err = domain.Errorf(domain.Precondition, staleList)
	}
	if err != nil {
		return g.RedisplayForm(c, err, func(status int,
			fs *web.FormErrors) error {
			return g.showNamedList(c, status, f, fs)
		})
	}

	if f.Get("delete") != "" {
		return web.RedirectWithFlash(c, namedListsPath+web.InSpace(c.Slug()), "deleted")
	}
	if len(web.DroppedEntries(c)) > 0 {
		return g.showNamedList(c, http.StatusOK, nil, nil)
	}
	return redirectToSavedList(c, namedListsPath+"/"+name, url.Values{})
}

func (g *Handlers) editNamedList(c *edge.Call, f *edge.Form, match uint64) (domain.NamedList, error) {
	l, err := g.namedList(c)
	if err != nil {
		return l, err
	}
	cmd := domain.SaveNamedList{Name: l.Name, Kind: l.Kind, Description: l.Description, IfMatch: match}
	_, entries, err := g.listEntries(c, &l, f.Get("restore"))
	if err != nil {
		return l, err
	}
	if f.Get("restore") != "" {
		return g.saveNamedList(c, cmd, entries)
	}
	if f.Values.Has("more") {
		// The undo button only adds entries, so it overwrites no later change.
		cmd.IfMatch = l.Version
		add := &api.RuleListChange{Mode: "add", Entries: f.Values["more"]}
		if entries, _, err = applyListChange(add, l.Kind, entries, listLimit(c, domain.MaxNamedList)); err != nil {
			return l, err
		}
		return g.saveNamedList(c, cmd, entries)
	}

	in := readListForm(f, nil)
	in.Kind = l.Kind
	cmd.Description = in.Description
	if entries, err = in.entries(c, f, entries); err != nil {
		return l, err
	}

	conditions, err := g.Services.RuleEditor.Conditions(c.Context(), c.Slug())
	if err != nil {
		return l, domain.Wrap("gateway.editNamedList", err)
	}
	if !ruleconfig.AllowsByList(conditions.Config, l.Name) {
		entries = web.PruneList(c, l.Kind, entries)
	}
	return g.saveNamedList(c, cmd, entries)
}

// NamedListFile returns a version of a list as a text file, which the page can import again.
func (g *Handlers) NamedListFile(c *edge.Call) error {
	l, err := g.requestedList(c)
	if err != nil {
		return err
	}
	sendListFile(c, fmt.Sprintf("%s-v%d", l.Name, l.Version), l.Entries)
	return nil
}

func sendListFile(c *edge.Call, name string, entries []string) {
	c.SetContentType("text/plain; charset=utf-8")
	c.Response.Header.Set("Content-Disposition", `attachment; filename="`+name+`.txt"`)
	c.SetBodyString(lists.Text(entries))
}
