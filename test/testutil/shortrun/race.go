//go:build race

package shortrun

const race = true
