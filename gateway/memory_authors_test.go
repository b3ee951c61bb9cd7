package gateway

import (
	"context"
	"slices"
	"sync"
	"time"

	goclient "ticketing/client"
	"ticketing/domain"
)

const (
	exampleInvitation = "000038g89hy40b75xy2asam59g"
	exampleNote       = "0d8g38g89hy40b75xy2asam5ag"
	exampleLinked     = "06p038g88zm60p8em2bqvgmsnm"
)

// memoryAuthors has invitations, notes and labels, enough for the API's examples. test/server has the real services.
type memoryAuthors struct {
	mu          sync.Mutex
	invitations []domain.Invitation
	notes       []domain.AuthorNote
	labels      []domain.AuthorLabel
	linked      domain.ID // shares a link with everyone, if it is set
}

func (m *memoryAuthors) ChangeInvitation(_ context.Context, c domain.ChangeInvitation) (domain.Invitation, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	i := slices.IndexFunc(m.invitations, func(i domain.Invitation) bool { return i.ID == c.Invitation.ID })
	switch err := c.Invitation.Validate(); {
	case c.Revoke && i < 0:
		return c.Invitation, domain.Errorf(domain.NotFound, "Invitation not found.")
	case c.Revoke:
		m.invitations = slices.Delete(m.invitations, i, i+1)
	case err != nil:
		return c.Invitation, err
	default:
		m.invitations = append(m.invitations, c.Invitation)
	}
	return c.Invitation, nil
}

func (m *memoryAuthors) Invitations(context.Context) ([]domain.Invitation, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	return slices.Clone(m.invitations), nil
}

func (m *memoryAuthors) Invitation(_ context.Context, id domain.ID) (domain.Invitation, error) {
	return domain.Invitation{ID: id, MaxUses: 1}, nil
}

func (m *memoryAuthors) Spend(context.Context, domain.Spend) (domain.Spent, error) {
	return domain.SpentNow, nil
}

func (m *memoryAuthors) ChangeAuthorNote(_ context.Context, c domain.ChangeAuthorNote) (domain.ID, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.notes = slices.DeleteFunc(m.notes, func(n domain.AuthorNote) bool { return n.ID == c.Note.ID }); !c.Delete {
		m.notes = append(m.notes, c.Note)
	}
	return c.Note.ID, nil
}

func (m *memoryAuthors) AuthorNotes(_ context.Context, slot domain.Slot, author domain.ID) ([]domain.AuthorNote,
	error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	return slices.DeleteFunc(slices.Clone(m.notes), func(n domain.AuthorNote) bool {
		return n.ID.Slot() != slot || !author.IsZero() && n.Author != author
	}), nil
}

func (m *memoryAuthors) ChangeAuthorLabel(_ context.Context, c domain.ChangeAuthorLabel) (time.Time, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.labels = slices.DeleteFunc(m.labels, func(l domain.AuthorLabel) bool {
		return l.Author == c.Label.Author && l.Space == c.Label.Space && l.Name == c.Label.Name
	})
	if !c.Label.Removed {
		m.labels = append(m.labels, c.Label)
	}
	return c.Label.CreatedAt, nil
}

func (m *memoryAuthors) AuthorLabels(_ context.Context, f domain.AuthorLabelFilter,
	_ domain.Page) (domain.AuthorLabelPage, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	return domain.AuthorLabelPage{Labels: slices.DeleteFunc(slices.Clone(m.labels), func(l domain.AuthorLabel) bool {
		return (!f.AllSpaces && l.Space != f.Space) || (!f.Author.IsZero() && l.Author != f.Author)
	})}, nil
}

func (m *memoryAuthors) RecordLinks(context.Context, []domain.AuthorLinks) error { return nil }

func (m *memoryAuthors) MarkDistinct(context.Context, domain.MarkDistinct) error { return nil }

func (m *memoryAuthors) AuthorLinks(_ context.Context, author domain.ID) (domain.AuthorLinks, error) {
	return domain.AuthorLinks{Author: author}, nil
}

func (m *memoryAuthors) LinksOf(ctx context.Context, author domain.ID) (domain.AuthorLinks, error) {
	return m.AuthorLinks(ctx, author)
}

func (m *memoryAuthors) LinkMatches(context.Context, []domain.AuthorLink) ([]domain.LinkMatch, error) {
	if m.linked.IsZero() {
		return nil, nil
	}
	return []domain.LinkMatch{{Author: m.linked, Kind: domain.LinkKey}}, nil
}

func (w *world) useAuthors(p *goProgram) {
	p.t.Helper()
	invitation, err := p.CreateInvitation(p.ctx, goclient.NewInvitation{Label: "Club"})
	all, failed := p.Invitations(p.ctx)
	if p.ok(err, failed, p.RevokeInvitation(p.ctx, invitation.ID)); len(all) != 1 || all[0].URL != invitation.URL {
		p.t.Errorf("the invitations are %+v, want %+v", all, invitation)
	}
	w.op.do("POST", "/api/spaces", `{"slug":"noted","name":"Noted"}`).want(201)
	for _, space := range []string{"", "noted"} {
		note, err := p.CreateAuthorNote(p.ctx, space, goclient.NewAuthorNote{User: w.author.user, Text: "Warned."})
		notes, failed := p.AuthorNotes(p.ctx, space, goclient.SanctionFilter{User: w.author.user})
		if p.ok(err, failed, p.DeleteAuthorNote(p.ctx, note.ID)); len(notes) != 1 || notes[0].Text != "Warned." {
			p.t.Errorf("the notes are %+v", notes)
		}

		trusted := goclient.AuthorLabelFilter{User: w.author.user, Name: "trusted"}
		label, err := p.CreateAuthorLabel(p.ctx, space, goclient.NewAuthorLabel{User: trusted.User, Name: trusted.Name})
		labels, failed := p.AuthorLabels(p.ctx, space, trusted, goclient.Page{})
		p.ok(err, failed, p.DeleteAuthorLabel(p.ctx, space, trusted))
		if !slices.Equal(labels.Items, []goclient.AuthorLabel{label}) {
			p.t.Errorf("the labels are %+v, want %+v", labels, label)
		}
	}
	w.m.authors.linked = w.mod.user
	ticket, _ := domain.ParseID(w.real.Replace(exampleTicket))
	linked, err := p.LinkedAuthors(p.ctx, ticket)
	if p.ok(err, p.MarkLinkedAuthor(p.ctx, ticket, goclient.SamePerson{ID: w.mod.user})); len(linked) != 1 {
		p.t.Errorf("the linked authors are %+v", linked)
	}
}
