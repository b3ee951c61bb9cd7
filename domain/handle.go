package domain

import (
	"context"
	"slices"
	"strings"
	"time"
)

// Limits of handles.
const (
	MinHandle = 2
	MaxHandle = 30
	// HandleHold is how long a handle stays unavailable to others after its owner has changed it or deleted the account.
	HandleHold = 30 * 24 * time.Hour
	// MaxHandleChanges is how often a user may change their handle within HandleHold.
	MaxHandleChanges = 3
)

// IsHandleByte reports whether b may occur in a handle.
func IsHandleByte(b byte) bool {
	return ('a' <= b && b <= 'z') || ('A' <= b && b <= 'Z') || ('0' <= b && b <= '9') || isHandleSeparator(rune(b))
}

func isHandleSeparator(r rune) bool { return r == '_' || r == '-' }

// CheckHandle returns an Invalid error unless the handle consists of ASCII letters and digits, with single underscores
// or hyphens between them. Other scripts are excluded because their letters can imitate these.
func CheckHandle(handle string) error {
	valid := len(handle) >= MinHandle && len(handle) <= MaxHandle
	for i := 0; valid && i < len(handle); i++ {
		valid = IsHandleByte(handle[i])
		if valid && isHandleSeparator(rune(handle[i])) {
			valid = i > 0 && i < len(handle)-1 && !isHandleSeparator(rune(handle[i-1]))
		}
	}
	if !valid {
		return InvalidField("handle", "Use %d to %d letters (a to z) or digits, optionally separated by _ or -.",
			MinHandle, MaxHandle)
	}
	return nil
}

var handleFolder = strings.NewReplacer("_", "", "-", "", "0", "o", "1", "l", "i", "l", "m", "rn", "w", "vv")

// HandleSkeleton returns the form that look-alike handles share. No two accounts have handles with the same skeleton.
// The mapping is part of the storage format.
func HandleSkeleton(handle string) string { return handleFolder.Replace(strings.ToLower(handle)) }

// Handles that suggest staff, or a mention of a whole group.
var (
	reservedHandles = skeletons("all everybody everyone help here root security system team deleted deleteduser")
	reservedWords   = skeletons("mod mods modteam official operator operators owner staff support sysop webmaster")
	reservedAffixes = skeletons("admin admins moderator moderators")
)

func skeletons(words string) []string { return strings.Fields(HandleSkeleton(words)) }

// IsReservedHandle reports whether only moderators and operators may have a handle.
func IsReservedHandle(handle string) bool {
	matches := func(list []string, s string) bool { // a trailing digit may be a counter, or stand for a letter
		return slices.Contains(list, HandleSkeleton(s)) ||
			slices.Contains(list, HandleSkeleton(strings.TrimRight(s, "0123456789")))
	}
	return matches(reservedHandles, handle) ||
		slices.ContainsFunc(append(strings.FieldsFunc(handle, isHandleSeparator), handle), func(word string) bool {
			whole := HandleSkeleton(word)
			stem := HandleSkeleton(strings.TrimRight(word, "0123456789"))
			return matches(reservedWords, word) || slices.ContainsFunc(reservedAffixes, func(affix string) bool {
				return strings.HasPrefix(whole, affix) || strings.HasSuffix(stem, affix)
			})
		})
}

// Author returns the account as it appears in a byline. Roles in spaces are not considered.
func (u *User) Author() Author {
	return Author{
		ID:         u.ID,
		Name:       u.Name,
		Handle:     u.Handle,
		Moderator:  u.Roles.Moderates(),
		Guest:      u.Guest,
		Picture:    u.Picture,
		ImagesKept: u.ImagesKept,
	}
}

// SetHandle changes a user's handle.
type SetHandle struct {
	Meta   `cbor:"1,keyasint"`
	User   ID     `cbor:"2,keyasint"`
	Handle string `cbor:"3,keyasint"`
}

// ProfileService changes handles, mute lists and bookmarks.
type ProfileService interface {
	// SetHandle returns Invalid if the handle is malformed or taken, and Limited after [MaxHandleChanges] recent
	// changes. The caller checks for reserved handles.
	SetHandle(ctx context.Context, c SetHandle) (User, Position, error)
	// SetMute is idempotent. It returns Conflict if the user has already muted [MaxMutes] accounts.
	SetMute(ctx context.Context, c SetMute) (Position, error)
	// SetBookmark is idempotent. It returns Conflict if the user has [MaxBookmarks] already.
	SetBookmark(ctx context.Context, c SetBookmark) (Position, error)

	// SetBio changes a bio. The caller runs the rules on the text.
	SetBio(ctx context.Context, c SetBio) (User, Position, error)

	// ChangePicture returns Conflict for a decision about an upload that is not pending. The caller stores the upload
	// and runs the rules on it.
	ChangePicture(ctx context.Context, c ChangePicture) (PictureChange, Position, error)
}

// Activity is the published content of an author in some spaces.
type Activity struct {
	Posts, Comments int
	Truncated       bool           // the counts cover only the newest content
	Recent          []ActivityItem // newest first, at most DefaultLimit
	Elsewhere       bool           // the author also has content, in any status, in other spaces
}

// ActivityItem is a post, or a comment with its post.
type ActivityItem struct {
	Post    *Post
	Comment *Comment // nil for a post
}

// ProfileQuery reads accounts from the read model. The caller checks who may see the results.
type ProfileQuery interface {
	// UserByHandle ignores case, and returns NotFound if no account has the handle.
	UserByHandle(ctx context.Context, handle string) (User, error)
	// UsersByHandlePrefix ignores case, and returns the accounts in the order of their handles.
	UsersByHandlePrefix(ctx context.Context, prefix string, limit int) ([]User, error)
	// Activity counts up to limit posts and up to limit comments in the spaces that canRead accepts.
	Activity(ctx context.Context, author ID, canRead func(space string) bool, limit int) (Activity, error)
	// ListedActivity is Activity without the content on pages that the reader's lists leave out.
	ListedActivity(ctx context.Context, author ID, reader SpaceReader, limit int) (Activity, error)
	// Mutes returns the accounts that a user has muted.
	Mutes(ctx context.Context, user ID) (Mutes, error)
	// Bookmarks includes those of items that the user can no longer see.
	Bookmarks(ctx context.Context, user ID) (Bookmarks, error)
}
