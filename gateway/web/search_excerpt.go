package web

import (
	"strings"
	"unicode/utf8"

	"ticketing/domain"
	"ticketing/internal/text/words"
)

// Highlighter marks the matches of a search query in its results.
type Highlighter struct{ query *words.Query }

// NewHighlighter returns a highlighter that matches words as the search does.
func NewHighlighter(f domain.SearchFilter) Highlighter {
	query := words.NewQuery(words.Newest, f.Text)
	if f.Order != domain.SearchNewest {
		query = query.WithForms(f.Language)
	}
	return Highlighter{query}
}

// Whole splits a text so that each match is a marked piece.
func (h Highlighter) Whole(text string) []Piece { return SplitAt(text, h.query.Places(text)) }

// Excerpt is a highlighted [Excerpt] that includes the first match, on one line and without quote markers.
func (h Highlighter) Excerpt(text string) []Piece {
	const context, late = 60, 180 // in characters: what precedes a match, and where a match may be out of view
	text = strings.Join(strings.Fields(strings.ReplaceAll("\n"+text, "\n> ", "\n")), " ")
	if places := h.query.Places(text); len(places) > 0 && utf8.RuneCountInString(text[:places[0].From]) > late {
		runes := []rune(text[:places[0].From])
		before := string(runes[len(runes)-context:])
		if _, wholeWords, ok := strings.Cut(before, " "); ok {
			before = wholeWords
		}
		text = "…" + before + text[places[0].From:]
	}
	return h.Whole(Excerpt(text))
}
