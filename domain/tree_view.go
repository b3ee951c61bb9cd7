package domain

import (
	"encoding/binary"
	"strings"
	"time"
)

// Limits of a [TreeView].
const (
	MaxViewComments = 500  // in Shown
	MaxViewRows     = 1000 // in Kept, and in Gaps
	// NamedParentDepth is the depth from which a reply names its parent, because a phone cannot indent it further.
	NamedParentDepth = 4
)

// ViewMode selects the rows of a [TreeView].
type ViewMode uint8

// The modes of a view. Those that name the request's Focus ignore it if the viewer cannot see it.
const (
	ViewPage     ViewMode = iota // an ordinary page, or the surroundings of a Focus that is not on the first page
	ViewAround                   // the reader's rows, and the surroundings of Focus
	ViewForward                  // the reader's rows, and those of a gap from Focus onward
	ViewBackward                 // the reader's rows, and those of a gap up to Focus
	ViewList                     // only Listed, as a flat list
)

// A TreeView describes the part of a topic that a reader has loaded, so that the page can grow and change in place.
// The result is one tree in which gaps stand for all other comments. Replies below [MaxTreeDepth] share one level.
type TreeView struct {
	Mode   ViewMode
	Shown  []ShortID // comments to read again
	Kept   []ShortID // comments whose content the reader already has
	Gaps   []ShortID // the first comment of each gap. Any other comment that the reader lacks is new, and is added.
	Listed []ID      // for ViewList

	OpenedAt   time.Time // the top order uses the likes of this time, so that comments keep their places
	FirstVisit bool      // only comments that were published after OpenedAt are highlighted
}

// A TreeGap describes consecutive comments that a page leaves out. Only a request with a view gets all fields.
type TreeGap struct {
	First       ID
	Last        ID   // zero on an ordinary page
	Earlier     bool // the gap precedes all of its siblings on the page
	Unread      int
	FirstUnread ID
}

// A ShortID is the end of an ID, so that a URL can list hundreds of comments. Two comments of a topic rarely share one,
// and a view then has both.
type ShortID uint32

// ShortIDLen is how many characters of an ID's text form make a [ShortID]. They hold 28 bits.
const ShortIDLen = 6

// Short returns the end of the ID.
func (id ID) Short() ShortID { return ShortID(binary.BigEndian.Uint32(id[12:]) & (1<<28 - 1)) }

// ParseShortIDs parses short IDs that follow each other without separators.
func ParseShortIDs(text string) ([]ShortID, error) {
	prefix := strings.Repeat("0", IDLen-ShortIDLen-1) + "1" // the zero ID would be refused
	ids := make([]ShortID, 0, len(text)/ShortIDLen)
	for ; text != ""; text = text[ShortIDLen:] {
		id, err := ParseID(prefix + text[:min(len(text), ShortIDLen)])
		if err != nil {
			return nil, Errorf(Invalid, "This is not a valid ID.")
		}
		ids = append(ids, id.Short())
	}
	return ids, nil
}
