package export

import (
	"slices"
	"strconv"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// releasedCLI is the User-Agent of the command line. The releases that read only version 1 ask for no version, and
// refuse any other while they download it.
const releasedCLI = "ticketing CLI"

// requestedVersion returns the version of the format that an export is written in.
func requestedVersion(c *edge.Call) (int, error) {
	asked, err := c.Query("version")
	switch {
	case err != nil:
		return 0, err
	case asked == "1" || (asked == "" && string(c.UserAgent()) == releasedCLI):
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
	r.AllSpaces, r.Deleted, r.Restrictions, r.ModeratorEdit, r.Mentions = false, false, nil, nil, nil
	r.Tags, r.Bio, r.Text = "", "", textWithout(r.Images, r.Text)
	if r.Type == api.RecordSpace {
		r.ID, r.Purpose, r.StaffThreads, r.Trial, r.ForbidKeyTrials = domain.ID{}, "", false, false, false
		r.InheritImageUploads, r.Description, r.Order = false, "", 0
	}
	if r.Published != nil {
		r.Published.EditedByModerator, r.Published.Tags = false, ""
		r.Published.Text = textWithout(r.PublishedImages, r.Published.Text)
	}
	r.Images, r.PublishedImages, r.Picture, r.ImageUploads = nil, nil, nil, false
	for i := range r.Decisions {
		d := &r.Decisions[i]
		d.Editor, d.Sanction, d.Grounds, d.ReasonCode = domain.ID{}, domain.ID{}, api.RecordGrounds{}, ""
	}
	return slices.Contains(version1Types, r.Type)
}
