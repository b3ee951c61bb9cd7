package web

import (
	"cmp"
	"fmt"
	"math"
	"strconv"
	"strings"

	"golang.org/x/net/idna"

	"ticketing/domain"
)

// This file holds the wording that pages use, which can differ from the names in the JSON API.

// brief shortens a text to fit on one line of a list.
func brief(s string) string {
	const most = 90
	n := 0
	for i := range s {
		n++
		if n > most {
			return s[:i] + "…"
		}
	}
	return s
}

var kindWords = map[string]string{
	"held":    "Held",
	"report":  "Reports",
	"support": "Support",
	"appeal":  "Appeals",
	"rule":    "Rules",
}

func kindWord(kind string) string { return cmp.Or(kindWords[kind], kind) }

// itemWord names a kind of item. The API calls external content "text".
func itemWord(kind domain.ItemKind) string {
	if kind == domain.KindText || kind == 0 { // a raid may have several kinds
		return "content"
	}
	if kind == domain.KindPost {
		return "topic"
	}
	if kind == domain.KindSignUp {
		return "sign-up"
	}
	return kind.String()
}

// statusWord returns the label for an item's status, which can differ from its API name.
func statusWord(status any) string {
	switch s := fmt.Sprint(status); s {
	case "pending":
		return "being checked"
	case "approved":
		return "published"
	default:
		return s
	}
}

// stateWord returns the label for a version's state.
func stateWord(s domain.VersionState) string {
	switch s {
	case domain.VersionUploaded, domain.VersionAdmitted, domain.VersionCompiled:
		return "being checked"
	case domain.VersionProbed:
		return "ready"
	case domain.VersionStandby:
		return "ready for rollback"
	case domain.VersionQuarantined:
		return "quarantined"
	}
	return string(s)
}

// entryWord returns the heading of a timeline entry, with its author if the viewer may know them. The entry's outcome
// must come from [OutcomeWords].
func entryWord(e domain.TicketEntry) string {
	who := "The system"
	if e.By.Name != "" {
		who = domain.Isolated(e.By.Name)
	} else if e.Staff {
		who = "A moderator"
	}
	switch e.Kind {
	case domain.EntryOpened:
		if e.By.ID.IsZero() {
			return "Opened"
		}
		return who + " wrote"
	case domain.EntryJoined:
		if e.By == (domain.Author{}) {
			return "Reported again"
		}
		return who + " also reported this"
	case domain.EntryClaimed:
		return who + " reserved this ticket"
	case domain.EntryReleased:
		return who + " released this ticket"
	case domain.EntryNote:
		return who + " added a note"
	case domain.EntryMessage:
		return who + " wrote"
	case domain.EntryEscalated:
		return who + " escalated this ticket to the operators"
	case domain.EntryDecided:
		return who + " " + e.Outcome
	case domain.EntryClosed:
		return "Closed"
	case domain.EntryReopened:
		if e.Staff {
			return who + " undid the decision"
		}
		return who + " reopened this ticket"
	}
	return who
}

var actWords = map[string]string{
	domain.ActRestored:     "lifted the ban",
	domain.ActDisabled:     "disabled the account",
	domain.ActEnabled:      "enabled the account",
	domain.ActPicture:      "removed the profile picture",
	domain.ActBio:          "removed the bio",
	domain.ActHandover:     "created a password reset link",
	domain.ActFactorsReset: "reset two-factor authentication",
	domain.ActSignedOut:    "signed the user out everywhere",
}

// actWord describes an entry of an account's log, after the name of the person who acted.
func actWord(e domain.AccountEntry) string {
	switch e.Act {
	case domain.ActSuspended:
		if e.Until.IsZero() {
			return "banned the account permanently"
		}
		return "banned the account until " + WhenText(e.Until)
	case domain.ActRoles:
		return "changed the roles to: " + e.Text
	case domain.ActNamed:
		return "changed the name from “" + e.Text + "”"
	}
	return cmp.Or(actWords[e.Act], e.Act)
}

var profileNotices = map[string]string{
	"name":    "A moderator changed your name",
	"bio":     "A moderator removed your bio",
	"picture": "A moderator removed your profile picture",
}

// NoticeText returns the headline of a notification, in English.
func NoticeText(n domain.Notice) string {
	what := "post"
	c := new(domain.Content)
	who := ""
	if n.Post != nil {
		c = &n.Post.Content
		who = domain.Isolated(n.Post.Author.Name)
	} else if n.Comment != nil {
		what = "comment"
		c = &n.Comment.Content
		who = domain.Isolated(n.Comment.Author.Name)
	}
	switch n.Kind {
	case domain.NoticeHeld:
		if c.Premoderated() {
			return "Your " + what + " is waiting for approval"
		}
		return "Your " + what + " is held for review"
	case domain.NoticeRejected:
		if c.AppealDenied() {
			return "Your appeal was denied"
		}
		if c.Removed {
			return "Your " + what + " was removed"
		}
		if c.Visible() {
			return "Your edit was rejected"
		}
		return "Your " + what + " was rejected"
	case domain.NoticeApproved:
		return "Your " + what + " was published"
	case domain.NoticeEdited:
		return "A moderator edited your " + what
	case domain.NoticeMessage:
		return "An automatic message about your " + what
	case domain.NoticeReply:
		return who + " replied to you"
	case domain.NoticeMention:
		return who + " mentioned you"
	case domain.NoticeLike:
		liker := domain.Isolated(n.Liker.Name)
		if n.Likes == 2 {
			return liker + " and one other member liked your " + what
		} else if n.Likes > 2 {
			return liker + " and " + strconv.Itoa(n.Likes-1) + " others liked your " + what
		}
		return liker + " liked your " + what
	case domain.NoticeThread:
		return who + " commented in a topic you follow"
	case domain.NoticeSpace:
		if n.Comment != nil {
			return who + " wrote a new comment"
		}
		return who + " started a topic"
	case domain.NoticeReview:
		return "A " + itemWord(n.Ticket.Item) + " is waiting for review"
	case domain.NoticePromoted:
		return "You are now a moderator"
	case domain.NoticeMerged:
		return "A moderator merged your topic into another"
	case domain.NoticeMoved:
		if c.Inaccessible && n.Post != nil && n.Post.Relocated {
			return "A moderator moved your topic to a private site"
		}
		if c.Inaccessible {
			return "A moderator moved your topic"
		}
		if n.CategoryName != "" {
			return "A moderator moved your topic to the category " + domain.Isolated(n.CategoryName)
		}
		if n.SpaceName == "" {
			return "A moderator moved your topic to the main forum"
		}
		return "A moderator moved your topic to the site " + domain.Isolated(n.SpaceName)
	case domain.NoticeProfile:
		return profileNotices[n.Part]
	case domain.NoticeSanction:
		return sanctionNotice(n.Sanction)
	case domain.NoticeAnswered:
		return "A moderator replied to you"
	case domain.NoticeDecided:
		return TicketResult(*n.Ticket)
	}
	return "New notification"
}

