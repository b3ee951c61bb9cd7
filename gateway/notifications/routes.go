package notifications

import "ticketing/gateway/edge"

// Routes returns the routes that this package serves.
func (g *Handlers) Routes() []edge.Route {
	return []edge.Route{
		{Method: "GET", Pattern: "/api/users/me/email-settings", Handler: g.GetSettings, Access: edge.User,
			NonMembers: true},
		{Method: "PATCH", Pattern: "/api/users/me/email-settings", Handler: g.PatchSettings, Access: edge.User,
			NonMembers: true},
		{Method: "GET", Pattern: "/api/users/me/follows", Handler: g.ListFollows, Access: edge.User, ReadModel: true},
		{Method: "GET", Pattern: "/api/posts/{post}/follow", Handler: g.GetFollow, Access: edge.User,
			Widget: edge.WidgetMembers, ReadModel: true},
		{Method: "PUT", Pattern: "/api/posts/{post}/follow", Handler: g.Follow, Access: edge.User,
			Widget: edge.WidgetMembers},
		{Method: "DELETE", Pattern: "/api/posts/{post}/follow", Handler: g.Unfollow, Access: edge.User,
			Widget: edge.WidgetMembers},
		{Method: "PUT", Pattern: "/api/spaces/{space}/follow", Handler: g.FollowSpace, Access: edge.User,
			Where: edge.Anywhere},
		{Method: "DELETE", Pattern: "/api/spaces/{space}/follow", Handler: g.UnfollowSpace, Access: edge.User,
			Where: edge.Anywhere},
		{Method: "PUT", Pattern: "/api/categories/{category}/follow", Handler: g.FollowSpace, Access: edge.User},
		{Method: "DELETE", Pattern: "/api/categories/{category}/follow", Handler: g.UnfollowSpace, Access: edge.User},
		{Method: "GET", Pattern: "/api/posts/{post}/mentions", Handler: g.SuggestThreadMentions, Access: edge.User,
			Widget: edge.WidgetMembers, ReadModel: true},
		{Method: "GET", Pattern: "/api/mentions", Handler: g.SuggestMentions, Access: edge.User, Where: edge.InQuery,
			Widget: edge.WidgetMembers, ReadModel: true},

		{Method: "GET", Pattern: "/account/notifications", Handler: g.SettingsPage, Page: true, Access: edge.User,
			NonMembers: true},
		{Method: "POST", Pattern: "/account/notifications", Form: g.SettingsForm, Page: true, Access: edge.User,
			NonMembers: true},
		{Method: "POST", Pattern: "/account/notifications/unfollow", Form: g.UnfollowForm, Page: true,
			Access: edge.User},
		{Method: "POST", Pattern: "/account/notifications/space", Form: g.FollowSpaceForm, Page: true,
			Access: edge.User},
		{Method: "GET", Pattern: "/unsubscribe", Handler: g.UnsubscribePage, Page: true, Access: edge.Anyone,
			NonMembers: true},
		{Method: "POST", Pattern: "/unsubscribe", Handler: g.Unsubscribe, Page: true, Access: edge.Open,
			IgnoreCookie: true, NonMembers: true},
	}
}
