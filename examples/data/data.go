// Package data embeds labeled sample comments for the demo commands: four files from the YouTube Spam Collection. See
// README.md for the credits.
package data

import "embed"

// Files holds the comments as *.csv.
//
//go:embed *.csv
var Files embed.FS

// Credit names the authors and the licence, which go wherever the comments go.
const Credit = "YouTube Spam Collection by T. C. Alberto, J. V. Lochter and T. A. Almeida, CC BY 4.0"
