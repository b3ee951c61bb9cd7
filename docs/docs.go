// Package docs embeds the documentation, which the server shows as its manual. Its tests check the pages for broken
// links and overlong lines.
package docs

import "embed"

// Files holds the pages and the images that they show. Images are listed by name, because `make screenshots` saves
// many more in the same directory.
//
//go:embed README.md guides/*.md operations/*.md reference/*.md internals/*.md
//go:embed images/comments-checklist.png images/imported-comments.png images/investigate.png
//go:embed images/moderate-in-thread.png images/notifications.png images/reply.png
//go:embed images/rule-builder.png images/ticket.png images/topics.png
var Files embed.FS
