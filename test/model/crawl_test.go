package model

import (
	"maps"
	"net/url"
	"slices"
	"strings"
	"sync"
)

// values returns what a route's path parameter can stand for. An unknown {id} gets every ID, so that a new route is
// crawled without a change here.
func (w *world) values(r route, name string, items []*item) []string {
	ids := map[string][]string{"webhooks": {w.webhookID}, "space": {blog, club}, "name": {"conditions"},
		"list": {"posts", "comments", "tickets"}, "policy": {taughtPolicy}, "category": {"help"}}
	for _, it := range items {
		ids["statements"] = append(ids["statements"], it.id)
		if id := w.heldTickets[it]; id != "" {
			ids["tickets"] = append(ids["tickets"], id)
		}
		if it.post == nil {
			ids["post"] = append(ids["post"], it.id)
		}
	}
	for _, t := range filter(w.tickets, func(t *ticket) bool { return t.item == nil || slices.Contains(items, t.item) }) {
		ids["tickets"] = append(ids["tickets"], t.id)
	}
	for _, p := range filter(w.people, func(p *person) bool { return p.id != "" && !p.operator() }) {
		ids["users"], ids["handle"] = append(ids["users"], p.id), append(ids["handle"], p.name)
	}
	for _, s := range w.sanctions {
		ids["sanctions"] = append(ids["sanctions"], s.id)
	}
	for _, u := range w.recalls {
		ids["recalls"] = append(ids["recalls"], u.id)
	}
	for _, u := range w.bulks {
		ids["actions"] = append(ids["actions"], u.id)
	}
	for _, u := range filter(w.uploads, func(u *upload) bool { return slices.Contains(items, u.item) }) {
		ids["images"], ids["size"] = append(ids["images"], u.id), []string{"blurred"}
	}
	for _, b := range w.imports {
		ids["imports"] = append(ids["imports"], b.id)
	}
	if name != "id" {
		return ids[name]
	}
	before, _, _ := strings.Cut(r.pattern, "/{id}")
	kind := before[strings.LastIndex(before, "/")+1:]
	if alias, ok := map[string]string{"queue": "tickets", "people": "users", "recall": "recalls"}[kind]; ok {
		kind = alias
	}
	if slices.Contains([]string{"statements", "tickets", "users", "sanctions", "recalls", "actions", "imports",
		"webhooks", "images"}, kind) {
		return ids[kind]
	}
	if path, ok := createdByServer[kind]; ok {
		return w.foundIDs(path)
	}
	return slices.Concat(ids["statements"], ids["tickets"], ids["users"])
}

// createdByServer has the lists of the things whose IDs the model does not know.
var createdByServer = map[string]string{"decisions": "/api/decisions", "samples": "/api/quality/samples",
	"quality": "/api/quality/samples", "backtests": "/api/backtests"}

// foundIDs returns the IDs in one of the operator's lists, in all spaces.
func (w *world) foundIDs(path string) (ids []string) {
	for _, space := range spaces {
		var l list[struct{ ID string }]
		if w.read(w.operator, inSpace(path, space), &l) == nil {
			for _, found := range l.Items {
				ids = append(ids, found.ID)
			}
		}
	}
	return ids
}

// queries returns the query strings that make a route show content.
func (w *world) queries(r route, items []*item) []string {
	all := map[string][]string{
		"/api/tickets": {"state=open", "state=closed"}, "/queue": {"state=closed"},
		"/api/users": {"q=zq"}, "/people": {"q=zq"}, "/api/mentions": {"q=a"}, "/api/posts/{post}/mentions": {"q=a"},
		"/api/tuning": {"budget=5"}, "/admin/tuning": {"budget=5"},
	}
	for _, path := range []string{"/search", "/api/search"} {
		for _, more := range []string{"", "&spaces=all", "&status=held", "&status=rejected", "&spaces=all&sort=relevance"} {
			all[path] = append(all[path], "q="+commonWord+more)
		}
	}
	for _, page := range pages {
		for _, path := range []string{"/api/embed/thread", "/api/embed/fragment", "/api/embed/counts", "/embed/thread"} {
			all[path] = append(all[path], "url="+page)
		}
	}
	add := func(path, query string) { all[path] = append(all[path], query) }
	add("/api/learning/{policy}/lesson", "hint="+commonWord)
	add("/moderation/learning/{policy}/teach", "hint="+commonWord)
	add("/moderation/rules/exception", "from=spam&words=casino")
	add("/moderation/investigate", "all=1&full=1&when="+url.QueryEscape(allContent))
	for _, it := range items {
		add("/report", it.query())
		add("/appeal", it.query())
		add("/api/decisions", "subject="+it.id)
	}
	for _, x := range w.external {
		add("/api/spaces/{space}/items", "author="+x.author+"&id="+x.id)
		add("/api/spaces/{space}/authors", "id="+x.author)
	}
	add("/api/users/names", "ids="+strings.Join(w.values(route{pattern: "/users/{id}"}, "id", nil), ","))
	return all[r.pattern]
}

// urls returns the URLs of a GET route that concern the items.
func (w *world) urls(r route, items []*item) []string {
	paths := []string{r.pattern}
	if before, after, ok := strings.Cut(r.pattern, "/posts/{post}/comments/{comment}"); ok {
		paths = nil
		for _, it := range filter(items, func(it *item) bool { return it.post != nil }) {
			paths = append(paths, before+it.path()+after)
		}
	}
	for _, param := range parameter.FindAllString(r.pattern, -1) {
		values := w.values(r, strings.Trim(param, "{}"), items)
		if len(values) == 0 {
			values = []string{"none"}
		}
		paths = product(paths, values, func(path, value string) string { return strings.Replace(path, param, value, 1) })
	}
	paths = append(paths, product(paths, w.queries(r, items), func(path, query string) string {
		return path + "?" + query
	})...)
	if r.where == "query" {
		paths = product(paths, spaces, inSpace)
	}
	return paths
}

func product(a, b []string, join func(a, b string) string) []string {
	all := map[string]bool{}
	for _, x := range a {
		for _, y := range b {
			all[join(x, y)] = true
		}
	}
	return slices.Sorted(maps.Keys(all))
}

// admits reports whether a person passes the route's access level in some space.
func (r route) admits(p *person) bool {
	switch r.access {
	case "user":
		return p.kind != visitor && !p.deleted
	case "moderator":
		return slices.ContainsFunc(spaces, p.moderates)
	case "operator":
		return p.operator() || p.kind == apiKey && p.moderates(club)
	}
	return true
}

// crawl fetches GET routes as the chosen people. People whom a route does not admit fetch only one of its URLs.
func (w *world) crawl(items []*item, chosen func(route, *person) bool) {
	for _, r := range filter(w.routes, func(r route) bool { return r.method == "GET" }) {
		w.progress.route = r.pattern
		urls := sync.OnceValue(func() []string { return w.urls(r, items) })
		for _, p := range filter(w.people, func(p *person) bool { return chosen(r, p) }) {
			for i, url := range urls() {
				// A backup keeps deleted content for a day: see waitADay.
				if (i == 0 || r.admits(p)) && (url != "/api/backup" || !p.operator()) {
					w.checkResponse(p, url)
				}
			}
		}
	}
	w.progress.route = ""
}
