package main

import (
	"encoding/json"
	"os"
	"path/filepath"
)

// lastLogin is the content of the file that names the server of the last login.
type lastLogin struct {
	URL string `json:"url"`
}

// lastLoginFile is beside the session files, whose names begin with a URL scheme.
func lastLoginFile() (string, error) {
	dir, err := os.UserConfigDir()
	return filepath.Join(dir, "ticketing", "last-login.json"), err
}

func rememberServer(url string) error {
	file, err := lastLoginFile()
	if err != nil {
		return err
	}
	return savePrivateJSON(file, lastLogin{URL: url})
}

// rememberedServer returns the URL of the last login, or "" if its session is no longer saved.
func rememberedServer() string {
	file, err := lastLoginFile()
	if err != nil {
		return ""
	}
	text, err := os.ReadFile(file)
	if err != nil {
		return ""
	}

	var last lastLogin
	if json.Unmarshal(text, &last) != nil || loadSession(last.URL) == nil {
		return ""
	}
	return last.URL
}

// serverNamed reports whether the command line or the environment chose the server.
func (r *remote) serverNamed() bool {
	return r.urlFlag == nil || r.urlFlag.Changed || os.Getenv("TICKETING_URL") != ""
}

// useRememberedServer switches to the server of the last login, but only if the command will use that login's session.
// A token or a password may be meant for the default server, and must not be sent to another one.
func (r *remote) useRememberedServer() {
	if r.serverNamed() {
		return
	}

	remembered := *r
	remembered.url = rememberedServer()
	if remembered.url != "" && remembered.resumable() != nil {
		r.url = remembered.url
	}
}
