package modelclient

import (
	"encoding/base64"
	"slices"
)

// Image is an image to classify. Only the Chat and Moderations formats take images.
type Image struct {
	MediaType string
	Data      []byte
	Alt       string
}

// A contentPart is an element of a multimodal input. Both of OpenAI's formats use this shape.
type contentPart struct {
	Type     string    `json:"type"`
	Text     string    `json:"text,omitempty"`
	ImageURL *imageURL `json:"image_url,omitzero"`
}

type imageURL struct {
	URL string `json:"url"`
}

// input returns the text as a string, or as an array of parts if there are images.
func input(text string, images []Image) any {
	if len(images) == 0 {
		return text
	}
	var parts []contentPart
	if text != "" {
		parts = append(parts, contentPart{Type: "text", Text: text})
	}
	for _, im := range images {
		url := "data:" + im.MediaType + ";base64," + base64.StdEncoding.EncodeToString(im.Data)
		parts = append(parts, contentPart{Type: "image_url", ImageURL: &imageURL{url}})
	}
	return parts
}

// appliedToImages reports whether a moderations response has applied every scored category to the image. OpenAI gives
// a score of 0 to the categories that it supports only for text, which says nothing about the image.
func appliedToImages(scores map[string]float64, applied map[string][]string) bool {
	for name := range scores {
		if !slices.Contains(applied[name], "image") {
			return false
		}
	}
	return len(scores) > 0
}
