package accounts_test

import (
	"testing"

	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestNotificationsShowAvatarsOfMembersOnly(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	ann, ben := s.Member("Ann"), s.Member("Ben")
	reply := s.Comment(ben, s.Post(ann, "", "Which beans grow in the shade?").ID, "Runner beans do.")
	const avatar = `aria-hidden="true">B<`
	s.Get(ann.Token(), "/dashboard/notices").Want(200, avatar)

	s.RemoveComment(reply, "Off topic.")
	s.Get(ann.Token(), "/dashboard/notices").Lacks(avatar)
	s.Get(ben.Token(), "/dashboard/notices").Want(200, `class="avatar" data-icon="shield"`)
}

func TestEmailsAreSentInTheNameOfTheSite(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	s.Do(s.Owner().Token(), "PATCH", "/api/site", `{"name":"Garden Club"}`).Want(200)

	s.Member("Ann")
	assert.Equal(t, "the sender", s.SMTP.Next().Header.Get("From"), `"Garden Club" <noreply@example.org>`)
}
