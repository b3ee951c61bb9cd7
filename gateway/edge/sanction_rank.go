package edge

import "ticketing/domain"

const serverOperatorRank = 4

// staffRank orders staff: the server's operators, its moderators, a space's operators, its moderators, and all others.
func staffRank(server, space domain.Roles) int {
	switch {
	case server.Has(domain.RoleOperator):
		return serverOperatorRank
	case server.Moderates():
		return 3
	case space.Has(domain.RoleOperator):
		return 2
	case space.Moderates():
		return 1
	}
	return 0
}

// CheckSanctionRank refuses to sanction the caller, their peers or their superiors, or to lift such a sanction. The
// server's operators can sanction each other, because nobody is above them. member tells whether the account can read
// the space.
func (c *Call) CheckSanctionRank(u *domain.User, space string) (member bool, err error) {
	if u.ID == c.Caller.User {
		return false, domain.Errorf(domain.Forbidden,
			"You cannot do this to your own account. Ask another moderator or operator.")
	}
	return c.checkOutranks(c.Caller.Roles, u, space)
}

// CheckAppealRank refuses a decision about an appeal against a sanction that the caller could not lift directly. roles
// are the caller's in the ticket's space. The tickets service refuses the caller's own appeal.
func (c *Call) CheckAppealRank(roles domain.Roles, t *domain.Ticket) error {
	if t.Sanction.IsZero() || t.Author == c.Caller.User {
		return nil
	}
	u, err := c.Edge.Services.Users.User(c.Context(), t.Author)
	if domain.KindOf(err) == domain.NotFound { // an external author
		return nil
	}
	if err == nil {
		_, err = c.checkOutranks(roles, &u, t.Space)
	}
	return err
}

func (c *Call) checkOutranks(roles domain.Roles, u *domain.User, space string) (member bool, err error) {
	there, member, err := c.Edge.RankIn(c.Context(), u, space)
	own := staffRank(c.Self().Roles, roles)
	if err == nil && own < serverOperatorRank && own <= staffRank(u.Roles, there.Roles) {
		err = domain.Errorf(domain.Forbidden,
			"You cannot change the sanctions of someone whose role is not below yours.")
	}
	return member, err
}
