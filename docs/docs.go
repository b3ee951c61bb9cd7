// Package docs embeds the documentation, which the server shows as its manual. Its tests check the pages for broken
// links and overlong lines.
package docs

import "embed"

// Files holds the pages and the images that they show. Images are listed by name, because `make screenshots` saves
// many more in the same directory.
//
//go:embed README.md guides/*.md operations/*.md reference/*.md internals/*.md
//go:embed images/agreement-light-1280.png images/builder-editor-light-1280.png images/cost-light-1280.png
//go:embed images/plugins-light-1280.png images/sample-review-light-1280.png
//go:embed images/comments-checklist.png images/imported-comments.png images/moderate-in-thread.png
//go:embed images/notifications.png images/sample-loaded-light-1280.png
var Files embed.FS
