// Package docs embeds the documentation, which the server shows as its manual. Its tests check the pages for broken
// links and overlong lines.
package docs

import "embed"

// Files holds the pages and the images that they show. Images are listed by name, because `make screenshots` saves
// many more in the same directory.
//
//go:embed README.md guides/*.md operations/*.md reference/*.md internals/*.md
//go:embed images/add-category.png images/apply-sanction.png images/comments-checklist.png
//go:embed images/decide-notice.png images/imported-comments.png images/investigate.png
//go:embed images/linked-to-ban.png images/moderate-in-thread.png images/notifications.png
//go:embed images/policy-list.png images/reply.png images/rule-builder.png images/rule-change.png
//go:embed images/spam-wave.png images/spot-check.png images/teach-policy.png
//go:embed images/ticket.png images/topics.png images/who-can-join.png
var Files embed.FS
