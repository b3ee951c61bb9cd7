package domain

// A HoldMode says which posts and comments wait for a moderator before they are published.
type HoldMode string

// The hold modes. Each includes the ones before it.
const (
	HoldSuspicious HoldMode = "suspicious" // what the rules find suspicious
	HoldFirst      HoldMode = "first"      // everything by an author who has no approved content
	HoldAll        HoldMode = "all"
)
