package content

import (
	"net/http"
	"unicode/utf8"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// toggle reads a form that turns something on or off for the post in the path. The form names the state that it wants,
// so sending it twice is harmless.
func toggle(c *edge.Call) (post domain.ID, on bool, err error) {
	if post, err = c.ID("post"); err != nil {
		return post, false, err
	}
	f, err := c.Form()
	if err != nil {
		return post, false, err
	}
	if value := f.Get("on"); value != "0" && value != "1" {
		return post, false, domain.Errorf(domain.BadRequest, "The form could not be read.")
	}
	return post, f.Get("on") == "1", nil
}

// toggled answers a toggle. A script has already updated its button, and needs no page.
func toggled(c *edge.Call, err error, page string) error {
	if err != nil {
		return err
	}
	if fromScript(c) {
		c.SetStatusCode(http.StatusNoContent)
		return nil
	}
	return c.SeeOther(page)
}

// LikePostForm adds or removes the caller's like of a post.
func (g *Handlers) LikePostForm(c *edge.Call) error {
	post, on, err := toggle(c)
	if err == nil {
		_, err = g.SetLike(c, post, post, on)
	}
	return toggled(c, err, "/posts/"+post.String())
}

// LikeCommentForm adds or removes the caller's like of a comment.
func (g *Handlers) LikeCommentForm(c *edge.Call) error {
	comment, err := c.ID("comment")
	if err != nil {
		return err
	}
	post, on, err := toggle(c)
	if err == nil {
		_, err = g.SetLike(c, post, comment, on)
	}
	return toggled(c, err, web.LinkToComment(post, comment))
}

// FollowForm follows or unfollows a thread.
func (g *Handlers) FollowForm(c *edge.Call) error {
	post, on, err := toggle(c)
	if err == nil && on {
		err = c.Follow(post)
	} else if err == nil {
		err = c.Unfollow(post)
	}
	return toggled(c, err, "/posts/"+post.String())
}

// PinForm pins or unpins a thread.
func (g *Handlers) PinForm(c *edge.Call) error {
	return g.changeThreadForm(c, domain.PinThread, domain.UnpinThread)
}

// LockForm locks or unlocks a thread.
func (g *Handlers) LockForm(c *edge.Call) error {
	return g.changeThreadForm(c, domain.LockThread, domain.UnlockThread)
}

func (g *Handlers) changeThreadForm(c *edge.Call, do, undo domain.ThreadAction) error {
	post, on, err := toggle(c)
	if !on {
		do = undo
	}
	if err == nil {
		err = g.ChangeThread(c, post, do)
	}
	return toggled(c, err, "/posts/"+post.String())
}

// MarkAllReadForm marks every thread as read.
func (g *Handlers) MarkAllReadForm(c *edge.Call) error {
	position, err := g.Services.ReadMarkers.MarkRead(c.Context(),
		domain.MarkRead{Meta: c.FreshMeta(), User: c.Caller.User, UpTo: c.At})
	if err != nil {
		return domain.Wrap("gateway.markAllRead", err)
	}
	c.SetPosition(position)
	return c.SeeOther("/")
}

// PreviewForm renders the Markdown in a composer. The response is an HTML fragment.
func (g *Handlers) PreviewForm(c *edge.Call, f *edge.Form) error {
	if utf8.RuneCountInString(f.Get("text")) > domain.MaxBody {
		return domain.Errorf(domain.TooLarge, "")
	}
	c.SetContentType("text/html; charset=utf-8")
	c.SetBodyString(string(g.rendered(c, domain.Markdown, f.Get("text")).HTML))
	return nil
}
