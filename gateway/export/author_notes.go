package export

import (
	"context"
	"errors"
	"slices"

	"ticketing/api"
	"ticketing/domain"
)

// writeAuthorNotes writes the notes in the exported spaces.
func (e *exporter) writeAuthorNotes() error {
	if !e.g.HasAuthorLinks() {
		return nil
	}
	found := make([][]domain.AuthorNote, domain.Slots)
	err := errors.Join(e.g.SideBySide(len(found), func(slot int) (err error) {
		found[slot], err = step(func(ctx context.Context) ([]domain.AuthorNote, error) {
			return e.g.Services.AuthorNotes.AuthorNotes(ctx, domain.Slot(slot), domain.ID{})
		})
		return err
	})...)
	for _, n := range slices.Concat(found...) {
		if err != nil || e.exported[n.Space] == nil {
			continue
		}
		r := &api.Record{Type: api.RecordAuthorNote, ID: n.ID, Space: n.Space, ExternalID: n.ExternalID, Author: n.By,
			Text: n.Text, CreatedAt: n.CreatedAt.UTC()}
		if n.ExternalID == "" {
			r.User = n.Author
		}
		err = e.write(r)
	}
	return err
}

// authorNote stores a note, unless an earlier import has or it comes from this server.
func (r *restorer) authorNote(rec *api.Record) (result api.RecordResult, err error) {
	if !r.g.HasAuthorLinks() {
		return api.RecordResult{Warning: "Notes about authors need a completed cluster upgrade."}, nil
	}
	if rec.ID.IsZero() || rec.User.IsZero() == (rec.ExternalID == "") {
		return result, domain.InvalidField("user", "A note needs an id, and either a user or an externalId.")
	}
	n := domain.AuthorNote{Author: rec.User, ExternalID: rec.ExternalID, Space: rec.Space, Text: rec.Text, By: rec.Author,
		CreatedAt: rec.ID.Time()}
	var u domain.User
	if n.Author.IsZero() {
		n.Author = (&domain.OutsideText{Space: n.Space, Writer: n.ExternalID}).Author().ID
	} else {
		u, err = r.users.get(r.ctx, n.Author)
		if err != nil {
			return result, err
		}
	}
	if _, err := r.spaces.get(r.ctx, n.Space); err != nil {
		return result, err
	}

	have, err := r.g.Services.AuthorNotes.AuthorNotes(r.ctx, n.Author.Slot(), n.Author)
	if err != nil {
		return result, err
	}
	exists := slices.ContainsFunc(have, func(o domain.AuthorNote) bool {
		return o.Space == n.Space && o.Text == n.Text && o.CreatedAt.Equal(n.CreatedAt)
	})
	if u.Removed || exists {
		return result, nil
	}

	n.ID = domain.NewID(n.Author.Slot(), n.CreatedAt, domain.Hash64(rec.ID[:], n.Author[:], []byte(n.Space)))
	id, err := r.g.Services.AuthorNotes.ChangeAuthorNote(r.ctx, domain.ChangeAuthorNote{Meta: r.meta(r.at), Note: n})
	return api.RecordResult{Created: !id.IsZero()}, err
}
