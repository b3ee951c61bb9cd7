package settings

import (
	"net/http"
	"slices"
	"strings"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// The overview shows latestShown items, which it finds among the last latestScanned revisions.
const latestShown, latestScanned = 8, 32

// overview is the data of the admin area's start page.
type overview struct {
	Totals    domain.Totals
	Paused    []domain.Rule   // quarantined, with no fallback version
	Learned   []domain.Ticket // open proposals and stop notices of learned models
	Notices   []domain.Ticket // the newest open tickets with legal notices
	Lockdown  bool
	Unscored  bool // the Perspective API could not score an attribute or a language
	Stopped   []domain.StoppedJob
	Latest    []latestItem
	Unread    bool       // the latest content could not be read
	Setup     *checklist // nil once it is complete or dismissed
	Dismissed bool
	Purpose   domain.Purpose
	InQueue   bool // the page lists the open tickets

	Members, Topics uint64

	// The health checks are only on the server's overview. Problems has the failing ones, Essentials has email,
	// backups and running jobs if they do not fail, and OtherChecks has the rest.
	Problems, Essentials, OtherChecks domain.HealthChecks
	TestEmailError                    string
}

func (o *overview) addChecks(checks domain.HealthChecks) {
	for _, check := range checks {
		failing := check.State == domain.HealthFailing
		switch {
		case failing && check.Name == domain.CheckJobs && len(o.Stopped) > 0: // Stopped has these, with their buttons
		case failing && check.Name == domain.CheckRules && len(o.Paused) > 0:
		case failing:
			o.Problems = append(o.Problems, check)
		case check.Name == domain.CheckEmail || check.Name == domain.CheckBackup:
			o.Essentials = append(o.Essentials, check)
		case check.Name == domain.CheckJobs && check.Detail != "": // the progress of a job
			o.Essentials = append(o.Essentials, check)
		default:
			o.OtherChecks = append(o.OtherChecks, check)
		}
	}
}

// OverviewPage is the start page for the operators of the server or of a space. It redirects moderators to the queue.
func (g *Handlers) OverviewPage(c *edge.Call) error {
	space, err := c.Query("space")
	if err != nil {
		return err
	}
	if (space != "" && c.SelectSpace(space) != nil) || !c.IsOperator() {
		return c.SeeOther("/queue" + web.QueueFilter{Space: space}.Query())
	}
	if g.IsBlog(c.Context()) {
		return g.CommentsPage(c)
	}
	return g.showOverview(c, "")
}

// showOverview renders the overview. testEmailError is set after a test email has failed.
func (g *Handlers) showOverview(c *edge.Call, testEmailError string) error {
	page, err := g.readOverview(c)
	if err != nil {
		return err
	}
	page.TestEmailError = testEmailError
	return g.Render(c, http.StatusOK, "overview.html", web.View{Title: "Overview", Data: page})
}

// Overview returns the data of the overview's templates, for a page that lists the held content itself.
func (g *Handlers) Overview(c *edge.Call) (any, error) {
	page, err := g.readOverview(c)
	if err != nil {
		return nil, err
	}
	page.InQueue = true
	return page, nil
}

func (g *Handlers) readOverview(c *edge.Call) (page *overview, err error) {
	page = &overview{Lockdown: g.Site().InLockdown(c.Slug(), c.At)}
	reach := edge.SpaceSet{Spaces: []string{c.Slug()}}
	if c.Space == nil {
		reach = edge.SpaceSet{All: true}
		page.Dismissed = g.Cookie(c, checklistCookie) != ""
		page.Purpose = g.Site().Purpose
		page.Unscored = g.hasNewPerspectiveGaps(c)
		page.Stopped = g.Services.Jobs.StoppedJobs()
	}
	if page.Totals, err = g.QueueTotals(c, reach); err != nil {
		return nil, domain.Wrap("settings.readOverview", err)
	}
	set, _ := c.Rules().RuleSet(c.Context()) // the page also opens during an outage
	page.Paused = slices.DeleteFunc(slices.Clone(set.Rules), func(r domain.Rule) bool { return r.SuspendedUntil.IsZero() })
	if c.Space == nil {
		page.addChecks(g.Services.Checks.CheckHealth(c.Context()).Checks)
	}
	if page.Totals.Open[domain.TicketRule.String()] > 0 {
		open, _ := c.HandledTickets(domain.TicketFilter{
			State:  domain.TicketOpen,
			Kind:   domain.TicketRule,
			Spaces: reach.Spaces,
		}, domain.Page{Limit: domain.MaxLimit})
		page.Learned = slices.DeleteFunc(open.Tickets, func(t domain.Ticket) bool { return t.LearnedPolicy() == "" })
	}
	if page.Totals.Open[domain.TicketReport.String()] > 0 {
		page.Notices = openNotices(c, reach)
	}
	if c.Request.Header.Peek("HX-Request") == nil { // live updates use only what needs attention
		if list := g.checklist(c, set.Rules); !page.Dismissed && list.Done < len(list.Steps) {
			page.Setup = list
		}
		page.Latest, err = g.latestContent(c)
		page.Unread = err != nil
		g.addFigures(c, page, reach)
	}
	return page, nil
}

// addFigures counts the members and the topics. The page does without a figure that it cannot read.
func (g *Handlers) addFigures(c *edge.Call, page *overview, reach edge.SpaceSet) {
	if !g.HasForum(c.Context()) {
		return
	}
	if c.Space == nil {
		members, _ := g.Services.Query.CountMembers(c.Context(), c.At)
		page.Members = uint64(members)
	}

	page.Topics = page.Totals.Posts[domain.Approved.String()]
	_ = g.EachPage(c.Context(), reach, func(p *domain.FeedPost) {
		if p.Post.Status == domain.Approved && page.Topics > 0 {
			page.Topics--
		}
	})
}

// openNotices returns a few tickets with legal notices from among the newest open reports, or none during an outage.
func openNotices(c *edge.Call, reach edge.SpaceSet) []domain.Ticket {
	const shown = 5
	open, _ := c.HandledTickets(domain.TicketFilter{
		State:  domain.TicketOpen,
		Kind:   domain.TicketReport,
		Spaces: reach.Spaces,
	}, domain.Page{Limit: domain.MaxLimit})

	notices := slices.DeleteFunc(open.Tickets, func(t domain.Ticket) bool { return t.Notices == 0 })
	return notices[:min(len(notices), shown)]
}

// latestItem is a row of the overview's latest content.
type latestItem struct {
	domain.InvestigationMatch
	Path string // where staff see it; empty for external content
}

// Excerpt returns a topic's title, or the start of any other text.
func (m latestItem) Excerpt() string {
	if m.Kind != domain.KindPost {
		return m.Text
	}
	title, _, _ := strings.Cut(m.Text, "\n")
	return title
}

// latestContent returns the content that was written last, each item once. It leaves out the items of a trial, so that
// their reviews stay blind.
func (g *Handlers) latestContent(c *edge.Call) (rows []latestItem, _ error) {
	found, err := g.Services.Investigations.Investigate(c.Context(), domain.InvestigationSearch{
		Limit:         latestScanned,
		Investigation: domain.Investigation{Space: c.Slug(), AllSpaces: c.Space == nil, ExceptPages: true},
	})
	belowQueue := g.IsBlog(c.Context())
	for _, m := range found.Items {
		listed := slices.ContainsFunc(rows, func(r latestItem) bool { return r.Subject == m.Subject })
		if listed || m.Trial || len(rows) == latestShown || (belowQueue && m.Status != domain.Approved) {
			continue
		}

		row := latestItem{InvestigationMatch: m}
		if m.Kind != domain.KindText {
			row.Path = g.StaffLink(c.Context(), m.Kind, m.Subject, m.Post)
		}
		rows = append(rows, row)
	}
	return rows, err
}

// WelcomePage introduces the admin area to a new moderator.
func (g *Handlers) WelcomePage(c *edge.Call) error {
	if _, err := c.SelectedSpaces(edge.Moderator); err != nil {
		return err
	}
	return g.Render(c, http.StatusOK, "welcome.html", web.View{Title: "Moderator basics"})
}
