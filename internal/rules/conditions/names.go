package conditions

import "slices"

// AppliesToNames reports whether a rule is evaluated for display names and handles. A rule is not if it tests what only
// posts and comments have, or if it tests nothing that depends on the name and so would hide the verdict of one that
// does. An allow rule hides no verdict, but is meant to overrule it.
func (r *Rule) AppliesToNames() bool {
	readsName := slices.ContainsFunc([]string{FieldContent, FieldText, FieldLength, FieldLanguage, FieldLinkDomain,
		FieldLinkURL, FieldLinkCount, FieldName, FieldSource}, r.Uses)
	return (readsName || r.Action == Allow) && !slices.ContainsFunc([]string{FieldKind, FieldIsReply, FieldIsEdit,
		FieldTags, FieldOrigin, FieldStaffTags, FieldPreviousSource, FieldAddedLines, FieldCategory, FieldTopicByAuthor,
		FieldTopicTags, FieldTopicID, FieldTopicAge, FieldNewDomains}, r.Uses)
}

// StopsNames reports whether a rule can hold or reject a display name.
func (r *Rule) StopsNames() bool {
	return (r.Action == "" || r.Action == Hold || r.Action == Reject) && r.AppliesToNames()
}
