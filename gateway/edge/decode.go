package edge

import (
	"bytes"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"errors"
	"reflect"
	"strconv"
	"strings"
	"time"

	"ticketing/domain"
	"ticketing/internal/textfile"
)

// Limits of a request's JSON. The largest valid request is a backtest with 50,000 labels.
const (
	maxDepth   = 32
	maxObjects = 120_000
)

// Body returns the request body. It fails unless the body has one of the media types, is uncompressed, and is within
// the route's limit.
func (c *Call) Body(types ...string) ([]byte, error) {
	if enc := c.Request.Header.ContentEncoding(); len(enc) > 0 && string(enc) != "identity" {
		return nil, domain.Errorf(domain.Unsupported,
			"Content-Encoding is not supported. Send the request body uncompressed.")
	}

	accepted := false
	media := c.mediaType()
	for _, t := range types {
		accepted = accepted || bytes.EqualFold(media, []byte(t))
	}

	if !accepted {
		return nil, domain.Errorf(domain.Unsupported, "Send the request body as %s.", types[0])
	}

	b := c.PostBody()
	if len(b) > c.Route.Limit {
		c.SetConnectionClose()
		return nil, domain.Errorf(domain.TooLarge, "%s", c.Route.oversizeMessage())
	}
	return b, nil
}

// JSON decodes the body into v, strictly.
func (c *Call) JSON(v any) error {
	b, err := c.Body("application/json")
	if err != nil {
		return err
	}
	return DecodeJSON(b, v)
}

// OptionalJSON is [Call.JSON], but leaves v unchanged if the body is empty.
func (c *Call) OptionalJSON(v any) error {
	if len(c.PostBody()) == 0 {
		return nil
	}
	return c.JSON(v)
}

// DecodeJSON decodes one JSON value strictly. It rejects unknown and duplicate members, names in the wrong case,
// invalid UTF-8 and excessive nesting.
func DecodeJSON(b []byte, v any) error {
	if err := checkShape(b); err != nil {
		return err
	}
	err := json.Unmarshal(b, v, strict)
	if err == nil {
		return nil
	}
	return jsonFault(err)
}

var strict = json.RejectUnknownMembers(true)

// jsonFault converts a decoding error into a message for the client that mentions no Go types.
func jsonFault(err error) error {
	var known *domain.Error
	if errors.Is(err, jsontext.ErrDuplicateName) {
		return domain.CodeInvalidJSON.Errorf("The JSON contains a duplicate field.")
	}

	var syntax *jsontext.SyntacticError
	if errors.As(err, &syntax) {
		return domain.CodeInvalidJSON.Errorf("The body is not valid JSON at byte %d.", syntax.ByteOffset)
	}

	var semantic *json.SemanticError
	if !errors.As(err, &semantic) {
		return domain.CodeInvalidJSON.Errorf("The body is not valid JSON.")
	}

	field := fieldName(string(semantic.JSONPointer))
	switch {
	case errors.As(err, &known):
		return domain.InvalidField(field, "%s", known.Msg)
	case errors.Is(err, json.ErrUnknownName):
		return domain.CodeUnknown.Field(field, "Unknown field.")
	case semantic.GoType == reflect.TypeFor[time.Time]():
		return domain.CodeWrongType.Field(field, "Use a time with a time zone, such as 2026-01-31T12:00:00Z.")
	}
	return domain.CodeWrongType.Field(field, "This value has the wrong type.")
}

// fieldName converts a JSON pointer to a form field name: "/rows/3/title" becomes "rows.3.title".
func fieldName(pointer string) string {
	name := strings.ReplaceAll(strings.TrimPrefix(pointer, "/"), "/", ".")
	if len(name) > 100 {
		name = strings.ToValidUTF8(name[:100], "")
	}
	return name
}

// checkShape refuses JSON that would take far more memory than its text.
func checkShape(b []byte) error {
	if len(b) <= maxObjects && bytes.Count(b, []byte("{"))+bytes.Count(b, []byte("[")) <= maxDepth {
		return nil // counting is much faster than following the strings
	}

	switch depth, objects := textfile.JSONShape(b); {
	case depth > maxDepth:
		return domain.CodeInvalidJSON.Errorf("The JSON is nested more than %d levels deep.", maxDepth)
	case objects > maxObjects:
		return domain.CodeInvalidJSON.Errorf("The JSON has more than %d objects and nulls.", maxObjects)
	}
	return nil
}

