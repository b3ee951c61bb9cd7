package people

import (
	"net/http"
	"net/url"
	"slices"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// sortNames are the values of the page's "sort" parameter.
var sortNames = [...]string{
	domain.PeopleNewest:         "",
	domain.PeopleMostActive:     "activity",
	domain.PeopleRecentlyActive: "recent",
}

// listView is the data of the user search page.
type listView struct {
	Text, Who, Sort string
	Emails          bool // the search includes email addresses
	People          []api.Person
	Activity        map[domain.ID]domain.PersonActivity
}

// URL returns the address of the same search with the given filter and order.
func (l listView) URL(who, sort string) string {
	q := url.Values{}
	for name, value := range map[string]string{"q": l.Text, "who": who, "sort": sort} {
		if value != "" {
			q.Set(name, value)
		}
	}
	u := url.URL{Path: "/people", RawQuery: q.Encode()}
	return u.String()
}

// ListPage shows accounts with their activity. An unknown order lists the newest accounts first.
func (g *Handlers) ListPage(c *edge.Call) error {
	f, who, err := parseFilter(c)
	if err != nil {
		return err
	}
	text, err := c.Query("q")
	if err != nil {
		return err
	}
	sort, err := c.Query("sort")
	if err != nil {
		return err
	}

	f.Order = domain.PeopleOrder(max(slices.Index(sortNames[:], sort), 0))
	f.WithActivity = true
	found, page, err := g.find(c, f, who)
	if err != nil {
		return err
	}

	out := listView{Text: text, Who: who, Sort: sortNames[f.Order], Emails: f.Emails, Activity: found.Activity}
	for i := range found.People {
		if g.IsPageAccount(c.Context(), &found.People[i]) {
			continue
		}
		person, err := g.personWithErasure(c, &found.People[i])
		if err != nil {
			return err
		}
		out.People = append(out.People, person)
	}
	v := web.View{Title: "People", Tab: who, Data: &out}
	web.Links(c, &v, out.URL(who, out.Sort), page, found.Next)
	return g.Render(c, http.StatusOK, "people.html", v)
}
