package oidcclient

import (
	"context"
	"errors"
	"net/url"
	"strings"

	"golang.org/x/oauth2"

	"ticketing/domain"
)

// maxPages bounds the requests for one list of groups.
const maxPages = 10

var errTooManyGroups = errors.New("the user is in too many groups")

// hasGroupOverage reports whether the token says that its groups are elsewhere. Entra does so above 200 groups.
func hasGroupOverage(p Provider, token Claims) bool {
	elsewhere, _ := token["_claim_names"].(map[string]any)
	hasGroups, _ := token.flag("hasgroups")
	return elsewhere[p.GroupsClaim] != nil || (hasGroups && p.GroupsClaim == "groups")
}

// entraGroups reads the IDs of the user's groups from Microsoft Graph. Graph is the host of the userinfo endpoint,
// which differs between Microsoft's national clouds. The access token is sent nowhere else.
func (c *Client) entraGroups(ctx context.Context, p Provider, s *server, token *oauth2.Token) ([]string, error) {
	graph, err := url.Parse(s.UserInfoURL)
	if err != nil || graph.Host == "" || p.Type != domain.OIDCTypeEntra {
		return nil, errors.New("the token refers to groups elsewhere, which only the type entra can fetch")
	}
	var groups []string
	root := graph.Scheme + "://" + graph.Host + "/"
	next := root + "v1.0/me/transitiveMemberOf?$select=id&$top=999"
	for range maxPages {
		var page struct {
			Value []struct{ ID string }
			Next  string `json:"@odata.nextLink"`
		}
		if err := c.getJSON(ctx, next, token, &page); err != nil {
			return nil, err
		}
		for _, group := range page.Value {
			groups = append(groups, group.ID)
		}
		if next = page.Next; next == "" {
			return groups, nil
		} else if !strings.HasPrefix(next, root) {
			return nil, errors.New("the next page of groups is on another host")
		}
	}
	return nil, errTooManyGroups
}
