package domain

// A removal can cite illegality in place of one of the site's policies.
const (
	// LegalGroundPrefix, followed by one of the [PolicyCategories], selects that ground where a request names a policy.
	LegalGroundPrefix = "illegal:"
	// LegalGroundReason is the sentence that the author reads.
	LegalGroundReason = "We consider this content illegal."

	legalGroundID = "_illegal"
)

// LegalGround returns the reference for content that is illegal in a category. law names the provision, and may be
// empty. The ground has no strike points, because members learn those from the site's policies. An unknown category or
// a malformed law is Invalid.
func LegalGround(category, law string) (PolicyRef, error) {
	ref := PolicyRef{
		ID:       legalGroundID,
		Version:  1,
		Name:     "Illegal content",
		Severity: PolicyHigh,
		Category: category,
		Law:      law,
	}
	if category == PolicyCategoryOther {
		return ref, InvalidField("policy", "Choose one of the listed categories.")
	}

	return ref, (&Policy{PolicyRef: ref}).Validate()
}

// IsLegalGround reports whether the reference is a result of [LegalGround].
func (r PolicyRef) IsLegalGround() bool { return r.ID == legalGroundID }
