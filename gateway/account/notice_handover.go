package account

import (
	"context"
	"slices"

	"ticketing/domain"
)

// claimedWord, in the words of a queued answer, means that this email has marked its notice as emailed. Its own retries
// must ignore that mark.
const claimedWord = "CLAIMED"

func hasClaimedAnswer(m *domain.Mail) bool { return slices.Contains(m.Words, claimedWord) }

// claimingAnswer extends begin to mark the notice as emailed before the mail server gets the answer. If this node then
// dies, neither a restore nor a change of the ticket repeats the answer.
func (g *Handlers) claimingAnswer(ctx context.Context, m *domain.Mail, n *domain.LegalNotice,
	begin func() error) func() error {
	return func() error {
		if !hasClaimedAnswer(m) {
			m.Words = slices.Concat(m.Words, []string{claimedWord, ""})
		}
		if err := begin(); err != nil {
			return err
		}
		return g.markEmailed(ctx, n)
	}
}

// markEmailed records that the current version of a notice needs no further email.
func (g *Handlers) markEmailed(ctx context.Context, n *domain.LegalNotice) error {
	_, err := g.Services.Notices.ChangeNotice(ctx,
		domain.ChangeNotice{ID: n.ID, Action: domain.NoticeEmailed, Version: n.Version})
	if err == nil {
		n.Emailed = n.Version
	}
	return err
}
