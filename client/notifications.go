package client

import (
	"context"
	"net/http"
	"net/url"

	"ticketing/api"
	"ticketing/domain"
)

type (
	// EmailSettings says how each kind of notification is emailed: "immediate", "daily" or "off".
	EmailSettings = api.EmailSettings
	// Follow is a thread that the user follows.
	Follow = api.Follow
)

const emailSettingsPath = "/api/users/me/email-settings"

// EmailSettings returns the user's email settings.
func (c *Client) EmailSettings(ctx context.Context) (s EmailSettings, err error) {
	_, err = c.call(ctx, request{method: http.MethodGet, path: emailSettingsPath}, &s)
	return s, err
}

// ChangeEmailSettings changes the settings that are not empty, and returns all of them.
func (c *Client) ChangeEmailSettings(ctx context.Context, to EmailSettings) (s EmailSettings, err error) {
	_, err = c.send(ctx, request{method: http.MethodPatch, path: emailSettingsPath, keyed: true}, to, &s)
	return s, err
}

func followPath(post domain.ID) string { return "/api/posts/" + post.String() + "/follow" }

// Follow subscribes the user to a thread's comments. Following a thread again has no effect.
func (c *Client) Follow(ctx context.Context, post domain.ID) (Meta, error) {
	rep, err := c.call(ctx, request{method: http.MethodPut, path: followPath(post), keyed: true}, nil)
	return rep.meta(), err
}

// Unfollow reverses [Client.Follow]. It succeeds whether or not the user follows the thread.
func (c *Client) Unfollow(ctx context.Context, post domain.ID) (Meta, error) {
	rep, err := c.call(ctx, request{method: http.MethodDelete, path: followPath(post), keyed: true}, nil)
	return rep.meta(), err
}

// FollowSpace notifies the user of new posts and comments in a space. The slug "-" names the default space.
func (c *Client) FollowSpace(ctx context.Context, slug string) (Meta, error) {
	rep, err := c.call(ctx, request{method: http.MethodPut, path: spacePath(slug) + "/follow", keyed: true}, nil)
	return rep.meta(), err
}

// UnfollowSpace reverses [Client.FollowSpace]. It succeeds whether or not the user follows the space.
func (c *Client) UnfollowSpace(ctx context.Context, slug string) (Meta, error) {
	rep, err := c.call(ctx, request{method: http.MethodDelete, path: spacePath(slug) + "/follow", keyed: true}, nil)
	return rep.meta(), err
}

// Following reports whether the user follows a thread. To see the effect of a write, pass its Meta.Position.
func (c *Client) Following(ctx context.Context, post domain.ID, position string) (bool, error) {
	var state api.FollowState
	_, err := c.call(ctx, request{method: http.MethodGet, path: followPath(post), position: position}, &state)
	return state.Following, err
}

// Follows lists the threads that the user follows, newest follow first. position is as in [Client.Following].
func (c *Client) Follows(ctx context.Context, position string) ([]Follow, error) {
	var list api.Follows
	_, err := c.call(ctx, request{method: http.MethodGet, path: "/api/users/me/follows", position: position}, &list)
	return list.Items, err
}

// SuggestMentions completes a handle in a new post. An empty space is the default space.
func (c *Client) SuggestMentions(ctx context.Context, space, prefix string) ([]domain.Author, error) {
	query := url.Values{"q": {prefix}}
	if space != "" {
		query.Set("space", space)
	}
	return c.suggestMentions(ctx, "/api/mentions", query)
}

// SuggestThreadMentions completes a handle in a comment. The thread's participants come first.
func (c *Client) SuggestThreadMentions(ctx context.Context, post domain.ID, prefix string) ([]domain.Author, error) {
	return c.suggestMentions(ctx, "/api/posts/"+post.String()+"/mentions", url.Values{"q": {prefix}})
}

func (c *Client) suggestMentions(ctx context.Context, path string, query url.Values) ([]domain.Author, error) {
	var found api.MentionSuggestions
	_, err := c.call(ctx, request{method: http.MethodGet, path: path, query: query}, &found)
	return found.Items, err
}
