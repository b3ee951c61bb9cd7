package tokenizer

import (
	"slices"
	"strings"
	"testing"
)

// The reference vocabulary is tested in package localmodel.
const small = `{"model": {"vocab": [["<s>", 0], ["<pad>", 0], ["</s>", 0], ["<unk>", 0],
	["▁", -2], ["a", -3], ["b", -3], ["▁a", -4], ["ab", -1], ["猫", -5]]}}`

var pieces = []string{"<s>", "<pad>", "</s>", "<unk>", "▁", "a", "b", "▁a", "ab", "猫"}

func TestEncodeChoosesTheLikeliestPieces(t *testing.T) {
	tokenizer, err := Parse([]byte(small))
	if err != nil {
		t.Fatal(err)
	}
	for text, want := range map[string][]int32{
		"": nil, " \n": nil, "a": {7}, "ab": {4, 8}, "a  b": {7, 4, 6}, "xy猫z": {4, 3, 9, 3}, "x \xff": {4, 3, 4, 3},
	} {
		if got := tokenizer.Encode(text); !slices.Equal(got, want) {
			t.Errorf("%q: got %v, want %v", text, got, want)
		}
	}
}

// FuzzEncodeLosesNoKnownCharacter compares the known characters of the text with those of its pieces.
func FuzzEncodeLosesNoKnownCharacter(f *testing.F) {
	tokenizer, err := Parse([]byte(small))
	if err != nil {
		f.Fatal(err)
	}
	f.Add("ab a▁b\x00猫\xe7 baab")
	known := func(text string) string {
		return strings.Map(func(r rune) rune {
			if strings.ContainsRune("ab猫", r) {
				return r
			}
			return -1
		}, text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		var decoded strings.Builder
		for _, id := range tokenizer.Encode(text) {
			decoded.WriteString(pieces[id])
		}
		if got, want := known(decoded.String()), known(text); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	})
}
