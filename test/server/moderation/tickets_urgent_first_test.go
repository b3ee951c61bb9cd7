package moderation_test

import (
	"testing"
	"time"

	"ticketing/domain"
)

func TestUrgentTicketsPrecedeOverdueOnes(t *testing.T) {
	t.Parallel()
	s := newQueueSite(t)
	ann, ned := s.member("Ann"), s.member("Ned")
	for range 12 {
		s.settled(ann.Ask(s.ctx, "How do I change my name?"))
	}
	s.advance(96 * time.Hour)
	address := s.comment(ned, "Ann lives at 12 Elm Street.", domain.Approved)
	urgent := s.settled(ann.ReportViolation(s.ctx, domain.KindComment, address, "privacy", ""))
	if first := s.queue(13)[0]; first.ID != urgent.ID || first.Overdue {
		t.Errorf("the first ticket is %+v", first)
	}
	s.expect("/queue", "12 overdue", "12 Elm Street", "How do I change my name?")
	if path, _, _ := s.page("/queue/next", nil); path != "/queue/"+urgent.ID.String() {
		t.Errorf("reviewing starts at %s", path)
	}
}
