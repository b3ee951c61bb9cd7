// Package rulesync keeps the rules of a server or of a space in a directory, for ticketing rules pull and apply. It is
// a client of the HTTP API, so every change has the usual permission checks, history and audit log entry.
//
// The unit of comparison is an object: a rule with its settings, one of the rule builder's conditions, a named list, a
// policy, the strike settings, or the inherited rules that are off. Each has one file; docs/guides/rules-in-git.md
// describes them. The order of the conditions is compared like one more object, which is spread over their files.
//
// Both commands do a three-way merge. They compare an object's file and its state on the server with its base, the
// content that both last agreed on. A pull records the base in rules.lock. An apply records it on the server instead,
// because a CI job cannot commit, and because git revert would revert a record in the directory too.
package rulesync
