package domain

import (
	"cmp"
	"context"
	"time"
)

// ThreadLock says whether members can comment on a post and edit their content in its thread.
type ThreadLock uint8

const (
	LockNone    ThreadLock = iota // open until it locks by age
	LockManual                    // locked by a moderator
	LockLifted                    // unlocked by a moderator, so it does not lock by age
	LockExpired                   // locked by age; never stored, see [Post.ApplyAutoLock]
)

// At returns the lock in effect at a time, for a thread that locks by age at autoLockAt (zero: never).
func (l ThreadLock) At(now, autoLockAt time.Time) ThreadLock {
	if l == LockNone && !autoLockAt.IsZero() && !now.Before(autoLockAt) {
		return LockExpired
	}
	return l
}

// Err returns the error that members get in a thread with this lock, or nil if the thread is open.
func (l ThreadLock) Err() error {
	switch l {
	case LockManual:
		return CodeThreadLocked.Errorf("A moderator has locked this topic.")
	case LockExpired:
		return CodeThreadLocked.Errorf("This topic was locked automatically because of its age.")
	}
	return nil
}

const (
	// MaxAutoLockDays is the largest value of the auto-lock setting.
	MaxAutoLockDays = 3_650
	// NeverAutoLock as a space's AutoLockDays overrides the site's setting, so that its threads stay open.
	NeverAutoLock = -1
)

// AutoLockDaysIn returns the age in days at which a space's threads lock, or 0 if they do not. A nil space is the
// default space.
func (s *Site) AutoLockDaysIn(space *Space) int {
	if space == nil {
		return s.AutoLockDays
	}
	return max(cmp.Or(space.AutoLockDays, s.AutoLockDays), 0)
}

// AutoLockAt returns when the thread locks by age, counted from the post's publication. It is zero if days is 0.
func (p Post) AutoLockAt(days int) time.Time { return autoLockAt(p.AppearedAt(), days) }

func autoLockAt(published time.Time, days int) time.Time {
	if days == 0 {
		return time.Time{}
	}
	return published.Add(time.Duration(days) * 24 * time.Hour)
}

// ApplyAutoLock makes Lock the lock in effect at a time, given the result of [Site.AutoLockDaysIn].
func (p *Post) ApplyAutoLock(days int, now time.Time) { p.Lock = p.Lock.At(now, p.AutoLockAt(days)) }

// Locked reports whether the thread is locked. It includes locks by age only after [Post.ApplyAutoLock].
func (p Post) Locked() bool { return p.Lock == LockManual || p.Lock == LockExpired }

// Pinned reports whether a moderator has pinned the post.
func (p Post) Pinned() bool { return !p.PinnedAt.IsZero() }

// ThreadState is what moderators have set for a thread.
type ThreadState struct {
	PinnedAt time.Time  `cbor:"1,keyasint,omitzero"`
	Lock     ThreadLock `cbor:"2,keyasint,omitempty"`
}

// A ThreadAction changes a [ThreadState].
type ThreadAction uint8

const (
	LockThread ThreadAction = iota + 1
	UnlockThread
	PinThread
	UnpinThread
)

// Apply returns the state after an action. Pinning a pinned thread keeps its time.
func (s ThreadState) Apply(a ThreadAction, at time.Time) ThreadState {
	switch {
	case a == LockThread:
		s.Lock = LockManual
	case a == UnlockThread:
		s.Lock = LockLifted
	case a == PinThread && s.PinnedAt.IsZero():
		s.PinnedAt = at
	case a == UnpinThread:
		s.PinnedAt = time.Time{}
	}
	return s
}

// ChangeThread locks, unlocks, pins or unpins a thread. It needs a moderator of the post's space.
type ChangeThread struct {
	Meta   `cbor:"1,keyasint"`
	By     Principal    `cbor:"2,keyasint"`
	Post   PostRef      `cbor:"3,keyasint"`
	Action ThreadAction `cbor:"4,keyasint"`
	// Imported marks a change that comes from an import, and causes no webhook event.
	Imported bool `cbor:"190,keyasint,omitempty"`
}

// ThreadChanged says that a thread was locked, unlocked, pinned or unpinned. A state snapshot has only Post and State.
type ThreadChanged struct {
	Post   ID           `cbor:"1,keyasint"`
	State  ThreadState  `cbor:"2,keyasint"`
	Action ThreadAction `cbor:"3,keyasint,omitempty"`
	Author ID           `cbor:"4,keyasint,omitzero"` // of the post
	Space  string       `cbor:"5,keyasint,omitempty"`
	Rev    uint32       `cbor:"6,keyasint,omitempty"`
	// Imported is as in [ChangeThread].
	Imported bool `cbor:"190,keyasint,omitempty"`
}

// Header implements [EventData].
func (e ThreadChanged) Header() (EventType, ID, ID, uint32) {
	return EvThreadChanged, e.Post, e.Author, e.Rev
}

// ItemState is the likes of a post or comment, and the state of its thread.
type ItemState struct {
	Likes  uint32      `cbor:"1,keyasint,omitempty"`
	Liked  bool        `cbor:"2,keyasint,omitempty"` // by the user in question
	Thread ThreadState `cbor:"3,keyasint"`
	// Touched reports whether the item was ever liked, pinned or locked. Its version then no longer identifies its state.
	Touched bool `cbor:"4,keyasint,omitempty"`
}

// ThreadStateService owns likes, pins and locks. They are stored in the shard of the thread's comments, so a lock is
// ordered with the comments that it refuses. None of them changes an item's version.
type ThreadStateService interface {
	// SetLike returns NotFound unless the item and its post are published. An existing like can always be removed.
	SetLike(ctx context.Context, c SetLike) (LikeResult, error)
	// ChangeThread returns Forbidden for anyone but the space's moderators, and NotFound for a deleted post.
	ChangeThread(ctx context.Context, c ChangeThread) (Position, error)
	// ItemState reads from the shard's leader. It does not check that the item exists. The user may be zero.
	ItemState(ctx context.Context, post, item, user ID) (ItemState, error)
}
