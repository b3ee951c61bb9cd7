package rules

import (
	"net/http"
	"slices"
	"strconv"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
	"ticketing/internal/text/lists"
)

func namedListOf(l *domain.NamedList, called func(domain.ID) string) api.NamedList {
	out := api.NamedList{
		Name:        l.Name,
		Space:       l.Space,
		Kind:        l.Kind,
		Description: l.Description,
		ETag:        etagOf(l.Version),
		ListVersion: listVersionOf(l.ListVersion, called),
		UsedBy:      l.UsedBy,
	}
	for _, v := range l.Versions {
		out.Versions = append(out.Versions, listVersionOf(v, called))
	}
	return out
}

func listVersionOf(v domain.ListVersion, called func(domain.ID) string) api.ListVersion {
	return api.ListVersion{Version: v.Version, Count: v.Count, At: v.At, By: v.By, ByName: called(v.By)}
}

// namedLists returns the lists that the rules of the request's space may use.
func (g *Handlers) namedLists(c *edge.Call) ([]api.NamedList, error) {
	all, err := g.Services.RuleEditor.NamedLists(c.Context(), c.Slug())
	out := make([]api.NamedList, len(all))
	called := g.NameLookup(c)
	for i := range all {
		out[i] = namedListOf(&all[i], called)
	}
	return out, domain.Wrap("gateway.namedLists", err)
}

// namedList returns the list in the path.
func (g *Handlers) namedList(c *edge.Call) (l domain.NamedList, err error) {
	name, err := c.PathName()
	if err != nil {
		return l, err
	}
	l, err = g.Services.RuleEditor.NamedList(c.Context(), c.Slug(), name)
	return l, domain.Wrap("gateway.namedList", err)
}

// listEntries reads a version of a list, given as a number. The empty string is the current version.
func (g *Handlers) listEntries(c *edge.Call, l *domain.NamedList, version string) (domain.ListVersion, []string, error) {
	i := slices.IndexFunc(l.Versions, func(v domain.ListVersion) bool {
		return version == "" || version == strconv.FormatUint(v.Version, 10)
	})
	if i < 0 {
		return domain.ListVersion{}, nil, domain.Errorf(domain.NotFound, "This version of the list was not found.")
	}
	text, err := g.Services.Plugins.List(c.Context(), l.Versions[i].Digest)
	return l.Versions[i], domain.ListEntries(text), domain.Wrap("gateway.listEntries", err)
}

// requestedList returns the list in the path, with the entries of the version in the query.
func (g *Handlers) requestedList(c *edge.Call) (out api.NamedList, err error) {
	l, err := g.namedList(c)
	if err != nil {
		return out, err
	}
	version, err := c.Query("version")
	if err != nil {
		return out, err
	}
	var entries []string
	if l.ListVersion, entries, err = g.listEntries(c, &l, version); err != nil {
		return out, err
	}
	out = namedListOf(&l, g.NameLookup(c))
	out.Entries, out.UsedBy = lists.AsTyped(entries), edge.OrEmpty(out.UsedBy)
	return out, nil
}

// ListNamedLists returns the lists that the rules of the request's space may use, without their entries.
func (g *Handlers) ListNamedLists(c *edge.Call) error {
	all, err := g.namedLists(c)
	return c.Respond(api.List[api.NamedList]{Items: all}, err)
}

// GetNamedList returns a list with its entries, its versions and the rules that use it.
func (g *Handlers) GetNamedList(c *edge.Call) error {
	out, err := g.requestedList(c)
	if err != nil {
		return err
	}
	c.SetETag(out.Version)
	return c.Reply(http.StatusOK, &out)
}

// PutNamedList creates a list or replaces its entries.
func (g *Handlers) PutNamedList(c *edge.Call) error {
	var in api.NamedListChange
	if err := c.JSON(&in); err != nil {
		return err
	}
	if in.Entries == nil {
		return domain.InvalidField("entries", "The entries are required. Send [] for an empty list.")
	}
	name, _ := c.NewName() // the service reports a bad name
	old, err := g.namedList(c)
	if err != nil && domain.KindOf(err) != domain.NotFound {
		return err
	}
	cmd := domain.SaveNamedList{Name: name, Kind: in.Kind, Description: in.Description}
	if old.Space != c.Slug() { // the service refuses the name of a server-wide list
		old.Version = 0
	}
	if cmd.IfMatch, err = requiredMatch(c, old.Version); err != nil {
		return err
	}
	var before []string
	if old.Version > 0 {
		if _, before, err = g.listEntries(c, &old, ""); err != nil {
			return err
		}
	}
	replace := &api.RuleListChange{Mode: "replace", Entries: in.Entries, Skip: in.Skip}
	entries, read, err := applyListChange(replace, in.Kind, before, listLimit(c, domain.MaxNamedList))
	if err != nil {
		return err
	}

	outcome := listOutcome{Status: http.StatusOK, Refused: notesOf(read.Refused), Warnings: notesOf(read.Warned)}
	if old.Version == 0 {
		outcome.Status = http.StatusCreated
	}
	c.SetRetryNote(outcome)

	l, err := g.saveNamedList(c, cmd, entries)
	if err != nil {
		return err
	}
	return g.sendSavedList(c, &l, outcome)
}

// listOutcome is the part of the response of PutNamedList that does not follow from the saved list.
type listOutcome struct {
	Status   int            `json:"status"`
	Refused  []api.ListNote `json:"refused"`
	Warnings []api.ListNote `json:"warnings"`
}

func (g *Handlers) sendSavedList(c *edge.Call, l *domain.NamedList, outcome listOutcome) error {
	out := namedListOf(l, g.NameLookup(c))
	out.Versions = nil
	out.Refused = outcome.Refused
	out.Warnings = outcome.Warnings
	c.SetETag(l.Version)
	return c.Reply(outcome.Status, &out)
}

func (g *Handlers) saveNamedList(c *edge.Call, cmd domain.SaveNamedList, entries []string) (l domain.NamedList,
	err error) {
	if cmd.Meta, err = c.Meta(); err != nil {
		return l, err
	}
	cmd.By, cmd.Space, cmd.Text = c.Caller.Principal(), c.Slug(), domain.ListText(entries)
	err = g.BacktestBeforeSaving(c, web.RuleChange{
		Space: cmd.Space,
		Name:  cmd.Name,
		Draft: func() (domain.DryRun, error) {
			draft := domain.DraftList{Name: cmd.Name, Kind: cmd.Kind, Description: cmd.Description, Text: string(cmd.Text)}
			return domain.DryRun{Lists: []domain.DraftList{draft}}, nil
		},
	})
	if err != nil {
		return l, err
	}
	l, err = g.Services.RuleEditor.SaveNamedList(c.Context(), cmd)
	return l, domain.Wrap("gateway.saveNamedList", err)
}

// DeleteNamedList deletes a list that no rule uses.
func (g *Handlers) DeleteNamedList(c *edge.Call) error {
	match, err := c.IfMatchOrAny()
	if err == nil {
		err = g.deleteNamedList(c, match)
	}
	if err == nil {
		c.SetStatusCode(http.StatusNoContent)
	}
	return err
}

func (g *Handlers) deleteNamedList(c *edge.Call, match uint64) (err error) {
	cmd := domain.DeleteNamedList{By: c.Caller.Principal(), Space: c.Slug(), IfMatch: match}
	if cmd.Name, err = c.PathName(); err != nil {
		return err
	}
	if cmd.Meta, err = c.Meta(); err != nil {
		return err
	}
	return domain.Wrap("gateway.deleteNamedList", g.Services.RuleEditor.DeleteNamedList(c.Context(), cmd))
}
