package textfile

// JSONShape returns how deep a JSON text nests, and how many objects and nulls it has. Each of those can become a
// struct of hundreds of bytes, so callers check the shape before they decode. The text is not validated.
func JSONShape(text []byte) (depth, objects int) {
	level := 0
	inString := false
	for i := 0; i < len(text); i++ {
		switch c := text[i]; {
		case inString:
			if c == '\\' {
				i++
			} else if c == '"' {
				inString = false
			}
		case c == '"':
			inString = true
		case c == '{':
			objects++
			fallthrough
		case c == '[':
			level++
			depth = max(depth, level)
		case c == '}' || c == ']':
			level--
		case c == 'n':
			objects++
		}
	}
	return depth, objects
}
