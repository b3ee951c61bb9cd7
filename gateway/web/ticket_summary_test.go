package web

import (
	"context"
	"testing"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

type laggingReadModel struct{ domain.QueryService }

func (laggingReadModel) User(context.Context, domain.ID) (domain.User, error) {
	return domain.User{}, edge.NotFound()
}

type newGuest struct{ domain.UserService }

func (newGuest) User(_ context.Context, id domain.ID) (domain.User, error) {
	return domain.User{ID: id, Name: "Robin"}, nil
}

func TestSummaryNamesAnAuthorWhomTheReadModelLacks(t *testing.T) {
	g := new(edge.Edge)
	g.Services.Query, g.Services.Users = laggingReadModel{}, newGuest{}
	if s := Summarize(t.Context(), g, &domain.Ticket{Author: domain.ID{1}}); s.Author.Name != "Robin" {
		t.Errorf("the author is %+v", s.Author)
	}
}
