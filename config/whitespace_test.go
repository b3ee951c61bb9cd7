package config

import "testing"

// Spaces around an address or a keyword are a slip. In a password they count.
func TestSurroundingSpaces(t *testing.T) {
	c, err := Load("", []string{"TICKETING_HTTP=127.0.0.1:21290 ", "TICKETING_ADMIN= 127.0.0.1:9090\t",
		"TICKETING_PUBLIC_URL=https://example.org ", "TICKETING_LOG=warn ", "TICKETING_TLS_MIN=1.3\u00a0",
		"TICKETING_OPERATOR_EMAIL=op@example.org ", "TICKETING_OPERATOR_PASSWORD= a password "}, nil)
	if err != nil || c.HTTP != "127.0.0.1:21290" || c.Log != "warn" || c.OperatorPassword != " a password " {
		t.Errorf("%+v, %v", c, err)
	}
}
