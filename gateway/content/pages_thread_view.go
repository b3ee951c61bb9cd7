package content

import (
	"net/url"
	"strconv"
	"time"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// viewModes maps the values of ?view=, with which the topic's script asks for a fragment instead of a page.
var viewModes = map[string]domain.ViewMode{
	"around":   domain.ViewAround,
	"forward":  domain.ViewForward,
	"backward": domain.ViewBackward,
}

// treeView reads what the topic's script says about the comments that it has.
func treeView(c *edge.Call) (*domain.TreeView, error) {
	args := c.QueryArgs()
	mode, known := viewModes[string(args.Peek("view"))]
	if !known {
		return &domain.TreeView{}, nil
	}

	view := &domain.TreeView{Mode: mode, FirstVisit: args.Has("first")}
	if ms, err := strconv.ParseInt(string(args.Peek("opened")), 10, 64); err == nil {
		view.OpenedAt = time.UnixMilli(ms)
	}

	var err error
	view.Shown, err = shortIDs(c, "shown", domain.MaxViewComments)
	if err != nil {
		return nil, err
	}
	view.Kept, err = shortIDs(c, "kept", domain.MaxViewRows)
	if err != nil {
		return nil, err
	}
	view.Gaps, err = shortIDs(c, "gaps", domain.MaxViewRows)
	return view, err
}

func shortIDs(c *edge.Call, name string, limit int) ([]domain.ShortID, error) {
	text := c.QueryArgs().Peek(name)
	if len(text) > limit*domain.ShortIDLen {
		return nil, domain.InvalidField(name, "Specify at most %d comments.", limit)
	}
	return domain.ParseShortIDs(string(text))
}

// viewURL returns the URL from which the topic's script loads fragments. It has what stays the same during a visit.
func viewURL(page *domain.TreePage, now time.Time) string {
	query := url.Values{"sort": {page.Order.String()}}
	if page.Unread.New || page.Order == domain.TopFirst {
		query.Set("opened", strconv.FormatInt(now.UnixMilli(), 10))
	}
	if page.Unread.New {
		query.Set("first", "1")
	}
	return "/posts/" + page.Post.Post.ID.String() + "?" + query.Encode()
}

// linkInOrder is [web.LinkToComment] for a reader who has chosen an order.
func linkInOrder(post, comment domain.ID, order domain.CommentOrder) string {
	if order == domain.OldestFirst {
		return web.LinkToComment(post, comment)
	}
	return "/posts/" + post.String() + "?sort=" + order.String() + "&comment=" + comment.String() + "#c-" + comment.String()
}

// gapURL returns the page that continues with the comments of a gap, for a reader without scripts.
func gapURL(row *domain.TreeRow, order domain.CommentOrder) string {
	switch {
	case row.Cursor != "":
		return commentsURL(row.Comment.Post, row.Cursor)
	case row.Gap.Earlier:
		return linkInOrder(row.Comment.Post, row.Gap.Last, order)
	}
	return linkInOrder(row.Comment.Post, row.Gap.First, order)
}
