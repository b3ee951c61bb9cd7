package posts

import (
	"ticketing/domain"
	"ticketing/runtime/shard"
)

// editAndErase applies an edit, and then erases the post's earlier revisions if the command asks for that.
func (s *service) editAndErase(tx *shard.Tx, c *domain.EditPost) (domain.PostChange, error) {
	if !c.EraseOriginal {
		return s.edit(tx, c)
	}

	before, err := load(tx, c.ID, c.By, c.IfMatch)
	if err != nil {
		return domain.PostChange{}, err
	}
	if err := before.CheckOriginalErasure(c.By, before.Author.ID, tx.Format()); err != nil {
		return domain.PostChange{}, err
	}

	change, err := s.edit(tx, c)
	if err != nil {
		return domain.PostChange{}, err
	}
	err = eraseOriginal(tx, &change.Post, c.Reason)
	return change, err
}

// eraseOriginal erases the revisions before a post's newest one. The moderation service receives the event, and erases
// the other copies.
func eraseOriginal(tx *shard.Tx, p *domain.Post, reason string) error {
	changed, err := p.EraseOriginal(reason)
	if !changed {
		return err
	}

	if p.ShownRev != 0 && p.ShownRev != p.Rev { // the correction takes the original's place without waiting for the rules
		p.SetShownFields(p.PublicFields())
	}
	for _, row := range []shard.Key{takenKey(p.ID), replacedKey(p.ID)} {
		var t takedown
		if tx.Get(row, &t) && t.Rev < p.Rev {
			tx.Delete(row)
		}
	}

	tx.Put(key(p.ID), p)
	tx.Emit(&domain.PostEdited{Post: *p, OriginalErased: true})
	return nil
}
