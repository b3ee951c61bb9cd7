package adapters

import (
	"strings"

	"github.com/go-json-experiment/json"
	"github.com/go-json-experiment/json/jsontext"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// maxInputs leaves room in one batch for the extra parts of long texts, of which a request body holds fewer than 100.
const maxInputs = 900

var (
	errInputShape = domain.Errorf(domain.Invalid,
		"Send a string, an array of strings, or an array of parts such as {\"type\": \"text\", \"text\": \"Hello\"}.")
	errInputLength = domain.Errorf(domain.Invalid, "Send 1 to %d inputs.", maxInputs)
	errInputImage  = domain.Errorf(domain.Invalid, "This server does not evaluate images. Send only text.")
)

// readInput returns the texts of a moderation request, one for each result. The model is ignored.
func readInput(c *edge.Call) ([]string, error) {
	var body struct {
		Input input `json:"input"`
	}
	if err := c.ExternalJSON(&body); err != nil {
		return nil, err
	}
	if body.Input == nil {
		return nil, domain.CodeRequired.Field("input", "This field is required.")
	}
	return body.Input, nil
}

// input is a string, an array of strings, or an array of parts that together are one text.
type input []string

// UnmarshalJSONFrom implements [json.UnmarshalerFrom].
func (in *input) UnmarshalJSONFrom(d *jsontext.Decoder) error {
	first, err := d.ReadToken()
	switch {
	case err != nil:
		return err
	case first.Kind() == '"':
		*in = input{first.String()}
		return nil
	case first.Kind() != '[':
		return errInputShape
	}
	kind := d.PeekKind()
	for d.PeekKind() != ']' {
		if len(*in) == maxInputs {
			return errInputLength
		}
		text, err := readElement(d, kind)
		if err != nil {
			return err
		}
		*in = append(*in, text)
	}
	if len(*in) == 0 {
		return errInputLength
	}
	if kind == '{' {
		*in = input{strings.Join(*in, "\n\n")}
	}
	_, err = d.ReadToken()
	return err
}

// readElement returns the text of an array's next element, which must be of the same kind as the first.
func readElement(d *jsontext.Decoder, kind jsontext.Kind) (text string, err error) {
	switch next := d.PeekKind(); {
	case next == 0: // a syntax error
		return "", d.SkipValue()
	case next == kind && kind == '"':
		err = json.UnmarshalDecode(d, &text)
		return text, err
	case next != kind || kind != '{':
		return "", errInputShape
	}
	var part struct {
		Type string  `json:"type"`
		Text *string `json:"text"`
	}
	switch err := json.UnmarshalDecode(d, &part); {
	case err != nil:
		return "", err
	case part.Type == "image_url":
		return "", errInputImage
	case part.Type != "text" || part.Text == nil:
		return "", errInputShape
	}
	return *part.Text, nil
}
