package domain

// ForOutsider returns the post for an author who cannot read its space, because the thread was moved or they have left.
// It has the author's own words and the post's status, but neither the space nor what others have done there.
func (p Post) ForOutsider() Post {
	own := Post{ID: p.ID, Author: p.Author, Title: p.Title, Body: p.Body, Content: p.forOutsider()}
	own.Relocated = p.Relocated && p.Space != FirstSpace // so that a notification can say what kind of move it was
	if a := p.Amendment; a != nil {
		own.Title = a.Title
		own.Body = a.Text
	} else if !p.Relocated && !p.Retagged {
		own.Tags = p.Tags
	}
	return own
}

// ForOutsider is [Post.ForOutsider] for a comment.
func (c Comment) ForOutsider() Comment {
	c.Content = c.forOutsider()
	c.ShownText = ""
	if c.Amendment != nil {
		c.Text = c.Amendment.Text
	}
	return c
}

func (c Content) forOutsider() Content {
	c.Inaccessible = true
	c.Space = ""
	c.Likes = 0
	c.Mentions = nil // they lead to the current handles
	c.ShownImages = nil
	if c.Amendment != nil {
		c.Images = c.Amendment.Images
	}
	return c
}
