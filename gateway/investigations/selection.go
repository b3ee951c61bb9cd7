package investigations

import (
	"cmp"
	"net/http"
	"slices"
	"strings"
	"time"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// errNothingSelected is shown above the results, so that the moderator can correct the selection.
var errNothingSelected = domain.Errorf(domain.Invalid, nothingSelected)

// Selects reports whether a result's checkbox is checked.
func (a address) Selects(id domain.ID) bool {
	if a.Browses() {
		return slices.Contains(a.Only, id)
	}
	return !slices.Contains(a.Except, id) && (len(a.Only) == 0 || slices.Contains(a.Only, id))
}

// submitSelection moves the checkboxes of one page of results into the search's URL, so that the selection survives
// paging without scripts. It redirects to the next page or to the confirmation.
func (g *Handlers) submitSelection(c *edge.Call, form *edge.Form) error {
	var faults domain.Fields
	a, err := parseAddress(c, form.Get)
	shown := parseIDs(&faults, form.Get("shown"))
	checked := parseIDs(&faults, strings.Join(form.Values["id"], " "))
	without := func(ids, others []domain.ID) []domain.ID {
		return slices.DeleteFunc(slices.Clone(ids), func(id domain.ID) bool { return slices.Contains(others, id) })
	}
	a.Except = append(without(a.Except, shown), without(shown, checked)...)
	a.Only = append(without(a.Only, shown), checked...)
	rest := form.Values["rest"] != nil && !a.Browses()
	if a.Browses() { // nothing was preselected, so nothing was spared
		a.Only = checked
		a.Except = nil
	} else if rest {
		a.Only = nil
	}
	err = cmp.Or(err, faults.Err())
	switch {
	case err != nil:
	case len(a.Only) == 0 && !rest:
		err = errNothingSelected
	case len(a.URL()) > maxAddress:
		err = domain.Errorf(domain.Invalid, "This selection is too long for a URL. Narrow the search instead.")
	case form.Values["before"] != nil:
		return c.SeeOther(a.URL("before", form.Get("before")) + "#results")
	default:
		return c.SeeOther(a.URL("confirm", form.Get("bulk"), "at", form.Get("at")))
	}
	return g.showResults(c, a, err)
}

// confirmView is the confirmation of a bulk action.
type confirmView struct {
	domain.InvestigationResult
	Search   address
	Back     string
	Removes  bool
	Preview  domain.BulkPreview
	Policies []domain.Policy
}

// confirmBulk counts what an action would change. It leaves out content written after the results were shown (?at=).
func (g *Handlers) confirmBulk(c *edge.Call, a address) error {
	if a.Browses() && len(a.Only) == 0 {
		return g.showResults(c, a, errNothingSelected)
	}

	v := &confirmView{
		Search:   a,
		Back:     a.URL(),
		Policies: g.Policies(c.Slug()).Policies,
		Removes:  domain.BulkKind(c.QueryArgs().Peek("confirm")) == domain.BulkRemove,
	}
	shownAt, _ := time.Parse(time.RFC3339, string(c.QueryArgs().Peek("at")))
	if shownAt = cmp.Or(shownAt, c.At); a.To.IsZero() || a.To.After(shownAt) {
		v.Search.To = shownAt
	}
	r, err := g.search(c, &api.InvestigationSearch{
		InvestigationFilter: v.Search.searchable().InvestigationFilter,
		Key:                 pageSearchKey,
	})
	if domain.KindOf(err) == domain.Invalid {
		a.Except = nil // a spared result may have been erased, and would fail every later search
	} else if err == nil && r.Matched == 0 && r.Coverage.Complete {
		err = errNothingSelected
	}
	if err != nil {
		return g.showResults(c, a, err)
	}
	if string(c.QueryArgs().Peek("confirm")) == "teach" {
		return g.confirmTeaching(c, &r, v.Back)
	}
	v.InvestigationResult = r
	v.Preview = r.Review
	if v.Removes {
		v.Preview = r.Remove
	}
	return g.render(c, http.StatusOK, "investigate_confirm.html", web.View{Title: "Bulk action", Data: v})
}
