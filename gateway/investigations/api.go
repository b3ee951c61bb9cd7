package investigations

import (
	"cmp"
	"net/http"
	"slices"
	"strings"

	"github.com/valyala/fasthttp"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/conditionform"
	"ticketing/gateway/edge"
	"ticketing/gateway/legalnotices"
	"ticketing/gateway/web"
	"ticketing/internal/rules/conditions"
	"ticketing/internal/text/words"
)

const (
	maxSearchWords = 20
	maxSearchBytes = 16 << 10
	maxSearchName  = 200 // bytes in a search's key, and in the name of its rule

	nothingSelected = "Select at least one result."
	emptyTimeRange  = "The end of the time range must be after its start."
)

// conditionsOf checks a filter, and returns the conditions of a rule that comes closest to it. Unlike the search, that
// rule needs the words as they are spelled.
func conditionsOf(f *api.InvestigationFilter) (n conditions.Node, err error) {
	if len(f.When) > 0 {
		if n, err = conditionform.ParseJSON(f.When); err != nil {
			return n, err
		}
	}
	if len(f.Words) > maxSearchBytes {
		return n, domain.InvalidField("words", "The search query must be at most %d bytes.", maxSearchBytes)
	}
	terms := words.SplitQuery(f.Words)
	switch {
	case len(terms) > maxSearchWords:
		return n, domain.InvalidField("words", "Enter at most %d words.", maxSearchWords)
	case len(terms) == 0 && len(f.When) == 0:
		return n, domain.InvalidField("when", "Enter words or conditions to search for.")
	case len(f.When) == 0:
		n.All = []conditions.Node{}
	}
	for _, term := range terms {
		if words.Unspaced(term) {
			n = narrowed(n, conditions.FieldContent, conditions.OpContains, strings.TrimSuffix(term, "*"))
		} else {
			n = narrowed(n, conditions.FieldContent, conditions.OpContainsWord, term)
		}
	}
	if e, ok := web.AsError(conditionform.Validate(n)); ok && len(e.Fields) > 0 {
		return n, domain.InvalidField("words", "%s", e.Fields[0].Message)
	}
	return n, nil
}

// narrowed returns a condition that also requires a field to match a value.
func narrowed(n conditions.Node, field, op, value string) conditions.Node {
	if n.All == nil {
		n = conditions.Node{All: []conditions.Node{n}}
	}
	leaf := conditions.Node{Field: field, Op: op, Value: []string{value}}
	return conditions.Node{All: append(slices.Clip(n.All), leaf)}
}

// investigationOf checks a filter, and resolves it in the request's space.
func investigationOf(c *edge.Call, f *api.InvestigationFilter) (q domain.Investigation, err error) {
	q = domain.Investigation{
		Space:       c.Slug(),
		Words:       f.Words,
		Status:      f.Status,
		Rule:        f.Rule,
		From:        f.From,
		To:          f.To,
		ExceptStaff: f.ExceptStaff,
		Only:        f.Only,
		Except:      f.Except,
		ExceptPages: c.Route.Page,
	}
	_, err = conditionsOf(f)
	switch {
	case err != nil:
		return q, err
	case !f.To.IsZero() && !f.From.Before(f.To):
		return q, domain.InvalidField("to", emptyTimeRange)
	case len(f.Rule) > maxSearchName+4*conditions.MaxName:
		return q, domain.InvalidField("rule", "No rule has such a long name.")
	case f.Only != nil && len(f.Only) == 0:
		return q, domain.InvalidField("only", nothingSelected)
	case max(len(f.Only), len(f.Except)) > domain.MaxInvestigationItems:
		return q, domain.Errorf(domain.Invalid, "You can select or spare at most %d results.", domain.MaxInvestigationItems)
	}

	if len(f.When) > 0 {
		when, _ := conditionform.ParseJSON(f.When) // checked above
		q.When = encodeWhen(when)
	}
	if f.AllSpaces {
		err = widen(c, &q)
	}
	return q, err
}

// widen extends a search to all spaces that the caller moderates.
func widen(c *edge.Call, q *domain.Investigation) error {
	reach, err := c.AccessibleSpaces(edge.Moderator)
	q.AllSpaces = reach.All
	q.OtherSpaces = slices.DeleteFunc(reach.Spaces, func(slug string) bool { return slug == q.Space })
	return err
}

