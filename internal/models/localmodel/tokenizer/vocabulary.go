package tokenizer

import (
	"encoding/json/jsontext"
	"encoding/json/v2"
	"hash/maphash"
	"unicode/utf8"
)

// A vocabulary finds pieces by their text. A Go map of 250,000 strings would take three times the memory.
type vocabulary struct {
	text    []byte    // all pieces
	ends    []int32   // of each piece in text, by ID
	scores  []float64 // log probabilities, by ID
	longest int       // characters in a piece
	slots   []int32   // a hash table of IDs plus one, with linear probing
	seed    maphash.Seed
}

// UnmarshalJSONFrom reads an array of [text, score] pairs.
func (v *vocabulary) UnmarshalJSONFrom(in *jsontext.Decoder) error {
	if _, err := in.ReadToken(); err != nil {
		return err
	}
	for in.PeekKind() != ']' {
		var pair [2]any
		if err := json.UnmarshalDecode(in, &pair); err != nil {
			return err
		}
		piece, _ := pair[0].(string)
		score, _ := pair[1].(float64)
		v.text, v.scores = append(v.text, piece...), append(v.scores, score)
		v.ends, v.longest = append(v.ends, int32(len(v.text))), max(v.longest, utf8.RuneCountInString(piece))
	}
	v.slots, v.seed = make([]int32, 2*len(v.ends)+1), maphash.MakeSeed()
	for id := range int32(len(v.ends)) {
		*v.slot(string(v.piece(id))) = id + 1
	}
	_, err := in.ReadToken()
	return err
}

func (v *vocabulary) piece(id int32) []byte {
	if id == 0 {
		return v.text[:v.ends[0]]
	}
	return v.text[v.ends[id-1]:v.ends[id]]
}

// slot returns the slot that has a piece, or else the empty one where it belongs.
func (v *vocabulary) slot(piece string) *int32 {
	for i := maphash.String(v.seed, piece); ; i++ {
		if slot := &v.slots[i%uint64(len(v.slots))]; *slot == 0 || string(v.piece(*slot-1)) == piece {
			return slot
		}
	}
}

func (v *vocabulary) find(piece string) (id int32, ok bool) {
	id = *v.slot(piece) - 1
	return id, id >= 0
}
