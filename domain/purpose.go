package domain

// A Purpose says what a space is used for. It selects the admin pages and the defaults of a new space, and restricts
// nothing. It is empty until an operator has chosen one.
type Purpose string

// The purposes of a space. The default space's purpose is also the server's.
const (
	PurposeForum      Purpose = "forum"
	PurposeComments   Purpose = "comments"   // comments on another site, through the widget
	PurposeModeration Purpose = "moderation" // external content, through the Moderation API
)

// StaffThreads reports whether only staff start threads in a new space with this purpose.
func (p Purpose) StaffThreads() bool { return p == PurposeComments || p == PurposeModeration }

func (p Purpose) check(f *Fields) {
	switch p {
	case "", PurposeForum, PurposeComments, PurposeModeration:
	default:
		f.Add("purpose", "The purpose must be forum, comments or moderation.")
	}
}
