package accounts_test

import (
	"net/http"
	"net/http/httptest"
	"regexp"
	"strings"
	"testing"

	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

var confirmations = regexp.MustCompile(`(?s)<details data-confirm>.*?</details>`)

// The button of each destructive action is only inside a confirmation, which asks a question.
func TestDestructiveActionsAskFirst(t *testing.T) {
	// Not parallel: closing an httptest server also closes the default transport's connections.
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	op := s.Operator.Token()
	ada := s.MemberOf("ada", "member", "chess")

	s.Key("", "judge")
	s.Do(op, "POST", "/programs/apps", "app=Game")
	endpoint := httptest.NewServer(http.NotFoundHandler())
	t.Cleanup(endpoint.Close)
	hook := s.Do(op, "POST", "/api/webhooks", `{"url":"`+endpoint.URL+`","events":["item.deleted"]}`)

	for path, buttons := range map[string][]string{
		"/programs":                     {"Rotate this key", "Revoke this key"},
		"/programs/apps":                {"Revoke this app"},
		"/webhooks/" + hook.Field("id"): {"Disable webhook", "Rotate the secret", "Delete webhook"},
		"/people/" + ada.ID.String():    {"Remove name", "Save roles", "Sign out everywhere", "Disable account"},
		"/spaces/chess/members":         {"Remove from this site"},
		"/spaces/chess/settings":        {"Save settings"},
		"/plugins":                      {"Turn off"},
	} {
		page := s.Get(op, path).Want(200, ">"+buttons[0]+"</button>").Body
		for _, button := range buttons {
			button = ">" + button + "</button>"
			if !strings.Contains(page, button) || strings.Contains(confirmations.ReplaceAllString(page, ""), button) {
				t.Errorf("%s: %s is missing, or takes one click", path, button)
			}
		}
		for _, confirmation := range confirmations.FindAllString(page, -1) {
			assert.Contains(t, path, confirmation, "?</p>")
		}
	}
}
