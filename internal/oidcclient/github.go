package oidcclient

import (
	"context"
	"fmt"
	"strconv"
	"strings"

	"golang.org/x/oauth2"
)

const gitHubPageSize = 100

func gitHubServer(p Provider) *server {
	base := strings.TrimSuffix(p.Issuer, "/")
	return &server{
		Issuer:      base,
		AuthURL:     base + "/login/oauth/authorize",
		TokenURL:    base + "/login/oauth/access_token",
		AuthMethods: []string{"client_secret_post"},
	}
}

// gitHubAPI returns the root of the REST API. GitHub's own hosts, which include those of Enterprise Cloud with data
// residency, have it on a subdomain. An Enterprise Server has it under a path.
func gitHubAPI(issuer string) string {
	host, _ := strings.CutPrefix(strings.ToLower(issuer), "https://")
	if host == "github.com" || strings.HasSuffix(host, ".ghe.com") {
		return "https://api." + host
	}
	return issuer + "/api/v3"
}

// gitHubUser identifies the user by their numeric ID, because a login name can pass to someone else.
func (c *Client) gitHubUser(ctx context.Context, p Provider, token *oauth2.Token) (*User, error) {
	u := &User{Issuer: gitHubServer(p).Issuer}
	api := gitHubAPI(u.Issuer)
	if err := c.getJSON(ctx, api+"/user", token, &u.UserInfo); err != nil {
		return nil, classify("profile", err)
	}
	id, _ := u.UserInfo["id"].(float64)
	if id < 1 {
		return nil, failf(Invalid, "profile: the response has no user ID")
	}
	u.Subject = strconv.FormatFloat(id, 'f', 0, 64)
	u.Name, u.Username = u.UserInfo.text("name"), u.UserInfo.text("login")
	var emails []struct {
		Email             string
		Primary, Verified bool
	}
	if err := c.getJSON(ctx, api+"/user/emails?per_page=100", token, &emails); err != nil {
		u.EmailErr = classify("email addresses", err)
		u.Warnings = append(u.Warnings, u.EmailErr.Error())
	}
	for _, e := range emails { // the primary address, unless only another one may sign up
		candidate := User{Email: e.Email, EmailVerified: e.Verified}
		allowed := candidate.MaySignUp(p.OIDCProvider)
		have := u.Email != "" && u.MaySignUp(p.OIDCProvider)
		if e.Verified && ((allowed && !have) || (e.Primary && allowed == have)) {
			u.Email = e.Email
			u.EmailVerified = true
		}
	}
	if len(p.Roles) > 0 {
		groups, err := c.gitHubGroups(ctx, api, token)
		u.setGroups(groups, err)
	}
	return u, nil
}

// gitHubGroups lists the user's organizations as "org", and their teams as "org/team". Each is also listed by
// its IDs, as "id:12" or "id:12/34", because anyone can claim a name after a rename.
func (c *Client) gitHubGroups(ctx context.Context, api string, token *oauth2.Token) (groups []string, err error) {
	for _, list := range []string{"orgs", "teams"} {
		for n, more := 1, true; more; n++ {
			if n > maxPages {
				return nil, errTooManyGroups
			}
			var page []struct {
				ID           int64
				Login, Slug  string
				Organization struct {
					ID    int64
					Login string
				}
			}
			url := fmt.Sprintf("%s/user/%s?per_page=%d&page=%d", api, list, gitHubPageSize, n)
			if err := c.getJSON(ctx, url, token, &page); err != nil {
				return nil, err
			}
			for _, entry := range page {
				org := entry.Organization
				if list == "teams" {
					groups = append(groups, org.Login+"/"+entry.Slug, fmt.Sprintf("id:%d/%d", org.ID, entry.ID))
				} else {
					groups = append(groups, entry.Login, fmt.Sprintf("id:%d", entry.ID))
				}
			}
			more = len(page) == gitHubPageSize
		}
	}
	return groups, nil
}
