package web

import (
	"strings"

	"ticketing/gateway/translation"
)

// browsers and systems are what a User-Agent says and what people call it. The first that fits counts: most browsers name others, too.
var (
	browsers = [][2]string{{"Edg", "Edge"}, {"OPR/", "Opera"}, {"SamsungBrowser/", "Samsung Internet"}, {"Vivaldi/", "Vivaldi"}, {"Firefox/", "Firefox"},
		{"FxiOS/", "Firefox"}, {"CriOS/", "Chrome"}, {"Chromium/", "Chromium"}, {"Chrome/", "Chrome"}, {"Safari/", "Safari"}}
	systems = [][2]string{{"iPhone", "iPhone"}, {"iPad", "iPad"}, {"Android", "Android"}, {"Windows", "Windows"}, {"CrOS", "ChromeOS"},
		{"Mac OS X", "Mac"}, {"Macintosh", "Mac"}, {"Linux", "Linux"}}
)

// AgentText names a program by its User-Agent: "Chrome on Linux", or what it calls itself, such as "curl".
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
