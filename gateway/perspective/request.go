package perspective

import (
	"encoding/json/jsontext"
	"encoding/json/v2"
	"errors"
	"maps"
	"slices"
	"strings"
	"unicode/utf8"

	"ticketing/gateway/edge"
)

// Request limits.
const (
	maxText       = 20 << 10 // bytes
	maxAttributes = 64       // specific to this server: a module has at most 32, but each may also be requested by version
)

// scoreType is the only supported score type.
const scoreType = "PROBABILITY"

// request is the body of both analyze and suggestscore. Unknown fields are ignored.
type request struct {
	Comment struct {
		Text string `json:"text"`
		Type enum   `json:"type"`
	} `json:"comment"`
	Wanted    map[string]attributeOptions   `json:"requestedAttributes"`
	Suggested map[string]suggestedAttribute `json:"attributeScores"`
	Languages []string                      `json:"languages"`
	Spans     bool                          `json:"spanAnnotations"`
	Drop      bool                          `json:"dropUnsupportedAttributes"`
	Token     string                        `json:"clientToken"`
	Community string                        `json:"communityId"`
}

// attributeOptions holds a request's options for one attribute.
type attributeOptions struct {
	Type      enum    `json:"scoreType"`
	Threshold float64 `json:"scoreThreshold"`
}

// suggestedAttribute holds the scores that a client suggests for one attribute.
type suggestedAttribute struct {
	Summary *suggestedScore `json:"summaryScore"`
	Spans   []struct {
		Score *suggestedScore `json:"score"`
	} `json:"spanScores"`
}

// suggestedScore is a score in a request. Protobuf clients leave out a value of 0.
type suggestedScore struct {
	Value float64 `json:"value"`
}

// A fault is an error that the Perspective API documents.
type fault struct {
	message string
	detail  edge.GoogleDetail
}

func (f *fault) Error() string { return f.message }

func refuse(kind, message string) *fault { return &fault{message, edge.PerspectiveFault(kind)} }

// lenientOptions accept snake_case names, which Google's own demo sends, duplicate names, and invalid UTF-8, which
// clients produce when they truncate text inside a character.
var lenientOptions = json.JoinOptions(json.MatchCaseInsensitiveNames(true), jsontext.AllowDuplicateNames(true), jsontext.AllowInvalidUTF8(true))

// readRequest decodes a request, and checks what does not depend on the rule.
func readRequest(c *edge.Call) (*request, error) {
	limit := inflater(c.Route.Limit)
	body, err := limit.inflate(c.PostBody(), string(c.Request.Header.ContentEncoding()))
	if err != nil {
		return nil, err
	}
	r, err := decode(body)
	if err != nil {
		return nil, err
	}
	switch text := r.Comment.Text; {
	case text == "":
		return nil, refuse("COMMENT_EMPTY", "Comment must be non-empty.")
	case len(text) > maxText:
		return nil, refuse("COMMENT_TOO_LONG", "Comment text too long.")
	}
	if t := r.Comment.Type; t != "" && t != "PLAIN_TEXT" && t != "TEXT_TYPE_UNSPECIFIED" {
		return nil, refuse("INVALID_REQUEST", "Only comments of the type PLAIN_TEXT are supported.")
	}
	return r, nil
}

// decode reads a body as JSON, and if that fails as leniently as Google does.
func decode(body []byte) (*request, error) {
	const invalid = "Invalid JSON payload received."
	if !utf8.Valid(body) {
		return nil, refuse("INVALID_REQUEST", invalid+" It is not UTF-8.")
	}
	r := new(request)
	if json.Unmarshal(body, r, lenientOptions) == nil {
		return r, nil
	}
	*r = request{}
	err := json.Unmarshal(toStrictJSON(body), r, lenient)
	if err == nil {
		return r, nil
	}
	var at jsontext.Pointer
	if syntax, ok := errors.AsType[*jsontext.SyntacticError](err); ok {
		at = syntax.JSONPointer
	} else if semantic, ok := errors.AsType[*json.SemanticError](err); ok {
		at = semantic.JSONPointer
	}
	if at == "" {
		return nil, refuse("INVALID_REQUEST", invalid)
	}
	field := truncate(strings.Join(slices.Collect(at.Tokens()), "."))
	return nil, refuse("INVALID_REQUEST", invalid+" The error is at '"+field+"'.")
}

// names validates the requested attributes, and returns their names in sorted order.
func (r *request) names() ([]string, error) {
	switch n := len(r.Wanted); {
	case n == 0:
		return nil, refuse("NO_REQUESTED_ATTRIBUTES", "Missing requested_attributes")
	case n > maxAttributes:
		return nil, refuse("INVALID_REQUEST", "Too many requested attributes.")
	}
	names := slices.Sorted(maps.Keys(r.Wanted))
	for _, name := range names {
		if t := r.Wanted[name].Type; t != "" && t != scoreType && t != "SCORE_TYPE_UNSPECIFIED" {
			return nil, refuse("INVALID_REQUEST", "Only scores of the type PROBABILITY are supported.")
		}
	}
	return names, nil
}

// truncate shortens client input for use in an error message.
func truncate(s string) string {
	if len(s) > 100 {
		return strings.ToValidUTF8(s[:100], "") + "…"
	}
	return s
}
