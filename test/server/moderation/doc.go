// Package moderation tests the review queue, the rule builder, the script editor, investigations, explanations,
// recalls, models and the third-party API adapters against an in-process server.
package moderation
