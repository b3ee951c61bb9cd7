package packaging

import (
	"debug/buildinfo"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

const sourceRoot = "../.."

var (
	licenseFile  = regexp.MustCompile(`(?i)^(.*\.)?(licen[cs]e|copying|notice)(\.txt|\.md)?$`)
	namesLicense = regexp.MustCompile(`(?i)\blicen[cs]e|\bCC[ -]BY|\bCC0`)
)

// ownWork lists the directories whose embedded files this project wrote, so that they need no notice of their own.
var ownWork = []string{
	"cmd/ticketing", "docs", "examples/plugins", "gateway/openapi", "gateway/perspective", "gateway/sample",
	"gateway/translation", "gateway/web/static", "gateway/web/templates", "gateway/widget", "internal/raid",
	"internal/text/letters", "plugins/authoring", "plugins/javascript", "plugins/rules", "plugins/sdk",
	"plugins/trainer/toxicity",
}

// isNotice reports whether a file of this repository is a license, or a page that names the licenses of data.
func isNotice(t *testing.T, path string) bool {
	if licenseFile.MatchString(filepath.Base(path)) {
		return true
	}
	if filepath.Ext(path) != ".md" || filepath.Dir(path) == "." || strings.HasPrefix(path, "docs/") {
		return false
	}
	return namesLicense.MatchString(read(t, filepath.Join(sourceRoot, path)))
}

// sourceFiles returns the repository's files by directory.
func sourceFiles(t *testing.T) map[string][]string {
	files := map[string][]string{}
	list := output(t, "git", "-C", sourceRoot, "ls-files", "-z", "--cached", "--others", "--exclude-standard")
	for path := range strings.SplitSeq(list, "\x00") {
		info, err := os.Stat(filepath.Join(sourceRoot, path))
		if err == nil && info.Mode().IsRegular() {
			files[filepath.Dir(path)] = append(files[filepath.Dir(path)], path)
		}
	}
	return files
}

// wantNotices checks that an artifact has the notices of all that its binary contains. Unlike notices.sh, which asks
// the compiler, it examines the binary itself. The directory licences is next to the summary.
func wantNotices(t *testing.T, binary, summary string) {
	t.Helper()
	want := moduleNotices(t, binary)
	want["ticketing/LICENSE"] = filepath.Join(sourceRoot, "LICENSE")

	for _, path := range embeddedNotices(t, binary) {
		want["ticketing/"+path] = filepath.Join(sourceRoot, path)
		mention := regexp.MustCompile(`(?m)^  (` + regexp.QuoteMeta(path) + `|` + filepath.Dir(path) + `)$`)
		if !mention.MatchString(read(t, summary)) {
			t.Errorf("COPYRIGHT does not name %s", path)
		}
	}

	for name, original := range want {
		got, err := os.ReadFile(filepath.Join(filepath.Dir(summary), "licences", name))
		if err != nil || string(got) != read(t, original) {
			t.Errorf("the notice %s is missing or differs: %v", name, err)
		}
	}
}

// moduleNotices maps the notices of Go and of the modules in a binary to their originals.
func moduleNotices(t *testing.T, binary string) map[string]string {
	info, err := buildinfo.ReadFile(binary)
	if err != nil || len(info.Deps) == 0 {
		t.Fatalf("the binary lists no modules: %v", err)
	}
	args := []string{"list", "-m", "-f", "{{.Path}} {{.Dir}}"}
	for _, module := range info.Deps {
		args = append(args, module.Path)
	}

	notices := map[string]string{}
	for line := range strings.SplitSeq(output(t, "go", args...)+"\ngo "+output(t, "go", "env", "GOROOT"), "\n") {
		module, dir, _ := strings.Cut(line, " ")
		entries, err := os.ReadDir(dir)
		if err != nil {
			t.Fatal(err)
		}

		before := len(notices)
		for _, entry := range entries {
			if licenseFile.MatchString(entry.Name()) && !strings.HasPrefix(entry.Name(), "go.") {
				notices[module+"/"+entry.Name()] = filepath.Join(dir, entry.Name())
			}
		}
		if len(notices) == before {
			t.Errorf("%s has no license file", module)
		}
	}
	return notices
}

// embeddedNotices returns the repository's notices that are next to a file whose bytes are in the binary.
func embeddedNotices(t *testing.T, binary string) []string {
	content := read(t, binary)
	isEmbedded := func(path string) bool {
		if filepath.Ext(path) == ".go" || isNotice(t, path) {
			return false
		}
		// A short file could match by chance.
		text := read(t, filepath.Join(sourceRoot, path))
		return len(text) > 200 && strings.Contains(content, text)
	}

	var all []string
	for _, files := range sourceFiles(t) {
		notices := slices.DeleteFunc(slices.Clone(files), func(path string) bool { return !isNotice(t, path) })
		if len(notices) > 0 && slices.ContainsFunc(files, isEmbedded) {
			all = append(all, notices...)
		}
	}
	if len(all) == 0 {
		t.Fatal("no embedded file was found in the binary")
	}
	return all
}

// A file that is embedded in a new place must come with a notice, or be declared as our own work.
func TestEmbeddedFilesHaveKnownOrigin(t *testing.T) {
	known := slices.Clone(ownWork)
	for dir, files := range sourceFiles(t) {
		if slices.ContainsFunc(files, func(path string) bool { return isNotice(t, path) }) {
			known = append(known, dir)
		}
	}

	const template = `{{range .EmbedFiles}}{{$.ImportPath}}/{{.}} {{end}}`
	for file := range strings.FieldsSeq(output(t, "go", "list", "-deps", "-f", template, "ticketing/cmd/ticketing")) {
		path, ours := strings.CutPrefix(file, "ticketing/")
		if ours && !slices.ContainsFunc(known, func(dir string) bool { return strings.HasPrefix(path, dir+"/") }) {
			t.Errorf("%s is embedded: put its license next to it, or add its directory to ownWork", path)
		}
	}
}

func TestWordPressPluginHasLicense(t *testing.T) {
	archive := filepath.Join(t.TempDir(), "plugin.zip")
	if err := os.WriteFile(archive, run(t, "go", "run", "ticketing/integrations/wordpress/buildzip"), 0o600); err != nil {
		t.Fatal(err)
	}
	wantLicense(t, filepath.Join(unpack(t, archive), "ticketing-moderation/LICENSE"))
}

func wantLicense(t *testing.T, path string) {
	t.Helper()
	if read(t, path) != read(t, filepath.Join(sourceRoot, "LICENSE")) {
		t.Errorf("%s differs from the project's license", path)
	}
}
