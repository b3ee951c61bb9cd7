package rulesync

import (
	"bytes"
	"encoding/json"
	"encoding/json/jsontext"
	"fmt"
	"slices"
	"strconv"
)

// A condition's file has its place in the property "order", which the server does not store.
const (
	orderProperty = "order"
	orderStep     = 10 // leaves room for conditions in between
	maxOrder      = 999_999_999
)

// cutOrder returns a condition's text without its number, and the number if it has one.
func cutOrder(f file) (text []byte, number *int, err error) {
	var members map[string]json.RawMessage
	if err := f.decode(&members); err != nil {
		return nil, nil, err
	}
	value, ok := members[orderProperty]
	if !ok {
		return f.text, nil, nil
	}

	if json.Unmarshal(value, &number) != nil || number == nil || *number < -maxOrder || *number > maxOrder {
		return nil, nil, f.errorAt([]string{orderProperty}, "the order must be a whole number of up to nine digits, "+
			"such as 10")
	}
	delete(members, orderProperty)
	return encode(members), number, nil
}

// withOrder sets the number in the text of a valid condition, and keeps its layout. A new number follows the name.
func withOrder(text []byte, number int) []byte {
	var end int
	var space []byte
	d := jsontext.NewDecoder(bytes.NewReader(text))
	_, err := d.ReadToken()
	for err == nil && d.PeekKind() == '"' {
		before := text[d.InputOffset():]
		token, _ := d.ReadToken() // if this fails, so does the next call
		member := token.String()

		var value jsontext.Value
		value, err = d.ReadValue()
		offset := int(d.InputOffset())
		switch member {
		case orderProperty:
			return slices.Concat(text[:offset-len(value)], []byte(strconv.Itoa(number)), text[offset:])
		case "name":
			end = offset
			space = before[:bytes.IndexByte(before, '"')]
			space = space[bytes.IndexByte(space, ',')+1:]
		}
	}

	if len(space) == 0 {
		space = []byte(" ")
	}
	return slices.Concat(text[:end], fmt.Appendf(nil, ",%s%q: %d", space, orderProperty, number), text[end:])
}

// renumber returns the fewest new numbers with which the numbers of all names increase.
func renumber(names sequence, current map[string]int) map[string]int {
	changed := map[string]int{}
	low := 0
	start := 0
	for _, end := range append(numbersToKeep(names, current), len(names)) {
		step := orderStep
		if end < len(names) {
			step = min(step, (current[names[end]]-low)/(end-start+1))
		}
		for i, name := range names[start:end] {
			changed[name] = low + (i+1)*step
		}

		if end < len(names) {
			low = current[names[end]]
			start = end + 1
		}
	}
	return changed
}

// numbersToKeep returns the indexes of the longest increasing subsequence that leaves room for the other names.
func numbersToKeep(names sequence, current map[string]int) (kept []int) {
	length := make([]int, len(names)) // of the longest subsequence that ends here
	previous := make([]int, len(names))
	last := -1
	for i, name := range names {
		number, ok := current[name]
		if !ok || number > maxOrder-orderStep*(len(names)-1-i) {
			continue
		}

		previous[i] = -1
		if i == 0 || number > i { // the names before it get positive numbers
			length[i] = 1
		}
		for j := range i {
			if length[j] > 0 && length[j] >= length[i] && number-current[names[j]] >= i-j {
				length[i] = length[j] + 1
				previous[i] = j
			}
		}
		if length[i] > 0 && (last < 0 || length[i] > length[last]) {
			last = i
		}
	}

	for ; last >= 0; last = previous[last] {
		kept = append(kept, last)
	}
	slices.Reverse(kept)
	return kept
}
