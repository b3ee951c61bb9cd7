package widget

import (
	"maps"
	"strings"

	"ticketing/gateway/translation"
)

// catalogGroup is the group that holds the widget's texts in each language's catalog.
const catalogGroup = "embed.js"

// Strings returns the widget's texts by name. A text with a number has an additional entry for each plural form other
// than "other", such as "comments.one". A nil language is English. Texts that a language lacks are left out, and the
// script then uses the English ones.
func Strings(language *translation.Language) map[string]string {
	if language == nil {
		return maps.Clone(english)
	}
	texts := make(map[string]string, len(english))
	for name, text := range english {
		for form, translated := range language.Message(catalogGroup, text) {
			texts[strings.TrimSuffix(name+"."+form, ".other")] = translated
		}
	}
	return texts
}

var english = map[string]string{
	"comments":        "{1} comments",
	"comments.one":    "{1} comment",
	"noComments":      "No comments yet",
	"newComments":     "Show {1} new comments",
	"newComments.one": "Show {1} new comment",
	"moreReplies":     "{1} more replies",
	"moreReplies.one": "{1} more reply",
	"waiting":         "Review {1} comments waiting on this site",
	"waiting.one":     "Review {1} comment waiting on this site",
	"sortOrder":       "Sort order",
	"oldest":          "Oldest",
	"newest":          "Newest",
	"top":             "Top",
	"showAll":         "Show all comments",
	"showParent":      "Show parent comment",
	"showPrevious":    "Show previous comments",
	"showMore":        "Show more comments",
	"showMoreReplies": "Show more replies",
	"showReplies":     "Show replies",
	"hideReplies":     "Hide replies",

	"inReplyTo":       "In reply to {1}",
	"inReplyToHidden": "In reply to a hidden comment",

	"justNow":            "just now",
	"edited":             "edited",
	"editedByModerator":  "edited by a moderator",
	"moderate":           "Moderate",
	"moderator":          "Moderator",
	"owner":              "Site owner",
	"guest":              "Guest",
	"muted":              "Comment by a member you ignore. Show it",
	"unavailableComment": "This comment is not available.",
	"pending":            "This is being checked. Others cannot see it yet.",
	"premoderated":       "Thanks! Others will see this once a moderator approves it.",
	"held":               "Held for review. Others will see this once a moderator approves it.",
	"helplineNote":       "It sounds like you are going through a very hard time. You do not have to face it alone.",
	"helplineLink":       "Talk to someone now",
	"ruleMessage":        "This is an automatic message. Only you can see it.",
	"helplinePrivate":    "Only you can see this note.",
	"rejected":           "This was rejected or removed. Others cannot see it.",
	"reason":             "Reason: {1}",

	"like":           "Like",
	"signInToLike":   "Sign in to like comments.",
	"signInToReport": "Sign in to report comments.",
	"guestLike":      "You can like comments once a moderator has approved one of yours.",
	"reply":          "Reply",
	"moreActions":    "More actions",
	"copyLink":       "Copy link",
	"linkCopied":     "Link copied.",
	"edit":           "Edit",
	"save":           "Save",
	"cancel":         "Cancel",
	"delete":         "Delete",
	"deleteQuestion": "Delete this comment? This cannot be undone.",
	"deleted":        "The comment was deleted.",
	"report":         "Report",
	"reportIllegal":  "Report illegal content",
	"reportHint":     "Moderators can see that you reported it. The author cannot. The site’s operator may read your text.",
	"selectReason":   "Select a reason…",
	"details":        "Additional details",
	"reported":       "Thank you. A moderator will review your report.",
	"appeal":         "Appeal",
	"appealQuestion": "Why should this be published?",
	"sendAppeal":     "Send appeal",
	"appealed":       "Your appeal is waiting for a moderator.",

	"write":           "Write a comment",
	"replyTo":         "Reply to {1}",
	"formatting":      "Formatting",
	"bold":            "Bold",
	"italic":          "Italic",
	"link":            "Link",
	"quote":           "Quote",
	"code":            "Code",
	"list":            "List",
	"preview":         "Preview",
	"emptyPreview":    "Nothing to preview yet.",
	"copyCode":        "Copy",
	"codeCopied":      "Copied",
	"markdown":        "Markdown is supported",
	"comment":         "Comment",
	"sent":            "Your comment was sent.",
	"guestName":       "Your name",
	"guestEmail":      "Email for replies (optional)",
	"guestEmailHint":  "Your address is never shown. You confirm it once your comment is published.",
	"commentAsGuest":  "Comment as guest",
	"signIn":          "Sign in",
	"signInToComment": "Sign in to comment",
	"signOut":         "Sign out",
	"confirm":         "Confirm your email address to get emails about replies.",

	"rejectNote":  "If you send this as it is, it will be rejected. You can then appeal.",
	"holdNote":    "If you send this as it is, it will not be published without a review.",
	"publishNote": "You can still send this as it is.",
	"sendAnyway":  "Send anyway",

	"addImages":     "Add images",
	"removeImage":   "Remove image",
	"alt":           "Image description",
	"altHint":       "Describe the image for people who cannot see it",
	"noImage":       "This image is not available.",
	"noAlt":         "Image without a description",
	"noUploads":     "You cannot upload images here. You can link to the image instead.",
	"uploading":     "Uploading…",
	"tooManyImages": "You can attach at most 4 images.",
	"animated":      "Only the first frame of an animation is shown.",

	"unavailable":  "Comments are unavailable right now. Your drafts are saved.",
	"retry":        "Try again",
	"private":      "These comments are private or do not exist.",
	"suspended":    "You are banned, so you cannot comment.",
	"signedOut":    "You are signed out. Sign in and try again.",
	"cannotSignIn": "Signing in needs HTTPS, and permission for this site to store data.",
	"conflict":     "This comment has changed. Save again to replace it with your text.",
	"rateLimited":  "Too many requests. Wait a moment and try again.",
}
