package gateway

import (
	"bytes"
	"context"
	"slices"
	"strconv"
	"strings"
	"time"

	"ticketing/domain"
	"ticketing/gateway/content"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

func (m *memory) OpenTicket(_ context.Context, c domain.OpenTicket) (domain.TicketChange, error) {
	return once(m, c.Meta, func() (domain.TicketChange, error) {
		t := &domain.Ticket{ID: c.ID, Kind: c.Kind, State: domain.TicketOpen, Item: c.Item, Subject: c.Subject, Rev: c.Rev,
			Author: c.Author, Opener: c.By.ID, Text: c.Text, CreatedAt: c.At, Post: c.Post, Origin: c.Origin,
			Outside: c.Outside}
		if slices.ContainsFunc(m.tickets, func(old *domain.Ticket) bool {
			return t.Outside != nil && old.Kind == t.Kind && old.Subject == t.Subject && old.Rev == t.Rev
		}) {
			return domain.TicketChange{}, domain.CodeAppealed.Errorf("You have already appealed.")
		}
		if c.Kind == domain.TicketReport {
			t.Reporters = []domain.ID{c.By.ID}
		}
		m.tickets = append(m.tickets, t)
		return domain.TicketChange{Ticket: *t, Position: m.position()}, nil
	})
}

func (m *memory) DecideTicket(_ context.Context, c domain.DecideTicket) (domain.TicketChange, error) {
	return once(m, c.Meta, func() (domain.TicketChange, error) {
		for _, t := range m.tickets {
			if t.ID != c.ID {
				continue
			}
			if t.State == domain.TicketClosed {
				return domain.TicketChange{}, domain.Errorf(domain.Conflict, "The ticket is closed.")
			}
			t.State, t.Outcome, t.Note, t.ClosedAt, t.DecidedBy, t.Moved = domain.TicketClosed, c.Outcome, c.Note, c.At, c.By.ID, t.Moved+1
			return domain.TicketChange{Ticket: *t, Position: m.position()}, nil
		}
		return domain.TicketChange{}, edge.NotFound()
	})
}

func (m *memory) UndoTicket(_ context.Context, c domain.UndoTicket) (domain.TicketChange, error) {
	return once(m, c.Meta, func() (domain.TicketChange, error) {
		for _, t := range m.tickets {
			if t.ID != c.ID {
				continue
			}
			if !t.Undoable(c.By, c.At) {
				return domain.TicketChange{}, domain.Errorf(domain.Conflict, "It is too late.")
			}
			t.State, t.Outcome, t.Note, t.ClosedAt, t.DecidedBy, t.Moved = domain.TicketOpen, "", "", time.Time{}, domain.ID{}, t.Moved+1
			t.ClaimedBy, t.ClaimedUntil = domain.Author{ID: c.By.ID, Name: c.By.Name}, c.At.Add(domain.TicketLease)
			return domain.TicketChange{Ticket: *t, Position: m.position()}, nil
		}
		return domain.TicketChange{}, edge.NotFound()
	})
}

func (m *memory) Ticket(ctx context.Context, id domain.ID) (domain.Ticket, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if err := m.reach(ctx); err != nil {
		return domain.Ticket{}, err
	}
	for _, t := range m.tickets {
		if t.ID == id {
			return *t, nil
		}
	}
	return domain.Ticket{}, edge.NotFound()
}

func (m *memory) Upload(_ context.Context, c domain.UploadPlugin) (domain.PluginVersion, bool, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if !bytes.HasPrefix(c.Module, []byte("\x00asm")) {
		return domain.PluginVersion{}, false, domain.Errorf(domain.Invalid, "This is not a Wasm module.")
	}
	n := 1
	for _, v := range m.plugins {
		if v.Name == c.Name {
			if n++; v.Digest == domain.DigestOf(c.Module) {
				return v, true, nil
			}
		}
	}
	v := domain.PluginVersion{Name: c.Name, Version: "v" + strconv.Itoa(n), Digest: domain.DigestOf(c.Module),
		Size: len(c.Module), State: domain.VersionProbed, UploadedBy: c.By.ID, UploadedAt: c.At, ChangedAt: c.At,
		Manifest: domain.Manifest{Name: c.Name, Version: "1.0", ABI: "ticketing/1", Limits: domain.RuleLimits{Fuel: 1000}}}
	m.plugins = append(m.plugins, v)
	if m.lists == nil {
		m.lists = map[domain.Digest][]byte{}
	}
	m.lists[v.Digest] = c.Module
	m.steps = append(m.steps, domain.VersionChange{Name: v.Name, Version: v.Version, Digest: v.Digest, To: v.State, By: c.By.ID, At: c.At})
	return v, false, nil
}

func (m *memory) versionName(name string, d domain.Digest) string {
	if v := m.pluginVersion(name, d); v != nil {
		return v.Version
	}
	return ""
}

func (m *memory) Plugins(context.Context) ([]domain.PluginVersion, error) { return m.plugins, nil }

func (m *memory) RuleSet(context.Context) (domain.RuleSet, error) { return m.set, nil }

func (m *memory) SetRule(_ context.Context, c domain.SetRule) (domain.RuleSet, error) {
	return once(m, c.Meta, func() (domain.RuleSet, error) {
		m.why = c.Why
		set := m.set
		set.Rules = slices.Clone(set.Rules)
		set.Generation++
		r := web.FindRule(&set, c.Name)
		if r == nil {
			set.Rules = append(set.Rules, domain.Rule{Name: c.Name})
			r = web.FindRule(&set, c.Name)
		}
		if c.IfMatch != domain.AnyMatch && c.IfMatch != r.Changed {
			return set, domain.Errorf(domain.Precondition, "The rule has changed since.")
		}
		if _, most := m.Limits(); len(c.Limits.Beyond(most)) > 0 {
			return set, c.Limits.Within(most)
		}
		if c.Rollback && r.Canary != nil {
			r.Canary, r.Changed, m.set = nil, set.Generation, set
			return set, nil
		}
		active, conf := c.Active, c.Config
		if c.Rollback {
			active, conf = r.Previous, r.PrevConf
		} else {
			r.OnFailure, r.Scope, r.Shadow, r.Canary, r.Limits, r.Signed = c.OnFailure, c.Scope, c.Shadow, c.Canary, c.Limits, c.Signed
		}
		if r.Active != active || !bytes.Equal(r.Config, conf) {
			r.Previous, r.PrevConf, r.Active, r.Config = r.Active, r.Config, active, conf
		}
		r.Changed = set.Generation
		r.PrevVersion, r.Version = m.versionName(r.Name, r.Previous), m.versionName(r.Name, r.Active)
		for _, n := range []*domain.Candidate{r.Shadow, r.Canary} {
			if n != nil && n.Since.IsZero() {
				n.Since, n.Version = c.At, m.versionName(r.Name, n.Digest)
			}
		}
		m.set = set
		return set, nil
	})
}

// page cuts a list: After is the index of the last item before.
func page[T any](all []T, p domain.Page) ([]T, string, error) {
	from := 0
	if p.After != "" {
		n, err := strconv.Atoi(p.After)
		if err != nil {
			return nil, "", domain.Errorf(domain.Invalid, "after")
		}
		from = n
	}
	to := min(from+p.Limit, len(all))
	if to < len(all) {
		return all[from:to], strconv.Itoa(to), nil
	}
	return all[from:to], "", nil
}

func (m *memory) feedPost(p domain.Post) domain.FeedPost {
	f := domain.FeedPost{Post: p, ActiveAt: p.AppearedAt()}
	for _, id := range m.replies[p.ID] {
		if c := m.comments[id]; c.Visible() {
			f.Comments++
			if c.AppearedAt().After(f.ActiveAt) {
				f.ActiveAt = c.AppearedAt()
			}
		}
	}
	return f
}

// shownTo returns a post as somebody may see it.
func shownTo(p domain.Post, v domain.Viewer) (domain.Post, bool) {
	if v.Sees(p.Author.ID) && !p.Deleted {
		return p, true
	}
	return p.Public()
}

func (m *memory) Feed(_ context.Context, v domain.Viewer, p domain.Page) (domain.FeedPage, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	var all []domain.FeedPost
	for _, id := range slices.Backward(m.order) {
		if post, ok := shownTo(*m.posts[id], v); ok {
			all = append(all, m.feedPost(post))
		}
	}
	if p.Active {
		slices.SortStableFunc(all, func(a, b domain.FeedPost) int { return b.ActiveAt.Compare(a.ActiveAt) })
	}
	all = chosen(all, p, func(f domain.FeedPost) (id, author domain.ID) { return f.Post.ID, f.Post.Author.ID })
	out, next, err := page(all, p)
	return domain.FeedPage{Posts: out, Next: next}, err
}

// chosen are the items of a list that a page asks for.
func chosen[T any](all []T, p domain.Page, of func(T) (id, author domain.ID)) []T {
	return slices.DeleteFunc(all, func(v T) bool {
		id, author := of(v)
		return len(p.IDs) > 0 && !slices.Contains(p.IDs, id) || !p.Author.IsZero() && author != p.Author
	})
}

func (m *memory) FeedVersion() uint64 {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.version
}

func (m *memory) Thread(_ context.Context, v domain.Viewer, id domain.ID, p domain.Page) (domain.ThreadPage, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	post := m.posts[id]
	if post == nil || m.unknown[id] {
		return domain.ThreadPage{}, edge.NotFound()
	}
	if old, ok := m.shown[id]; ok {
		post = &old
	}
	visible, ok := shownTo(*post, v)
	if !ok {
		return domain.ThreadPage{}, edge.NotFound()
	}
	var all []domain.Comment
	var gone []domain.GoneComment
	for _, id := range m.replies[id] {
		if c, err := content.ShowComment(*m.comments[id], v); err == nil {
			all = append(all, c)
		} else {
			gone = append(gone, domain.GoneComment{ID: id, Parent: m.comments[id].Parent})
		}
	}
	if p.Newest {
		slices.Reverse(all)
	}
	all = chosen(all, p, func(c domain.Comment) (id, author domain.ID) { return c.ID, c.Author.ID })
	out, next, err := page(all, p)
	return domain.ThreadPage{Post: m.feedPost(visible), Comments: out, Gone: gone, Next: next}, err
}

func (m *memory) Search(ctx context.Context, text string, p domain.Page) (domain.SearchPage, error) {
	return m.Find(ctx, domain.Viewer{}, domain.SearchFilter{Text: text}, p)
}

func (m *memory) Find(_ context.Context, v domain.Viewer, f domain.SearchFilter,
	p domain.Page) (domain.SearchPage, error) {
	if f.Status > domain.Approved && !v.Sees(f.Author) {
		return domain.SearchPage{}, domain.Errorf(domain.Forbidden, "This is not published.")
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	wants := func(c *domain.Content, author domain.ID, text string) bool {
		return (f.Author.IsZero() || author == f.Author) && strings.Contains(text, f.Text) &&
			(f.Status <= domain.Approved || c.Status == f.Status)
	}
	var all []domain.SearchHit
	for _, id := range m.order {
		post, ok := m.posts[id].Public()
		if f.Status > domain.Approved {
			post, ok = *m.posts[id], true
		}
		if ok && f.Kind != domain.KindComment && wants(&post.Content, post.Author.ID, post.Title+" "+post.Body) {
			all = append(all, domain.SearchHit{Post: &post})
		}
		for _, id := range m.replies[id] {
			c, ok := m.comments[id].Public()
			if f.Status > domain.Approved {
				c, ok = *m.comments[id], true
			}
			if ok && f.Kind != domain.KindPost && wants(&c.Content, c.Author.ID, c.Text) {
				all = append(all, domain.SearchHit{Comment: &c})
			}
		}
	}
	out, next, err := page(all, p)
	return domain.SearchPage{Hits: out, Next: next}, err
}

func (m *memory) Tickets(_ context.Context, f domain.TicketFilter, p domain.Page) (domain.TicketPage, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	var all []domain.Ticket
	for _, t := range slices.Backward(m.tickets) {
		if (f.State == 0 || f.State == t.State) && (f.Kind == 0 || f.Kind == t.Kind) && (f.Opener.IsZero() || f.Opener == t.Opener) &&
			(!f.NoRules || t.Kind != domain.TicketRule || t.Automatic) &&
			(f.Priority == 0 || f.Priority == t.Rank().Priority) {
			all = append(all, *t)
		}
	}
	if f.Oldest {
		slices.Reverse(all)
	}
	if from := slices.IndexFunc(m.tickets, func(t *domain.Ticket) bool { return t.ID == f.From.ID }); from >= 0 {
		all = slices.DeleteFunc(all, func(t domain.Ticket) bool {
			at := slices.IndexFunc(m.tickets, func(other *domain.Ticket) bool { return other.ID == t.ID })
			return at != from && f.Oldest != (at > from)
		})
	}
	out, next, err := page(all, p)
	return domain.TicketPage{Tickets: out, Next: next}, err
}

func (m *memory) Totals(context.Context) (domain.Totals, error) {
	open := map[string]uint64{}
	for _, t := range m.tickets {
		if t.State == domain.TicketOpen {
			open[t.Kind.String()]++
		}
	}
	return domain.Totals{Users: uint64(len(m.users)), Posts: map[string]uint64{"pending": uint64(len(m.posts))}, Open: open}, nil
}

// WaitShown knows what Watch tells: how many hints there were.
func (m *memory) WaitShown(_ context.Context, at string) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	n, err := strconv.Atoi(at)
	switch {
	case err != nil:
		return domain.Errorf(domain.BadRequest, "This is no id of an event.")
	case n > len(m.hints):
		return domain.Errorf(domain.Unavailable, "What was written is not to be seen here yet.")
	}
	return nil
}

func (m *memory) Statistics(_ context.Context, since time.Time) (domain.Statistics, error) {
	day := since.AddDate(0, 0, 7)
	f := domain.Figures{From: day, Posts: 2, Comments: 5, Opened: 4, Closed: 3, Reviewed: 1, Won: 1,
		By: map[domain.ID]domain.Decided{}}
	for id, u := range m.users {
		if u.Roles.Moderates() {
			f.By[id] = domain.Decided{Approved: 2, Rejected: 1}
		}
	}
	f.Waits[1] = 3
	return domain.Statistics{Days: []domain.Figures{f},
		Waiting: []domain.Waiting{{Kind: domain.TicketHeld, Open: 1, Oldest: day}}}, nil
}

func (m *memory) Wait(ctx context.Context, p domain.Position) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	if p.Service == "nonsense" {
		return domain.Errorf(domain.Invalid, "There is no such service.")
	}
	if len(m.shown) > 0 {
		return domain.Errorf(domain.Unavailable, "What was written is not to be seen here yet.")
	}
	return nil
}
