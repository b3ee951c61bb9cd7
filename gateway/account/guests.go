package account

import (
	"crypto/rand"
	"errors"
	"log/slog"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/internal/text/words"
)

// admitGuest creates an account that has only a name, and its one session. The account lets the guest see, edit and
// appeal their comments, and lets moderators suspend the guest.
func (g *Handlers) admitGuest(c *edge.Call, scope domain.SessionScope, space *domain.Space,
	in *api.WidgetGrant) (api.Token, error) {
	const op = "gateway.admitGuest"
	if err := g.CheckGuests(space); err != nil {
		return api.Token{}, err
	}
	name, email := strings.TrimSpace(in.GuestName), strings.ToLower(rand.Text())+"@guest.invalid"
	id, err := g.Services.Users.UserID(c.Context(), email, c.At)
	if err != nil {
		return api.Token{}, domain.Wrap(op, err)
	}
	if err := g.checkGuestName(c, id, name); err != nil {
		if e, ok := errors.AsType[*domain.Error](err); ok && len(e.Fields) > 0 {
			err = domain.InvalidField("guestName", "%s", e.Fields[0].Message)
		}
		return api.Token{}, domain.Wrap(op, err)
	}
	if err := g.ChargeGuestSignIn(c, scope.Space); err != nil {
		return api.Token{}, err
	}
	s := &edge.Spending{Call: c, Meta: c.FreshMeta()}
	u, err := g.createAccount(s, applicant{Solution: in.Solution}, edge.ChallengeGuest,
		func(a domain.Application) (domain.User, error) {
			return g.Services.Users.SignUp(c.Context(), domain.SignUp{
				Meta:        s.Meta,
				ID:          id,
				Email:       email,
				Name:        name,
				Roles:       domain.RoleUser,
				Guest:       true,
				Application: a,
			})
		})
	if err != nil {
		return api.Token{}, domain.Wrap(op, err)
	}
	recordSignUp(c, &u)
	g.Audit(c, slog.LevelInfo, "signed up", u.ID, slog.Bool("guest", true))
	return g.startClientSession(c, domain.Credentials{User: u}, func(s *domain.StartSession) { s.Scope = scope })
}

// checkGuestName applies the checks for members' names, and refuses a name that a member has.
func (g *Handlers) checkGuestName(c *edge.Call, id domain.ID, name string) error {
	if err := g.checkName(c.Context(), id, domain.RoleUser, name); err != nil {
		return err
	}
	taken, err := g.isMembersName(c, name)
	if err != nil {
		return err
	}
	if taken || strings.HasPrefix(name, "@") {
		return domain.InvalidField("name", "This name could be mistaken for a member's. Choose another, or sign in.")
	}
	review, err := g.judgeName(c, domain.User{ID: id, Roles: domain.RoleUser}, name)
	if err == nil && review != "" {
		return domain.InvalidField("name", "This name cannot be used here. %s", review)
	}
	return err
}

// isMembersName reports whether a name is a member's handle, or looks like a member's display name. Guests and imported
// authors who have not claimed their accounts do not count, so that they can return under the same name.
func (g *Handlers) isMembersName(c *edge.Call, name string) (bool, error) {
	namesakes, err := g.namesakes(c, name)
	if err != nil {
		return false, err
	}

	for _, u := range namesakes {
		if u.Guest {
			continue
		}
		if u.Verified { // a member of this server, or of the server that it has moved from
			return true, nil
		}

		unclaimed, err := g.isUnclaimed(c.Context(), &u)
		if err != nil {
			return false, err
		}
		if !unclaimed {
			return true, nil
		}
	}
	return false, nil
}

// namesakes returns the accounts that have a name as their handle, or whose display name looks like it.
func (g *Handlers) namesakes(c *edge.Call, name string) (map[domain.ID]domain.User, error) {
	users := map[domain.ID]domain.User{}
	if domain.CheckHandle(name) == nil {
		u, err := g.Services.Profiles.UserByHandle(c.Context(), name)
		if err == nil {
			users[u.ID] = u
		} else if domain.KindOf(err) != domain.NotFound {
			return nil, err
		}
	}

	for _, term := range searchTerms(name) {
		found, err := g.Services.Query.People(c.Context(), domain.PeopleFilter{Text: term},
			domain.Page{Limit: domain.MaxLimit})
		if err != nil {
			return nil, err
		}
		for _, u := range found.People {
			if resemblesAny(name, []string{u.Name}) {
				users[u.ID] = u
			}
		}
	}
	return users, nil
}

// searchTerms finds candidates for a look-alike comparison, which the index of names does not offer: the name itself,
// its spelling in Latin look-alikes, and the first words of that spelling.
func searchTerms(name string) []string {
	var latin strings.Builder
	for _, r := range name {
		if r < utf8.RuneSelf {
			latin.WriteRune(r)
		} else {
			latin.WriteString(words.Skeleton(string(r)))
		}
	}
	parts := strings.FieldsFunc(latin.String(), func(r rune) bool { return !unicode.IsLetter(r) })
	return slices.Compact(append([]string{name, latin.String()}, parts[:min(len(parts), 3)]...))
}
