package web

import (
	"strings"

	"ticketing/gateway/translation"
)

// browsers and systems map User-Agent substrings to display names. The first match wins, because most browsers also
// mention others.
var (
	browsers = [][2]string{{"Edg", "Edge"}, {"OPR/", "Opera"}, {"SamsungBrowser/", "Samsung Internet"}, {"Vivaldi/", "Vivaldi"}, {"Firefox/", "Firefox"},
		{"FxiOS/", "Firefox"}, {"CriOS/", "Chrome"}, {"Chromium/", "Chromium"}, {"Chrome/", "Chrome"}, {"Safari/", "Safari"}}
	systems = [][2]string{{"iPhone", "iPhone"}, {"iPad", "iPad"}, {"Android", "Android"}, {"Windows", "Windows"}, {"CrOS", "ChromeOS"},
		{"Mac OS X", "Mac"}, {"Macintosh", "Mac"}, {"Linux", "Linux"}}
)

// AgentText describes a client by its User-Agent, such as "Chrome on Linux" or "curl".
func AgentText(agent string) string { return agentText(nil, agent) }

func agentText(l *translation.Language, agent string) string {
	if agent == "" {
		return l.Say("Unknown client")
	}
	find := func(known [][2]string) string {
		for _, k := range known {
			if strings.Contains(agent, k[0]) {
				return k[1]
			}
		}
		return ""
	}
	browser := find(browsers)
	system := find(systems)
	switch {
	case browser != "" && system != "":
		return browser + l.Say(" on ") + system
	case browser != "":
		return browser
	}
	name, _, _ := strings.Cut(agent, "/")
	return name
}
