// Package data embeds labeled sample comments for the demo commands, and ordinary ones for benchmarks. See README.md
// for the credits.
package data

import "embed"

// Files holds the comments as *.csv.
//
//go:embed *.csv
var Files embed.FS

// Ordinary holds comments with little spam for benchmarks, in the same format.
//
//go:embed ordinary/comments.csv
var Ordinary string

// Credit names the authors and the licence, which go wherever the comments go.
const Credit = "YouTube Spam Collection by T. C. Alberto, J. V. Lochter and T. A. Almeida, CC BY 4.0"