func searchKey(c *edge.Call, key string) string {
	if key == "" {
		return ""
	}
	return c.Caller.User.String() + key
}

func (g *Handlers) search(c *edge.Call, in *api.InvestigationSearch) (r domain.InvestigationResult, err error) {
	s := domain.InvestigationSearch{
		Limit:   cmp.Or(in.Limit, domain.DefaultInvestigationItems),
		Before:  in.Before,
		Quick:   in.Quick,
		Patient: c.Route.Page,
		Key:     searchKey(c, in.Key),

		CountHidden: c.Route.Page && c.QueryArgs().Has("confirm"),
	}
	if s.Limit < 1 || s.Limit > domain.MaxInvestigationItems {
		return r, domain.InvalidField("limit", "The limit must be from 1 to %d.", domain.MaxInvestigationItems)
	} else if len(in.Key) > maxSearchName {
		return r, domain.InvalidField("key", "The key can have at most %d bytes.", maxSearchName)
	}
	if s.Investigation, err = investigationOf(c, &in.InvestigationFilter); err == nil {
		r, err = g.Services.Investigations.Investigate(c.Context(), s)
	}
	return r, domain.Wrap("investigations.search", conditionform.FieldError(err))
}

func (g *Handlers) startBulk(c *edge.Call, in *api.NewBulkAction) (a domain.BulkAction, err error) {
	a = domain.BulkAction{
		Action:          in.Action,
		IncludeReviewed: in.IncludeReviewed,
		Reason:          strings.TrimSpace(in.Reason),
		BanAuthors:      in.BanAuthors,
	}
	switch {
	case in.Action != domain.BulkReview && in.Action != domain.BulkRemove:
		return a, domain.InvalidField("action", "The action must be review or remove.")
	case in.Action == domain.BulkReview && (a.Reason != "" || (in.Policy != "" && !c.Route.Page)):
		// The page of a learned policy names it, so that the tickets preselect it.
		return a, domain.InvalidField("policy", "Only a removal has a policy and a reason.")
	case !in.BanAuthors:
	case in.Action != domain.BulkRemove:
		return a, domain.InvalidField("banAuthors", "Only a removal can ban authors.")
	case a.Reason != "" && !domain.Shows(a.Reason):
		return a, domain.InvalidField("reason", "The message has no visible characters.")
	case c.Slug() == domain.FirstSpace && !moderatesServer(c):
		return a, domain.Errorf(domain.Forbidden, "")
	}
	if a.Search, err = investigationOf(c, &in.InvestigationFilter); err != nil {
		return a, err
	}
	return g.submitBulk(c, a, in.Policy)
}

// submitBulk completes an action with its policy and its ID, and starts it.
func (g *Handlers) submitBulk(c *edge.Call, a domain.BulkAction, policy string) (_ domain.BulkAction, err error) {
	a.Policy, err = c.Cite(a.Search.Space, policy, &a.Reason)
	if a.Action == domain.BulkReview {
		a.Reason = ""
	}
	meta, metaErr := c.Meta()
	if err = cmp.Or(err, domain.CheckReason(a.Reason), metaErr); err != nil {
		return a, err
	}
	a.ID = c.NewID(0, meta)
	a, err = g.Services.Investigations.StartBulkAction(c.Context(),
		domain.StartBulkAction{Meta: meta, By: actor(c, &a), Action: a})
	return a, domain.Wrap("investigations.submitBulk", conditionform.FieldError(err))
}

// blocksEverywhere reports whether an action belongs to the server, from whichever space it was started.
func blocksEverywhere(a *domain.BulkAction) bool { return a.BlocksImage && a.Search.AllSpaces }

// actor returns the caller with the roles that count for an action.
func actor(c *edge.Call, a *domain.BulkAction) domain.Principal {
	if blocksEverywhere(a) {
		return c.Self().Principal()
	}
	return c.Caller.Principal()
}

// findBulk returns the bulk action in the path. One of another space is NotFound.
func (g *Handlers) findBulk(c *edge.Call) (a domain.BulkAction, err error) {
	id, err := c.ID("id")
	if err != nil {
		return a, edge.NotFound()
	}
	a, err = g.Services.Investigations.BulkAction(c.Context(), id)
	here := a.Search.Space == c.Slug() || (blocksEverywhere(&a) && moderatesServer(c))
	if domain.KindOf(err) == domain.NotFound || (err == nil && !here) {
		return domain.BulkAction{}, edge.NotFound()
	}
	return a, domain.Wrap("investigations.findBulk", err)
}