// IfMatch returns the version in If-Match, or AnyMatch for "*". A missing header is a Required error.
func (c *Call) IfMatch() (uint64, error) {
	v, given, err := c.OptionalIfMatch()
	if err == nil && !given {
		return 0, domain.Errorf(domain.Required,
			"The If-Match header is required. Set it to the ETag of the version you are changing.")
	}
	return v, err
}

// IfMatchOrAny is [Call.IfMatch], but returns AnyMatch if the header is missing.
func (c *Call) IfMatchOrAny() (uint64, error) {
	v, given, err := c.OptionalIfMatch()
	if err == nil && !given {
		v = domain.AnyMatch
	}
	return v, err
}

// OptionalIfMatch returns the version in If-Match, and whether the header is present.
func (c *Call) OptionalIfMatch() (version uint64, given bool, err error) {
	all := c.Request.Header.PeekAll("If-Match")
	switch len(all) {
	case 0:
		return 0, false, nil
	case 1:
		version, err = parseIfMatch(string(all[0]))
		return version, true, err
	}
	return 0, true, domain.Errorf(domain.BadRequest, "Send only one If-Match header.")
}

// parseIfMatch parses "*" or a single entity tag. A well-formed tag that this server did not issue can never match, so
// it is a Precondition error.
func parseIfMatch(s string) (uint64, error) {
	if s == "*" {
		return domain.AnyMatch, nil
	}
	tag := strings.TrimPrefix(s, "W/")
	if len(tag) < 2 || tag[0] != '"' || tag[len(tag)-1] != '"' || strings.ContainsAny(tag[1:len(tag)-1], "\" ,") {
		return 0, domain.Errorf(domain.BadRequest, "If-Match must be a single quoted entity tag, or *.")
	}
	n, ok := tagVersion(tag[1 : len(tag)-1])
	if !ok {
		return 0, domain.Errorf(domain.Precondition, "The resource has changed since you fetched it.")
	}
	return n, nil
}

// tagVersion returns the version in an entity tag. It ignores the suffixes that compressing proxies add, as in "2-gzip"
// or "2;br". The caller strips the weak prefix of W/"2".
func tagVersion(tag string) (uint64, bool) {
	digits := tag
	if i := strings.IndexAny(tag, "-;"); i > 0 && strings.Trim(tag[i:], "-;abcdefghijklmnopqrstuvwxyz") == "" {
		digits = tag[:i]
	}
	n, err := strconv.ParseUint(digits, 10, 64)
	return n, err == nil && n != domain.AnyMatch && strconv.FormatUint(n, 10) == digits
}

// IdempotencyKey returns the Idempotency-Key header, or the equivalent hidden field if a form has been read.
func (c *Call) IdempotencyKey() (string, error) {
	if c.Sent != nil {
		if key := c.Sent.Get(keyField); key != "" {
			return parseIdempotencyKey(key)
		}
		return "", nil
	}
	all := c.Request.Header.PeekAll("Idempotency-Key")
	switch len(all) {
	case 0:
		return "", nil
	case 1:
		return parseIdempotencyKey(string(all[0]))
	}
	return "", domain.Errorf(domain.BadRequest, "Send only one Idempotency-Key header.")
}

// parseIdempotencyKey accepts 8 to 128 visible ASCII characters, bare or as a quoted string.
func parseIdempotencyKey(s string) (string, error) {
	if len(s) >= 2 && s[0] == '"' && s[len(s)-1] == '"' {
		s = s[1 : len(s)-1]
	}
	ok := len(s) >= 8 && len(s) <= 128
	for i := 0; i < len(s) && ok; i++ {
		ok = s[i] >= 0x21 && s[i] <= 0x7e && s[i] != '"'
	}
	if !ok {
		return "", domain.Errorf(domain.BadRequest, "The Idempotency-Key must be 8 to 128 visible ASCII characters.")
	}
	return s, nil
}

// keyField is the hidden form field that corresponds to the Idempotency-Key header.
const keyField = "idempotency_key"
