//go:build !race

package shortrun

const race = false
