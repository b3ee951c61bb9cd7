package forum_test

import (
	"fmt"
	"testing"

	"ticketing/test/testutil/testserver"
)

func TestHomePageWelcomesVisitors(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	op := s.Operator.Token()
	ada := s.Member("Ada")
	s.Get("", "/").Want(200).Lacks("Welcome")

	s.Do(op, "PATCH", "/api/site", `{"name":"Growers","description":"Beds & <borders>"}`).WantSuccess()
	s.Do(op, "POST", "/api/categories", `{"name":"Pests","description":"What ate this?"}`).WantSuccess()
	postInCategory(s, ada, "pests", "Slugs")
	s.Get("", "/").WantText(200, "Welcome to Growers", "Beds & <borders>", "Pests 1 topic", "What ate this?", "Slugs")

	s.Get("", "/", "Accept-Language", "de").Want(200, "<title>Growers</title>", "Willkommen bei")

	s.Get(ada.Token(), "/").Want(200, "Slugs").Lacks("Welcome", "What ate this?")
	for _, list := range []string{"/?category=pests", "/?space=", "/?tag=slugs"} {
		s.Get("", list).Want(200).Lacks("Welcome")
	}

	for i := range 12 {
		s.Do(op, "POST", "/api/categories", fmt.Sprintf(`{"name":"Bed %d","description":"Row %c."}`, i, 'A'+i)).
			WantSuccess()
	}
	s.Get("", "/").Want(200, "Row K.", `class="more"`).Lacks("Row L.")

	s.Do(op, "PATCH", "/api/site", `{"private":true}`).WantSuccess()
	s.Follow("", "GET", "/", "").WantText(200, "Beds & <borders>", "This forum is private.").Lacks("Pests", "Slugs")
}
