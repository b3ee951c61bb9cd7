package web

import (
	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// threadStatusText says why nobody can see the comments of a thread, or is empty if the thread is published.
func threadStatusText(s api.ThreadStatus) string {
	switch s {
	case api.ThreadDeleted:
		return "The topic was deleted."
	case api.ThreadRemoved:
		return "The topic was removed."
	case api.ThreadUnpublished:
		return "The topic is not published."
	}
	return ""
}

// NoticeView is a notification with the status of its thread, if it is about a comment.
type NoticeView struct {
	domain.Notice
	ThreadStatus api.ThreadStatus
	Held         TicketSummary    // for [domain.NoticeReview]
	Builder      *BuilderMessages // set by [NoticesForPage]
}

// NoticeViews adds the status of their threads to notifications. A reply in a deleted thread loses its text and images.
func NoticeViews(c *edge.Call, notices []domain.Notice) []NoticeView {
	views := make([]NoticeView, len(notices))
	for i, n := range notices {
		v := &views[i]
		if n.Kind == domain.NoticeReview {
			v.Held = Summarize(c.Context(), c.Edge, n.Ticket)
			n.Title = v.Held.Title
		}
		v.Notice = n
		if n.Comment == nil {
			continue
		}
		if v.ThreadStatus = c.ThreadStatus(n.Comment.Post); v.ThreadStatus == api.ThreadDeleted && n.Kind.FromOthers() {
			v.Comment = new(*n.Comment)
			v.Comment.SetPublicFields(domain.PublicFields{})
		}
	}
	return views
}

// NoticesForPage is [NoticeViews] with the builder messages about the caller's own items.
func NoticesForPage(c *edge.Call, notices []domain.Notice) []NoticeView {
	views := NoticeViews(c, notices)
	for i := range views {
		switch v := &views[i]; {
		case v.Kind.FromOthers() || v.Likes > 0:
		case v.Comment != nil:
			v.Builder = FindBuilderMessages(c.Context(), c.Edge, c.Caller.User, v.Comment.ID, &v.Comment.Content)
		case v.Post != nil:
			v.Builder = FindBuilderMessages(c.Context(), c.Edge, c.Caller.User, v.Post.ID, &v.Post.Content)
		}
	}
	return views
}

// Headline returns the notification's headline in English. It promises no review or publication that the thread's
// status rules out.
func (n NoticeView) Headline() string {
	switch approved := n.Kind == domain.NoticeApproved; {
	case n.ThreadStatus == api.ThreadDeleted && (approved || n.Kind == domain.NoticeHeld):
		return "The topic of your comment was deleted"
	case n.ThreadStatus == api.ThreadRemoved && approved:
		return "Your comment was approved, but its topic was removed"
	case n.ThreadStatus == api.ThreadUnpublished && approved:
		return "Your comment was approved, but its topic is not published"
	}
	return NoticeText(n.Notice)
}

// HeadlineHasStatus reports whether the headline already names the thread's status.
func (n NoticeView) HeadlineHasStatus() bool { return n.Headline() != NoticeText(n.Notice) }
