package rules

import (
	"bytes"
	"fmt"
	"io"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/internal/textfile"
)

// maxUploadedText limits an uploaded file after decompression. It leaves room for comments in the longest list.
const maxUploadedText = 2 * domain.MaxList

// uploadedText returns the text of a form's file.
func uploadedText(f *edge.Form) ([]byte, error) {
	r, err := textfile.Open(bytes.NewReader(f.File), "")
	if err != nil {
		return nil, err
	}
	text, err := io.ReadAll(io.LimitReader(r, maxUploadedText+1))
	if len(text) > maxUploadedText {
		return nil, fmt.Errorf("it has more than %d MiB of text", maxUploadedText>>20)
	}
	return text, err
}

// uploadedList returns the text of a form's file of words or domains.
func uploadedList(f *edge.Form) (string, error) {
	text, err := uploadedText(f)
	if err == nil {
		text, err = io.ReadAll(textfile.UTF8(bytes.NewReader(text)))
	}
	if err != nil {
		return "", domain.InvalidField("file", "The file could not be read: %v.", err)
	}
	return string(text), nil
}
