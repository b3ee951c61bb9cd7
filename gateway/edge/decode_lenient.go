package edge

import (
	"encoding/json/jsontext"
	"encoding/json/v2"
)

var lenient = json.JoinOptions(strict, jsontext.AllowInvalidUTF8(true))

// LenientJSON is [Call.JSON] for bodies that relay what users of another system wrote. An invalid UTF-8 byte or an
// unpaired surrogate, such as half of a truncated emoji, becomes one U+FFFD instead of failing the request.
func (c *Call) LenientJSON(v any) error {
	b, err := c.Body("application/json")
	if err != nil {
		return err
	}
	if err := checkShape(b); err != nil {
		return err
	}
	if err := json.Unmarshal(b, v, lenient); err != nil {
		return jsonFault(err)
	}
	return nil
}
