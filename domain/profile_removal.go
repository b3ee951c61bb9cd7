package domain

import "time"

// RemovalGrounds are a moderator's reasons for removing a part of a profile.
type RemovalGrounds struct {
	Reason string    `cbor:"1,keyasint,omitempty"` // at most [MaxTicketText] characters
	Policy PolicyRef `cbor:"2,keyasint,omitzero"`
}

// A ProfileRemoval records that a moderator has removed a part of a profile. It is immutable. A background job stores
// it as a closed ticket, which is the source of its statement of reasons.
type ProfileRemoval struct {
	Ticket  ID             `cbor:"1,keyasint"`
	Part    OutcomeDetail  `cbor:"2,keyasint"` // DetailName, DetailBio or DetailPicture
	At      time.Time      `cbor:"3,keyasint"`
	Grounds RemovalGrounds `cbor:"4,keyasint,omitzero"`
}

// Records returns the latest removal of each part, except those from before format 9.
func (r *ProfileRemovals) Records() (all []*ProfileRemoval) {
	for _, record := range [...]*ProfileRemoval{r.NameRecord, r.BioRecord, r.PictureRecord} {
		if record != nil {
			all = append(all, record)
		}
	}
	return all
}

// ProfileStatement returns the statement of reasons if the ticket records a [ProfileRemoval], and otherwise nil.
func (t Ticket) ProfileStatement() *Statement {
	if t.RemovedPart == "" {
		return nil
	}

	return &Statement{
		ID:          t.ID,
		Restriction: RestrictionRemoved,
		Author:      t.Author,
		ServerWide:  true,
		At:          t.CreatedAt,
		Part:        t.RemovedPart,
		Source:      t.RemovalSource,
		Reason:      t.Note,
		Policy:      t.DecidedPolicy,
	}
}