// AddressText returns an email address for display, with a Punycode domain converted to Unicode.
func AddressText(email string) string {
	local, domain, _ := strings.Cut(email, "@")
	if !strings.Contains(domain, "xn--") {
		return email
	}
	if shown, err := idna.Display.ToUnicode(domain); err == nil {
		return local + "@" + shown
	}
	return email
}

// RemovedText is the message that a user sees after deleting their account.
const RemovedText = "Your account was deleted. Your posts and comments remain under the name “" +
	domain.RemovedName + "”."

// FormTime is the layout of times in forms, which are in UTC.
const FormTime = "2006-01-02T15:04"

// Undefined is shown for a ratio or an average of nothing.
const Undefined = "–"

// Share formats a fraction as a percentage. For NaN, it returns [Undefined].
func Share(f float64) string {
	if math.IsNaN(f) {
		return Undefined
	}
	return strconv.FormatFloat(100*f, 'f', 1, 64) + "%"
}

var byteUnits = [...]string{"KiB", "MiB", "GiB", "TiB"}

// BytesText formats a size in bytes with a binary unit.
func BytesText(n uint64) string {
	v := float64(n) / 1024
	unit := 0
	for v >= 1000 && unit < len(byteUnits)-1 {
		v /= 1024
		unit++
	}
	digits := 0
	if v < 10 && unit > 0 {
		digits = 1
	}
	return strconv.FormatFloat(v, 'f', digits, 64) + " " + byteUnits[unit]
}

// Each returns the average sum/n, rounded down. It treats an n of 0 as 1.
func Each(sum, n uint64) uint64 { return sum / max(n, 1) }

// PerCall is like [Each], without rounding.
func PerCall(sum, n uint64) float64 { return float64(sum) / float64(max(n, 1)) }

// Decimal formats a number with one decimal place.
func Decimal(f float64) string { return strconv.FormatFloat(f, 'f', 1, 64) }

// PrecisePercent formats a possibly tiny fraction as a percentage with three decimal places.
func PrecisePercent(f float64) string {
	const least = 0.00001
	if f > 0 && f < least {
		return "< 0.001%"
	}
	return strconv.FormatFloat(100*f, 'f', 3, 64) + "%"
}

// Number formats an integer with commas as thousands separators.
func Number(n uint64) string {
	s := strconv.FormatUint(n, 10)
	for i := len(s) - 3; i > 0; i -= 3 {
		s = s[:i] + "," + s[i:]
	}
	return s
}

// TicketTitle returns a short description of a ticket's subject.
func TicketTitle(t *domain.Ticket) string {
	if t.Crisis() {
		return "Member may be in crisis"
	}
	switch t.Kind {
	case domain.TicketHeld:
		if t.Raid != nil {
			return "Spam wave"
		}
		if t.Item == domain.KindSignUp {
			return "Request to join"
		}
		return "Held " + itemWord(t.Item)
	case domain.TicketReport:
		if t.Notices > 0 {
			return "Legal notice"
		}
		if t.Item == 0 {
			return "Reported user"
		}
		if t.Caller {
			return "Decided in another system"
		}
		if t.Removal() {
			return "Removed " + itemWord(t.Item)
		}
		if t.Automatic {
			return "Flagged " + itemWord(t.Item)
		}
		return "Reported " + itemWord(t.Item)
	case domain.TicketAppeal:
		if !t.Sanction.IsZero() {
			return "Appealed sanction"
		}
		return "Appealed " + itemWord(t.Item)
	case domain.TicketRule:
		if t.AboutTrial() {
			return "An API key started a trial"
		}
		if t.LearnedPolicy() != "" {
			return "A learned policy needs your decision"
		}
		if t.Automatic {
			return "Rule " + t.Rule + " rejects more than usual"
		}
		return "Rule " + t.Rule + " is failing"
	}
	return "Support request"
}

// LinkToComment returns the path of a comment on its post's page.
func LinkToComment(post, comment domain.ID) string {
	return domain.ItemPath(domain.KindComment, comment, post)
}

// FindRule returns the named rule of a set, or nil.
func FindRule(set *domain.RuleSet, name string) *domain.Rule {
	for i := range set.Rules {
		if set.Rules[i].Name == name {
			return &set.Rules[i]
		}
	}
	return nil
}

// passed counts the items that a rule neither held nor rejected.
func passed(actions map[string]uint64) uint64 {
	return actions["none"] + actions["allow"] + actions["flag"]
}
