package rules

import (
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

// maxEditableList is the size in bytes up to which a list is edited on the page. A longer list must be downloaded and
// uploaded as a file.
const maxEditableList = 200 << 10

// listsPage is the data of the page on which a rule's lists are viewed, edited and tested.
type listsPage struct {
	pluginTop
	All      []ruleconfig.List
	List     *ruleconfig.List // nil: the rule has none
	Count    int
	Text     string // the whole list, as stored or as submitted
	Long     bool   // too long to be shown
	More     string // entries to add
	Whole    bool   // the uploaded file replaces the list
	Skip     bool
	Warnings []lists.Note
	Takes    ruleconfig.Taken // which additional lists the rule supports
	New      api.RuleListChange
	First    string // the entries of the new list
}

// HasLists reports whether the rule has word or domain lists of its own, or can be given some.
func (p *pluginCard) HasLists() bool {
	return p.Rule != nil && !p.HasConditions() && (len(p.OwnLists()) > 0 || p.supportedLists().Lists)
}

// OwnLists returns the lists in the rule's config.
func (p *pluginCard) OwnLists() []ruleconfig.List { return ruleconfig.Lists(p.Rule.Config) }

// supportedLists returns what further lists the active version accepts.
func (p *pluginCard) supportedLists() ruleconfig.Taken {
	if v := p.Version(p.Rule.Active); v != nil && slices.Contains(v.Manifest.Capabilities, "match") {
		return ruleconfig.Takes(v.Manifest.Config)
	}
	return ruleconfig.Taken{}
}

// Actions returns the actions that a match in a new list can trigger.
func (p *listsPage) Actions() []string { return ruleconfig.Actions }

// Hint describes the entries that the list accepts.
func (p *listsPage) Hint() string {
	if p.List.Kind == ruleconfig.Domains {
		return "URLs, hosts files and ad blocker lists are also accepted."
	}
	return "Words and phrases. A trailing * matches any ending."
}

// ListsPage shows a rule's lists.
func (g *Handlers) ListsPage(c *edge.Call) error {
	p, err := g.listsPage(c, nil)
	if err != nil {
		return err
	}
	return g.showLists(c, http.StatusOK, p, nil)
}

func (g *Handlers) showLists(c *edge.Call, status int, p *listsPage, f *web.FormErrors) error {
	view := web.View{Title: "Lists: " + p.Title(), Tab: "plugins", Wide: true, Errors: f, Data: p}
	if p.List != nil {
		offerUndo(c, &view, "/plugins/"+p.Name+"/lists", map[string]string{
			"list":    strconv.Itoa(p.List.Set + 1),
			"kind":    p.List.Kind,
			"version": strconv.FormatUint(p.Rule.Changed, 10),
		})
	}
	return g.Render(c, status, "plugin_lists.html", view)
}

// listsPage loads the list that the URL or the form selects, or else the rule's first list.
func (g *Handlers) listsPage(c *edge.Call, f *edge.Form) (*listsPage, error) {
	top, err := g.pluginTop(c, "lists")
	if err != nil {
		return nil, err
	}
	p := &listsPage{pluginTop: top}
	p.Here += web.InSpace(c.Slug())
	if p.Rule == nil {
		return p, nil
	}
	p.Takes = p.supportedLists()
	name, kind, err := listInQuery(c)
	if err != nil {
		return nil, err
	}
	if f != nil && f.Get("mode") != "new" {
		name = f.Get("list")
		kind = f.Get("kind")
	}
	if p.All = ruleconfig.Lists(p.Rule.Config); len(p.All) == 0 {
		return p, nil
	}
	p.List = &p.All[0]
	if name != "" || kind != "" {
		if p.List, err = findList(p.Rule.Config, name, kind); err != nil {
			return nil, edge.NotFound()
		}
	}
	entries, err := g.entriesOf(c, p.List)
	if err != nil {
		return nil, err
	}
	p.Count = len(entries)
	if p.Text = lists.Text(entries); len(p.Text) > maxEditableList {
		p.Text = ""
		p.Long = true
	} else if p.List.Kind == ruleconfig.Words {
		p.Warnings = lists.WordWarnings(entries)
	}
	return p, nil
}

// ListFile returns a list as a download, in a format that can be uploaded again.
func (g *Handlers) ListFile(c *edge.Call) error {
	r, err := g.listedRule(c)
	if err != nil {
		return err
	}
	name, kind, err := listInQuery(c)
	if err != nil {
		return err
	}
	l, err := findList(r.Config, name, kind)
	if err != nil {
		return edge.NotFound()
	}
	entries, err := g.entriesOf(c, l)
	if err != nil {
		return err
	}
	sendListFile(c, r.Name+"-"+l.Kind, entries)
	return nil
}

// ListsForm creates a list, replaces its entries, or adds to them.
func (g *Handlers) ListsForm(c *edge.Call, f *edge.Form) error {
	done, err := g.saveList(c, f)
	if err == nil {
		return g.showSavedList(c, url.Values{"list": {done.List}, "kind": {done.Kind}})
	}
	return g.RedisplayForm(c, err, func(status int, fs *web.FormErrors) error {
		p, err := g.listsPage(c, f)
		if err != nil {
			return err
		}
		switch f.Get("mode") {
		case "replace":
			p.Text = f.Get("entries")
			p.Long = false
		case "new":
			p.New = api.RuleListChange{List: f.Get("list"), Kind: f.Get("kind"), Action: f.Get("onHit")}
			p.First = f.Get("first")
		default:
			p.More = f.Get("more")
			p.Whole = f.Get("whole") != ""
		}
		p.Skip = f.Get("skip") != ""
		return g.showLists(c, status, p, fs)
	})
}

func (g *Handlers) showSavedList(c *edge.Call, list url.Values) error {
	if len(web.DroppedEntries(c)) == 0 {
		name, _ := c.UserValue("name").(string)
		return redirectToSavedList(c, "/plugins/"+name+"/lists", list)
	}

	p, err := g.listsPage(c, &edge.Form{Values: list})
	if err != nil {
		return err
	}
	return g.showLists(c, http.StatusOK, p, nil)
}

func (g *Handlers) saveList(c *edge.Call, f *edge.Form) (*api.RuleListChanged, error) {
	match, err := edge.FormVersion(f)
	if err != nil {
		return nil, err
	}
	in, field, err := listChange(f)
	if err != nil {
		return nil, err
	}
	done, err := g.changeList(c, in, match)
	if e, ok := web.AsError(err); ok {
		fault := *e
		fault.Fields = slices.Clone(e.Fields)
		for i := range fault.Fields {
			fault.Fields[i].Field = field
		}
		return nil, &fault
	}
	return done, err
}

// listChange parses the list form. It also returns the name of the field that holds the entries.
func listChange(f *edge.Form) (in *api.RuleListChange, field string, err error) {
	in = &api.RuleListChange{List: f.Get("list"), Kind: f.Get("kind"), Mode: "add", Skip: f.Get("skip") != ""}
	if f.Get("hides") != "" { // the form has the "disguised" checkbox
		disguised := f.Get("disguised") != ""
		in.Disguised = &disguised
	}
	text := ""
	switch f.Get("mode") {
	case "replace":
		field = "entries"
		text = f.Get("entries")
		in.Mode = "replace"
	case "new": // a field named "action" would shadow form.action in scripts
		field = "first"
		text = f.Get("first")
		in.New = true
		in.Action = f.Get("onHit")
	default:
		field = "more"
		text = f.Get("more")
		if f.FileName == "" {
			break
		}
		file, err := uploadedList(f)
		if err != nil {
			return nil, "", err
		}
		field = "file"
		text = file + "\n" + text
		if f.Get("whole") != "" {
			in.Mode = "replace"
		}
	}
	testsAsItIs := field == "more" && slices.Contains(f.Values["backtest"], "only")
	if field != "entries" && !testsAsItIs && strings.TrimSpace(text) == "" {
		return nil, "", domain.InvalidField(field, "Enter one entry per line, or choose a file.")
	}
	in.Entries = []string{text}
	return in, field, nil
}

// Lists returns the lists in the active rule's config.
func (p *pluginView) Lists() []ruleconfig.List {
	if !p.Judges() {
		return nil
	}
	return ruleconfig.Lists(p.Rule.Config)
}
