package query

import (
	"slices"

	"github.com/cockroachdb/pebble/v2"

	"ticketing/domain"
)

// categoryList returns the prefix of a category's keys in the feed or in the activity order.
func categoryList(slug string, list byte) []byte {
	return keyInSpace(domain.CategoryKey(slug), []byte{list})
}

func isCategoryKey(key string) bool {
	_, ok := domain.ParseCategoryKey(key)
	return ok
}

// listInCategory updates a post's entries in the lists of its former and its current category. m is the post's move
// in the activity order.
func listInCategory(b *pebble.Batch, s *postState, m move) error {
	created := placeOf(s.now.CreatedAt, s.now.ID)
	if m.from != nil && s.categoryBefore != "" {
		if err := b.Delete(m.from.at.append(categoryList(s.categoryBefore, kindActive)), nil); err != nil {
			return err
		}
		if s.dirty {
			if err := b.Delete(created.append(categoryList(s.categoryBefore, kindFeed)), nil); err != nil {
				return err
			}
		}
	}
	if m.to == nil || s.now.Category == "" {
		return nil
	}

	value := feedValue(m.to.visible, m.to.author)
	if s.dirty {
		if err := b.Set(created.append(categoryList(s.now.Category, kindFeed)), value, nil); err != nil {
			return err
		}
	}
	return b.Set(m.to.at.append(categoryList(s.now.Category, kindActive)), value, nil)
}

// pinsInCategory returns the pins of the topics that are in a category.
func (p *Projection) pinsInCategory(pins []visiblePin, slug string) (kept []visiblePin, err error) {
	for _, pin := range pins {
		post, err := p.post(pin.at.id)
		if err != nil {
			return nil, err
		}
		if post != nil && post.Category == slug {
			kept = append(kept, pin)
		}
	}
	return kept, nil
}

// topicLedgers is like ledgers, and includes the post's category.
func topicLedgers(post *domain.Post) []string {
	if post.Category == "" {
		return ledgers(post.Space)
	}
	return slices.Concat(ledgers(post.Space), []string{domain.CategoryKey(post.Category)})
}
