package review_test

import (
	"net/url"
	"regexp"
	"testing"

	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestInterruptedConfirmationOfANoticeCanBeRepeated(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	ann := s.Member("Ann")
	kim := sendNotice(s, "Kim", postURL(s, s.Post(ann, "", "Kim lives at the old mill.")),
		postURL(s, s.Post(ann, "", "Kim works at the bakery.")))
	link := must(url.Parse(regexp.MustCompile(`http\S+`).FindString(nextToSender(s).Text)))

	notices := s.Node.Services().Notices
	first := must(notices.Submission(s.Ctx, kim.Reference))[0]
	must(notices.ChangeNotice(s.Ctx,
		domain.ChangeNotice{ID: first.ID, Reference: first.Reference, Action: domain.ConfirmNotice}))

	s.Get("", link.RequestURI()).Want(200, "Confirm my address")
	assert.Equal(t, "the confirmation", kim.submit("?"+link.RawQuery, "confirm", link.Query().Get("confirm")), 303)
	s.Get("", link.RequestURI()).Want(200).Lacks("Confirm my address")
}
