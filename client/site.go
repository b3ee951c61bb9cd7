package client

import (
	"context"
	"net/http"
	"strconv"

	"ticketing/api"
	"ticketing/domain"
)

const sitePath = "/api/site"

// AnyVersion stands for whatever version there is.
const AnyVersion = domain.AnyMatch

// Types of the site.
type (
	Site         = api.Site
	Announcement = api.Announcement
)

// SiteChange changes what operators say about their site; what is nil stays.
type SiteChange struct {
	Name         *string       `json:"name,omitempty"`
	Announcement *Announcement `json:"announcement,omitempty"` // one without a text takes it away
	Rules        *string       `json:"rules,omitempty"`
	Privacy      *string       `json:"privacy,omitempty"`
	Reasons      *[]string     `json:"reasons,omitempty"` // an empty list brings the usual ones back

	Queue *domain.QueueSettingsChange `json:"queue,omitempty"`

	Description    *string   `json:"description,omitempty"`
	RefusedDomains *[]string `json:"refusedDomains,omitempty"`
	AutoLockDays   *int      `json:"autoLockDays,omitempty"` // 0 turns locking by age off

	Purpose      *domain.Purpose `json:"purpose,omitempty"`
	StaffThreads *bool           `json:"staffThreads,omitempty"` // only staff start threads in the default space
	ImageUploads *bool           `json:"imageUploads,omitempty"` // in the default space, and for profile pictures

	SignUps      *domain.SignUpMode `json:"signups,omitempty"`
	MailboxLinks *bool              `json:"mailboxLinks,omitempty"`
	NetworkLinks *bool              `json:"networkLinks,omitempty"`
	HoldLinked   *bool              `json:"holdLinked,omitempty"`
}

// Site reads what operators say about the site.
func (c *Client) Site(ctx context.Context) (Site, error) {
	var out Site
	_, err := c.get(ctx, sitePath, nil, &out)
	return out, err
}

// ChangeSite changes it; for operators. Version is that of the site that the change was made from: if somebody else has
// changed it since, it is refused. AnyVersion takes no notice.
func (c *Client) ChangeSite(ctx context.Context, version uint64, s SiteChange) (Site, error) {
	var out Site
	r := request{method: http.MethodPatch, path: sitePath, keyed: true}
	if version != AnyVersion {
		r.match = strconv.Quote(strconv.FormatUint(version, 10))
	}
	_, err := c.send(ctx, r, s, &out)
	return out, err
}
