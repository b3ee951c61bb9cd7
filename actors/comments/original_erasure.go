package comments

import (
	"ticketing/domain"
	"ticketing/runtime/shard"
)

// editAndErase applies an edit, and then erases the comment's earlier revisions if the command asks for that.
func (s *service) editAndErase(tx *shard.Tx, cmd *domain.EditComment) (domain.CommentChange, error) {
	if !cmd.EraseOriginal {
		return s.edit(tx, cmd)
	}

	before, err := load(tx, cmd.ID, cmd.By, cmd.IfMatch)
	if err != nil {
		return domain.CommentChange{}, err
	}
	if err := before.CheckOriginalErasure(cmd.By, before.Author.ID, tx.Format()); err != nil {
		return domain.CommentChange{}, err
	}

	change, err := s.edit(tx, cmd)
	if err != nil {
		return domain.CommentChange{}, err
	}
	err = eraseOriginal(tx, &change.Comment, cmd.Reason)
	return change, err
}

// eraseOriginal erases the revisions before a comment's newest one. The moderation service receives the event, and
// erases the other copies.
func eraseOriginal(tx *shard.Tx, c *domain.Comment, reason string) error {
	changed, err := c.EraseOriginal(reason)
	if !changed {
		return err
	}

	if c.ShownRev != 0 && c.ShownRev != c.Rev { // the correction takes the original's place without waiting for the rules
		c.SetShownFields(c.PublicFields())
	}
	for _, row := range []shard.Key{takenKey(c.ID), replacedKey(c.ID)} {
		var t takedown
		if tx.Get(row, &t) && t.Rev < c.Rev {
			tx.Delete(row)
		}
	}

	tx.Put(key(c.ID), c)
	tx.Emit(&domain.CommentEdited{Comment: *c, OriginalErased: true})
	return nil
}
