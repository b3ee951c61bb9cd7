package setup

import (
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"os/user"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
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

// own gives a file, or a directory and its contents, to the account. It does not follow links.
func (s *ServiceAccount) own(root string) error {
	return filepath.WalkDir(root, func(path string, _ fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		return os.Lchown(path, s.UID, s.GID)
	})
}

// checkVisibleToService returns an error for a path that the unit hides with ProtectHome or PrivateTmp.
func checkVisibleToService(path string) error {
	for _, hidden := range []string{"/home", "/root", "/run/user", "/tmp", "/var/tmp"} {
		if isBelow(path, hidden) {
			return fmt.Errorf("the system service cannot see %s; choose a place outside it", hidden)
		}
	}
	return nil
}

// isBelow reports whether a clean path is dir or something in it.
func isBelow(path, dir string) bool { return strings.HasPrefix(path+"/", dir+"/") }

// GiveToService lets the system service use its data directory after root has restored it.
func GiveToService(data string) error {
	path, err := filepath.Abs(data)
	service := findServiceAccount()
	if err != nil || path != ServiceData || service == nil || os.Geteuid() != 0 {
		return err
	}
	return service.own(path + "/") // the slash follows a link to another disk
}
