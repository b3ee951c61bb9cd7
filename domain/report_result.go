package domain

// An OutcomeDetail qualifies a [LegalOutcome] if the content was neither removed nor kept as a whole.
type OutcomeDetail string

// The details of [LegalRemoved]. DetailRewritten also applies to [LegalKept].
const (
	DetailEdited    OutcomeDetail = "edited"    // a moderator's edit replaced the reported revision
	DetailRewritten OutcomeDetail = "rewritten" // a later revision by the author is published
	DetailName      OutcomeDetail = "name"
	DetailBio       OutcomeDetail = "bio"
	DetailPicture   OutcomeDetail = "picture"
	DetailProfile   OutcomeDetail = "profile" // more than one of name, bio and picture
)

// A ReportResult says what has become of reported content. Unlike a ticket's outcome, it follows edits, appeals and
// other actions outside the ticket.
type ReportResult struct {
	Outcome LegalOutcome  `cbor:"1,keyasint,omitempty" json:"outcome"`
	Detail  OutcomeDetail `cbor:"2,keyasint,omitempty" json:"detail,omitempty"`
}

// Result returns the answer that the sender of a notice gets.
func (n *LegalNotice) Result() ReportResult { return ReportResult{n.Shown(), n.Detail} }
