// Package community has the texts, the look and the script of the sample community. All of it is fiction.
package community

import (
	"bytes"
	"crypto/sha256"
	_ "embed"
	"encoding/hex"

	"go.yaml.in/yaml/v3"

	"ticketing/domain"
)

var (
	//go:embed topics.yaml
	topicsFile []byte
	//go:embed logo.png
	logoFile []byte
	//go:embed rule.js
	scriptFile string
	//go:embed plugin.json
	manifestFile string
	//go:embed golden.json
	testsFile string
)

// ScriptName is the name of the script's plugin.
const ScriptName = "risky-payments"

// Market is the key of the category whose topics need a price.
const Market = "market"

// A Topic is a post with its comments. Authors are named by their display names.
type Topic struct {
	Title, Body, Author string
	Category            string // the slug of one of the Categories
	Pinned, Locked      bool
	Likes               int
	Comments            []Comment
}

// A Comment is published without review, unless Evaluate is set.
type Comment struct {
	Author, Text string
	ReplyTo      int `yaml:"replyTo"` // the position of its parent in the topic, from 1; 0 for a top-level comment
	Likes        int
	Evaluate     bool // the rules decide on it
}

// Topics returns the pinned introduction, and then the other topics from the oldest to the newest.
func Topics() (topics []Topic, _ error) {
	decoder := yaml.NewDecoder(bytes.NewReader(topicsFile))
	decoder.KnownFields(true)
	err := decoder.Decode(&topics)
	return topics, domain.Wrap("community.Topics", err)
}

// Categories returns the categories. Their slugs are the keys by which topics refer to them.
func Categories() []domain.Category {
	return []domain.Category{
		{
			Slug:         "announcements",
			Name:         "Announcements",
			Description:  "News from the volunteers who run this forum.",
			Color:        "#b45309",
			StaffThreads: true,
		},
		{
			Slug:        "workshop",
			Name:        "Workshop",
			Description: "Repairs, tools and noises that nobody can explain.",
			Color:       "#2f6bc6",
		},
		{
			Slug:        "routes",
			Name:        "Routes and commuting",
			Description: "The best ways through town and out of it.",
			Color:       "#15803d",
		},
		{
			Slug:        Market,
			Name:        "Buy and sell",
			Description: "Bikes and parts from your neighbors. Every listing needs a price.",
			Color:       "#9333ea",
		},
	}
}

// A Look is a site's name and appearance.
type Look struct {
	Name, Description, Accent string
	Logo                      domain.Logo
	Image                     []byte // the content of Logo
}

// SiteLook returns the community's look. The logo is stored as it is, so that every release recognizes it.
func SiteLook() Look {
	const logoSize = 128
	sum := sha256.Sum256(logoFile)
	return Look{
		Name:        "Larkford Cyclists",
		Description: "A sample forum for people who cycle in Larkford. The town, the members and their posts are fictional.",
		Accent:      "#0f766e",
		Logo:        domain.Logo{File: hex.EncodeToString(sum[:12]) + ".png", Width: logoSize, Height: logoSize},
		Image:       logoFile,
	}
}

// Script returns the project of the script.
func Script() domain.ScriptProject {
	return domain.ScriptProject{Script: scriptFile, Manifest: manifestFile, Tests: testsFile, Config: "{}\n"}
}
