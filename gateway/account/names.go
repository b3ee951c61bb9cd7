package account

import (
	"context"
	"log/slog"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/internal/rules/namecheck"
	"ticketing/internal/text/words"
)

// staffWords may appear only in the names of staff, because they suggest that the user speaks for the site. Accents and
// a final s are ignored.
var staffWords = []string{"admin", "administrator", "mod", "moderator", "operator", "sysadmin", "webmaster",
	// German
	"administratorin", "administratoren", "administratorinnen", "betreiber", "betreiberin", "betreiberinnen",
	"moderatorin", "moderatoren", "moderatorinnen", "moderationsteam", "operatorin",
	// French, Spanish, Portuguese, Italian
	"administrateur", "administratrice", "moderateur", "moderatrice", "administrador", "administradora",
	"administradores", "moderador", "moderadora", "moderadores", "amministratore", "amministratrice", "moderatore",
	// Dutch, Polish, Turkish, Russian
	"beheerder", "administratorka", "moderatorka", "yönetici", "админ", "администратор", "модератор",
	// Chinese, Japanese, Korean
	"管理员", "管理員", "版主", "管理者", "管理人", "モデレーター", "관리자", "운영자"}

// reservedNames also suggest that the user speaks for the site, but are refused only as whole names.
var reservedNames = []string{"deleted", "deleteduser", "official", "root", "staff", "support", "system", "team",
	"thesystem", "ticketing", "administration", "moderation", "die Moderation", "das System", "gelöscht",
	"gelöschtes Konto", "offiziell"}

// skeletons reduces a name to its letters and digits, and maps confusable characters to one form. It returns an
// uppercase and a lowercase skeleton, because some characters are confusable in only one case.
func skeletons(name string) [2]string {
	plain := strings.Map(func(r rune) rune {
		if !unicode.IsLetter(r) && !unicode.IsDigit(r) {
			return -1
		}
		return r
	}, norm.NFKD.String(name))
	return [2]string{"A" + words.Skeleton(strings.ToUpper(plain)),
		"a" + words.Skeleton(strings.ToLower(plain))}
}

// resemblesAny reports whether a name is visually confusable with any of the words.
func resemblesAny(name string, words []string) bool {
	n := skeletons(name)
	return slices.ContainsFunc(words, func(word string) bool {
		w := skeletons(word)
		return w[0] == n[0] || w[1] == n[1]
	})
}

// isReservedName reports whether a name suggests that its user speaks for the site.
func (g *Handlers) isReservedName(name string) bool {
	if resemblesAny(name, reservedNames) || resemblesAny(name, siteWords(g.Config.Hosts)) {
		return true
	}
	if site := g.Site().Name; site != "" && resemblesAny(name, []string{site}) {
		return true
	}
	words := strings.FieldsFunc(name, func(r rune) bool {
		return !unicode.IsLetter(r) && !unicode.IsDigit(r) &&
			!unicode.IsMark(r)
	})
	return slices.ContainsFunc(append(words, name), func(w string) bool {
		w = strings.TrimRight(w, "0123456789 ")
		return resemblesAny(w, staffWords) || resemblesAny(strings.TrimRight(w, "sS"), staffWords)
	})
}

// siteWords returns the distinctive labels of the site's host names, such as "forum" and "example" for
// forum.example.org.
func siteWords(hosts []string) (words []string) {
	for _, h := range hosts {
		labels := strings.Split(strings.ToLower(h), ".")
		for _, l := range labels[:len(labels)-1] {
			if len(l) > 3 {
				words = append(words, l)
			}
		}
	}
	return words
}

// resemblesStaffName reports whether a name is confusable with that of a moderator or operator other than user.
func (g *Handlers) resemblesStaffName(ctx context.Context, name string, user domain.ID) (bool, error) {
	staff := domain.PeopleFilter{Role: domain.RoleModerator | domain.RoleOperator}
	var names []string
	for p := (domain.Page{Limit: domain.MaxLimit}); ; {
		found, err := g.Services.Query.People(ctx, staff, p)
		if err != nil {
			return false, domain.Wrap("gateway.resemblesStaffName", err)
		}
		for _, u := range found.People {
			if u.ID != user {
				names = append(names, u.Name)
			}
		}
		if p.After = found.Next; p.After == "" {
			return resemblesAny(name, names), nil
		}
	}
}

var errReserved = domain.CodeReserved.Field("name",
	"This name could be mistaken for the site's or a moderator's. Choose another.")

// checkName validates a requested display name. Staff may use reserved names.
func (g *Handlers) checkName(ctx context.Context, user domain.ID, roles domain.Roles, name string) error {
	if err := domain.CheckName(name); err != nil || roles.Moderates() {
		return err
	}
	if g.isReservedName(name) {
		return errReserved
	}
	taken, err := g.resemblesStaffName(ctx, name, user)
	if taken {
		return errReserved
	}
	return err
}

// CheckProgramName validates the name under which the caller's integration will post. Only server-wide roles count as
// staff, so the operators of a space cannot use reserved names.
func (g *Handlers) CheckProgramName(c *edge.Call, name string) error {
	return g.checkName(c.Context(), c.Caller.User, c.Self().Roles, name)
}

