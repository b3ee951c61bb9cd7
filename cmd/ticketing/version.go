package main

import (
	"fmt"
	"hash/crc32"
	"io"
	"os"
	"runtime"
	"runtime/debug"
	"strings"

	"github.com/spf13/cobra"
)

// build holds this binary's build information.
type build struct {
	Version  string `json:"version"`
	Revision string `json:"revision,omitempty"`
	Time     string `json:"time,omitempty"`
	Modified bool   `json:"modified,omitempty"`
	Go       string `json:"go"`
	Platform string `json:"platform"`
}

// The linker sets these to the output of deploy/packaging/version.sh. They take precedence over Go's own version
// control information, which a source archive lacks.
var stampedVersion, stampedRevision, stampedTime string

// unstamped is the version of a binary that was built without a version and without version control information.
const unstamped = "(devel)"

// buildMark returns a suffix that distinguishes unstamped binaries, so that operators can follow an upgrade. It is a
// checksum of the file's first 32 KiB, which contain the linker's build ID. The word "build" keeps it from being
// taken for a commit.
func buildMark() string {
	f, err := os.Open("/proc/self/exe") // the running binary, even if the file has been replaced
	if err != nil {
		return ""
	}
	defer f.Close()
	sum := crc32.NewIEEE()
	if _, err := io.CopyN(sum, f, 32<<10); err != nil {
		return ""
	}
	return fmt.Sprintf("-build.%08x", sum.Sum32())
}

func readBuild() build {
	b := build{Version: unstamped, Go: runtime.Version(), Platform: runtime.GOOS + "/" + runtime.GOARCH}
	info, ok := debug.ReadBuildInfo()
	if !ok {
		return b
	}
	if info.Main.Version != "" {
		b.Version = info.Main.Version
	}
	tags := ""
	for _, s := range info.Settings {
		switch s.Key {
		case "vcs.revision":
			b.Revision = s.Value
		case "vcs.time":
			b.Time = s.Value
		case "vcs.modified":
			b.Modified = s.Value == "true"
		case "-tags": // marks a nonstandard build
			tags = "+" + s.Value
		}
	}

	if stampedVersion != "" {
		b.Version = stampedVersion
		b.Revision = stampedRevision
		b.Time = stampedTime
		b.Modified = strings.HasSuffix(stampedVersion, "+dirty")
	}
	if b.Version == unstamped {
		b.Version += buildMark()
	}
	b.Version += tags
	return b
}

func (a *app) version() *cobra.Command {
	var asJSON bool
	c := &cobra.Command{Use: "version", Short: "Print version and build information", Args: between(0, 0)}
	c.Flags().BoolVar(&asJSON, "json", false, "print JSON")
	c.RunE = func(*cobra.Command, []string) error {
		if asJSON {
			return a.json(readBuild())
		}
		return a.printVersion()
	}
	return c
}

// addVersionFlag makes --version print the same line as the version command.
func (a *app) addVersionFlag(root *cobra.Command) {
	wanted := root.Flags().Bool("version", false, "print the version")
	withoutFlag := root.RunE
	root.RunE = func(c *cobra.Command, args []string) error {
		if *wanted {
			return a.printVersion()
		}
		return withoutFlag(c, args)
	}
}

func (a *app) printVersion() error {
	b := readBuild()
	line := "ticketing " + b.Version
	if b.Revision != "" {
		line += " " + b.Revision[:min(12, len(b.Revision))]
		if b.Modified {
			line += "+changes"
		}
	}
	_, err := fmt.Fprintln(a.out, line, b.Go, b.Platform)
	return err
}
