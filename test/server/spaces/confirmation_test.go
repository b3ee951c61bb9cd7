package spaces_test

import (
	"net/http"
	"net/http/httptest"
	"regexp"
	"strings"
	"testing"
)

var confirmations = regexp.MustCompile(`(?s)<details data-confirm>.*?</details>`)

// The button of each destructive action is only inside a confirmation, which asks a question.
func TestDestructiveActionsAskFirst(t *testing.T) {
	// Not parallel: closing an httptest server also closes the default transport's connections.
	s := newSite(t)
	op, ada := s.Operator.Token(), s.person("ada", "member", "chess")
	s.key("", "judge")
	s.request(op, "POST", "/programs/apps", "app=Game")
	endpoint := httptest.NewServer(http.NotFoundHandler())
	t.Cleanup(endpoint.Close)
	_, hook := s.request(op, "POST", "/api/webhooks", `{"url":"`+endpoint.URL+`","events":["item.deleted"]}`)
	for path, buttons := range map[string][]string{
		"/programs": {"Rotate this key", "Revoke this key"}, "/programs/apps": {"Revoke this app"},
		"/webhooks/" + regexp.MustCompile(`"id":"(\w+)"`).FindStringSubmatch(hook)[1]: {
			"Disable webhook", "Rotate the secret", "Delete webhook"},
		"/people/" + ada.id.String(): {
			"Remove name", "Save roles", "Sign out everywhere", "Disable account"},
		"/spaces/chess/members":  {"Remove from this site"},
		"/spaces/chess/settings": {"Save settings"},
		"/plugins":               {"Turn off"},
	} {
		page := s.pageShows(op, "en", path, ">"+buttons[0]+"</button>")
		for _, button := range buttons {
			button = ">" + button + "</button>"
			if !strings.Contains(page, button) || strings.Contains(confirmations.ReplaceAllString(page, ""), button) {
				t.Errorf("%s: %s is missing, or takes one click", path, button)
			}
		}
		for _, confirmation := range confirmations.FindAllString(page, -1) {
			s.contains(path, confirmation, "?</p>")
		}
	}
}
