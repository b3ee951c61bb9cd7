package people

import (
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// deletionChoices selects the content that is deleted with an account.
type deletionChoices struct {
	Comments bool `json:"comments"`
	Posts    bool `json:"posts"`
}

// Delete deletes another user's account and, optionally, their content.
func (g *Handlers) Delete(c *edge.Call) error {
	id, err := c.ID("id")
	if err != nil {
		return err
	}
	var in deletionChoices
	if err := c.OptionalJSON(&in); err != nil {
		return err
	}

	if err := g.deletePerson(c, id, in); err != nil {
		return err
	}
	c.SetStatusCode(204)
	return nil
}

// DeleteForm is [Handlers.Delete] for the account's page.
func (g *Handlers) DeleteForm(c *edge.Call) error {
	return g.handlePersonForm(c, "person-deleted", func(f *edge.Form, _ domain.Meta, id domain.ID) error {
		return g.deletePerson(c, id, deletionChoices{Comments: f.Get("comments") != "", Posts: f.Get("posts") != ""})
	})
}

// deletePerson deletes the account first, so that a refusal loses no content and the user cannot add more. Repeating it
// deletes the content that remains.
func (g *Handlers) deletePerson(c *edge.Call, id domain.ID, also deletionChoices) error {
	const op = "people.deletePerson"
	if err := g.account.DeleteAccountOf(c, id); err != nil {
		return err
	}
	if !also.Comments && !also.Posts {
		return nil
	}

	// This node's read model may still lack the user's latest content.
	if err := g.Services.Exports.AwaitCurrent(c.Context()); err != nil {
		return domain.Wrap(op, err)
	}

	c.AuditAction("user.delete_content")
	if also.Comments {
		if err := g.deleteComments(c, id); err != nil {
			return domain.Wrap(op, err)
		}
	}
	if also.Posts {
		return domain.Wrap(op, g.deletePosts(c, id))
	}
	return nil
}

func (g *Handlers) deleteComments(c *edge.Call, author domain.ID) error {
	page := domain.Page{Limit: domain.MaxLimit}
	for {
		found, err := g.Services.Query.OwnComments(c.Context(), author, 0, page)
		if err != nil {
			return err
		}
		for _, comment := range found.Comments {
			_, err := g.Services.Comments.DeleteComment(c.Context(), deletionByAuthor(c, author, comment.ID))
			if err != nil && domain.KindOf(err) != domain.NotFound {
				return err
			}
		}
		if found.Next == "" {
			return nil
		}
		page.After = found.Next
	}
}

func (g *Handlers) deletePosts(c *edge.Call, author domain.ID) error {
	page := domain.Page{Limit: domain.MaxLimit}
	for {
		found, err := g.Services.Query.OwnPosts(c.Context(), author, 0, page)
		if err != nil {
			return err
		}
		for _, entry := range found.Posts {
			_, err := g.Services.Posts.DeletePost(c.Context(), deletionByAuthor(c, author, entry.Post.ID))
			if err != nil && domain.KindOf(err) != domain.NotFound {
				return err
			}
		}
		if found.Next == "" {
			return nil
		}
		page.After = found.Next
	}
}

// deletionByAuthor returns a command in the author's name, because an operator's would only hide the text.
func deletionByAuthor(c *edge.Call, author, item domain.ID) domain.DeleteItem {
	return domain.DeleteItem{Meta: c.FreshMeta(), By: domain.Principal{ID: author}, ID: item, IfMatch: domain.AnyMatch}
}
