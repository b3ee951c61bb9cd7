package domain

import "strings"

// directions are the characters with which a text could turn around what stands beside it.
var directions = strings.NewReplacer("\u202a", "", "\u202b", "", "\u202c", "", "\u202d", "", "\u202e", "", "\u2066", "", "\u2067", "", "\u2068", "", "\u2069", "")

// Isolated returns what somebody else has named, for use within a sentence: whatever it says, and in whatever direction it is written, the rest of
// the sentence stays as it is.
func Isolated(name string) string { return "\u2068" + directions.Replace(name) + "\u2069" }
