package moderation

import (
	"testing"

	"ticketing/domain"
)

func TestItemsWithoutTextDifferByTheirImages(t *testing.T) {
	hash := func(text string, file byte) [16]byte {
		return textHash(&domain.Item{Text: text,
			Signals: &domain.Signals{Images: []domain.Image{{SHA256: domain.Digest{file}}}}})
	}
	if hash("", 1) == hash("", 2) || hash("", 1) != hash("!", 1) {
		t.Error("an item without text is not identified by its image")
	}
	if hash("Buy gold", 1) != hash("Buy gold", 2) {
		t.Error("another image hides a repeated text")
	}
}
