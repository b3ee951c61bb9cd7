package api

import (
	"time"

	"ticketing/domain"
)

// NewLegalNotice is a notice of illegal content.
type NewLegalNotice struct {
	URLs        []string `json:"urls"`
	Explanation string   `json:"explanation"`
	Category    string   `json:"category,omitempty"` // one of [domain.PolicyCategories]
	Name        string   `json:"name,omitempty"`
	Email       string   `json:"email,omitempty"`
	GoodFaith   bool     `json:"goodFaith"`
	Language    string   `json:"language,omitempty"` // of the emails
	Solution    string   `json:"altcha,omitempty"`   // of a challenge
	// ShareSender shows Name and Email to all staff who read the notice, even if it may be about them.
	ShareSender bool `json:"shareSender,omitzero"`
}

// NoticeSender turns an [ExternalReport] into a legal notice.
type NoticeSender struct {
	Category  string `json:"category,omitempty"`
	Name      string `json:"name,omitempty"`
	Email     string `json:"email,omitempty"`
	GoodFaith bool   `json:"goodFaith"`
}

// NoticeReceipt acknowledges a notice.
type NoticeReceipt struct {
	Reference domain.ID `json:"reference"`
	URL       string    `json:"url"` // of the sender's private page
}

// LegalNotice is a notice in a ticket, for moderators. The sender's details are missing once they are erased.
type LegalNotice struct {
	Reference   domain.ID           `json:"reference"`
	CreatedAt   time.Time           `json:"createdAt"`
	Category    string              `json:"category"`
	Outcome     domain.LegalOutcome `json:"outcome,omitempty"`
	URL         string              `json:"url,omitempty"`
	Explanation string              `json:"explanation,omitempty"`
	Name        string              `json:"name,omitempty"`
	Email       string              `json:"email,omitempty"`
	Confirmed   bool                `json:"confirmed,omitzero"`
	Objection   string              `json:"objection,omitempty"`
	Replies     []domain.LegalReply `json:"replies,omitempty"`
	// SenderHidden says that Name and Email are withheld, because the notice may concern the reader.
	SenderHidden bool `json:"senderHidden,omitzero"`
}

// LegalNoticesOf converts a ticket's notices.
func LegalNoticesOf(notices []domain.LegalNotice) (out []LegalNotice) {
	for i := range notices {
		n := &notices[i]
		d := &notices[i].Details
		out = append(out, LegalNotice{
			Reference:    n.Reference,
			CreatedAt:    n.CreatedAt.UTC(),
			Category:     n.Category,
			Outcome:      n.Outcome,
			URL:          d.URL,
			Explanation:  d.Explanation,
			Name:         d.Name,
			Email:        d.Email,
			Confirmed:    n.Confirmed,
			Objection:    d.Objection,
			Replies:      d.Replies,
			SenderHidden: n.SenderHidden,
		})
	}
	return out
}

// PublishReport selects the months of a transparency report, and adds the owner's own text.
type PublishReport struct {
	From string `json:"from"`
	To   string `json:"to"`
	Note string `json:"note,omitempty"`
}
