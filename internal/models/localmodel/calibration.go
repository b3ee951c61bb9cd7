package localmodel

import (
	"cmp"
	_ "embed"
	"math"
	"slices"
	"strings"

	"ticketing/internal/text/langdetect"
)

// Threshold is the score from which a label is a violation by default, in every language.
const Threshold = 0.7

// Languages lists the languages on which the model was evaluated. MODEL.md says how well it does in each.
func Languages() []string {
	return strings.Fields("en ar de es fr hi id it ja ko nl pl pt ru tr uk vi zh")
}

//go:embed calibration.json
var calibrationFile []byte

// A calibration maps logits to scores. plugins/trainer/encoder/calibrate.py fits it.
type calibration struct {
	// Offsets are added to the logits. The entry "" is for the languages that have none of their own.
	Offsets map[string]Outputs `json:"offsets"`
}

func languageOf(text, locale string) string {
	hint, _, _ := strings.Cut(strings.ToLower(locale), "-")
	var expected []string
	if slices.Contains(Languages(), hint) {
		expected = []string{hint}
	}
	return cmp.Or(langdetect.Detect(text, expected...), hint, "en") // the text may be too short to tell
}

func (c *calibration) offsetsOf(language string) Outputs {
	if offsets, ok := c.Offsets[language]; ok {
		return offsets
	}
	return c.Offsets[""]
}

func (c *calibration) apply(logits Outputs, language string) (scores Outputs) {
	offsets := c.offsetsOf(language)
	for i, logit := range logits {
		scores[i] = 1 / (1 + math.Exp(-logit-offsets[i]))
	}
	return scores
}
