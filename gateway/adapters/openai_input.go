package adapters

import (
	"encoding/json/jsontext"
	"encoding/json/v2"
	"errors"
	"strings"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/moderation"
)

// maxInputs leaves room in one batch for the extra parts of long texts, of which a request body holds fewer than 100.
const maxInputs = 900

var (
	errInputShape = domain.Errorf(domain.Invalid,
		"Send a string, an array of strings, or an array of parts such as {\"type\": \"text\", \"text\": \"Hello\"}.")
	errInputLength = domain.Errorf(domain.Invalid, "Send 1 to %d inputs.", maxInputs)
	errImageCount  = domain.Errorf(domain.Invalid, "Send at most %d images.", domain.MaxImages)
	errImageURL    = domain.Errorf(domain.Invalid,
		"This server does not fetch images. Send the file in a URL such as data:image/jpeg;base64,…")
	errImageData = domain.Errorf(domain.Invalid, "The data: URL of an image must contain its file in base64.")
)

// readInput returns the items of a moderation request, one for each result. The model is ignored.
func readInput(c *edge.Call) ([]api.Judged, error) {
	var body struct {
		Input input `json:"input"`
	}
	in, err := &body.Input, c.ExternalJSON(&body)
	if err := moderation.CheckTextSize(c, err, in.imageBytes, edge.AnalyzeLimit); err != nil {
		return nil, err
	}
	if in.texts == nil {
		return nil, domain.CodeRequired.Field("input", "This field is required.")
	}
	items := make([]api.Judged, len(in.texts))
	for i, text := range in.texts {
		items[i].Text = text
	}
	items[0].Images = in.images
	return items, nil
}

// asInputError reports the fault of an image under the name of OpenAI's field.
func asInputError(err error) error {
	e, ok := errors.AsType[*domain.Error](err)
	if ok && len(e.Fields) > 0 && strings.Contains(e.Fields[0].Field, "images.") {
		return domain.InvalidField("input", "%s", e.Fields[0].Message)
	}
	return err
}

// input is a string, an array of strings, or an array of parts that together are one text with images.
type input struct {
	texts      []string
	images     []api.JudgedImage
	imageBytes int // in the request's body
}

// UnmarshalJSONFrom implements [json.UnmarshalerFrom].
func (in *input) UnmarshalJSONFrom(d *jsontext.Decoder) error {
	first, err := d.ReadToken()
	switch {
	case err != nil:
		return err
	case first.Kind() == '"':
		in.texts = []string{first.String()}
		return nil
	case first.Kind() != '[':
		return errInputShape
	}
	kind := d.PeekKind()
	if kind == ']' {
		return errInputLength
	}
	for d.PeekKind() != ']' {
		if len(in.texts) == maxInputs {
			return errInputLength
		}
		if err := in.readElement(d, kind); err != nil {
			return err
		}
	}
	if kind == '{' {
		in.texts = []string{strings.Join(in.texts, "\n\n")}
	}
	_, err = d.ReadToken()
	return err
}

// readElement reads an array's next element, which must be of the same kind as the first.
func (in *input) readElement(d *jsontext.Decoder, kind jsontext.Kind) error {
	switch next := d.PeekKind(); {
	case next == 0: // a syntax error
		return d.SkipValue()
	case next == kind && kind == '"':
		in.texts = append(in.texts, "")
		return json.UnmarshalDecode(d, &in.texts[len(in.texts)-1])
	case next != kind || kind != '{':
		return errInputShape
	}
	var part struct {
		Type  string  `json:"type"`
		Text  *string `json:"text"`
		Image struct {
			URL moderation.EncodedFile `json:"url"`
		} `json:"image_url"`
	}
	switch err := json.UnmarshalDecode(d, &part); {
	case err != nil:
		return err
	case part.Type == "image_url":
		return in.addImage(&part.Image.URL)
	case part.Type != "text" || part.Text == nil:
		return errInputShape
	}
	in.texts = append(in.texts, *part.Text)
	return nil
}

func (in *input) addImage(url *moderation.EncodedFile) error {
	switch {
	case !url.DataURL:
		return errImageURL
	case url.Invalid || len(url.File) == 0:
		return errImageData
	case len(in.images) == domain.MaxImages:
		return errImageCount
	}
	in.images, in.imageBytes = append(in.images, api.JudgedImage{Data: url.File}), in.imageBytes+url.Size
	return nil
}
