package rule

import (
	"encoding/json"
	"strconv"
)

// The functions in this file read the fields from [Source] on, which are never in the frame. Their second result is
// false if the item does not have the field, so that an unknown value never looks like an empty one.

// ReadText returns a text field, such as [Source] or [Type].
func ReadText(f Field) (text string, known bool) {
	var length int32
	value := grow(func(buf []byte) int32 {
		length = hostField(f, buf)
		return length
	})
	return string(value), length >= 0
}

// ReadBool returns a field that is true or false, such as [ChallengePassed].
func ReadBool(f Field) (value, known bool) {
	number, known := ReadText(f)
	return number != "" && number[0] == 1, known
}

// ReadJSON returns a field that is an array, an object or a number. Read [Tags] and [AuthorLabels] as []string,
// [ItemAttributes] as map[string]string, [LinkedAuthors] as map[string]int, [Links] as a slice of [Link], and
// [TopicAgeHours] and [NewDomains] as float64.
func ReadJSON[T any](f Field) (value T, known bool) {
	text, _ := ReadText(f)
	err := json.Unmarshal([]byte(text), &value)
	return value, err == nil
}

// A Link is a web address in the title or the text, in lowercase.
type Link struct {
	Host string
	Path string // with the query; empty if the link has none
}

// TellAuthor returns the verdict with a message that the author gets once if the item is published. The message
// replaces Detail. It requires the capability "author_effects".
func (v Verdict) TellAuthor(message string) Verdict {
	v.Detail = message
	return v.Labelled("notify:author")
}

// LabelAuthor returns the verdict with a label that the item's author gets for 1 to 90 days. It requires the capability
// "author_effects".
func (v Verdict) LabelAuthor(name string, days int) Verdict {
	return v.Labelled("author:" + name + ":" + strconv.Itoa(days) + "d")
}
