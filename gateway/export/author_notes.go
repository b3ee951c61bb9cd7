package export

import (
	"context"
	"errors"
	"slices"

	"ticketing/api"
	"ticketing/domain"
)

// allAuthorNotes returns the notes of all spaces.
func (g *Handlers) allAuthorNotes() ([]domain.AuthorNote, error) {
	found := make([][]domain.AuthorNote, domain.Slots)
	err := errors.Join(g.RunConcurrently(len(found), func(slot int) (err error) {
		found[slot], err = step(func(ctx context.Context) ([]domain.AuthorNote, error) {
			return g.Services.AuthorNotes.AuthorNotes(ctx, domain.Slot(slot), domain.ID{})
		})
		return err
	})...)
	return slices.Concat(found...), err
}

// writeAuthorNotes writes the notes in the exported spaces, except those about the caller.
func (e *exporter) writeAuthorNotes() error {
	notes, err := e.g.allAuthorNotes()
	for _, n := range notes {
		if err != nil || e.exported[n.Space] == nil || n.Author == e.caller {
			continue
		}
		r := &api.Record{
			Type:       api.RecordAuthorNote,
			ID:         n.ID,
			Space:      n.Space,
			ExternalID: n.ExternalID,
			Author:     n.By,
			Text:       n.Text,
			CreatedAt:  n.CreatedAt.UTC(),
		}
		if n.ExternalID == "" {
			r.User = n.Author
		}
		err = e.write(r)
	}
	return err
}

// authorNote stores a note, unless an earlier import has or it comes from this server.
func (r *restorer) authorNote(rec *api.Record) (result api.RecordResult, err error) {
	if rec.ID.IsZero() || rec.User.IsZero() == (rec.ExternalID == "") {
		return result, domain.InvalidField("user", "A note needs an id, and either a user or an externalId.")
	}
	n := domain.AuthorNote{
		Author:     rec.User,
		ExternalID: rec.ExternalID,
		Space:      rec.Space,
		Text:       rec.Text,
		By:         rec.Author,
		CreatedAt:  rec.ID.Time(),
	}
	var u domain.User
	if n.Author.IsZero() {
		n.Author = (&domain.OutsideText{Space: n.Space, Writer: n.ExternalID}).Author().ID
	} else {
		u, err = r.users.get(r.ctx, n.Author)
		if err != nil {
			return result, err
		}
	}

	space, err := r.spaces.get(r.ctx, n.Space)
	if err != nil || u.Removed {
		return result, err
	}

	have, err := r.g.Services.AuthorNotes.AuthorNotes(r.ctx, n.Author.Slot(), n.Author)
	if err != nil {
		return result, err
	}

	n.ID = domain.NewID(n.Author.Slot(), n.CreatedAt, domain.Hash64(rec.ID[:], n.Author[:], []byte(n.Space)))
	s := noteSetting(rec, &space, &n)
	s.file = notePresent
	if slices.ContainsFunc(have, func(o domain.AuthorNote) bool {
		return o.Space == n.Space && o.Text == n.Text && o.CreatedAt.Equal(n.CreatedAt)
	}) {
		s.here = notePresent
	}

	_, err = r.mergeSetting(rec, s, func() error {
		id, err := r.g.Services.AuthorNotes.ChangeAuthorNote(r.ctx, domain.ChangeAuthorNote{Meta: r.meta(r.at), Note: n})
		result.Created = !id.IsZero()
		return err
	})
	return result, err
}

// notePresent is the value of a note's setting while the note exists. Notes cannot be edited.
const notePresent = "present"

func noteSetting(rec *api.Record, space *domain.Space, n *domain.AuthorNote) *setting {
	return &setting{owner: n.Author, name: "note " + n.ID.String() + space.ID.String() + sourceSpace(rec)}
}

// deleteAbsentNotes deletes a space's notes that only an earlier export had. An export leaves out the notes about the
// user who made it, so those stay, and all stay if that user is unknown.
func (r *restorer) deleteAbsentNotes(end *api.Record) (deleted bool, err error) {
	if end.Origin.User.IsZero() {
		return false, nil
	}

	exporter, err := r.mappedAccount(end.Origin.User)
	if err != nil {
		return false, err
	}
	space, err := r.spaces.get(r.ctx, end.Space)
	if err != nil {
		return false, err
	}
	notes, err := r.g.allAuthorNotes()
	if err != nil {
		return false, err
	}

	notes = slices.DeleteFunc(notes, func(n domain.AuthorNote) bool {
		return n.Space != end.Space || n.Author == exporter.User.ID || n.Author == end.Origin.User
	})
	outcomes := make([]domain.RestoreOutcome, len(notes))
	err = errors.Join(r.g.RunConcurrently(len(notes), func(i int) (err error) {
		s := noteSetting(end, &space, &notes[i])
		s.here = notePresent
		s.absent = true
		outcomes[i], err = r.mergeSetting(end, s, func() error {
			_, err := r.g.Services.AuthorNotes.ChangeAuthorNote(r.ctx, domain.ChangeAuthorNote{
				Meta:   r.meta(r.at),
				Note:   domain.AuthorNote{ID: notes[i].ID, Author: notes[i].Author},
				Delete: true,
			})
			return err
		})
		return err
	})...)
	return slices.Contains(outcomes, domain.RestoreUpdated), err
}
