package tickets

import (
	"context"
	"slices"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// tableNote maps a note's ID → AuthorNote. No event or reply has a note's text, so deleting the row erases it.
const tableNote = 'N'

func noteKey(id domain.ID) shard.Key { return shard.KeyOf(tableNote, id) }

func changeAuthorNote(tx *shard.Tx, c *domain.ChangeAuthorNote) (none domain.ID, err error) {
	n := &c.Note
	if exists := tx.Has(noteKey(n.ID)); exists != c.Delete {
		return none, nil
	} else if exists {
		tx.Delete(noteKey(n.ID))
		return n.ID, nil
	}
	if err := domain.CheckTicketText("text", n.Text); err != nil {
		return none, err
	}

	others, _ := authorNotes(&tx.View, &noteFilter{n.ID.Slot(), n.Author})
	if len(slices.DeleteFunc(others, func(o domain.AuthorNote) bool { return o.Space != n.Space })) >=
		domain.MaxAuthorNotes {
		return none, domain.Errorf(domain.Conflict, "This author has too many notes. Delete one first.")
	}

	tx.Put(noteKey(n.ID), n)
	return n.ID, nil
}

type noteFilter struct {
	Slot   domain.Slot `cbor:"1,keyasint"`
	Author domain.ID   `cbor:"2,keyasint,omitzero"`
}

func authorNotes(v *shard.View, f *noteFilter) (notes []domain.AuthorNote, _ error) {
	v.Scan(shard.KeyAt(tableNote, f.Slot), func(_ shard.Key, decode func(any)) bool {
		var n domain.AuthorNote
		decode(&n)
		if f.Author.IsZero() || n.Author == f.Author {
			notes = append(notes, n)
		}
		return true
	})
	return notes, nil
}

// ChangeAuthorNote implements domain.AuthorNoteService.
func (c Client) ChangeAuthorNote(ctx context.Context, cmd domain.ChangeAuthorNote) (domain.ID, error) {
	id, _, err := system.Command[domain.ID](ctx, c.sys, Name, cmd.Note.ID.Slot(), opChangeAuthorNote, &cmd)
	return id, err
}

// AuthorNotes implements domain.AuthorNoteService.
func (c Client) AuthorNotes(ctx context.Context, slot domain.Slot, author domain.ID) ([]domain.AuthorNote, error) {
	return system.Query[[]domain.AuthorNote](ctx, c.sys, Name, slot, opAuthorNotes, &noteFilter{slot, author})
}