// judgeName evaluates a name with the server's rules, except those that are limited to one kind of content. It returns
// Invalid if a rule rejects the name. why is set if a moderator must approve it, as always after a name was reset.
func (g *Handlers) judgeName(c *edge.Call, u domain.User, name string) (why string, err error) {
	return g.judgeNameOrHandle(c, u, domain.TypeName, name)
}

// judgeNameOrHandle is judgeName for either field.
func (g *Handlers) judgeNameOrHandle(c *edge.Call, u domain.User, field, name string) (why string, err error) {
	held, err := g.judgeProfileField(c, u, field, name)
	why = held.why
	if err == nil && u.Renamed && !u.Roles.Moderates() {
		why = "A moderator removed the previous name, so a person has to check this one first."
	}
	return why, err
}

// judgeProfileField evaluates a name, a handle or a bio. It returns Invalid if a rule rejects the text, unless it is a
// bio whose author is in crisis, which a moderator must see.
func (g *Handlers) judgeProfileField(c *edge.Call, u domain.User, field, text string) (held profileHold, err error) {
	const op = "gateway.judgeProfileField"
	set, err := g.Services.Plugins.RuleSet(c.Context())
	if err != nil {
		return held, domain.Wrap(op, err)
	}

	var rejectedBy, rejection string
	for _, r := range set.Rules {
		if !namecheck.Covers(&r) || !r.SuspendedUntil.IsZero() {
			continue
		}
		r.Shadow = nil
		r.Canary = nil
		r.ForNames = true
		out, err := namecheck.Evaluate(func(item *domain.Item) (domain.RuleOutcome, error) {
			if field == domain.TypeBio { // conditions about the author's name do not apply to a bio
				item.Author.Name = u.Name
			}
			out, _, err := g.Services.Plugins.Try(c.Context(), r, item)
			return out, err
		}, &u, field, text, c.At)
		switch {
		case err != nil:
			return held, domain.Wrap(op, err)
		case field == "bio" && out.Crisis():
			return profileHold{"The author may intend to harm themselves.", true}, nil
		case !namecheck.Stops(&out), rejectedBy != "":
		case out.Action == domain.ActionReject:
			rejectedBy = r.Name
			rejection = out.Detail
		case held.why == "":
			if held.why = out.Detail; held.why == "" {
				held.why = "The rule " + r.Name + " asks for a moderator to check it."
			}
		}
	}
	if rejectedBy == "" {
		return held, nil
	}

	g.Audit(c, slog.LevelInfo, field+" refused", u.ID, slog.String("rule", rejectedBy))
	if field == "bio" {
		return held, domain.InvalidField(field, "This bio cannot be used here. %s", rejection)
	}
	return held, domain.InvalidField(field, "This name cannot be used here. %s", rejection)
}

// A profileHold says why a name or a bio needs a review. It is zero if none is needed.
type profileHold struct {
	why    string
	crisis bool
}

// errNameReviewUnavailable replaces internal cluster errors, which users cannot act on.
var errNameReviewUnavailable = domain.Errorf(domain.Unavailable, "This name needs a moderator's review, which cannot be requested "+
	"right now. Your current name is unchanged. Try again later. If the site is being updated, this can take a few "+
	"hours.")

// requestNameReview stores a display name as pending, and asks the moderators to review it in a ticket from the user.
func (g *Handlers) requestNameReview(c *edge.Call, u domain.User, name, why string) (domain.User, error) {
	const op = "gateway.requestNameReview"
	by := domain.Principal{ID: u.ID, Name: u.Name, Roles: u.Roles}
	text := "I would like to be called “" + name + "”.\n\n" + why
	meta := c.FreshMeta()
	id := u.Wish.Ticket
	open := false
	if !id.IsZero() {
		t, err := g.Services.Tickets.Ticket(c.Context(), id)
		open = err == nil && t.State == domain.TicketOpen
	}
	if open && u.Wish.Name == name {
		return u, nil
	}
	if !open {
		id = c.NewID(u.ID.Slot(), meta)
	}
	u, err := g.Services.Users.WishName(c.Context(), domain.WishName{
		Meta: c.FreshMeta(),
		User: u.ID,
		Wish: domain.NameWish{Name: name, Ticket: id},
	})
	switch domain.KindOf(err) {
	case domain.OK:
	case domain.Unavailable:
		return u, errNameReviewUnavailable
	default:
		return u, domain.Wrap(op, err)
	}
	var told domain.TicketChange
	if open {
		told, err = g.Services.Tickets.NoteTicket(c.Context(), domain.NoteTicket{
			Meta:    meta,
			By:      by,
			ID:      id,
			Text:    text,
			Visible: true,
		})
	} else {
		told, err = g.Services.Tickets.OpenTicket(c.Context(), domain.OpenTicket{
			Meta: meta,
			By:   by,
			ID:   id,
			Kind: domain.TicketSupport,
			Text: text,
		})
	}
	if err != nil {
		return u, domain.Wrap(op, err)
	}
	if c.Route.Page {
		c.SetPosition(told.Position)
	}
	return u, nil
}
