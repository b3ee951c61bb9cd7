package moderation

import (
	"bytes"
	"context"
	"encoding/hex"
	"slices"
	"strings"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// maxLabelQueries bounds the queries for one page of labels. It exceeds the number of shards.
const maxLabelQueries = 128

// A labelCursor is the position of the next label. The zero value is the end of the list.
type labelCursor struct {
	Row  shard.Key `cbor:"1,keyasint,omitempty"`
	Name string    `cbor:"2,keyasint,omitempty"`
}

type labelQuery struct {
	Filter domain.AuthorLabelFilter `cbor:"1,keyasint"`
	From   labelCursor              `cbor:"2,keyasint"`
	Limit  int                      `cbor:"3,keyasint"`
}

type labelPart struct {
	Labels []domain.AuthorLabel `cbor:"1,keyasint,omitempty"`
	Next   labelCursor          `cbor:"2,keyasint"`
}

func (s *service) labelHandlers() []shard.Handler {
	return []shard.Handler{
		shard.Command(opChangeAuthorLabel, changeAuthorLabel),
		shard.Query(opAuthorLabels, s.authorLabels),
		shard.Command(opRecallLabels, s.recallLabels),
	}
}

// authorLabels returns the next labels within one shard.
func (s *service) authorLabels(v *shard.View, q *labelQuery) (part labelPart, err error) {
	var keys []shard.Key
	keys, part.Next.Row = s.labelRows(v, q)

	for _, k := range keys {
		for _, l := range labelsIn(v, k, &q.Filter) {
			switch {
			case bytes.Equal(k, q.From.Row) && l.Name < q.From.Name:
			case len(part.Labels) == q.Limit:
				part.Next = labelCursor{k, l.Name}
				return part, nil
			default:
				part.Labels = append(part.Labels, l)
			}
		}
	}
	return part, nil
}

// labelRows returns the keys that a query examines, and the key at which the next query starts, if there is one.
func (s *service) labelRows(v *shard.View, q *labelQuery) (keys []shard.Key, next shard.Key) {
	if author := q.Filter.Author; !author.IsZero() {
		v.ScanFrom(shard.KeyOf(tableLabels, author), q.From.Row, func(k shard.Key, _ func(any)) bool {
			keys = append(keys, k)
			return true
		})
		return keys, nil
	}

	end := slotOf(slotOfKey(q.From.Row).Shard(s.shards)+1, s.shards)
	keys, next = keysFrom(v, q.From.Row, end)
	if next == nil && end < domain.Slots {
		next = shard.KeyAt(tableLabels, end)
	}
	return keys, next
}

// labelsIn returns the labels of a row that a filter selects, sorted by name.
func labelsIn(v *shard.View, k shard.Key, f *domain.AuthorLabelFilter) []domain.AuthorLabel {
	author, space := authorAndSpace(k)
	if !f.AllSpaces && space != f.Space {
		return nil
	}

	row := loadLabels(v, k, f.At)
	row.Grants = slices.DeleteFunc(row.Grants, func(g labelGrant) bool { return !anyOr(f.Name, g.Name) })
	labels := row.inForce(v, author)
	for _, g := range row.Grants {
		if g.Removed && f.Removals {
			labels = append(labels, g.AuthorLabel)
		}
	}

	sortLabels(labels)
	for i := range labels {
		labels[i].Author = author
		labels[i].ExternalID = row.ExternalID
		labels[i].Space = space
	}
	return labels
}

var _ domain.AuthorLabelService = Client{}

// ChangeAuthorLabel implements domain.AuthorLabelService.
func (c Client) ChangeAuthorLabel(ctx context.Context, cmd domain.ChangeAuthorLabel) (time.Time, error) {
	created, _, err := system.Command[time.Time](ctx, c.sys, Name, cmd.Label.Author.Slot(), opChangeAuthorLabel, &cmd)
	return created, domain.Wrap("moderation.ChangeAuthorLabel", err)
}

// AuthorLabels implements domain.AuthorLabelService.
func (c Client) AuthorLabels(ctx context.Context, f domain.AuthorLabelFilter,
	p domain.Page) (page domain.AuthorLabelPage, err error) {
	from := labelCursor{Row: labelsKey(f.Author, "")}
	if p.After != "" {
		if from, err = parseLabelCursor(p.After); err != nil {
			return page, err
		}
	}

	for n := 0; n < maxLabelQueries && len(from.Row) > 0 && len(page.Labels) < p.Limit; n++ {
		q := &labelQuery{Filter: f, From: from, Limit: p.Limit - len(page.Labels)}
		part, err := system.Query[labelPart](ctx, c.sys, Name, slotOfKey(from.Row), opAuthorLabels, q)
		if err != nil {
			return page, domain.Wrap("moderation.AuthorLabels", err)
		}
		page.Labels = append(page.Labels, part.Labels...)
		from = part.Next
	}

	if len(from.Row) > 0 {
		page.Next = hex.EncodeToString(from.Row) + "/" + from.Name
	}
	return page, nil
}

func parseLabelCursor(text string) (labelCursor, error) {
	encoded, name, _ := strings.Cut(text, "/")
	row, err := hex.DecodeString(encoded)
	if err != nil || len(row) < 3 || shard.Key(row).Table() != tableLabels || slotOfKey(row) >= domain.Slots {
		return labelCursor{}, domain.InvalidField("cursor", "This cursor is not valid.")
	}
	return labelCursor{row, name}, nil
}
