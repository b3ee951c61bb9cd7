package edge

import (
	"encoding/binary"
	"strings"

	"ticketing/api"
	"ticketing/domain"
)

// NoticeOf validates a sender's input, and adds its faults to f. See [domain.CheckNotice] for the names of the fields.
func NoticeOf(f *domain.Fields, from api.NoticeSender, explanation, prefix,
	explanationField string) domain.LegalNotice {
	n := domain.LegalNotice{
		Category: from.Category,
		Details: domain.NoticeDetails{
			Name:        strings.TrimSpace(from.Name),
			Email:       strings.TrimSpace(from.Email),
			Explanation: strings.TrimSpace(explanation),
		},
	}
	domain.CheckNotice(f, &n, prefix, explanationField)
	if !from.GoodFaith {
		f.Say(domain.CodeRequired, prefix+"goodFaith", "Confirm that your notice is accurate and complete.")
	}
	return n
}

// FileNotices stores a submission's notices, which differ only in their URL, with one target each. It completes them in
// place, and returns the last ticket. A retry with the same idempotency key finishes the first attempt. Each notice
// gets the Concerns of all, and the authors of all targets.
func (c *Call) FileNotices(meta domain.Meta, notices []domain.LegalNotice,
	targets []domain.NoticeTarget) (last domain.TicketChange, err error) {
	// The reference is public, so its slot must not depend on the content.
	cmd := domain.RegisterNotice{Meta: meta, Reference: c.NewID(domain.Slot(domain.Hash64(meta.ID[:])%domain.Slots), meta)}
	var authors []domain.ID
	for i := range notices {
		authors = append(authors, notices[i].Concerns...)
		if t := &targets[i]; !t.Author.IsZero() && t.Outside == nil {
			authors = append(authors, t.Author)
		}
		entropy := domain.Hash64(meta.ID[:], binary.BigEndian.AppendUint16(nil, uint16(i)))
		cmd.Notices = append(cmd.Notices, domain.NewID(noticeSlot(&targets[i], cmd.Reference), c.At, entropy))
	}

	service := c.Edge.Services.Notices
	cmd, err = service.RegisterNotice(c.Context(), cmd)
	for i := 0; i < len(notices) && err == nil; i++ {
		n := &notices[i]
		target := targets[i]
		n.ID = cmd.Notices[i]
		n.Reference = cmd.Reference
		n.CreatedAt = c.At
		n.First = i == 0
		n.Concerns = authors
		target.Policy = c.Edge.Services.Site.Site().Policies(target.Space).ForCategory(n.Category)
		last, err = service.FileNotice(c.Context(), domain.FileNotice{Notice: *n, Target: target})
	}
	return last, domain.Wrap("gateway.FileNotices", err)
}

// noticeSlot returns where a notice is stored. The tickets service keeps a target only in the slot of its Author, so a
// target that has just a space goes to the slot of the zero ID.
func noticeSlot(t *domain.NoticeTarget, reference domain.ID) domain.Slot {
	if t.Author.IsZero() && t.Space == domain.FirstSpace {
		return reference.Slot()
	}
	return t.Author.Slot()
}
