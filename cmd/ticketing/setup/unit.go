package setup

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"
)

const (
	unitName = "ticketing.service"
	// systemctlTimeout keeps a stalled systemd from blocking a repair.
	systemctlTimeout = 5 * time.Second
)

// A unit has the properties of the systemd unit, including the owner's overrides, as systemctl show prints them.
type unit map[string][]string

// shippedUnit has the sandbox of deploy/systemd/ticketing.service.
func shippedUnit() unit {
	return parseUnit("PrivateTmp=yes\nProtectHome=yes\nProtectSystem=strict\nReadWritePaths=-" + serviceBackups)
}

// readUnit asks systemd. If that does not run, or does not know the unit yet, it returns the shipped unit.
func readUnit() unit {
	ctx, cancel := context.WithTimeout(context.Background(), systemctlTimeout)
	defer cancel()
	out, err := exec.CommandContext(ctx, "systemctl", "show", unitName).Output()
	if u := parseUnit(string(out)); err == nil && u.is("LoadState", "loaded") {
		return u
	}
	return shippedUnit()
}

func parseUnit(text string) unit {
	u := unit{}
	for line := range strings.Lines(text) {
		if name, value, ok := strings.Cut(strings.TrimSuffix(line, "\n"), "="); ok {
			u[name] = append(u[name], value)
		}
	}
	return u
}

// is reports whether a property has one of the values.
func (u unit) is(name string, values ...string) bool {
	return slices.Contains(values, strings.Join(u[name], " "))
}

var (
	listItem = regexp.MustCompile(`"(?:[^"\\]|\\.)*"|\S+`)
	escaped  = regexp.MustCompile("\\\\([\"\\\\`$])")
)

// list returns the items of a property. systemctl quotes those that contain special characters.
func (u unit) list(name string) []string {
	items := listItem.FindAllString(strings.Join(u[name], " "), -1)
	for i, item := range items {
		items[i] = unquote(item)
	}
	return items
}

// unquote removes a shell's single or double quotes from around a value.
func unquote(value string) string {
	if len(value) < 2 || value[0] != value[len(value)-1] {
		return value
	}

	switch inner := value[1 : len(value)-1]; value[0] {
	case '\'':
		return inner
	case '"':
		return escaped.ReplaceAllString(inner, "$1")
	}
	return value
}

// environment returns the unit's variables, of which later ones win. It skips files that the caller cannot read.
func (u unit) environment() []string {
	environ := u.list("Environment")
	for _, entry := range u["EnvironmentFiles"] {
		files, _ := environmentFiles(entry)
		for _, file := range files {
			text, _ := os.ReadFile(file)
			environ = append(environ, parseEnvironment(string(text))...)
		}
	}
	return environ
}

// environmentFiles returns the existing files of an entry of the property EnvironmentFiles.
func environmentFiles(entry string) (files []string, optional bool) {
	pattern, ignoreErrors, _ := strings.Cut(entry, " (ignore_errors=")
	files, _ = filepath.Glob(pattern) // a malformed pattern matches nothing
	return files, ignoreErrors == "yes)"
}

func parseEnvironment(text string) (environ []string) {
	for line := range strings.Lines(text) {
		name, value, ok := strings.Cut(strings.TrimSpace(line), "=")
		if ok && !strings.HasPrefix(name, "#") && !strings.HasPrefix(name, ";") {
			environ = append(environ, strings.TrimSpace(name)+"="+unquote(strings.TrimSpace(value)))
		}
	}
	return environ
}

// missingPaths returns an error for each path without which systemd refuses to start the unit.
func (u unit) missingPaths() (all []error) {
	missing := func(property, path string) {
		all = append(all, fmt.Errorf("%s: %s does not exist, so systemd cannot start the service", property, path))
	}

	for _, entry := range u["EnvironmentFiles"] {
		if files, optional := environmentFiles(entry); len(files) == 0 && !optional {
			missing("EnvironmentFile", strings.TrimSuffix(entry, " (ignore_errors=no)"))
		}
	}
	for _, path := range u.list("ReadWritePaths") {
		_, err := os.Stat(strings.TrimPrefix(path, "+"))
		if errors.Is(err, fs.ErrNotExist) && !strings.HasPrefix(path, "-") {
			missing("ReadWritePaths", path)
		}
	}
	return all
}

var commandLine = regexp.MustCompile(`argv\[\]=\S+ (.*?) ; `)

// warnings says why the service may have other settings than its file and its variables.
func (u unit) warnings() (all []string) {
	match := commandLine.FindStringSubmatch(strings.Join(u["ExecStart"], " "))
	if match != nil && strings.Replace(match[1], "--config=", "--config ", 1) != "serve --config "+ServiceConfig {
		all = append(all, fmt.Sprintf("the service runs with %q, but this command reads only %s; move those settings "+
			"there, or pass --config", match[1], ServiceConfig))
	}
	if u.is("NeedDaemonReload", "yes") {
		all = append(all, "the unit has changes that are not in effect; run sudo systemctl daemon-reload")
	}
	return all
}

// covers reports whether a property lists a path or one of its parents. For a bind mount, the destination counts.
func (u unit) covers(name, path string) bool {
	return slices.ContainsFunc(u.list(name), func(item string) bool {
		parts := strings.Split(strings.TrimLeft(item, "-+"), ":")
		dir := parts[0]
		if len(parts) > 1 && strings.HasPrefix(parts[1], "/") {
			dir = parts[1]
		}
		return isBelow(path, strings.TrimSuffix(dir, "/")) || isBelow(path, resolve(dir))
	})
}

// resolve follows the links in a path, if it exists.
func resolve(path string) string {
	if target, err := filepath.EvalSymlinks(path); err == nil {
		return target
	}
	return path
}

// checkVisible returns an error for a path that the unit hides with ProtectHome or PrivateTmp.
func (u unit) checkVisible(path string) error {
	var hidden []string
	if u.is("ProtectHome", "yes", "tmpfs") {
		hidden = append(hidden, "/home", "/root", "/run/user")
	}
	if !u.is("PrivateTmp", "no") {
		hidden = append(hidden, "/tmp", "/var/tmp")
	}

	for _, dir := range hidden {
		isHidden := isBelow(path, dir) || isBelow(resolve(path), dir)
		if isHidden && !u.covers("BindPaths", path) && !u.covers("BindReadOnlyPaths", path) {
			return fmt.Errorf("the system service cannot see %s; choose a place outside it", dir)
		}
	}
	return nil
}

// checkWritable returns an error for a path that the unit makes read-only.
func (u unit) checkWritable(path string) error {
	path = resolve(path)
	if !u.is("ProtectSystem", "strict") || isBelow(path, resolve(ServiceData)) || u.covers("ReadWritePaths", path) ||
		u.covers("BindPaths", path) {
		return nil
	}
	return fmt.Errorf("the system service may not write to %s; run sudo systemctl edit ticketing, and add "+
		"ReadWritePaths=%q below [Service]", path, "-"+path)
}
