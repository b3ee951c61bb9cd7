// Package host runs rule sets. It implements domain.RuleEngine on wazero, for modules that follow the ABI in package
// abi. It does not depend on storage, actors or HTTP: modules come from a domain.ModuleSource, and rule state goes
// through domain.RuleState.
//
// # Rule set lifecycle
//
// A version is a compiled module with its own wazero runtime, because the memory limit is set per runtime. A loadedRule
// is a version with one configuration: the word sets, lists and expressions that the host compiled, and the JSON for
// the guest. Both are shared and reference counted. References are held by every open judge and by the two most
// recently prepared rule sets (the current one, and a standby for rollback).
//
// A judge evaluates one rule set, on one goroutine. For scripts and for the rules of spaces, it borrows an instance for
// each call from a pool with a memory limit (instance_pool.go). It owns the instances of all other rules, whose calls
// take no locks. When the rule set changes, the new judge takes over those that are unchanged, and gets the others from
// the spares that were started when the set was prepared (spares.go).
//
// The instances of a large script map its started memory copy-on-write from one file (script_image.go).
//
// A long list is compiled once, and shared by all configurations that have its entries (word_lists.go).
//
// # The life of a call
//
// For each item and rule, the judge selects the versions to run: the shadow, then the canary or the active version, and
// after a failure the fallback (judge.go). Each has a versionRunner (runner.go), whose method run takes the item
// through the stages of a call. Its comment lists them and explains their order (call_stages.go). While the guest runs,
// it calls host functions (imports.go), which work on the call's state (call.go) and charge its budget (fuel.go).
//
// Replays and the console use a judge with a single rule (replay.go, try.go). Golden tests and inline rule tests use a
// runner without a judge (runner_standalone.go). All go through the same stages as live traffic.
//
// # Sandboxing
//
// A module is validated before it is compiled, and instrumented to consume fuel (package meter). It is compiled in a
// child process (package compile). Each call has a fuel budget and a deadline (fuel.go), and can access only the host
// functions and fields that the manifest declares.
//
// A failure ends only the current call. Its writes are rolled back, the instance is replaced before the next item
// because its memory may be inconsistent, and the last good version evaluates the same item. If there is no such
// version or it fails too, the outcome records the failure and takes the action of the rule's failure policy. A call
// that misses its deadline gets one extension, because a busy machine can cause that by itself.
//
// The failure strings are "fuel", "deadline", "call depth", "memory" (a trap or exit with more than three quarters of
// the memory in use), "trap: …", "exit n", "bad output: …", "bad pointer", "too many host calls", "guest error n",
// "cannot start", "quarantined" and "host error". A host error is the server's fault and does not count against the
// plugin.
//
// # Usage and circuit breaking
//
// The host tracks each version's resource usage per role (usage.go), and a circuit breaker detects versions that fail
// too often (circuit_breaker.go). The host only reports this. The control service decides whether to quarantine a
// version.
package host
