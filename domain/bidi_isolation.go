package domain

import "strings"

// bidiControlRemover strips the Unicode controls that could change the direction of surrounding text.
var bidiControlRemover = strings.NewReplacer("\u202a", "", "\u202b", "", "\u202c", "", "\u202d", "", "\u202e", "",
	"\u2066", "", "\u2067", "", "\u2068", "", "\u2069", "")

// Isolated wraps a user-supplied name in Unicode bidirectional isolates, so that it cannot change the direction of the
// surrounding sentence. It first removes any embedding, override and isolate controls from the name.
func Isolated(name string) string { return "\u2068" + bidiControlRemover.Replace(name) + "\u2069" }
