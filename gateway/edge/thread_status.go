package edge

import (
	"ticketing/api"
	"ticketing/domain"
)

// ThreadStatusOf returns the status of the thread that a post opens.
func ThreadStatusOf(root *domain.Post) api.ThreadStatus {
	switch {
	case root.Deleted:
		return api.ThreadDeleted
	case root.Visible():
		return ""
	case root.Removed && root.Status == domain.Rejected:
		return api.ThreadRemoved
	}
	return api.ThreadUnpublished
}

// ThreadStatus returns the status of a post's thread, which may have been merged into another. It is empty if the read
// model does not know the post.
func (c *Call) ThreadStatus(post domain.ID) api.ThreadStatus {
	query := c.Edge.Services.Query
	root := c.Edge.ThreadOf(post).Root
	if _, known, _ := query.SpaceOf(root); !known {
		return ""
	}
	thread, err := query.Thread(c.Context(), domain.Viewer{Moderates: true}, root, domain.Page{Limit: 1})
	switch {
	case err == nil:
		return ThreadStatusOf(&thread.Post.Post)
	case domain.KindOf(err) == domain.NotFound:
		return api.ThreadDeleted
	}
	return ""
}
