package query

import (
	"slices"

	"github.com/cockroachdb/pebble/v2"

	"ticketing/domain"
)

const kindTagged = '~'

// taggedPrefix starts the keys of a space's published posts with a tag.
func taggedPrefix(tag, space string) []byte {
	return slices.Concat([]byte{kindTagged}, []byte(domain.TagKey(tag)), []byte{0}, []byte(space), []byte{0})
}

// publishedTags returns the tags that everybody sees.
func publishedTags(p *domain.Post) domain.Tags {
	public, _ := p.Public()
	return public.Tags
}

// listTagged updates the lists of a post's published tags.
func listTagged(b *pebble.Batch, s *postState) error {
	at := placeOf(s.now.CreatedAt, s.now.ID)
	tags := publishedTags(s.now)
	if tags == s.tagsBefore && !s.before.leaves(s.now.Space) {
		return nil
	}

	for _, tag := range s.tagsBefore.List() {
		if err := b.Delete(at.append(taggedPrefix(tag, s.before.space)), nil); err != nil {
			return err
		}
	}

	for _, tag := range tags.List() {
		if err := b.Set(at.append(taggedPrefix(tag, s.now.Space)), feedValue(true, s.now.Author.ID), nil); err != nil {
			return err
		}
	}
	return nil
}
