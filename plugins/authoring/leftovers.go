package authoring

import (
	"io/fs"
	"os"
	"path"
	"slices"
	"strings"
)

// IsGenerated reports whether a file or directory in a project is build output or a dependency, judging by its name.
func IsGenerated(name string) bool {
	return path.Ext(name) == ".wasm" ||
		slices.Contains([]string{"node_modules", "package-lock.json", "target", "Cargo.lock", "vendor", "go.sum"}, name)
}

// IsClutter reports whether a name is that of a hidden file, or of one that editors and operating systems leave behind.
func IsClutter(name string) bool {
	name = strings.ToLower(name)
	return strings.HasPrefix(name, ".") || strings.HasPrefix(name, "#") || strings.HasSuffix(name, "~") ||
		slices.Contains([]string{".bak", ".orig"}, path.Ext(name)) || name == "thumbs.db" || name == "desktop.ini"
}

// HasOnlyLeftovers reports whether dir has nothing but generated files and clutter. Git leaves such a directory behind
// when it deletes a project. The result is false if dir cannot be read.
func HasOnlyLeftovers(dir string) bool {
	err := fs.WalkDir(os.DirFS(dir), ".", func(name string, e fs.DirEntry, err error) error {
		if err != nil || name == "." {
			return err
		}

		leftover := IsGenerated(e.Name()) || IsClutter(e.Name())
		switch {
		case leftover && e.IsDir():
			return fs.SkipDir
		case leftover, e.IsDir():
			return nil
		}
		return fs.ErrExist
	})
	return err == nil
}
