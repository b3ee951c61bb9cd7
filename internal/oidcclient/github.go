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
	return &server{Issuer: base, AuthURL: base + "/login/oauth/authorize", TokenURL: base + "/login/oauth/access_token",
		AuthMethods: []string{"client_secret_post"}}
}

// gitHubAPI returns the root of the REST API of github.com or of a GitHub Enterprise Server.
func gitHubAPI(issuer string) string {
	if issuer == "https://github.com" {
		return "https://api.github.com"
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
		return nil, classify("email addresses", err)
	}
	for _, e := range emails { // the primary address, unless only another one may sign up
		candidate := User{Email: e.Email, EmailVerified: e.Verified}
		allowed, have := candidate.MaySignUp(p.OIDCProvider), u.Email != "" && u.MaySignUp(p.OIDCProvider)
		if e.Verified && (allowed && !have || e.Primary && allowed == have) {
			u.Email, u.EmailVerified = e.Email, true
		}
	}
	if len(p.Roles) > 0 {
		groups, err := c.gitHubGroups(ctx, api, token)
		u.setGroups(groups, err)
	}
	return u, nil
}

// gitHubGroups lists the user's organizations as "org", and their teams as "org/team".
func (c *Client) gitHubGroups(ctx context.Context, api string, token *oauth2.Token) (groups []string, err error) {
	for _, list := range []string{"orgs", "teams"} {
		for n, more := 1, true; more; n++ {
			if n > maxPages {
				return nil, errTooManyGroups
			}
			var page []struct {
				Login, Slug  string
				Organization struct{ Login string }
			}
			url := fmt.Sprintf("%s/user/%s?per_page=%d&page=%d", api, list, gitHubPageSize, n)
			if err := c.getJSON(ctx, url, token, &page); err != nil {
				return nil, err
			}
			for _, entry := range page {
				if list == "teams" {
					entry.Login = entry.Organization.Login + "/" + entry.Slug
				}
				groups = append(groups, entry.Login)
			}
			more = len(page) == gitHubPageSize
		}
	}
	return groups, nil
}