func (g *Handlers) listBulks(c *edge.Call, space string) ([]domain.BulkAction, error) {
	all, err := g.Services.Investigations.BulkActions(c.Context(), space)
	return all, domain.Wrap("investigations.listBulks", err)
}

func (g *Handlers) undoBulk(c *edge.Call) (domain.BulkAction, error) {
	a, err := g.findBulk(c)
	if err != nil {
		return a, err
	}
	if a.State == domain.RecallUndone && !a.CanUndo() { // a repetition gets no second audit entry
		return a, nil
	}
	moderated, err := c.AccessibleSpaces(edge.Moderator)
	if err != nil {
		return a, err
	}
	cmd := domain.UndoBulkAction{By: actor(c, &a), ID: a.ID}
	if !moderated.All {
		cmd.Spaces = &moderated.Spaces
	}
	if cmd.Meta, err = c.Meta(); err == nil {
		a, err = g.Services.Investigations.UndoBulkAction(c.Context(), cmd)
	}
	return a, domain.Wrap("investigations.undoBulk", err)
}

// Search searches stored content.
func (g *Handlers) Search(c *edge.Call) error {
	var in api.InvestigationSearch
	if err := c.JSON(&in); err != nil {
		return err
	}
	r, err := g.search(c, &in)
	return c.Respond(&r, err)
}

// CancelSearch cancels one of the caller's searches.
func (g *Handlers) CancelSearch(c *edge.Call) error {
	var in api.SearchCancellation
	if err := c.JSON(&in); err != nil {
		return err
	}
	if in.Key == "" {
		return domain.InvalidField("key", "Provide the key of the search.")
	}
	g.Services.Investigations.CancelInvestigation(searchKey(c, in.Key))
	c.SetStatusCode(http.StatusNoContent)
	return nil
}

// StartBulkAction holds or removes all results of a search.
func (g *Handlers) StartBulkAction(c *edge.Call) error {
	var in api.NewBulkAction
	if err := c.JSON(&in); err != nil {
		return err
	}
	a, err := g.startBulk(c, &in)
	return respondStarted(c, &a, err)
}

func respondStarted(c *edge.Call, a *domain.BulkAction, err error) error {
	if err != nil {
		return err
	}
	c.Response.Header.Set(fasthttp.HeaderLocation, "/api/investigations/actions/"+a.ID.String()+
		web.InSpace(a.Search.Space))
	return c.Reply(http.StatusCreated, withWordConditions(a))
}

// withWordConditions adds an action's words to its conditions for a response, where clients expect to find them.
func withWordConditions(a *domain.BulkAction) *domain.BulkAction {
	if search := addressOf(&a.Search); search.Words != "" {
		when, _ := conditionsOf(&search.InvestigationFilter) // the action has started, so they are valid
		a.Search.When = encodeWhen(when)
	}
	return a
}

// BulkActions lists the latest bulk actions.
func (g *Handlers) BulkActions(c *edge.Call) error {
	all, err := g.listBulks(c, c.Slug())
	return c.Respond(api.List[domain.BulkAction]{Items: edge.OrEmpty(all)}, err)
}

// BulkAction returns a bulk action with its progress.
func (g *Handlers) BulkAction(c *edge.Call) error {
	a, err := g.findBulk(c)
	if err != nil {
		return err
	}

	noticed, err := g.noticeTickets(c, &a)
	a.NoticeTickets = legalnotices.IDs(noticed)
	return c.Respond(withWordConditions(&a), err)
}

// noticeTickets returns the tickets with legal notices about the content that an undo of the action would restore.
func (g *Handlers) noticeTickets(c *edge.Call, a *domain.BulkAction) ([]domain.Ticket, error) {
	if a.Action != domain.BulkRemove || !a.CanUndo() {
		return nil, nil
	}
	return legalnotices.RemovedBy(g.Web, c, a.ID)
}

// UndoBulkAction undoes a bulk action.
func (g *Handlers) UndoBulkAction(c *edge.Call) error {
	a, err := g.undoBulk(c)
	return c.Respond(withWordConditions(&a), err)
}
