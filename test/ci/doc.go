// Package ci tests the scripts in .ci that decide what CI runs.
package ci
