package textfile

import "strings"

// TextCell returns a CSV cell that a spreadsheet shows as text. It puts an apostrophe before anything that could be
// run as a formula, including full-width operators and an operator after leading white space.
func TextCell(cell string) string {
	if strings.IndexAny(cell, "\t\r\n") == 0 || strings.IndexAny(strings.TrimSpace(cell), "=+-@＝＋－＠") == 0 {
		return "'" + cell
	}
	return cell
}
