package export

import (
	"slices"
	"strconv"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// requestedVersion returns the version of the format that an export is written in.
func requestedVersion(c *edge.Call) (int, error) {
	asked, err := c.Query("version")
	switch {
	case err != nil:
		return 0, err
	case asked == "1":
		return 1, nil
	case asked == "" || asked == strconv.Itoa(api.ExportVersion):
		return api.ExportVersion, nil
	}
	return 0, domain.InvalidField("version", "The version must be 1 to %d.", api.ExportVersion)
}

var version1Types = []string{api.RecordExport, api.RecordSpace, api.RecordUser, api.RecordMember, api.RecordPost,
	api.RecordComment, api.RecordLike, api.RecordPage, api.RecordMerge, api.RecordEnd}

// toVersion1 removes the fields that version 2 has added. It returns false if version 1 has no such record.
func toVersion1(r *api.Record) bool {
	r.AllSpaces = false
	r.ExportedBy = domain.ID{}
	r.Deleted = false
	r.AuthorDeleted = false
	r.Placeholder = false
	r.Restrictions = nil
	r.ModeratorEdit = nil
	r.Mentions = nil
	r.Categories = nil
	r.Category = ""
	r.Tags, r.Bio, r.Text = "", "", textWithout(r.Images, r.Text)
	if r.Type == api.RecordSpace {
		r.ID = domain.ID{}
		r.Purpose = ""
		r.StaffThreads = false
		r.Trial = false
		r.PrivateForum = false
		r.ForbidKeyTrials = false
		r.InheritImageUploads = false
		r.Description = ""
		r.Order = 0
		r.Branding = nil
	}
	if r.Published != nil {
		r.Published.EditedByModerator = false
		r.Published.Tags = ""
		r.Published.Text = textWithout(r.PublishedImages, r.Published.Text)
	}
	r.Images = nil
	r.PublishedImages = nil
	r.Picture = nil
	r.ImageUploads = false
	for i := range r.Decisions {
		d := &r.Decisions[i]
		d.Editor = domain.ID{}
		d.Sanction = domain.ID{}
		d.Grounds = api.RecordGrounds{}
		d.ReasonCode = ""
	}
	return slices.Contains(version1Types, r.Type)
}
