package setup

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"ticketing/config"
	"ticketing/domain"
)

// CheckService returns an error for each path in the system service's settings that its user or its sandbox cannot
// use. It returns nil unless the caller is root or that user.
func CheckService(cfg config.Config) error {
	service := findServiceAccount()
	if service == nil || (os.Geteuid() != 0 && os.Geteuid() != service.UID) {
		return nil
	}
	return errors.Join(serviceInstallation(service).problems(cfg)...)
}

func (i Installation) problems(cfg config.Config) (all []error) {
	check := func(setting, path string, check func(string) error) {
		if path == "" || strings.HasPrefix(strings.TrimSpace(path), "-----BEGIN") {
			return
		}
		if err := check(filepath.Join("/", path)); err != nil { // the service's working directory is the root
			all = append(all, fmt.Errorf("%s: %w", setting, err))
		}
	}

	all = i.unit.missingPaths()
	check("config", i.Config, i.checkReadable)
	check("tls.cert", cfg.TLSCert, i.checkReadable)
	check("tls.key", cfg.TLSKey, i.checkReadable)
	check("smtp.ca", cfg.SMTPCA, i.checkReadable)
	check("cluster.ca", cfg.ClusterCA, i.checkReadable)
	check("cluster.cert", cfg.ClusterCert, i.checkReadable)
	check("cluster.key", cfg.ClusterKey, i.checkReadable)
	check("models.local", cfg.ModelsLocal, i.checkReadable)
	check("data", cfg.Data, i.checkData)
	if _, _, inBucket := config.SplitBucketURL(cfg.BackupTo); !inBucket {
		check("backup.to", cfg.BackupTo, i.checkUsable)
	}
	return all
}

// checkUsable returns an error unless the service can write to dir as it is now.
func (i Installation) checkUsable(dir string) error {
	if err := i.checkWritable(dir); err != nil {
		return err
	}

	// The sandbox ignores a path that is missing when the service starts.
	if _, err := os.Stat(dir); errors.Is(err, fs.ErrNotExist) && !i.Service.may("-w", existingParent(dir)) {
		return fmt.Errorf("%s does not exist; create it with: sudo install -d -m 0700 -o %s -g %[2]s %s",
			dir, serviceUser, shellQuote(dir))
	}
	return i.unit.checkWritable(dir)
}

func existingParent(path string) string {
	for {
		path = filepath.Dir(path)
		if _, err := os.Stat(path); !errors.Is(err, fs.ErrNotExist) {
			return path
		}
	}
}

// checkData also finds the files that a command has left behind as root. It does not enter the many folders of images.
func (i Installation) checkData(dir string) error {
	if _, err := os.Stat(dir); dir == ServiceData && errors.Is(err, fs.ErrNotExist) {
		return nil // systemd creates it
	}
	if err := i.checkUsable(dir); err != nil {
		return err
	}

	data := os.DirFS(dir)
	top, _ := fs.Glob(data, "*")
	below, _ := fs.Glob(data, "*/*")
	for _, name := range append(top, below...) {
		path := filepath.Join(dir, name)
		if !strings.HasPrefix(name, "lost+found") && i.Service.isForeign(path) && !i.Service.may("-r", path) {
			return fmt.Errorf("the user %s cannot read %s; repair that with: sudo chown -R %[1]s: %[3]s/",
				serviceUser, path, shellQuote(dir))
		}
	}
	return nil
}

// ServiceHealth checks that the system service would start again after a reboot. It reports false unless that service
// is running now, because the server may have another supervisor.
func ServiceHealth() (check domain.HealthCheck, running bool) {
	u := readUnit()
	if !u.is("ActiveState", "active", "reloading") {
		return check, false
	}

	check = domain.HealthCheck{Name: "service", State: domain.HealthOK, Summary: "The service starts after a reboot."}
	cfg, err := config.Load(ServiceConfig, u.environment(), nil)
	if err == nil {
		err = CheckService(cfg)
	}
	if err != nil {
		check.State = domain.HealthFailing
		check.Summary = "The service's settings have a problem."
		check.Detail = strings.ReplaceAll(err.Error(), "\n", ". ")
	}
	if u.is("UnitFileState", "disabled", "enabled-runtime") {
		check.State = domain.HealthFailing
		check.Summary = "The service is not enabled, so it will not start after a reboot."
		check.Remedy = "Run: sudo systemctl enable ticketing"
	}
	return check, true
}
