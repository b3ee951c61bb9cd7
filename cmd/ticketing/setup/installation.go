package setup

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"

	"ticketing/cmd/ticketing/display"
	"ticketing/config"
	"ticketing/node"
)

// The paths that the systemd unit and the Debian package use.
const (
	ServiceConfig  = "/etc/ticketing/node.yaml"
	ServiceData    = "/var/lib/ticketing"
	serviceBackups = "/var/backups/ticketing"
)

// LocalConfig is the config file that init writes into the current directory if there is no system service.
const LocalConfig = "node.yaml"

// Installation says where init puts a new server. All paths are absolute.
type Installation struct {
	Config, Data string
	Backups      string          // the default directory for backups
	Service      *ServiceAccount // nil if the server runs as the user who runs init

	unit unit // of Service
}

func serviceInstallation(service *ServiceAccount) Installation {
	return Installation{
		Config:  ServiceConfig,
		Data:    ServiceData,
		Backups: serviceBackups,
		Service: service,
		unit:    readUnit(),
	}
}

// FindInstallation chooses the system service if it is installed, unless configFlag names another file.
func FindInstallation(configFlag, dataFlag string) (Installation, error) {
	file, err := absolutePath(cmp.Or(configFlag, LocalConfig))
	if err != nil {
		return Installation{}, fmt.Errorf("--config: %w", err)
	}
	data, err := absolutePath(cmp.Or(dataFlag, config.Default().Data))
	if err != nil {
		return Installation{}, fmt.Errorf("--data: %w", err)
	}

	service := findServiceAccount()
	if service == nil || (configFlag != "" && file != ServiceConfig) {
		return Installation{Config: file, Data: data, Backups: data + "-backups"}, nil
	}
	if os.Geteuid() != 0 {
		return Installation{}, errors.New("run sudo ticketing init to set up the system service, " +
			"or pass --config FILE to set up a server of your own")
	}
	if dataFlag != "" && data != ServiceData {
		return Installation{}, fmt.Errorf("--data: the system service can write only to %s; mount your disk there, "+
			"or pass --config FILE to set up a separate server", ServiceData)
	}
	return serviceInstallation(service), nil
}

// absolutePath resolves a path as a shell would, including a leading ~/.
func absolutePath(path string) (string, error) {
	if path == "" {
		return "", errors.New("a path is required")
	}
	if rest, ok := strings.CutPrefix(path, "~/"); ok {
		home, err := os.UserHomeDir()
		if err != nil {
			return "", err
		}
		path = filepath.Join(home, rest)
	}

	path, err := filepath.Abs(path)
	if err == nil && !isPlainText(path) {
		return "", errors.New("the path contains a control character")
	}
	return path, err
}

func (i Installation) besideConfig(name string) string {
	return filepath.Join(filepath.Dir(i.Config), name)
}

// secretMode is the mode of a file with a password or a key. The service reads such a file through its group.
func (i Installation) secretMode() fs.FileMode {
	if i.Service != nil {
		return 0o640
	}
	return 0o600
}

// checkUnused returns an error if init would overwrite something, or could not write. hasStub reports that the config
// file is the one that the package installs, which init extends.
func (i Installation) checkUnused() (hasStub bool, err error) {
	cfg := config.Default()
	cfg.Data = i.Data
	if node.Uninitialized(cfg) == nil {
		return false, fmt.Errorf("%s already contains a site, and init never overwrites anything; "+
			"to change settings, edit the config file and restart the server", i.Data)
	}

	hasStub = i.Service != nil && setsOnlyData(i.Config, i.Data)
	if !hasStub {
		if err := checkAbsent(i.Config); err != nil {
			return false, fmt.Errorf("%w, or keep it and create its data with ticketing restore or cluster init", err)
		}
	}
	if err := checkDirectory(filepath.Dir(i.Config), nil); err != nil {
		return false, err
	}
	if err := checkDirectory(i.Data, i.Service); err != nil {
		return false, err
	}
	return hasStub, checkNoData(i.Data)
}

// setsOnlyData reports whether a config file has nothing but comments and the data directory.
func setsOnlyData(file, data string) bool {
	text, err := os.ReadFile(file)
	if err != nil {
		return false
	}

	var settings []string
	for line := range strings.Lines(string(text)) {
		if trimmed := strings.TrimSpace(line); trimmed != "" && trimmed[0] != '#' {
			settings = append(settings, strings.TrimRight(line, " \r\n"))
		}
	}
	return slices.Equal(settings, []string{"data: " + data})
}

func checkAbsent(path string) error {
	_, err := os.Lstat(path)
	switch {
	case err == nil:
		return fmt.Errorf("%s already exists, and init never overwrites anything; move it away to start over", path)
	case errors.Is(err, fs.ErrNotExist):
		return nil
	}
	return fmt.Errorf("%s: %w", path, display.Cause(err))
}

// checkNoData returns an error unless dir is missing or empty. It may be a mount point, and may hold the local model.
func checkNoData(dir string) error {
	entries, err := os.ReadDir(dir)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	for _, e := range entries {
		if e.Name() != "lost+found" && e.Name() != "model" && e.Name() != "LOCK" {
			return fmt.Errorf("the data directory %s is not empty: it contains %s", dir, e.Name())
		}
	}
	return nil
}

// checkReadable returns an error if the server could not read an existing file.
func (i Installation) checkReadable(file string) error {
	if i.Service == nil {
		return nil
	}
	if err := i.unit.checkVisible(file); err != nil {
		return err
	}
	if i.Service.may("-r", file) {
		return nil
	}

	dir := filepath.Dir(i.Config)
	if _, err := os.Stat(file); err != nil {
		return fmt.Errorf("%s: %w", file, display.Cause(err))
	}
	if target, _ := filepath.EvalSymlinks(file); isBelow(target, dir) {
		return fmt.Errorf("the user %s cannot read %s; repair that with: sudo chgrp -R %[1]s %[3]s && "+
			"sudo chmod -R g+rX %[3]s", serviceUser, file, dir)
	}
	return fmt.Errorf("the user %s cannot read %s; copy it with: sudo install -m 0640 -g %[1]s %[3]s %[4]s/",
		serviceUser, file, shellQuote(file), dir)
}

// checkWritable returns an error if the server could not write to dir, which init creates if it is missing.
func (i Installation) checkWritable(dir string) error {
	if i.Service != nil && dir != i.Backups {
		if err := i.unit.checkVisible(dir); err != nil {
			return err
		}
	}
	return checkDirectory(dir, i.Service)
}

// checkDirectory returns an error unless dir is a writable directory, or can be created. If service is not nil, that
// account must be able to use it too.
func checkDirectory(dir string, service *ServiceAccount) error {
	existing := dir
	info, err := os.Stat(existing)
	for errors.Is(err, fs.ErrNotExist) {
		existing = filepath.Dir(existing)
		info, err = os.Stat(existing)
	}

	const writeAndSearch = 0o3
	switch {
	case err != nil:
		return fmt.Errorf("%s: %w", dir, display.Cause(err))
	case !info.IsDir():
		return fmt.Errorf("%s is not a directory", existing)
	case syscall.Access(existing, writeAndSearch) != nil:
		return fmt.Errorf("%s is not writable", existing)
	case service != nil && !service.may("-x", existing), service != nil && existing == dir && !service.may("-w", dir):
		return fmt.Errorf("the user %s cannot use %s; change its owner, or choose another directory",
			serviceUser, existing)
	}
	return nil
}
