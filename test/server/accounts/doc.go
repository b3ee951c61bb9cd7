// Package accounts tests sign-up, sign-in, sessions, access by role, profiles, notifications and the erasure of
// accounts against an in-process server.
package accounts
