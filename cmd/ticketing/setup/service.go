package setup

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"os/user"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"

	"ticketing/config"
)

// serviceUser is the user of the systemd unit.
const serviceUser = "ticketing"

// ServiceAccount is the account that the system service runs as.
type ServiceAccount struct {
	UID, GID int
	groups   []uint32
}

// findServiceAccount returns nil unless the system service is installed: its user and its config directory exist.
func findServiceAccount() *ServiceAccount {
	if _, err := os.Stat(filepath.Dir(ServiceConfig)); err != nil {
		return nil
	}
	u, err := user.Lookup(serviceUser)
	if err != nil {
		return nil
	}

	// On Unix, all IDs are decimal numbers.
	account := &ServiceAccount{}
	account.UID, _ = strconv.Atoi(u.Uid)
	account.GID, _ = strconv.Atoi(u.Gid)
	groups, _ := u.GroupIds() // without them, only the primary group counts
	for _, group := range groups {
		id, _ := strconv.ParseUint(group, 10, 32)
		account.groups = append(account.groups, uint32(id))
	}
	return account
}

// may runs test(1) on a path as the account, so that parent directories, links and ACLs all count. The operator is
// -r, -w or -x.
func (s *ServiceAccount) may(operator, path string) bool {
	test := exec.Command("test", operator, path)
	if s.UID != os.Geteuid() {
		credential := &syscall.Credential{Uid: uint32(s.UID), Gid: uint32(s.GID), Groups: s.groups}
		test.SysProcAttr = &syscall.SysProcAttr{Credential: credential}
	}
	return test.Run() == nil
}

// own gives a file, or a directory and its contents, to the account. It follows no link that the account could have made.
func (s *ServiceAccount) own(path string) error {
	dir, name := path, "." // follows a link to another disk
	if info, err := os.Stat(path); s.owns(filepath.Dir(path)) || (err == nil && !info.IsDir()) {
		dir, name = filepath.Split(path)
	}
	root, err := os.OpenRoot(dir)
	if err != nil {
		return err
	}
	defer root.Close()

	return fs.WalkDir(root.FS(), name, func(path string, _ fs.DirEntry, err error) error {
		if err == nil {
			err = root.Lchown(path, s.UID, s.GID)
		}
		if errors.Is(err, fs.ErrNotExist) { // a running server has deleted it
			return nil
		}
		return err
	})
}

// owns reports whether a file exists, and belongs to the account.
func (s *ServiceAccount) owns(path string) bool {
	info, err := os.Stat(path)
	return err == nil && int(info.Sys().(*syscall.Stat_t).Uid) == s.UID
}

// isForeign reports whether a file exists, and belongs to someone else.
func (s *ServiceAccount) isForeign(path string) bool {
	info, err := os.Stat(path)
	return err == nil && int(info.Sys().(*syscall.Stat_t).Uid) != s.UID
}

// isBelow reports whether a clean path is dir or something in it.
func isBelow(path, dir string) bool { return strings.HasPrefix(path+"/", dir+"/") }

// ServiceEnvironment returns the variables that the unit gives to the system service.
func ServiceEnvironment() []string { return readUnit().environment() }

// ServiceWarnings says why the system service may have other settings than its file and its variables.
func ServiceWarnings() []string { return readUnit().warnings() }

// serviceOf returns the system service's account and the absolute path, if the caller is root and the path is that
// service's: its data directory, or something that the account owns, or an entry of a directory that it owns.
func serviceOf(path string) (*ServiceAccount, string) {
	service := findServiceAccount()
	path, err := filepath.Abs(path)
	if service == nil || err != nil || os.Geteuid() != 0 {
		return nil, ""
	}
	if _, err := os.Stat(path); err != nil {
		return nil, ""
	}

	cfg, _ := config.Read(ServiceConfig, nil, nil) // a file with a mistake names no directory
	if path != ServiceData && path != filepath.Clean(cfg.Data) && !service.owns(path) && !service.owns(filepath.Dir(path)) {
		return nil, ""
	}
	return service, path
}

// GiveToService lets the system service use what root has written to one of its directories. It leaves other paths alone.
func GiveToService(path string) error {
	service, path := serviceOf(path)
	if service == nil {
		return nil
	}
	return service.own(path)
}

// AsService calls work. If the caller is root and data is the system service's, the process first becomes that
// service's user for good, so that even an interrupted command leaves no file that the service cannot read.
func AsService(data string, work func() error) error {
	service, path := serviceOf(data)
	if service == nil {
		return work()
	}
	if err := service.own(path); err != nil { // repairs what an earlier command has left
		return err
	}

	self, err := os.Executable()
	if err != nil || !service.may("-x", self) || !service.may("-w", data) {
		// The account could not start the compiler process, or could not reach the directory from here.
		return errors.Join(work(), service.own(path))
	}
	if err := service.become(); err != nil {
		return fmt.Errorf("cannot act as the user %s: %w", serviceUser, err)
	}
	return work()
}

func (s *ServiceAccount) become() error {
	var groups []int
	for _, group := range s.groups {
		groups = append(groups, int(group))
	}

	if err := syscall.Setgroups(groups); err != nil {
		return err
	}
	if err := syscall.Setgid(s.GID); err != nil {
		return err
	}
	return syscall.Setuid(s.UID)
}
