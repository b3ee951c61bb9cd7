// Package spaces tests the features that depend on a space against an in-process server: access by role, the
// Moderation API, rules, sanctions, discussions and erasure.
package spaces
