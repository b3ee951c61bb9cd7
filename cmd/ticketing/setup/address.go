package setup

import (
	"errors"
	"fmt"
	"net"
	"net/url"
	"strings"

	"ticketing/config"
	"ticketing/internal/text/lists"
)

func (s *setup) askAddress() error {
	return s.dialog.ask(question{
		source:   "--public.url",
		given:    s.flags.PublicURL,
		intro:    "Which address will visitors use? For example, forum.example.org.",
		prompt:   "Public address",
		required: true,
		accept:   s.setAddress,
	})
}

func (s *setup) setAddress(answer string) error {
	site, err := parseSiteAddress(answer)
	if err != nil {
		return err
	}

	s.site = site
	return s.change(func(c *config.Config) {
		c.PublicURL = site.String()
		c.Hosts = []string{site.Host}
	})
}

// parseSiteAddress turns a host name or a URL into the origin that browsers send.
func parseSiteAddress(text string) (*url.URL, error) {
	if !strings.Contains(text, "://") {
		text = "https://" + text
	}
	u, err := url.Parse(text)
	if err != nil || u.Hostname() == "" || u.User != nil {
		return nil, errors.New("expected an address such as forum.example.org")
	}
	if u.Scheme != "https" {
		return nil, fmt.Errorf("the site needs HTTPS; enter https://%s", u.Host)
	}
	if strings.Trim(u.Path, "/") != "" || u.RawQuery != "" || u.Fragment != "" {
		return nil, errors.New("the site cannot be below a path; give it its own host name, such as forum.example.org")
	}

	host, err := lists.Host(strings.TrimSuffix(u.Host, ":443"))
	if err != nil {
		return nil, err
	}
	if strings.Contains(host, ":") && net.ParseIP(host) != nil {
		host = "[" + host + "]"
	}
	return &url.URL{Scheme: "https", Host: host}, nil
}
