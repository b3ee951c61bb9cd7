// Package rules tests the built-in rules, the rule builder, scripts, models, learning, trials and tuning against an
// in-process server.
package rules
