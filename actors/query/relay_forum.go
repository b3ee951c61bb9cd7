package query

import (
	"context"

	"ticketing/domain"
)

var _ domain.ForumQuery = (*Relay)(nil)

// Tree implements domain.ForumQuery.
func (r *Relay) Tree(ctx context.Context, v domain.Viewer, post domain.ID,
	request domain.TreeRequest) (domain.TreePage, error) {
	defer r.mu.RUnlock()
	return r.acquire().Tree(ctx, v, post, request)
}

// Topics implements domain.ForumQuery.
func (r *Relay) Topics(ctx context.Context, s domain.Scope, p domain.Page) (domain.TopicPage, error) {
	defer r.mu.RUnlock()
	return r.acquire().Topics(ctx, s, p)
}

// FindAcross implements domain.ForumQuery.
func (r *Relay) FindAcross(ctx context.Context, s domain.Scope, f domain.SearchFilter,
	p domain.Page) (domain.SearchPage, error) {
	defer r.mu.RUnlock()
	return r.acquire().FindAcross(ctx, s, f, p)
}

// CountTopics is [Projection.CountTopics].
func (r *Relay) CountTopics(space string) (topics, comments uint64) {
	defer r.mu.RUnlock()
	return r.acquire().CountTopics(space)
}

// HasOnlyPages implements domain.ForumQuery.
func (r *Relay) HasOnlyPages(in domain.SpaceAccess) bool {
	defer r.mu.RUnlock()
	return r.acquire().HasOnlyPages(in)
}

// HasTopics implements domain.ForumQuery.
func (r *Relay) HasTopics(space string) bool {
	defer r.mu.RUnlock()
	return r.acquire().HasTopics(space)
}

// ReadMarkers implements domain.ForumQuery.
func (r *Relay) ReadMarkers(ctx context.Context, user domain.ID) ([]domain.ThreadRead, error) {
	defer r.mu.RUnlock()
	return r.acquire().ReadMarkers(ctx, user)
}

// PublishedPost calls [Projection.PublishedPost].
func (r *Relay) PublishedPost(id domain.ID) (domain.Post, bool) {
	defer r.mu.RUnlock()
	return r.acquire().PublishedPost(id)
}
