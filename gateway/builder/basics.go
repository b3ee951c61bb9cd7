package builder

import (
	"slices"
	"strconv"

	"ticketing/domain"
	"ticketing/gateway/conditionform"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// Basics are the everyday choices at the top of the Rules page. Each is read from the rules, and stored in them.
type Basics struct {
	Site       string // the slug of the space that the choices are about
	Here       string // the page that shows them
	Others     bool   // the page is the server's, and other sites inherit from it
	IsOperator bool
	OwnRules   bool // the page is the server's, and its only site has rules that the page does not list

	Hold domain.HoldMode // empty if the choice does not apply
	// HoldBefore is the stored choice. It is empty if a blog's main forum has another one, so that saving aligns them.
	HoldBefore domain.HoldMode

	Swearing swearingView
	Words    *wordsView // nil if the builder cannot read the rules
	Taught   []taughtPolicy
	Try      *tryView
}

// A taughtPolicy is a policy that has answers or a model.
type taughtPolicy struct {
	domain.Learning
	Name string
}

// Ready reports whether the latest training can be turned on.
func (p taughtPolicy) Ready() bool { return p.Latest != nil && p.Latest.Better }

// A site is the place that a Rules page is about: the request's space, the only site of a server for one blog, or else
// the main forum.
type site struct {
	space *domain.Space // nil for the main forum
	slug  string
	whole bool // the site stands for the server, so its choices may change the server's rules
	rules []siteRule
}

// A siteRule is an active rule that applies in a site.
type siteRule struct {
	domain.Rule
	owner string // the space whose rule set has it
}

func (g *Handlers) siteOf(c *edge.Call) (*site, error) {
	const op = "builder.siteOf"
	only := g.OnlySite(c)
	s := &site{space: c.Space, slug: c.Slug(), whole: c.Space == nil || only != ""}
	if c.Space == nil && only != "" {
		space, err := g.Services.Spaces.Space(c.Context(), only)
		if err != nil {
			return nil, domain.Wrap(op, err)
		}
		s.space = &space
		s.slug = only
	}

	for _, owner := range slices.Compact([]string{domain.FirstSpace, s.slug}) {
		set, err := g.rulesOf(owner).RuleSet(c.Context())
		if err != nil {
			return nil, domain.Wrap(op, err)
		}
		for _, r := range set.Rules {
			if !r.Active.IsZero() && (owner == s.slug || s.inherits(r.Name)) {
				s.rules = append(s.rules, siteRule{r, owner})
			}
		}
	}
	return s, nil
}

// inherits reports whether one of the server's rules applies in the site.
func (s *site) inherits(rule string) bool {
	return s.space == nil || (domain.RunsInSpaces(rule) && !slices.Contains(s.space.Without, rule))
}

func (g *Handlers) rulesOf(space string) domain.PluginService {
	if space == domain.FirstSpace {
		return g.Services.Plugins
	}
	return g.Services.Spaces.Rules(space)
}

// rulesURL returns the page that Rules opens for the viewer.
func rulesURL(c *edge.Call) string {
	switch {
	case !c.IsOperator():
		return Path + web.InSpace(c.Slug())
	case c.Space == nil:
		return "/plugins"
	}
	return web.LinkToSpace(c.Slug()) + "/rules"
}

// Basics reads the everyday choices, and tries the comment in the request's field "text".
func (g *Handlers) Basics(c *edge.Call) (*Basics, error) {
	s, err := g.siteOf(c)
	if err != nil {
		return nil, err
	}
	b := &Basics{
		Site:       s.slug,
		Here:       rulesURL(c),
		IsOperator: c.IsOperator(),
		Others:     s.space == nil && g.AnySpace(),
	}
	b.OwnRules = s.slug != c.Slug() && slices.ContainsFunc(s.rules, func(r siteRule) bool {
		return r.owner == s.slug && r.Name != domain.LearnedRule && !onlySetsHoldMode(c, r)
	})

	// A configuration that the builder cannot read must not hide the page on which an operator repairs it.
	if s.space == nil || s.space.Purpose != domain.PurposeModeration {
		if err = g.readHold(c, s, b); err != nil && domain.KindOf(err) != domain.Conflict {
			return nil, err
		}
	}
	if b.Words, err = g.blockedWords(c, s); err != nil && domain.KindOf(err) != domain.Conflict {
		return nil, err
	}

	if b.Swearing, err = g.swearing(c, s); err != nil {
		return nil, err
	}
	if b.Taught, err = g.taughtPolicies(c, s.slug); err != nil {
		return nil, err
	}
	b.Try, err = g.tryComment(c, s)
	return b, err
}

// readHold sets the hold choice that the page shows. After a refused form, that is the choice that was sent.
func (g *Handlers) readHold(c *edge.Call, s *site, b *Basics) (err error) {
	if b.Hold, err = g.HoldMode(c, s.slug); err != nil {
		return err
	}

	b.HoldBefore = b.Hold
	if s.whole && s.space != nil {
		if forum, err := g.HoldMode(c, domain.FirstSpace); err == nil && forum != b.Hold {
			b.HoldBefore = ""
		}
	}

	if c.Sent != nil && c.Sent.Get("hold") != "" {
		b.Hold = domain.HoldMode(c.Sent.Get("hold"))
	}
	return nil
}

func onlySetsHoldMode(c *edge.Call, r siteRule) bool {
	return r.Name == domain.ConditionsRule &&
		!slices.ContainsFunc(Views(c, r.owner, r.Config), func(v *RuleView) bool { return !v.SetsHoldMode() })
}

// Shows reports whether the choices stand for one of a space's rules, which then needs no card of its own.
func (b *Basics) Shows(space string, r *RuleView) bool {
	if r.SetsHoldMode() {
		return space == b.Site && b.Hold != ""
	}
	return b.Words != nil && space == b.Words.owner && blockedWordsOf(r.Rule) != nil
}

func (g *Handlers) taughtPolicies(c *edge.Call, space string) (taught []taughtPolicy, _ error) {
	all, err := g.Services.Learning.LearningOverview(c.Context(), space)
	for _, state := range all {
		p := g.Policies(space).Find(state.Policy)
		if p == nil {
			continue
		}
		if t := (taughtPolicy{state, p.Name}); t.Active != nil || t.Ready() || t.Stopped != "" || t.Yes+t.No > 0 {
			taught = append(taught, t)
		}
	}
	return taught, domain.Wrap("builder.taughtPolicies", err)
}

// SaveBasics saves the choices, and returns to the Rules page or to the ticket that offered one. The swearing switch
// sends the field "state", together with the other choices unless "do" is "swearing".
func (g *Handlers) SaveBasics(c *edge.Call, f *edge.Form) error {
	s, err := g.siteOf(c)
	if err != nil {
		return err
	}

	if !slices.Contains([]string{"hold", "words", "swearing"}, f.Get("do")) {
		return conditionform.ErrBadForm
	}

	if f.Get("do") != "swearing" {
		if err := g.saveHoldAndWords(c, s, f); err != nil {
			return err
		}
	}
	if state := f.Get("state"); state != "" {
		c.AuditDetail("change", "swearing")
		if err := g.allowSwearing(c, s, state == "on"); err != nil {
			return err
		}
	}
	return web.RedirectWithFlash(c, g.Back(c, rulesURL(c)), "noted")
}

// saveHoldAndWords saves the two choices that share a form. Each is saved only if the viewer has changed it, so that it
// does not undo what others saved meanwhile. The words come first, so that a refused word leaves both unchanged.
func (g *Handlers) saveHoldAndWords(c *edge.Call, s *site, f *edge.Form) error {
	mode := f.Get("hold")
	holdChanged := mode != "" && mode != f.Get("holdBefore")

	// The request has one audit entry, which its first command stores.
	c.AuditDetail("change", "words")
	if holdChanged {
		c.AuditDetail("change", "hold")
		c.AuditDetail("hold", mode)
	}
	if state := f.Get("state"); state != "" {
		c.AuditDetail(swearingSetting, strconv.FormatBool(state == "on"))
	}

	if err := g.backtestChoices(c, s); err != nil {
		return err
	}
	err := g.saveBlockedWords(c, s, f.Get("before"), f.Get("words"))
	if err != nil || !holdChanged {
		return err
	}
	return g.SetHoldMode(c, s.slug, domain.HoldMode(mode))
}
