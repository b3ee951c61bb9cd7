package models

import (
	"ticketing/domain"
	"ticketing/internal/text/markdown"
)

// withoutAttributions returns an item whose quotes lack the names and links of their sources, which must not leave the
// server. An attribution whose link leads to no item is the author's own text, so the model still has to read it.
func (s *Service) withoutAttributions(item *domain.Item) *domain.Item {
	out := *item
	out.Text = markdown.WithoutAttributions(item.Text, item.Source, func(post, id domain.ID) bool {
		found, err := s.HasQuoteSource(post, id)
		return found || err != nil
	})
	return &out
}
