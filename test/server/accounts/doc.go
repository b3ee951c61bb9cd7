// Package accounts tests accounts, sessions, second factors, single sign-on and notifications against an in-process
// server.
package accounts
